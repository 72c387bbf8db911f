package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.alphadelta.consensus.engine.EngineConfig;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.sync.BlockSync;
import org.alphadelta.wire.PeerMessage;

/**
 * The environment that all nodes of one simulated chain share: virtual time, wall clocks, network,
 * keys, random numbers, the event trace and the safety checker.
 */
final class SimWorld {
  static final Timeouts TIMEOUTS = new Timeouts(300, 150, 150, 700, 150);
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 16)
          .mapToObj(i -> KeyPair.ofSeed(Sha256.tagged("sim/key", Bytes.utf8("" + i)).bytes()))
          .toList();

  final SimulationPlan plan;
  final VirtualTime time;
  final Random random;
  final SimNetwork network;
  final WallClocks clocks;
  final VerificationCache cache;
  final Trace trace;
  private final EventLog events;
  private final EventText text = new EventText(this);
  final SimulatedGenesis genesis;
  final ChainKind kind;
  final ChainId chain;
  final Predicate<ChainHead> enough;
  final BlockOracle.OfLedger oracle;
  final Observer observer;
  final List<SimPeer> peers = new ArrayList<>();
  final Engines engines;

  /** The virtual time before which no honest node starts consensus on this chain. */
  long opensAtMillis;

  private long newestHeight;
  private long newestAtMillis;

  /** Called with every consensus message as it leaves a node. */
  BiConsumer<PublicKey, ConsensusMessage> tap = (author, message) -> {};

  /**
   * The helpers of a simulation that do not depend on its seed: the verification cache, the factory
   * for consensus engines and the event log.
   */
  record Instruments(VerificationCache cache, Engines engines, EventLog events) {}

  /**
   * Creates the environment of a simulation's first Alpha chain.
   *
   * @param enough tests whether a node with this chain head has all the blocks that the simulation
   *     waits for
   */
  SimWorld(
      SimulationPlan plan,
      SimulatedGenesis genesis,
      Predicate<ChainHead> enough,
      Instruments instruments) {
    this.plan = plan;
    this.cache = instruments.cache();
    this.engines = instruments.engines();
    this.genesis = genesis;
    this.enough = enough;
    this.kind = ChainKind.ALPHA;
    this.time = new VirtualTime();
    this.trace = new Trace();
    this.random = new Random(plan.seed() * 0x2545F4914F6CDD1DL + 7);
    this.events = instruments.events();
    this.network = new SimNetwork(plan, time, new Random(random.nextLong()), events);
    this.clocks = new WallClocks(plan, time, events);
    this.chain = genesis.origin(kind).chain();
    this.oracle = new BlockOracle.OfLedger(genesis, kind, cache, Optional.empty());
    this.observer = new Observer(oracle, honest(), this::key, Proposers.ROTATING, cache);
  }

  /**
   * Creates the environment of an additional chain that runs on the same simulated nodes. It shares
   * time, network, random numbers and event trace with {@code first}.
   *
   * @param alpha if the new chain is a Delta chain, the Alpha chain that its blocks refer to
   */
  SimWorld(
      SimWorld first,
      SimulatedGenesis genesis,
      Optional<SimWorld> alpha,
      Predicate<ChainHead> enough) {
    this.plan = first.plan;
    this.cache = first.cache;
    this.engines = first.engines;
    this.genesis = genesis;
    this.enough = enough;
    this.kind = alpha.isPresent() ? ChainKind.DELTA : ChainKind.ALPHA;
    this.time = first.time;
    this.trace = first.trace;
    this.random = first.random;
    this.events = first.events;
    this.network = first.network;
    this.clocks = first.clocks;
    this.chain = genesis.origin(kind).chain();
    this.oracle = new BlockOracle.OfLedger(genesis, kind, cache, alpha.map(a -> a.oracle));
    this.observer = new Observer(oracle, honest(), this::key, Proposers.ROTATING, cache);
  }

  /** Returns this chain's name for reports. */
  String label() {
    return (chain.generation() > 0 ? "new " : "") + kind.label();
  }

  /** Writes a node's event on this chain to the event log. */
  void note(int node, Supplier<String> what) {
    events.add(time.now(), name(node), () -> text.position(peers.get(node).view()), what);
  }

  /** Returns a node's name in the event log. An asterisk marks a Byzantine node. */
  private String name(int node) {
    return "n" + node + (byzantine(node) ? "*" : "");
  }

  static KeyPair pair(int index) {
    return KEYS.get(index);
  }

  static Member member(int index, Role role) {
    return new Member(KEYS.get(index).publicKey(), role);
  }

  /** Returns a committee that consists of the first {@code size} simulated validators. */
  static Committee committee(int size) {
    return Committee.of(IntStream.range(0, size).mapToObj(i -> member(i, Role.GOVERNOR)).toList());
  }

  java.util.SortedSet<PublicKey> honest() {
    java.util.SortedSet<PublicKey> honest = new java.util.TreeSet<>();
    for (int i = 0; i < plan.validators(); i++) {
      if (!byzantine(i)) {
        honest.add(key(i));
      }
    }
    return honest;
  }

  boolean byzantine(int index) {
    return plan.byzantine(index);
  }

  Signer signer(int index) {
    return cache.signer(KEYS.get(index));
  }

  PublicKey key(int index) {
    return KEYS.get(index).publicKey();
  }

  int index(PublicKey key) {
    for (int i = 0; i < plan.validators(); i++) {
      if (key(i).equals(key)) {
        return i;
      }
    }
    return -1;
  }

  /** Returns the indices of all nodes except this one, in ascending order. */
  IntStream others(int node) {
    return IntStream.range(0, plan.validators()).filter(other -> other != node);
  }

  /** Returns a node's engine configuration. Byzantine nodes ignore the minimum block interval. */
  EngineConfig config(int node) {
    long pause = byzantine(node) ? 0 : minBlockIntervalMillis();
    return new EngineConfig(
        chain, TIMEOUTS.withBlockInterval(pause, minBlockIntervalMillis()), Proposers.ROTATING);
  }

  private long minBlockIntervalMillis() {
    return kind == ChainKind.ALPHA ? plan.minBlockIntervalMillis() : 0;
  }

  /**
   * Called when an honest node stores a block. The first such call for a height must come at least
   * the minimum block interval after the first call for the height before (consensus rule 30).
   */
  void checkBlockInterval(long height) {
    if (height <= newestHeight) {
      return;
    }
    long interval = time.now() - newestAtMillis;
    if (interval < (height - newestHeight) * minBlockIntervalMillis()) {
      observer.violation(
          "block " + height + " was final only " + interval + " ms after block " + newestHeight);
    }
    newestHeight = height;
    newestAtMillis = time.now();
  }

  void broadcast(int from, ConsensusMessage message) {
    Optional<Packet.Consensus> packet = packet(from, message);
    packet.ifPresent(p -> note(from, () -> "broadcasts " + text.packet(p)));
    packet.ifPresent(p -> others(from).forEach(to -> post(from, to, p)));
  }

  void send(int from, int to, ConsensusMessage message) {
    Optional<Packet.Consensus> packet = packet(from, message);
    packet.ifPresent(p -> note(from, () -> "sends to n" + to + ": " + text.packet(p)));
    packet.ifPresent(p -> post(from, to, p));
  }

  /** Sends a message to the given committee members, except the sender. */
  void sendToMembers(int from, Collection<PublicKey> members, ConsensusMessage message) {
    members.stream()
        .map(this::index)
        .filter(to -> to >= 0 && to != from)
        .forEach(to -> send(from, to, message));
  }

  private Optional<Packet.Consensus> packet(int from, ConsensusMessage message) {
    Optional<Packet.Consensus> packet = Packet.of(message);
    packet.ifPresent(p -> observer.onWire(key(from), p.message()));
    packet.ifPresent(p -> tap.accept(key(from), p.message()));
    if (packet.isEmpty() && !byzantine(from)) {
      observer.violation("node " + from + " sent a message that cannot be decoded: " + message);
    }
    return packet;
  }

  void send(int from, int to, PeerMessage message) {
    Packet.of(message).ifPresent(p -> post(from, to, p));
  }

  void ask(int from, BlockSync.Ask<Integer> ask) {
    send(from, ask.peer(), new PeerMessage.BlocksRequest(kind, ask.from(), ask.count()));
  }

  void broadcast(int from, PeerMessage message) {
    Optional<Packet.Sync> packet = Packet.of(message);
    packet.ifPresent(p -> others(from).forEach(to -> post(from, to, p)));
  }

  /** Reconnects a node to all its peers, as happens after a start. */
  void link(int node) {
    for (int other : others(node).toArray()) {
      peers.get(other).linked(node);
      peers.get(node).linked(other);
    }
  }

  /** Reconnects all nodes to each other. */
  void relink() {
    for (int node = 0; node < plan.validators(); node++) {
      others(node).forEach(peers.get(node)::linked);
    }
  }

  void post(int from, int to, Packet packet) {
    boolean sent =
        network.send(
            from,
            to,
            packet,
            () -> {
              trace.add(time.now(), 1, to, from, packet.digest());
              note(
                  to,
                  () ->
                      (peers.get(to).runs()
                              ? "receives from n"
                              : "is down and misses a message from n")
                          + from
                          + ": "
                          + text.packet(packet));
              if (packet instanceof Packet.Consensus p) {
                observer.onDelivered(key(to), key(from), p.message());
              }
              peers.get(to).deliver(from, packet);
            });
    if (!sent) {
      note(from, () -> "loses a message to n" + to + ": " + text.packet(packet));
    }
  }
}
