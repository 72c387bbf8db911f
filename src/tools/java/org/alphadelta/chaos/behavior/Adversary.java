package org.alphadelta.chaos.behavior;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Quorum;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Runs the behaviours of one Byzantine node. A message passes the node's rules in the order of the
 * scenario, and each rule sees what the rules before it have left. Where no rule applies, the node
 * is honest.
 *
 * <p>Any method, and any timer, throws an {@code OperatorError} if a behaviour fails.
 */
public final class Adversary implements Interceptor {
  /** The time between two calls of {@link Behavior#tick}. */
  public static final long TICK_MILLIS = 250;

  /** The name of the behaviour for which the engine starts a second copy of a node. */
  public static final String TWIN = "twin";

  /** The second copy of "v4" is "v4" with this suffix. */
  public static final String TWIN_SUFFIX = "-twin";

  private final Host host;
  private final Scenario scenario;
  private final RuleSchedule schedule;
  private final boolean secondCopy;
  private final List<Context> rules = new ArrayList<>();
  private final Set<Context> started = new HashSet<>();
  private final Map<ChainName, ChainMemory> memories = new EnumMap<>(ChainName.class);

  /** The added messages that wait until the message in hand has passed. */
  private final Deque<Transmission> added = new ArrayDeque<>();

  private boolean handling;
  private boolean hasStarted;
  private boolean stopped;
  private long ticks;

  public Adversary(Host host, Scenario scenario, Behaviors behaviors, RuleSchedule schedule) {
    this.host = host;
    this.scenario = scenario;
    this.schedule = schedule;
    String name = host.name();
    this.secondCopy = name.endsWith(TWIN_SUFFIX) && scenario.rulesOf(name).isEmpty();

    String actor = secondCopy ? name.substring(0, name.length() - TWIN_SUFFIX.length()) : name;
    for (Rule rule : scenario.rulesOf(actor)) {
      rules.add(new Context(this, rule, behaviors.create(rule.does())));
    }
  }

  /** Starts the ticks. */
  public void start() {
    host.scheduler().schedule(0, this::tick);
  }

  /** Ends all behaviours and their timers, because the node stops. */
  public void stop() {
    stopped = true;
    startAndEndRules();
  }

  private void tick() {
    if (stopped) {
      return;
    }
    startAndEndRules();
    Draws occasion = new Draws(ticks++).of("tick");
    for (Context rule : rules) {
      if (started.contains(rule) && rule.passesChance(occasion)) {
        rule.runBehaviorCode("tick()", () -> rule.behavior().tick(rule));
      }
    }
    if (!isEndedByCalm()) {
      host.scheduler().schedule(TICK_MILLIS, this::tick);
    }
  }

  private void startAndEndRules() {
    for (Context rule : rules) {
      boolean on = !stopped && schedule.isOn(rule.rule());
      if (on && started.add(rule)) {
        hasStarted = true;
        rule.runBehaviorCode("start()", () -> rule.behavior().start(rule));
      } else if (!on && started.remove(rule)) {
        rule.runBehaviorCode("end()", () -> rule.behavior().end(rule));
      }
    }
  }

  @Override
  public void onOutgoing(Transmission outgoing) {
    Optional<ChainMemory> memory = outgoing.chain().flatMap(this::findAndRefreshChainMemory);
    memory.ifPresent(known -> updateMemoryFromOwnMessage(known, outgoing));
    Optional<SelfFilter> filter =
        memory.filter(known -> outgoing.position().isPresent()).map(ChainMemory::filter);
    filter.ifPresent(own -> own.recordOffered(outgoing.consensus().orElseThrow(), outgoing.to()));
    if (secondCopy && outgoing.position().isPresent() && !twinRuleAppliesTo(outgoing)) {
      return; // Outside its rule, the second copy only follows the chain.
    }
    if (filter
            .filter(own -> own.wasReplaced(outgoing.consensus().orElseThrow(), outgoing.to()))
            .isPresent()
        && rules.stream().noneMatch(rule -> applies(rule, outgoing))) {
      return;
    }
    boolean isAttacking = secondCopy || (!isEndedByCalm() && hasStarted);
    memory
        .map(
            known ->
                filterConsensus(
                    outgoing,
                    m ->
                        known
                            .filter()
                            .withoutWithheldSignatures(
                                m, outgoing.to(), quorum(known), isAttacking)))
        .orElse(Optional.of(outgoing))
        .ifPresent(
            message ->
                applyRulesAndSendAdditions(
                    message,
                    true,
                    passed -> {
                      filter.ifPresent(
                          own ->
                              own.recordSent(
                                  message.consensus().orElseThrow(),
                                  message.to(),
                                  !passed.equals(message)));
                      transmit(passed);
                    }));
  }

  @Override
  public void onIncoming(Transmission incoming) {
    rememberConsensusMessage(incoming);
    applyRulesAndSendAdditions(incoming, false, this::filterAndDeliverToNode);
  }

  private boolean twinRuleAppliesTo(Transmission message) {
    return rules.stream()
        .anyMatch(rule -> rule.rule().does().equals(TWIN) && applies(rule, message));
  }

  /** Learns the height from what the honest node sends. */
  private void updateMemoryFromOwnMessage(ChainMemory memory, Transmission own) {
    if (own.message() instanceof PeerMessage.ChainStatus status && status.height() > 0) {
      memory.raiseHeight(status.height() + 1);
    }
    own.position().ifPresent(position -> memory.raiseHeight(position.height()));
    rememberConsensusMessage(own);
  }

  private void rememberConsensusMessage(Transmission transmission) {
    Optional<ConsensusMessage> message = transmission.consensus();
    Optional<Roster.Node> sender = host.roster().find(transmission.from());
    if (message.isPresent() && sender.isPresent()) {
      transmission
          .chain()
          .flatMap(this::findAndRefreshChainMemory)
          .ifPresent(
              memory ->
                  sender.get().keys().forEach(key -> memory.rememberMessage(message.get(), key)));
    }
  }

  private void applyRulesAndSendAdditions(
      Transmission message, boolean outgoing, Consumer<Transmission> end) {
    startAndEndRules();
    boolean outermost = !handling;
    handling = true;
    try {
      applyRules(message, outgoing, end);
      while (outermost && !added.isEmpty()) {
        transmit(added.remove());
      }
    } finally {
      handling = !outermost;
    }
  }

  /** Gives a message to each rule that applies, and what is left of it to {@code end}. */
  private void applyRules(Transmission original, boolean outgoing, Consumer<Transmission> end) {
    Transmission current = original;
    long delayMillis = 0;
    for (Context rule : rules) {
      if (applies(rule, original)) {
        Message message = callBehavior(rule, current, outgoing);
        if (message.isDropped()) {
          return;
        }
        current = message.transmission();
        delayMillis += message.delayMillis();
      }
    }
    Transmission result = current;
    if (delayMillis == 0) {
      end.accept(result);
    } else {
      host.scheduler()
          .schedule(
              delayMillis,
              () -> {
                if (!stopped) {
                  end.accept(result);
                }
              });
    }
  }

  /** Draws the rule's chance once for each position, so that all receivers see the same outcome. */
  private boolean applies(Context rule, Transmission message) {
    if (stopped || !schedule.applies(rule.rule(), message)) {
      return false;
    }
    if (rule.rule().chance() == 1) {
      return true;
    }
    ChainName chain = message.chain().orElse(ChainName.ALPHA);
    long height = message.consensus().map(ConsensusMessage::height).orElse(schedule.height(chain));
    Draws kind = new Draws(message.kind().ordinal());
    return rule.passesChance(kind.of(chain.ordinal()).of(height).of(message.round().orElse(-1)));
  }

  private static Message callBehavior(Context rule, Transmission before, boolean outgoing) {
    Message message =
        new Message(
            before, outgoing ? before.to() : before.from(), before.chain().flatMap(rule::chain));
    if (outgoing) {
      rule.runBehaviorCode("sending()", () -> rule.behavior().sending(message, rule));
    } else {
      rule.runBehaviorCode("receiving()", () -> rule.behavior().receiving(message, rule));
    }
    message.markPassed();
    Transmission after = message.transmission();
    if (message.isDropped()) {
      rule.fired((outgoing ? "withholds " : "ignores ") + Wording.describe(before), before);
    } else if (message.isReplaced()) {
      rule.fired((outgoing ? "forges " : "pretends to receive ") + Wording.describe(after), after);
    } else if (message.delayMillis() > 0) {
      rule.fired(
          "delays " + Wording.describe(after) + " by " + message.delayMillis() + " ms", after);
    }
    return message;
  }

  private void transmit(Transmission outgoing) {
    rememberConsensusMessage(outgoing);
    host.transmit(outgoing);
  }

  private void filterAndDeliverToNode(Transmission incoming) {
    incoming
        .chain()
        .flatMap(this::findAndRefreshChainMemory)
        .map(
            memory ->
                filterConsensus(
                    incoming, m -> memory.filter().withoutForgedOwnSignatures(m, quorum(memory))))
        .orElse(Optional.of(incoming))
        .ifPresent(host::deliver);
  }

  private static int quorum(ChainMemory memory) {
    return (int) Quorum.agreementNeeded(memory.committee().size());
  }

  private static Optional<Transmission> filterConsensus(
      Transmission transmission, Function<ConsensusMessage, Optional<ConsensusMessage>> filter) {
    return transmission.message() instanceof PeerMessage.ConsensusFrame frame
        ? filter
            .apply(frame.message())
            .map(
                kept ->
                    kept.equals(frame.message())
                        ? transmission
                        : transmission.withMessage(
                            new PeerMessage.ConsensusFrame(frame.chain(), kept)))
        : Optional.of(transmission);
  }

  void sendAdditional(Transmission message) {
    if (handling) {
      added.add(message);
    } else {
      transmit(message);
    }
  }

  Optional<ChainMemory> findAndRefreshChainMemory(ChainName chain) {
    if (!memories.containsKey(chain)) {
      host.genesis(chain.pair())
          .map(
              pair ->
                  new ChainMemory(
                      new Forger(pair.id().chain(chain.kind()), host.keys().getFirst()),
                      pair.committee()))
          .ifPresent(memory -> memories.put(chain, memory));
    }
    Optional<ChainMemory> memory = Optional.ofNullable(memories.get(chain));
    memory.ifPresent(known -> known.raiseHeight(schedule.height(chain)));
    if (scenario.hasOperations() && memory.isPresent()) {
      host.keys().forEach(memory.get()::addKey);
      host.committees(chain)
          .ifPresent(all -> memory.get().setCommitteeAndSelectKey(all.at(memory.get().height())));
    }
    return memory;
  }

  boolean mayAttack(Rule rule) {
    return !stopped && (!schedule.isCalm() || rule.outlastsCalm());
  }

  /** Returns whether the calm period has ended all behaviours of this node. */
  private boolean isEndedByCalm() {
    return schedule.isCalm() && rules.stream().noneMatch(rule -> rule.rule().outlastsCalm());
  }

  Host host() {
    return host;
  }

  Scenario scenario() {
    return scenario;
  }
}
