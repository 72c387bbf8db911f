package org.alphadelta.actor.chain;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.pool.CompactBlock;
import org.alphadelta.ledger.pool.PartialBlock;
import org.alphadelta.metrics.ChainMetrics.Rebuild;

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
  /** The effects of rebuilding. */
  interface Output {
    /** Searches the mempool, and later calls {@link BlockRebuilder#matched}. */
    void match(CompactBlock compact);

    void askMissing(PublicKey holder, PartialBlock block);

    void askWhole(PublicKey holder, Hash value);

    /** Hands over a block that matches its header. */
    void rebuilt(Block block);

    void count(Rebuild result);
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

  private record Slot(PublicKey member, long height) {}

  private record Offer(Hash value, CompactBlock compact, List<PublicKey> senderKeys) {
    /** Other members know the header too, and could spoil the rebuild with wrong ids. */
    boolean isFromBuilderOr(PublicKey holder) {
      return senderKeys.contains(holder) || senderKeys.contains(compact.header().proposer());
    }
  }

  private final Output output;

  /** Each member's newest compact block for this height, and for the next. */
  private final Map<Slot, Offer> offers = new LinkedHashMap<>();

  private final Map<Hash, Need> needs = new HashMap<>();
  private long height;

  BlockRebuilder(Output output) {
    this.output = output;
  }

  void start(long next) {
    height = next;
    needs.clear();
    offers.keySet().removeIf(slot -> slot.height() < next);
  }

  /** Takes a compact block from the member with these keys, of which there is at least one. */
  void offered(List<PublicKey> senderKeys, CompactBlock compact) {
    long named = compact.header().height();
    if (named != height && named != height + 1) {
      return;
    }
    Hash value = compact.header().hash();
    offers.put(new Slot(senderKeys.getFirst(), named), new Offer(value, compact, senderKeys));
    Optional.ofNullable(needs.get(value)).ifPresent(need -> begin(value, need));
  }

  /** The engine asks a holder for a body. */
  void request(Hash value, PublicKey holder) {
    Need need = needs.computeIfAbsent(value, key -> new Need(holder));
    need.holder = holder;
    begin(value, need);
    if (need.phase != Phase.MATCHING) {
      ask(value, need);
    }
  }

  private void begin(Hash value, Need need) {
    for (Offer offer : offers.values()) {
      if (need.phase == Phase.UNOFFERED
          && offer.value().equals(value)
          && offer.isFromBuilderOr(need.holder)) {
        need.phase = Phase.MATCHING;
        output.match(offer.compact());
      }
    }
  }

  private void ask(Hash value, Need need) {
    if (need.partial.isPresent() && need.asked.add(need.holder)) {
      output.askMissing(need.holder, need.partial.get());
    } else {
      output.askWhole(need.holder, value);
    }
  }

  /** Takes the result of {@link Output#match}. */
  void matched(PartialBlock partial) {
    Hash value = partial.header().hash();
    Need need = needs.get(value);
    if (need == null || need.phase != Phase.MATCHING) {
      return;
    }
    if (partial.missing().isEmpty()) {
      finish(need, partial, Rebuild.MEMPOOL);
    } else {
      need.phase = Phase.LACKING;
      need.partial = Optional.of(partial);
      ask(value, need);
    }
  }

  /** Takes a member's response, if that member was asked. */
  void supplied(List<PublicKey> senderKeys, Hash value, List<SignedTransaction> transactions) {
    Need need = needs.get(value);
    if (need != null && need.partial.isPresent() && !Collections.disjoint(need.asked, senderKeys)) {
      finish(need, need.partial.get().with(transactions), Rebuild.FETCHED);
    }
  }

  /** The engine has this body, however it came. */
  void arrived(Hash value) {
    needs.remove(value);
  }

  /** Short ids can collide by chance, so a wrong result proves nothing against anybody. */
  private void finish(Need need, PartialBlock partial, Rebuild success) {
    need.phase = Phase.OVER;
    need.partial = Optional.empty();
    Optional<Block> block = partial.block();
    output.count(block.isPresent() ? success : Rebuild.FAILED);
    block.ifPresentOrElse(output::rebuilt, () -> ask(partial.header().hash(), need));
  }
}
