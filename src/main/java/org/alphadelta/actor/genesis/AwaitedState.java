package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.chain.InheritedStores;
import org.alphadelta.store.chain.SnapshotFiles;

/**
 * Delays the start from an accepted genesis until the initial chain state has been downloaded. If
 * this node or its peers prune blocks and a peer offers a snapshot, that is the initial state.
 * Otherwise it is the set of accounts that the genesis references by root hash.
 */
final class AwaitedState {
  private final NodeEnvironment environment;
  private final SnapshotFiles files;
  private final ActorRef<StateFetcher.Fetched> replyTo;
  private final GenesisFetcher.Joiner joiner;
  private Optional<GenesisPairId> polled = Optional.empty();

  /** The Alpha genesis hash of the pair whose first blocks the peers have pruned. */
  private Optional<Hash> pruned = Optional.empty();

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
    polled = Optional.empty();
    pruned = Optional.empty();
  }

  /** Notes the result of a poll or download. */
  void fetched(StateFetcher.Fetched result) {
    if (result.pruned()) {
      pruned = Optional.of(result.root());
    }
  }

  /** Returns the poll that must precede the acceptance of a genesis from peers. */
  StateFetcher.Command poll(GenesisPair pair) {
    polled = Optional.of(pair.id());
    return new StateFetcher.Search(joiner.poll(pair), false, replyTo);
  }

  /**
   * Returns the downloads (a snapshot or the genesis accounts) that must finish before the chains
   * can start. If there are any, remembers {@code accepted} so that {@link #genesis} returns it.
   */
  List<StateFetcher.Command> missing(GenesisFetcher.Verified accepted) {
    List<StateFetcher.Command> missing = missing(accepted.pair(), accepted.source());
    genesis = missing.isEmpty() ? Optional.empty() : Optional.of(accepted);
    return missing;
  }

  private List<StateFetcher.Command> missing(GenesisPair pair, GenesisSource source) {
    boolean begun =
        new InheritedStores(environment.disk(), environment.home())
            .isReady(pair.id(), ChainKind.ALPHA);
    if (begun) {
      return List.of();
    }
    if (needsPoll(pair, source)) {
      return List.of(poll(pair));
    }
    boolean fallsBack = !joiner.snapshots() && pruned.equals(Optional.of(pair.id().alpha()));
    if ((joiner.snapshots() || fallsBack) && searched.filter(pair.id()::equals).isEmpty()) {
      if (fallsBack) {
        LogCode.GENESIS_BLOCKS_PRUNED.log(
            "the peers have pruned the first blocks of {}, so this node looks for a snapshot. To get every block, join with a peer that keeps all blocks in adn.p2p.peers.",
            pair.id());
      }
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

  /**
   * Returns whether the peers must still be asked for their blocks, because the genesis came from a
   * file. A founder does not wait for that, and neither does a validator that has imported its
   * genesis. Both usually start with the chain, which may need their votes.
   */
  private boolean needsPoll(GenesisPair pair, GenesisSource source) {
    boolean startsWithChain =
        joiner.rule().isIn(pair.committee())
            || (source == GenesisSource.IMPORT && joiner.rule().validator().isPresent());
    return !joiner.snapshots()
        && joiner.configured() > 0
        && polled.filter(pair.id()::equals).isEmpty()
        && !startsWithChain;
  }
}
