package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.bootstrap.GenesisFetcher.Start;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;

/**
 * Decides what a node must download before it can start from an accepted genesis. That is a peer's
 * snapshot, or else the accounts that the genesis references by root hash.
 */
final class AwaitedState {
  private final NodeEnvironment environment;
  private final SnapshotFiles files;
  private final ActorRef<StateFetcher.Fetched> replyTo;
  private final GenesisFetcher.Joiner joiner;
  private Optional<GenesisPairId> polled = Optional.empty();

  private Optional<GenesisPairId> searched = Optional.empty();

  AwaitedState(GenesisFetcher.Joiner joiner, ActorRef<StateFetcher.Fetched> replyTo) {
    this.joiner = joiner;
    this.environment = joiner.environment();
    this.files = new SnapshotFiles(environment.disk(), environment.home());
    this.replyTo = replyTo;
  }

  void resetSearch() {

    searched = Optional.empty();
    polled = Optional.empty();
  }

  /** Returns the poll that must precede the acceptance of a genesis from peers. */
  StateFetcher.Command prepareHistoryPoll(GenesisPair pair) {
    polled = Optional.of(pair.id());
    return new StateFetcher.Search(
        joiner.historyPollFor(pair, joiner.start() == Start.SNAPSHOT),
        OptionalLong.empty(),
        replyTo);
  }

  /** Returns the downloads that must finish before the chains can start. */
  List<StateFetcher.Command> planDownloads(GenesisPair pair, GenesisSource source) {
    boolean begun =
        new InheritedStores(environment.disk(), environment.home())
            .hasFinishedStore(pair.id(), ChainKind.ALPHA);
    if (begun
        || new ChainDirectory(environment.disk(), environment.home(), pair.id()).isDropped()) {
      return List.of();
    }
    if (searched.filter(pair.id()::equals).isEmpty() && shouldSeekSnapshot(pair, source)) {
      searched = Optional.of(pair.id());
      return List.of(createSnapshotSearch(pair, source));
    }
    if (joiner.start() == Start.GENESIS) {
      files.deleteDownloaded(pair.id());
    }
    if (files.readDownloaded(pair.id()).isPresent()) {
      return List.of();
    }
    return Stream.of(ChainKind.values())
        .flatMap(kind -> pair.of(kind).parameters().stored().stream())
        .distinct()
        .filter(accounts -> !files.trees().hasValidatedAccounts(accounts))
        .<StateFetcher.Command>map(accounts -> new StateFetcher.Fetch(accounts, replyTo))
        .toList();
  }

  private StateFetcher.Command createSnapshotSearch(GenesisPair pair, GenesisSource source) {
    if (joiner.start() == Start.SNAPSHOT) {
      return new StateFetcher.Search(
          joiner.historyPollFor(pair, true), OptionalLong.of(0), replyTo);
    }
    // A node with earlier chains leaves no gap by choice, because an account feed may cross it.
    boolean isNew =
        ChainDirectory.readAllPairs(environment.disk(), environment.home()).stream()
            .map(GenesisPair::id)
            .allMatch(pair.id()::equals);
    // A join that a restart has interrupted must not miss the snapshot because peers connect late.
    return new StateFetcher.Search(
        joiner.historyPollFor(pair, isNew && source == GenesisSource.CACHE),
        OptionalLong.of(isNew ? SnapshotSearch.WORTHWHILE_BLOCKS : SnapshotSearch.NEVER),
        replyTo);
  }

  /** Returns whether to ask the peers for a snapshot. */
  private boolean shouldSeekSnapshot(GenesisPair pair, GenesisSource source) {
    return switch (joiner.start()) {
      case SNAPSHOT -> true;
      case GENESIS -> false;
      case QUICKEST ->
          polled.equals(Optional.of(pair.id()))
              || (joiner.configured() > 0
                  && (isSnapshotWorthwhileByPins(pair)
                      || !isFounderOrImportingValidator(pair, source)));
    };
  }

  /**
   * A founder and a validator that has imported its genesis usually start with the chain, which may
   * need their votes.
   */
  private boolean isFounderOrImportingValidator(GenesisPair pair, GenesisSource source) {
    return joiner.rule().isValidatorIn(pair.committee())
        || (source == GenesisSource.IMPORT && joiner.rule().validator().isPresent());
  }

  /** Returns whether the pin file shows that the chains are old enough for a snapshot. */
  private boolean isSnapshotWorthwhileByPins(GenesisPair pair) {
    return Stream.of(ChainKind.values())
            .flatMap(kind -> environment.pins().pinnedBlock(pair.id().chain(kind)).stream())
            .mapToLong(BlockPin::height)
            .sum()
        >= SnapshotSearch.WORTHWHILE_BLOCKS;
  }
}
