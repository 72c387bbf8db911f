package org.alphadelta.chaos.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Labeled;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.wire.TunnelMessage;

/**
 * Runs the faults of one scenario. It follows the history to learn where the network is, records
 * when rules start and end, starts the calm period, and decides the route of each message.
 */
public final class FaultPlan implements RuleSchedule.Listener {
  private static final Duration RESTORE_AFTER = Duration.ofSeconds(2);

  private record MessageFault(NetworkFault fault, Rule rule, Draws draws) {}

  private final Scenario scenario;
  private final Scheduler scheduler;
  private final RunHistory history;
  private final Machines machines;
  private final RuleSchedule schedule;
  private final List<MessageFault> messageFaults = new ArrayList<>();
  private final Map<String, Long> startMillis = new HashMap<>();
  private final Map<String, Integer> starts = new HashMap<>();
  private final Set<String> injected = new HashSet<>();
  private final Map<List<String>, Long> linkBusyUntilMillis = new HashMap<>();
  private final Map<ChainName, Map<String, Long>> storedHeights = new HashMap<>();

  /** The message faults that can apply now. A long scenario has many, and few at a time. */
  private List<MessageFault> current = List.of();

  private Roster roster = new Roster(List.of());

  /** Creates the plan and subscribes it to the history, which must still be empty. */
  public FaultPlan(Scenario scenario, Scheduler scheduler, RunHistory history, Machines machines) {
    this.scenario = scenario;
    this.scheduler = scheduler;
    this.history = history;
    this.machines = machines;
    this.schedule = new RuleSchedule(scenario.rules(), scheduler, this);
    for (Rule rule : scenario.faults()) {
      Labeled.of(NetworkFault.class, rule.does())
          .ifPresent(fault -> messageFaults.add(new MessageFault(fault, rule, draws(rule))));
    }
    refreshActiveMessageFaults();
    history.subscribe(entry -> onEvent(entry.event()));
  }

  /**
   * Starts the rules that wait for nothing, and the timer of the calm period. Call it when the
   * nodes are up.
   */
  public void begin() {
    begin(() -> 0);
  }

  /**
   * Like {@link #begin()}, for a run that sometimes waits for its machine.
   *
   * @param waitedMillis the time so far that does not count towards {@code calm.at-latest}
   */
  public void begin(LongSupplier waitedMillis) {
    scenario.calm().ifPresent(calm -> scheduleCalm(calm.atLatest().toMillis(), 0, waitedMillis));
    schedule.onHeightReached(ChainName.ALPHA, 1);
  }

  private void scheduleCalm(long millis, long granted, LongSupplier waitedMillis) {
    scheduler.schedule(
        millis,
        () -> {
          long waited = waitedMillis.getAsLong();
          if (waited > granted) {
            scheduleCalm(waited - granted, waited, waitedMillis);
          } else {
            beginCalm();
          }
        });
  }

  /** Returns the state of all rules, including the behaviours. */
  public RuleSchedule ruleSchedule() {
    return schedule;
  }

  private void onEvent(Event event) {
    if (event instanceof Event.MessageSent(long id, Transmission sent)) {
      sent.position()
          .filter(position -> roster.isSignedBySender(sent) && !isNilPrecommit(sent))
          .ifPresent(
              position -> schedule.onSigned(sent.from(), sent.chain().orElseThrow(), position));
    } else if (event instanceof Event.SignerSigned signed && !isNilPrecommit(signed.message())) {
      schedule.onSigned(signed.node(), signed.chain(), signed.message().position());
    } else if (event instanceof Event.BlockStored stored && roster.isHonest(stored.node())) {
      honestNodeHeightsOn(stored.chain()).put(stored.node(), stored.block().block().height());
      onHeightReached(stored.chain(), stored.block().block().height() + 1);
    } else if (event instanceof Event.ChainOpened opened) {
      onChainOpened(opened);
    } else if (event instanceof Event.UpgradeStepReached(String node, UpgradeStep step)) {
      schedule.onUpgradeStep(node, step);
    } else if (event instanceof Event.ChangeScheduled change) {
      schedule.onChangeScheduled(change.chain(), change.effectiveHeight());
    } else if (event instanceof Event.OperationStarted(int number)) {
      schedule.onOperationStarted(number);
    }
    roster = roster.afterEvent(event);
  }

  /**
   * A trigger waits for a precommit to catch a validator with a lock, which nil does not give it.
   */
  private static boolean isNilPrecommit(Transmission sent) {
    return sent.kind() == MessageKind.PRECOMMIT
        && sent.consensus().orElseThrow() instanceof ConsensusMessage.VoteMessage m
        && m.vote().vote().value().isEmpty();
  }

  private static boolean isNilPrecommit(OwnMessage own) {
    return own instanceof OwnMessage.OfVote(SignedVote signed)
        && signed.vote().type() == VoteType.PRECOMMIT
        && signed.vote().value().isEmpty();
  }

  private void onChainOpened(Event.ChainOpened opened) {
    if (roster.isHonest(opened.node())) {
      honestNodeHeightsOn(opened.chain()).put(opened.node(), opened.height());
    }
    if (opened.chain() != ChainName.ALPHA) {
      onHeightReached(opened.chain(), 1);
    }
  }

  /** Returns the newest block of each honest node that runs this chain. */
  private Map<String, Long> honestNodeHeightsOn(ChainName chain) {
    return storedHeights.computeIfAbsent(chain, first -> new HashMap<>());
  }

  /** Reports that a chain is deciding this height, if that is known before its blocks show it. */
  public void onHeightReached(ChainName chain, long height) {
    if (chain == ChainName.ALPHA
        && scenario.calm().filter(calm -> height >= calm.height()).isPresent()) {
      beginCalm();
    }
    schedule.onHeightReached(chain, height);
  }

  /** Begins the calm period, unless it has begun. */
  public void beginCalm() {
    if (!schedule.isCalm()) {
      schedule.beginCalm();
      history.record(new Event.CalmStarted());
    }
  }

  @Override
  public void onRuleStarted(Rule rule) {
    refreshActiveMessageFaults();
    Draws draws = draws(rule).of(starts.merge(rule.id(), 1, Integer::sum));
    Optional<HostFault> fault = HostFault.of(rule);
    if (fault.isPresent() && !draws.chance(rule.chance())) {
      return;
    }
    injected.add(rule.id());
    startMillis.put(rule.id(), scheduler.nowMillis());
    history.record(new Event.RuleStarted(rule.id()));
    fault.ifPresent(kind -> machines.inject(kind, rule, draws.of("effect")));
    if (fault.equals(Optional.of(HostFault.RESTORED_DISK))
        && rule.isOpenEnded()
        && scenario.calm().isEmpty()) {
      scheduler.schedule(RESTORE_AFTER.toMillis(), () -> schedule.endForGood(rule));
    }
  }

  @Override
  public void onRuleEnded(Rule rule) {
    refreshActiveMessageFaults();
    if (injected.remove(rule.id())) {
      history.record(new Event.RuleEnded(rule.id()));
      HostFault.of(rule).ifPresent(kind -> machines.lift(kind, rule));
    }
  }

  private void refreshActiveMessageFaults() {
    current = messageFaults.stream().filter(fault -> schedule.mayApply(fault.rule())).toList();
  }

  private Draws draws(Rule rule) {
    return new Draws(scenario.seed()).of(rule.id());
  }

  /**
   * Decides what happens to a message, and records which faults acted on it.
   *
   * @param key the message's number from {@link MessageKeys}
   */
  public Route applyNetworkFaults(Transmission transmission, long key) {
    Route route = Route.UNDISTURBED;
    for (MessageFault candidate : current) {
      Rule rule = candidate.rule();
      if (schedule.applies(rule, transmission)
          && matchesMessage(candidate, transmission)
          && candidate.draws().of(key).chance(rule.chance())) {
        history.record(
            new Event.RuleFired(
                rule.id(), transmission.from(), rule.does(), Optional.of(transmission)));
        Draws draws = candidate.draws().of(key).of("effect");
        LongUnaryOperator queue = rate -> reserveBandwidthDelayMillis(rule, transmission, rate);
        route = candidate.fault().applyTo(new NetworkFault.Hit(rule, route, draws, queue));
        if (route.lostTo().isPresent()) {
          break;
        }
      }
    }
    return route;
  }

  /** Puts a message into its link's queue, and returns the time until its last byte has left. */
  private long reserveBandwidthDelayMillis(Rule rule, Transmission transmission, long rate) {
    long now = scheduler.nowMillis();
    List<String> link = List.of(rule.id(), transmission.from(), transmission.to());
    long until =
        Math.max(now, linkBusyUntilMillis.getOrDefault(link, now))
            + Math.ceilDiv(1_000L * transmission.message().canonical().length(), rate);
    linkBusyUntilMillis.put(link, until);
    return until - now;
  }

  /** Returns whether a fault may act on a message now. */
  public boolean mayAffect(Transmission transmission) {
    return current.stream().anyMatch(fault -> matchesMessage(fault, transmission));
  }

  /**
   * Faults act on the messages inside a tunnel. Its bytes suffer on their way only from partitions,
   * and from faults that name a sentry.
   */
  private boolean affectsTunnelFrames(MessageFault fault) {
    return fault.fault() == NetworkFault.PARTITION
        || Stream.of("from", "to")
            .flatMap(end -> fault.rule().arguments().list(end).stream())
            .anyMatch(scenario.deployment().allSentries()::contains);
  }

  private boolean matchesMessage(MessageFault fault, Transmission transmission) {
    Arguments arguments = fault.rule().arguments();
    List<String> kinds = arguments.list("kind");
    return matchesNode(arguments.list("from"), transmission.from())
        && matchesNode(arguments.list("to"), transmission.to())
        && (!(transmission.message() instanceof TunnelMessage) || affectsTunnelFrames(fault))
        && (kinds.isEmpty() || kinds.contains(transmission.kind().label()))
        && (!arguments.flag("ahead") || touchesNodeAhead(transmission))
        && (fault.fault() != NetworkFault.PARTITION || cutsLink(fault.rule(), transmission));
  }

  private boolean touchesNodeAhead(Transmission transmission) {
    Map<String, Long> heights = honestNodeHeightsOn(transmission.chain().orElse(ChainName.ALPHA));
    long higher =
        Math.max(
            heights.getOrDefault(transmission.from(), 0L),
            heights.getOrDefault(transmission.to(), 0L));
    return heights.values().stream().anyMatch(height -> height < higher);
  }

  private static boolean matchesNode(List<String> names, String name) {
    return names.isEmpty() || names.contains(name);
  }

  private boolean cutsLink(Rule partition, Transmission transmission) {
    Arguments arguments = partition.arguments();
    List<List<String>> sides = arguments.sides("sides");
    int from = sideIndex(sides, transmission.from());
    int to = sideIndex(sides, transmission.to());
    long age = scheduler.nowMillis() - startMillis.getOrDefault(partition.id(), 0L);
    boolean healed =
        arguments
            .duration("flaps-every")
            .filter(period -> age / Math.max(1, period.toMillis()) % 2 == 1)
            .isPresent();
    return from != to
        && from >= 0
        && to >= 0
        && !healed
        && (from == 0 || !arguments.flag("one-way"));
  }

  /**
   * Returns the index of a node's side, or -1 if it has none. A single side faces all other nodes.
   */
  private static int sideIndex(List<List<String>> sides, String node) {
    for (int i = 0; i < sides.size(); i++) {
      if (sides.get(i).contains(node)) {
        return i;
      }
    }
    return sides.size() == 1 ? 1 : -1;
  }
}
