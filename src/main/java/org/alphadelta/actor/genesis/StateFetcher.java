package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.AccountsCheck;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.ChunkRequests;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.StateMessage;

/**
 * Downloads genesis accounts and state snapshots from peers. It verifies one chunk per actor
 * message, because it shares its thread with the actors that serve peers.
 */
final class StateFetcher extends AbstractOnMessageBehavior<StateFetcher.Command> {
  sealed interface Command extends LocalMessage {}

  /** Fetches the accounts that a genesis references. The reply is {@link Fetched}. */
  record Fetch(NetworkId network, AccountsRoot accounts, ActorRef<Fetched> replyTo)
      implements Command {}

  /**
   * Finds and fetches a snapshot of a chain pair. The reply is {@link Fetched}, even if no snapshot
   * was found.
   */
  record Search(GenesisPair pair, boolean needsPeers, ActorRef<Fetched> replyTo)
      implements Command {}

  /** A peer's response to a request for a snapshot or for a part of a state tree. */
  record Answered(PeerConnection.Received message, StateMessage answer) implements Command {}

  record Opened(PeerConnection connection) implements Command {}

  record Closed(PeerConnection connection) implements Command {}

  private record TickDue() implements Command {}

  /**
   * A message to this actor itself, to verify the next downloaded chunk of the state tree with root
   * hash {@code tree}.
   */
  private record CheckDue(Hash tree) implements Command {}

  /**
   * A download has finished.
   *
   * @param root the accounts' root hash or, for a snapshot, the Alpha genesis hash
   * @param unusable the reason if the accounts match their root hash but are not valid for a
   *     genesis
   */
  record Fetched(Hash root, Optional<Rejection> unusable) implements LocalMessage {}

  /**
   * The maximum number of Merkle trees of accounts that are downloaded at once. Further requests
   * are dropped and must be repeated.
   */
  private static final int MAX_FETCHED = 8;

  private static final Duration TICK = Duration.ofMillis(ChunkRequests.TICK_MILLIS);

  /** Identifies the initial accounts of a genesis by their network and Merkle root. */
  private record Named(NetworkId network, AccountsRoot accounts) {
    static Named in(Fetch wanted) {
      return new Named(wanted.network(), wanted.accounts());
    }
  }

  /** The progress of downloading and verifying the accounts of one genesis. */
  private static final class Work {
    final StateDownload download;
    final Fetch wanted;
    final Set<ActorRef<Fetched>> requesters = new LinkedHashSet<>();
    AccountsCheck check;
    Optional<List<StatePart>> unchecked = Optional.empty();

    Work(StateDownload download, Fetch wanted) {
      this.download = download;
      this.wanted = wanted;
      this.requesters.add(wanted.replyTo());
      this.check = new AccountsCheck(wanted.network(), wanted.accounts());
    }
  }

  private final NodeEnvironment environment;
  private final StateFiles files;
  private final TimerScheduler<Command> timers;
  private final Map<Hash, Work> works = new LinkedHashMap<>();
  private final Set<PeerConnection> connections = new LinkedHashSet<>();
  private final Set<PublicKey> badPeers = new LinkedHashSet<>();

  /**
   * The sets of genesis accounts that were downloaded but turned out to be invalid. They are
   * remembered so that they are not downloaded again.
   */
  private final Map<Named, Fetched> unusable = new LinkedHashMap<>();

  private Optional<SnapshotSearch> snapshot = Optional.empty();
  private Runnable searched = () -> {};

  static Behavior<Command> create(NodeEnvironment environment) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new StateFetcher(context, timers, environment)));
  }

  private StateFetcher(
      ActorContext<Command> context, TimerScheduler<Command> timers, NodeEnvironment environment) {
    super(context);
    this.timers = timers;
    this.environment = environment;
    this.files = new StateFiles(environment.disk(), environment.home().state());
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Fetch fetch -> fetch(fetch);
      case Answered answered -> answered(answered.message(), answered.answer());
      case Search search -> search(search);
      case Opened(PeerConnection connection) -> {
        if (!badPeers.contains(connection.nodeKey())) {
          connections.add(connection);
          snapshot.ifPresent(search -> search.ask(List.of(connection)));
        }
      }
      case Closed(PeerConnection connection) -> closed(connection);
      case TickDue due -> tick();
      case CheckDue(Hash tree) -> Optional.ofNullable(works.get(tree)).ifPresent(this::check);
    }
    return this;
  }

  private void fetch(Fetch wanted) {
    Hash tree = wanted.accounts().root();
    Optional<Fetched> known = Optional.ofNullable(unusable.get(Named.in(wanted)));
    if (known.isPresent()) {
      wanted.replyTo().tell(known.get());
    } else if (files.has(wanted.network(), wanted.accounts())) {
      wanted.replyTo().tell(new Fetched(tree, Optional.empty()));
    } else if (works.containsKey(tree)) {
      works.get(tree).requesters.add(wanted.replyTo());
    } else if (works.size() < MAX_FETCHED) {
      StateDownload download = new StateDownload(files, tree);
      Work work = new Work(download, wanted);
      works.put(tree, work);
      timers.startTimerWithFixedDelay(new TickDue(), TICK);
      download.tick(connections);
      proceed(work);
    }
  }

  private void search(Search wanted) {
    SnapshotSearch begun = new SnapshotSearch(environment, wanted.pair(), wanted.needsPeers());
    begun.ask(connections);
    snapshot = Optional.of(begun);
    Fetched end = new Fetched(wanted.pair().id().alpha(), Optional.empty());
    searched = () -> wanted.replyTo().tell(end);
    timers.startTimerWithFixedDelay(new TickDue(), TICK);
  }

  private void tick() {
    works.values().forEach(work -> work.download.tick(connections));
    if (snapshot.filter(search -> search.tick(connections)).isPresent()) {
      snapshot = Optional.empty();
      searched.run();
      stopTimerIfIdle();
    }
  }

  private void stopTimerIfIdle() {
    if (works.isEmpty() && snapshot.isEmpty()) {
      timers.cancel(new TickDue());
    }
  }

  private void closed(PeerConnection connection) {
    connections.remove(connection);
    snapshot.ifPresent(search -> search.closed(connection));
    works.values().forEach(work -> work.download.closed(connection));
  }

  private void answered(PeerConnection.Received message, StateMessage answer) {
    PeerConnection from = message.connection();
    switch (answer) {
      case StateMessage.OutlineResponse outline -> take(from, outline.tree(), answer);
      case StateMessage.ChunkResponse chunk -> take(from, chunk.tree(), answer);
      case StateMessage.SnapshotResponse offer ->
          snapshot
              .flatMap(search -> search.offered(from, offer.content()))
              .ifPresent(why -> disconnect(from, why));
      case StateMessage request -> {}
    }
    message.done();
  }

  private void take(PeerConnection from, Hash tree, StateMessage answer) {
    Optional<Work> work = Optional.ofNullable(works.get(tree));
    work.flatMap(one -> one.download.take(from, answer, connections))
        .or(() -> snapshot.flatMap(search -> search.take(from, tree, answer, connections)))
        .ifPresent(why -> disconnect(from, why));
    work.ifPresent(this::proceed);
  }

  private void disconnect(PeerConnection from, Rejection why) {
    getContext()
        .getLog()
        .warn(
            "{} ({}) sent invalid data and will not be asked again: {}",
            from.address(),
            from.nodeKey().brief(),
            why.sentence());
    badPeers.add(from.nodeKey());
    closed(from);
    from.close(GoodbyeReason.MISBEHAVED, why.sentence());
  }

  /** Starts verifying downloaded genesis accounts, if their last chunk has arrived. */
  private void proceed(Work work) {
    if (work.unchecked.isEmpty()) {
      work.unchecked = work.download.complete().map(outline -> outline.parts());
      work.unchecked.ifPresent(parts -> checkNext(work));
    }
  }

  private void checkNext(Work work) {
    getContext().getSelf().tell(new CheckDue(work.wanted.accounts().root()));
  }

  private void check(Work work) {
    Hash tree = work.wanted.accounts().root();
    List<StatePart> parts = work.unchecked.orElseThrow();
    if (parts.isEmpty()) {
      finish(tree, work.check.end());
      return;
    }
    Optional<StateChunk> chunk = work.download.stored(parts.getFirst());
    if (chunk.isEmpty()) {
      work.unchecked = Optional.empty();
      work.check = new AccountsCheck(work.wanted.network(), work.wanted.accounts());
      return;
    }
    Optional<Rejection> wrong =
        work.download.mismatch(parts.getFirst(), chunk.get()).or(() -> work.check.add(chunk.get()));
    if (wrong.isPresent()) {
      finish(tree, wrong);
    } else {
      work.unchecked = Optional.of(parts.subList(1, parts.size()));
      checkNext(work);
    }
  }

  private void finish(Hash tree, Optional<Rejection> wrong) {
    Work work = Objects.requireNonNull(works.remove(tree));
    Fetched fetched = new Fetched(tree, wrong);
    stopTimerIfIdle();
    if (wrong.isEmpty()) {
      files.checked(work.wanted.network(), work.wanted.accounts());
    } else {
      unusable.put(Named.in(work.wanted), fetched);
    }
    work.requesters.forEach(to -> to.tell(fetched));
  }
}
