package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.store.chain.SnapshotFiles;
import org.alphadelta.store.disk.FileTree;

/**
 * Delays the start from an accepted genesis until the initial chain state has been downloaded. If
 * the operator has enabled snapshots and a peer offers one, the initial state is that snapshot.
 * Otherwise it is the set of accounts that the genesis references by root hash.
 */
final class AwaitedState {
  private final NodeEnvironment environment;
  private final SnapshotFiles files;
  private final ActorRef<StateFetcher.Fetched> replyTo;
  private final GenesisFetcher.Joiner joiner;
  private Optional<GenesisPairId> searched = Optional.empty();
  private Optional<GenesisFetcher.Verified> genesis = Optional.empty();

  AwaitedState(GenesisFetcher.Joiner joiner, ActorRef<StateFetcher.Fetched> replyTo) {
    this.joiner = joiner;
    this.environment = joiner.environment();
    this.files = new SnapshotFiles(environment.disk(), environment.home());
    this.replyTo = replyTo;
  }

  /** Returns the accepted genesis whose initial chain state is still being downloaded, if any. */
  Optional<GenesisFetcher.Verified> genesis() {
    return genesis;
  }

  void forget() {
    genesis = Optional.empty();
    searched = Optional.empty();
  }

  /** Returns the poll that must precede the acceptance of a genesis from peers. */
  StateFetcher.Command poll(GenesisPair pair) {
    return new StateFetcher.Search(joiner.poll(pair), false, replyTo);
  }

  /**
   * Returns the downloads (a snapshot or the genesis accounts) that must finish before the chains
   * can start. If there are any, remembers {@code accepted} so that {@link #genesis} returns it.
   */
  List<StateFetcher.Command> missing(GenesisFetcher.Verified accepted) {
    List<StateFetcher.Command> missing = missing(accepted.pair());
    genesis = missing.isEmpty() ? Optional.empty() : Optional.of(accepted);
    return missing;
  }

  private List<StateFetcher.Command> missing(GenesisPair pair) {
    boolean begun =
        new FileTree(environment.disk(), environment.home().blocks(pair.id(), ChainKind.ALPHA))
            .isUsed();
    if (begun) {
      return List.of();
    }
    if (joiner.snapshots() && searched.filter(pair.id()::equals).isEmpty()) {
      searched = Optional.of(pair.id());
      return List.of(new StateFetcher.Search(joiner.poll(pair), true, replyTo));
    }
    if (files.begin(pair.id()).isPresent()) {
      return List.of();
    }
    return Stream.of(ChainKind.values())
        .flatMap(kind -> pair.of(kind).parameters().stored().stream())
        .distinct()
        .filter(accounts -> !files.trees().has(accounts))
        .<StateFetcher.Command>map(accounts -> new StateFetcher.Fetch(accounts, replyTo))
        .toList();
  }
}
