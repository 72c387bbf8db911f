package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.protocol.genesis.GenesisPair;

/**
 * Runs a {@link StateMigrator} for each open pair that inherits its accounts, and connects it with
 * the source and the target chains. This class runs inside the root actor.
 */
final class StateMigrators {
  private final ActorContext<Node.Command> node;
  private final ChainEnvironment environment;
  private final ActorRef<GenesisFetcher.Command> fetcher;
  private final OpenPairs pairs;

  /** The unfinished actors, by the Alpha genesis hash of their source. A pair has one successor. */
  private final Map<Hash, ActorRef<StateMigrator.Command>> waiting = new HashMap<>();

  /** The newest views, by the Alpha genesis hash of their pair. */
  private final Table<Hash, ChainKind, ChainLedger.View> views = HashBasedTable.create();

  StateMigrators(
      ActorContext<Node.Command> node,
      ChainEnvironment environment,
      ActorRef<GenesisFetcher.Command> fetcher,
      OpenPairs pairs) {
    this.node = node;
    this.environment = environment;
    this.fetcher = fetcher;
    this.pairs = pairs;
  }

  /** Call this once for each pair that the node opens, after its predecessor. */
  void onPairOpened(GenesisPair pair) {
    if (!pair.alpha().header().inheritsAccounts()) {
      return;
    }
    Hash source = sourceGenesisHash(pair);
    ActorRef<StateMigrator.Command> migrator =
        node.spawn(
            StateMigrator.create(
                new StateMigrator.Task(
                    pair, pairs.findByAlphaGenesis(source).isPresent(), environment),
                new StateMigrator.Links(
                    node.messageAdapter(StateMigrator.Progress.class, Node.FromStateMigrator::new),
                    fetcher)),
            "inheritor-" + pair.id().directory(),
            DispatcherSelector.blocking());
    node.watch(migrator);
    waiting.put(source, migrator);
    views
        .row(source)
        .values()
        .forEach(view -> migrator.tell(new StateMigrator.SourceAdvanced(view)));
  }

  void onChainAdvanced(ChainPair.Advanced chain) {
    views.put(chain.pair().alpha(), chain.kind(), chain.view());
    Optional.ofNullable(waiting.get(chain.pair().alpha()))
        .ifPresent(to -> to.tell(new StateMigrator.SourceAdvanced(chain.view())));
  }

  /** Returns the time of the block that has activated a pair, if this node has that block. */
  Optional<Long> activatedMillis(GenesisPair target) {
    return target
        .alpha()
        .header()
        .predecessor()
        .flatMap(source -> Optional.ofNullable(views.get(source, ChainKind.ALPHA)))
        .flatMap(ChainLedger.View::splitProof)
        .map(split -> split.header().timeMillis());
  }

  void onSnapshotSearchEnded() {
    waiting.values().forEach(to -> to.tell(new StateMigrator.Searched()));
  }

  /** Delta's accounts prove that the source Delta has closed, even if this node has missed that. */
  void onProgress(StateMigrator.Progress progress) {
    pairs.findActor(progress.pair().id()).ifPresent(to -> to.tell(new ChainPair.AccountsReady()));
    if (progress.awaited().isEmpty()) {
      waiting.remove(sourceGenesisHash(progress.pair()));
      notifySourceClosed(sourceGenesisHash(progress.pair()));
    }
  }

  /** Looks for that proof for a pair that another build will run. There is only one such pair. */
  void requestClosingProof(GenesisPair target) {
    ActorRef<GenesisFetcher.InheritanceFound> replyTo =
        node.messageAdapter(
            GenesisFetcher.InheritanceFound.class,
            found -> new Node.ClosingFound(sourceGenesisHash(target)));
    fetcher.tell(new GenesisFetcher.FindInheritance(target, ChainKind.DELTA, replyTo));
  }

  void notifySourceClosed(Hash source) {
    pairs.findByAlphaGenesis(source).ifPresent(to -> to.tell(new ChainPair.ClosedElsewhere()));
  }

  private static Hash sourceGenesisHash(GenesisPair pair) {
    return pair.alpha().header().predecessor().orElseThrow();
  }
}
