package org.alphadelta.node.chain.pair;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.LevelBlockStore;

/**
 * Finds the inherited accounts that one chain pair can offer to peers: those that its chains began
 * with, and those that an upgrade passes on from them. Each is reported once per run of the node,
 * and again with a better proof when the chain has its block 1.
 */
final class InheritedTrees {
  /** The accounts that {@code heir} inherits. */
  record Tree(ChainId heir, Inheritance proof, StateTree accounts) {}

  private final Map<ChainKind, ChainLedger.View> views = new EnumMap<>(ChainKind.class);
  private final Set<ChainKind> begun = EnumSet.noneOf(ChainKind.class);
  private final Set<ChainKind> certified = EnumSet.noneOf(ChainKind.class);
  private final Set<ChainKind> passedOn = EnumSet.noneOf(ChainKind.class);

  /** Returns the trees that this new head makes available. */
  List<Tree> collectNewTrees(ChainKind kind, ChainLedger.View view) {
    views.put(kind, view);
    List<Tree> found = new ArrayList<>();
    if (view.head().origin().inheritedRoot().isPresent()
        && view.store() instanceof LevelBlockStore store) {
      boolean hasBlock = view.height() > 0;
      addOnce(
          hasBlock ? certified : begun, kind, () -> readInheritedTree(view.head(), store), found);
    }
    views.forEach(
        (one, source) -> {
          if (source.head().split().isPresent() && hasAlphaSplit()) {
            addOnce(passedOn, one, () -> readTreeForSuccessor(one), found);
          }
        });
    return found;
  }

  private static void addOnce(
      Set<ChainKind> done, ChainKind kind, Supplier<Optional<Tree>> tree, List<Tree> found) {
    if (done.add(kind)) {
      tree.get().ifPresent(found::add);
    }
  }

  private boolean hasAlphaSplit() {
    return alphaView().filter(view -> view.head().split().isPresent()).isPresent();
  }

  private Optional<ChainLedger.View> alphaView() {
    return Optional.ofNullable(views.get(ChainKind.ALPHA));
  }

  private static Optional<Tree> readInheritedTree(ChainHead head, LevelBlockStore store) {
    Optional<Inheritance> best =
        store.firstBlockInheritanceProof().map(Inheritance.class::cast).or(store::inheritance);
    return best.flatMap(
        proof ->
            store.inheritedAccounts().map(accounts -> new Tree(head.chain(), proof, accounts)));
  }

  /** Returns empty if the upgrade inherits nothing, or if this node began after the split. */
  private Optional<Tree> readTreeForSuccessor(ChainKind kind) {
    ChainLedger.View alpha = alphaView().orElseThrow();
    Optional<BlockStore> delta =
        Optional.ofNullable(views.get(ChainKind.DELTA)).map(ChainLedger.View::store);
    Optional<ProposalTerms> upgrade =
        alpha.state().governance().approvedProposal().map(Proposal::terms);
    if (upgrade.isEmpty() || !upgrade.get().alphaHeader().inheritsAccounts()) {
      return Optional.empty();
    }
    ChainId heir = UpgradeCertificates.successor(upgrade.get()).chain(kind);
    return SourceAccounts.read(
            kind, new SourceAccounts.Stores(alpha.genesis(), alpha.store(), delta))
        .map(own -> new Tree(heir, own.proof(), own.tree()));
  }
}
