package org.alphadelta.actor.genesis;

import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.store.chain.SnapshotFiles;

/**
 * Holds back an accepted genesis until its initial state has been downloaded. That state is either
 * a snapshot, if the operator wants one and a peer offers one, or the accounts that the genesis
 * references by their root hash.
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

  /** Returns the genesis that is waiting for its state, if any. */
  Optional<GenesisFetcher.Verified> genesis() {
    return genesis;
  }

  void forget() {
    genesis = Optional.empty();
  }

  /**
   * Returns the downloads that are needed before the chains can start. If there are any, the
   * genesis is held back.
   */
  List<StateFetcher.Command> missing(GenesisFetcher.Verified accepted) {
    List<StateFetcher.Command> missing = missing(accepted.pair());
    genesis = missing.isEmpty() ? Optional.empty() : Optional.of(accepted);
    return missing;
  }

  private List<StateFetcher.Command> missing(GenesisPair pair) {
    boolean begun =
        environment.disk().exists(environment.home().blocks(pair.id(), ChainKind.ALPHA));
    if (begun) {
      return List.of();
    }
    if (joiner.snapshots() && searched.filter(pair.id()::equals).isEmpty()) {
      searched = Optional.of(pair.id());
      return List.of(new StateFetcher.Search(pair, joiner.needsPeers(pair), replyTo));
    }
    if (files.begin(pair.id()).isPresent()) {
      return List.of();
    }
    List<StateFetcher.Command> missing = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      GenesisParameters parameters = pair.of(kind).parameters();
      parameters
          .stored()
          .filter(accounts -> !files.trees().has(parameters.network(), accounts))
          .map(accounts -> new StateFetcher.Fetch(parameters.network(), accounts, replyTo))
          .ifPresent(missing::add);
    }
    return missing;
  }
}
