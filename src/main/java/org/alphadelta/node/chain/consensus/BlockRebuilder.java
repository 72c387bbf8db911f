package org.alphadelta.node.chain.consensus;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.metrics.ChainMetrics.Rebuild;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Carries out the engine's requests for block bodies, from compact blocks where it can. The engine
 * says which block it needs and whom to ask. A compact block costs no work before that, and each
 * block is rebuilt at most once. Not thread-safe.
 *
 * <pre>
 * UNOFFERED -> MATCHING  a member has sent the compact block; the mempool is searched
 * MATCHING  -> LACKING   transactions are missing; each holder is asked for them once
 * MATCHING, LACKING -> OVER  the block is rebuilt, or is wrong and requested whole
 * </pre>
 */
final class BlockRebuilder {
  /** The most short ids that are kept for a member whose proposal is not due. */
  static final int MAX_UNDUE_IDS = 2_000;

  /** The effects of rebuilding, and its questions to the engine. */
  interface Output {
    List<PublicKey> dueProposers(long height);

    boolean lacksBody(Hash value);

    /** Searches the mempool, and later calls {@link BlockRebuilder#onMempoolMatched}. */
    void matchAgainstMempool(CompactBlock compact);

    void requestMissingTransactions(PublicKey holder, PartialBlock block);

    void requestFullBlock(PublicKey holder, Hash value);

    /** Hands over a block that matches its header. */
    void onBlockRebuilt(Block block);

    void recordRebuildMetric(Rebuild result);
  }

  private enum Phase {
    UNOFFERED,
    MATCHING,
    LACKING,
    OVER
  }

  private static final class Need {
    final Set<PublicKey> asked = new HashSet<>();
    Phase phase = Phase.UNOFFERED;
    Optional<PartialBlock> partial = Optional.empty();
    PublicKey holder;

    Need(PublicKey holder) {
      this.holder = holder;
    }
  }

  private record Offer(Hash value, CompactBlock compact, List<PublicKey> senderKeys) {
    long height() {
      return compact.header().height();
    }

    Offer withoutAttached() {
      return new Offer(
          value,
          new CompactBlock(compact.header(), compact.salt(), compact.ids(), List.of()),
          senderKeys);
    }

    /** Other members know the header too, and could spoil the rebuild with wrong ids. */
    boolean isFromBuilderOr(PublicKey holder) {
      return senderKeys.contains(holder) || senderKeys.contains(compact.header().proposer());
    }
  }

  private final Output output;

  /** Each member's newest compact block for this height, and for the next. */
  private final List<Offer> offers = new ArrayList<>();

  private final Map<Hash, Need> needs = new HashMap<>();
  private long height;

  BlockRebuilder(Output output) {
    this.output = output;
  }

  void startHeight(long next) {
    height = next;
    needs.clear();
    offers.removeIf(offer -> offer.height() < next);
  }

  /** Takes a compact block from the member with these keys, of which there is at least one. */
  void onCompactBlock(List<PublicKey> senderKeys, CompactBlock compact) {
    long named = compact.header().height();
    if (named != height && named != height + 1) {
      return;
    }
    Hash value = compact.header().hash();
    offers.removeIf(
        old -> old.height() == named && !Collections.disjoint(old.senderKeys(), senderKeys));
    offers.add(new Offer(value, compact, senderKeys));
    Optional.ofNullable(needs.get(value)).ifPresent(need -> searchMempoolIfOffered(value, need));
    offers.removeIf(offer -> offer.compact().count() > MAX_UNDUE_IDS && !isFromDueProposer(offer));
    offers.replaceAll(
        offer ->
            offer.compact().attached().isEmpty() || isFromDueProposer(offer)
                ? offer
                : offer.withoutAttached());
  }

  private boolean isFromDueProposer(Offer offer) {
    return !Collections.disjoint(offer.senderKeys(), output.dueProposers(offer.height()));
  }

  /** The engine asks a holder for a body. */
  void rebuildOrRequestBody(Hash value, PublicKey holder) {
    needs.keySet().removeIf(old -> !output.lacksBody(old));
    Need need = needs.computeIfAbsent(value, key -> new Need(holder));
    need.holder = holder;
    searchMempoolIfOffered(value, need);
    if (need.phase != Phase.MATCHING) {
      requestFromHolder(value, need);
    }
  }

  private void searchMempoolIfOffered(Hash value, Need need) {
    for (Offer offer : offers) {
      if (need.phase == Phase.UNOFFERED
          && offer.value().equals(value)
          && offer.isFromBuilderOr(need.holder)) {
        need.phase = Phase.MATCHING;
        output.matchAgainstMempool(offer.compact());
      }
    }
  }

  private void requestFromHolder(Hash value, Need need) {
    if (need.partial.isPresent() && need.asked.add(need.holder)) {
      output.requestMissingTransactions(need.holder, need.partial.get());
    } else {
      output.requestFullBlock(need.holder, value);
    }
  }

  /** Takes the result of {@link Output#matchAgainstMempool}. */
  void onMempoolMatched(PartialBlock partial) {
    Hash value = partial.header().hash();
    Need need = needs.get(value);
    if (need == null || need.phase != Phase.MATCHING) {
      return;
    }
    if (partial.missingPositions().isEmpty()) {
      assembleOrRequestFullBlock(need, partial, Rebuild.MEMPOOL);
    } else {
      need.phase = Phase.LACKING;
      need.partial = Optional.of(partial);
      requestFromHolder(value, need);
    }
  }

  /** Takes a member's response, if that member was asked. */
  void onMissingTransactions(
      List<PublicKey> senderKeys, Hash value, List<SignedTransaction> transactions) {
    Need need = needs.get(value);
    if (need != null && need.partial.isPresent() && !Collections.disjoint(need.asked, senderKeys)) {
      assembleOrRequestFullBlock(need, need.partial.get().with(transactions), Rebuild.FETCHED);
    }
  }

  /** The engine has this body, however it came. */
  void onBodyArrived(Hash value) {
    needs.remove(value);
  }

  /** Short ids can collide by chance, so a wrong result proves nothing against anybody. */
  private void assembleOrRequestFullBlock(Need need, PartialBlock partial, Rebuild success) {
    need.phase = Phase.OVER;
    need.partial = Optional.empty();
    Optional<Block> block = partial.tryAssemble();
    output.recordRebuildMetric(block.isPresent() ? success : Rebuild.FAILED);
    block.ifPresentOrElse(
        output::onBlockRebuilt, () -> requestFromHolder(partial.header().hash(), need));
  }
}
