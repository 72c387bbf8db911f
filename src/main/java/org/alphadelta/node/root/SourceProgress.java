package org.alphadelta.node.root;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SourceAccounts;

/** How far this node has come on the source chains of a pair that inherits its accounts. */
final class SourceProgress {
  /** The source chains count as stuck after this many ticks without a block that is needed. */
  static final int STUCK_TICKS = 5;

  private final Map<ChainKind, ChainLedger.View> views = new EnumMap<>(ChainKind.class);
  private int idleTicks;

  /** {@code runs} tells whether the node has the source chains at all. */
  SourceProgress(boolean runs) {
    this.idleTicks = runs ? 0 : STUCK_TICKS;
  }

  /** Blocks after the split bring the accounts no closer, so they do not count as progress. */
  void onChainAdvanced(ChainLedger.View view) {
    ChainLedger.View before = views.put(view.head().kind(), view);
    if (before == null || (before.head().split().isEmpty() && view.height() > before.height())) {
      idleTicks = 0;
    }
  }

  void tick() {
    idleTicks = Math.min(idleTicks + 1, STUCK_TICKS);
  }

  boolean isStuck() {
    return idleTicks >= STUCK_TICKS;
  }

  Optional<Long> height(ChainKind kind) {
    return view(kind).map(ChainLedger.View::height);
  }

  /** Returns the accounts for a chain of {@code target}, if the node's own stores have them. */
  Optional<SourceAccounts> findAccounts(
      GenesisPair target, ChainKind kind, SignatureVerifier verifier) {
    return view(ChainKind.ALPHA)
        .map(
            alpha ->
                new SourceAccounts.Stores(
                    alpha.genesis(),
                    alpha.store(),
                    view(ChainKind.DELTA).map(ChainLedger.View::store)))
        .flatMap(stores -> SourceAccounts.readAndVerify(target, kind, stores, verifier));
  }

  /** Returns the timestamp of the activation block, once this node has it. */
  Optional<Long> activatedMillis() {
    return view(ChainKind.ALPHA)
        .flatMap(alpha -> alpha.store().splitProof())
        .map(split -> split.header().timeMillis());
  }

  private Optional<ChainLedger.View> view(ChainKind kind) {
    return Optional.ofNullable(views.get(kind));
  }
}
