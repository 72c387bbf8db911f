package org.alphadelta.chaos.behavior;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * The validator v4 of four. The test plays its honest node, its peers and the clock. With
 * operations, v5 is a joiner.
 */
public class FakeHost implements Host, Scheduler, RuleSchedule.Listener {
  public static final List<String> PEERS = List.of("v1", "v2", "v3");

  public static final GenesisPair GENESIS = Pairs.testnet(4);
  private static final TestChains CHAINS = Pairs.chains(GENESIS);

  static {
    CHAINS.alphaTo(4);
  }

  /** The height at which v4 proposes in round 0. */
  public static final long OWN =
      1 + Math.floorMod(GENESIS.committee().keys().indexOf(Actors.v(4)) - 1, 4);

  /** The height at which v3 proposes in round 0. */
  public static final long OF_V3 =
      1 + Math.floorMod(GENESIS.committee().keys().indexOf(Actors.v(3)) - 1, 4);

  private record Timer(long millis, Runnable action) {}

  public final List<Transmission> wire = new ArrayList<>();
  public final List<Transmission> delivered = new ArrayList<>();
  public final List<Event.RuleFired> fired = new ArrayList<>();
  public final List<Event.DefenceTested> defences = new ArrayList<>();
  public final RuleSchedule schedule;
  public final Adversary adversary;
  private final String name;
  private final Roster roster;
  private final List<Timer> timers = new ArrayList<>();
  private long now;

  @SuppressWarnings("this-escape") // The adversary calls no method that a subclass adds.
  public FakeHost(String name, String text, Behaviors behaviors) {
    this.name = name;
    Scenario scenario = ScenarioReader.read("test", text, new Catalog(behaviors.entries()));
    roster =
        new Roster(
            IntStream.rangeClosed(1, scenario.hasOperations() ? 5 : 4)
                .mapToObj(
                    i ->
                        new Roster.Node(
                            "v" + i,
                            i == 5 ? Roster.Part.JOINER : Roster.Part.GOVERNOR,
                            Actors.v(i),
                            scenario.byzantine().contains("v" + i)))
                .toList());
    schedule = new RuleSchedule(scenario.rules(), this, this);
    adversary = new Adversary(this, scenario, behaviors, schedule);
    schedule.onHeightReached(ChainName.ALPHA, 1);
    adversary.start();
  }

  /** Returns a v4 with these rules of the catalogue. */
  public static FakeHost with(String... rules) {
    return new FakeHost(
        "v4",
        "byzantine.v4 = [{" + String.join("}, {", rules) + "}]",
        Behaviors.consensusAttacks());
  }

  public static Block block(long height) {
    return certified(height).block();
  }

  public static CertifiedBlock certified(long height) {
    return CHAINS.alphaBlocks.get((int) height - 1);
  }

  /** Returns the parent of the block at a height. */
  public static ChainHead before(long height) {
    return CHAINS.alphaHeads.get((int) height - 1);
  }

  public static Forger signerOf(String node) {
    return new Forger(GENESIS.id().chain(ChainKind.ALPHA), Actors.pair(node.charAt(1) - '0'));
  }

  public static VoteMessage vote(String node, VoteType type, long height) {
    return signerOf(node).vote(type, height, 0, Optional.of(block(height).hash()));
  }

  public static PeerMessage frame(ConsensusMessage message) {
    return new PeerMessage.ConsensusFrame(ChainKind.ALPHA, message);
  }

  /** Lets the honest node broadcast. */
  public void says(ConsensusMessage message) {
    PEERS.forEach(peer -> says(peer, frame(message)));
  }

  public void says(String peer, PeerMessage message) {
    adversary.onOutgoing(new Transmission(name, peer, PairName.SOURCE, message));
  }

  public void hears(String peer, ConsensusMessage message) {
    hears(peer, frame(message));
  }

  public void hears(String peer, PeerMessage message) {
    adversary.onIncoming(new Transmission(peer, name, PairName.SOURCE, message));
  }

  /** Lets the honest node propose, prevote and precommit its block. */
  public void playsOwnRound() {
    schedule.onHeightReached(ChainName.ALPHA, OWN);
    says(signerOf("v4").proposal(0, block(OWN)));
    says(vote("v4", VoteType.PREVOTE, OWN));
    says(vote("v4", VoteType.PRECOMMIT, OWN));
  }

  public List<ConsensusMessage> sentTo(String peer) {
    return wire.stream()
        .filter(sent -> sent.to().equals(peer))
        .flatMap(sent -> sent.consensus().stream())
        .toList();
  }

  /** Returns the messages of one type that have left for any peer, and forgets all messages. */
  public <M extends PeerMessage> List<M> takeSent(Class<M> type) {
    List<M> sent =
        wire.stream().map(Transmission::message).filter(type::isInstance).map(type::cast).toList();
    wire.clear();
    return sent;
  }

  public void waits(long millis) {
    long until = now + millis;
    timers.sort(Comparator.comparingLong(Timer::millis));
    while (!timers.isEmpty() && timers.getFirst().millis() <= until) {
      Timer next = timers.removeFirst();
      now = next.millis();
      next.action().run();
      timers.sort(Comparator.comparingLong(Timer::millis));
    }
    now = until;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Roster roster() {
    return roster;
  }

  @Override
  public Signer signer() {
    return Actors.pair(4);
  }

  @Override
  public Scheduler scheduler() {
    return this;
  }

  @Override
  public Optional<GenesisPair> genesis(PairName pair) {
    return pair == PairName.SOURCE ? Optional.of(GENESIS) : Optional.empty();
  }

  @Override
  public Timeouts timeouts(ChainName chain) {
    return Timeouts.STANDARD;
  }

  @Override
  public List<String> peers(PairName pair) {
    return PEERS;
  }

  @Override
  public void transmit(Transmission outgoing) {
    wire.add(outgoing);
  }

  @Override
  public void deliver(Transmission incoming) {
    delivered.add(incoming);
  }

  @Override
  public void record(Event event) {
    if (event instanceof Event.DefenceTested defence) {
      defences.add(defence);
    } else if (event instanceof Event.RuleFired acted) {
      fired.add(acted);
    }
  }

  @Override
  public long nowMillis() {
    return now;
  }

  @Override
  public void schedule(long millis, Runnable action) {
    timers.add(new Timer(now + millis, action));
  }

  @Override
  public void onRuleStarted(Rule rule) {}

  @Override
  public void onRuleEnded(Rule rule) {}
}
