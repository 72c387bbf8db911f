package org.alphadelta.chaos.engine;

import java.io.IOException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.chaos.behavior.Interceptor;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * A simulated node: one process that runs all its chains and keeps their files on one disk. A crash
 * destroys everything except the disk. In a Byzantine node, an {@link Interceptor} sits between
 * this honest node and its peers.
 */
final class SimNode {
  /** The real node's block sync runs this often. */
  static final int TICK_MILLIS = 150;

  static final int RESTART_MILLIS = 100;

  private final World world;
  private final Roster.Node identity;
  private final Signer signer;
  private final SimProcess process;
  private final SimulatedHome home;
  private final WallClock clock;
  private final SimSigner guard;
  private final Map<ChainName, ChainHome> homes = new EnumMap<>(ChainName.class);
  private final Map<ChainName, SimChain> open = new EnumMap<>(ChainName.class);
  private final SortedMap<String, Links.End> connections = new TreeMap<>();
  private Optional<Interceptor> interceptor = Optional.empty();
  private boolean damaged;
  private boolean gone;

  SimNode(World world, Roster.Node identity) {
    this.world = world;
    this.identity = identity;
    Draws draws = world.draws.of(identity.name());
    this.process = new SimProcess(world.time, this::onProcessFailed);
    this.home = new SimulatedHome(draws);
    this.clock = new WallClock(world.time, draws);
    this.signer = world.cache.cachingSigner(Roster.deriveKeys(world.roster.nameOf(identity.key())));
    for (ChainName chain : List.of(ChainName.ALPHA, ChainName.DELTA)) {
      if (chain == ChainName.ALPHA || world.scenario.network().deltaGate().isPresent()) {
        homes.put(chain, new ChainHome(this, chain, world.genesis.origin(chain).chain()));
      }
    }
    this.guard = new SimSigner(world, this);
  }

  String name() {
    return identity.name();
  }

  PublicKey key() {
    return identity.key();
  }

  boolean hasKey(PublicKey key) {
    return identity.keys().contains(key);
  }

  Signer signer() {
    return signer;
  }

  boolean isMember() {
    return identity.isGenesisValidator();
  }

  boolean isByzantine() {
    return identity.byzantine();
  }

  /** Returns whether the node has refused to continue, so that only its operator could help. */
  boolean hasStoppedForGood() {
    return gone;
  }

  SimProcess process() {
    return process;
  }

  WallClock clock() {
    return clock;
  }

  SimSigner guard() {
    return guard;
  }

  SimulatedHome home() {
    return home;
  }

  /** Returns the height of the node's newest block, also while the node is down. */
  long height(ChainName chain) {
    ChainHome files = homes.get(chain);
    return files == null ? 0 : files.height();
  }

  /** Returns a chain if the node is running it. */
  Optional<SimChain> chain(ChainName chain) {
    return Optional.ofNullable(open.get(chain));
  }

  boolean hasAlphaOpen() {
    return open.containsKey(ChainName.ALPHA);
  }

  void setInterceptor(Interceptor adversary) {
    interceptor = Optional.of(adversary);
  }

  /** Starts the node after this time, unless a fault holds it down then. */
  void scheduleStartIfDown(long millis) {
    world.time.schedule(
        millis,
        () -> {
          if (!gone && !process.isRunning() && !home.isStartBlocked()) {
            startProcess();
          }
        });
  }

  private void startProcess() {
    process.start();
    world.record(new Event.NodeStarted(name()));
    process.execute(this::openChains);
    process.schedule(TICK_MILLIS, this::tick);
  }

  private void openChains() throws IOException {
    for (ChainHome files : homes.values()) {
      SimChain chain = new SimChain(world, this, files);
      open.put(files.name(), chain);
      if (files.name() == ChainName.ALPHA) {
        world.links.dialAll(this);
      }
      chain.start();
    }
  }

  private void tick() {
    process.schedule(TICK_MILLIS, this::tick);
    open.values().forEach(SimChain::tick);
  }

  /** Records that a fault has changed the disk, so that the node may rightly refuse to run. */
  void recordDiskDamage() {
    damaged = true;
    world.record(new Event.DiskDamaged(name()));
  }

  /**
   * Records that the node has an older disk or an empty one. With a remote signer, that is no
   * damage.
   */
  void recordDiskRollback() {
    if (world.scenario.network().hasSigner(name())) {
      world.record(new Event.NodeRebuilt(name()));
    } else {
      recordDiskDamage();
    }
  }

  /** Stops for good at a proof that the state is old. A Byzantine operator would start again. */
  void suspendSigning(Rejection proof) {
    gone = !isByzantine();
    throw new UnsafeState(proof.message());
  }

  /** Ends a process whose code cannot continue. It has crashed unless a fault explains that. */
  private void onProcessFailed(String reason) {
    Optional<Event.StopCause> injected = home().takeInjectedStopCause();
    if (injected.isPresent()) {
      crashAndRestart(injected.get(), reason);
    } else {
      gone = !isByzantine();
      crashAndRestart(damaged ? Event.StopCause.DISK_FAULT : Event.StopCause.CRASHED, reason);
    }
  }

  /** Ends the process, which starts again as soon as no fault holds its machine down. */
  void crashAndRestart(Event.StopCause cause, String detail) {
    if (process.isRunning()) {
      endProcess(cause, detail);
      home.crash(cause == Event.StopCause.POWER_LOSS);
      scheduleStartIfDown(RESTART_MILLIS);
    }
  }

  /** Discards everything that the process has in memory, and closes its connections. */
  private void endProcess(Event.StopCause cause, String detail) {
    process.end();
    open.clear();
    List.copyOf(connections()).forEach(world.links::close);
    world.record(new Event.NodeStopped(name(), cause, detail));
  }

  /** Returns the open connections, sorted by peer. */
  Collection<Links.End> connections() {
    return connections.values();
  }

  Optional<Links.End> connection(String peer) {
    return Optional.ofNullable(connections.get(peer));
  }

  void addConnection(Links.End end) {
    connections.put(end.peer.name(), end);
  }

  void onConnected(Links.End end) {
    open.values().forEach(chain -> chain.onConnected(end));
  }

  void removeConnection(Links.End end) {
    connections.remove(end.peer.name());
    process.schedule(0, () -> open.values().forEach(chain -> chain.onDisconnected(end)));
  }

  /** Sends a message of the honest node, unless the connection has closed. */
  void send(String to, PeerMessage message) {
    Links.End end = connections.get(to);
    if (end == null) {
      return;
    }
    Transmission outgoing = new Transmission(name(), to, PairName.SOURCE, message);
    if (interceptor.isPresent()) {
      interceptor.get().onOutgoing(outgoing);
    } else {
      world.links.transmit(end, outgoing);
    }
  }

  /** Handles a message that has come off the wire. */
  void onMessageArrived(Transmission incoming) {
    if (interceptor.isPresent()) {
      interceptor.get().onIncoming(incoming);
    } else {
      deliver(incoming);
    }
  }

  /** Hands a message to the honest node. */
  void deliver(Transmission incoming) {
    if (process.isExecutingNodeCode()) {
      process.schedule(0, () -> routeToChain(incoming));
    } else {
      process.execute(() -> routeToChain(incoming));
    }
  }

  private void routeToChain(Transmission incoming) {
    Links.End from = connections.get(incoming.from());
    if (from == null) {
      return;
    }
    if (incoming.message() instanceof PeerMessage.OfChain message) {
      SimChain chain = open.get(ChainName.of(PairName.SOURCE, message.chain()));
      if (chain != null) {
        chain.receive(from, message);
      }
    }
  }
}
