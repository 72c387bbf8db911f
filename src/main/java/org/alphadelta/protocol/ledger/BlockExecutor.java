package org.alphadelta.protocol.ledger;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Builds and validates proposed blocks for the next height. It caches their execution results, so
 * the block that consensus decides is not executed twice. It reads no clock; the caller passes in
 * the time.
 */
public final class BlockExecutor {
  /** The maximum amount by which a new block's timestamp may be ahead of the local clock. */
  public static final long MAX_DRIFT_MILLIS = 10_000;

  /**
   * The most blocks that are being validated, postponed or cached. Consensus asks again for one
   * that it still needs.
   */
  public static final int MAX_BLOCKS = 2;

  /**
   * A proposed block, still encoded.
   *
   * @param fresh true if no quorum has voted for the block yet. Only a fresh block's timestamp is
   *     checked against the local clock. Checking other blocks too would let one slow clock stall
   *     the validators that are locked on such a block.
   */
  public record Candidate(long height, Hash id, Bytes body, boolean fresh) {}

  public sealed interface Verdict {
    record Valid() implements Verdict {}

    record Invalid(Rejection reason) implements Verdict {}

    /**
     * The proposed block cannot be validated yet, because its timestamp is in the future or it
     * refers to an Alpha block that is not executed yet. {@link #drainPostponed} returns the block
     * for another attempt.
     */
    record Later() implements Verdict {}
  }

  /** A proposed block whose validation was postponed. It stays decoded for the next attempt. */
  public record Postponed(Candidate candidate, Block block) {}

  private record Checked(Block block, Executed executed) {}

  private final AlphaView alpha;
  private final SignatureVerifier verifier;
  private final SequencedSet<Hash> newest = new LinkedHashSet<>();
  private final Map<Hash, Checked> checked = new LinkedHashMap<>();
  private final List<Postponed> waiting = new ArrayList<>();

  public BlockExecutor(AlphaView alpha, SignatureVerifier verifier) {
    this.alpha = alpha;
    this.verifier = verifier;
  }

  /** Makes room for a block, by giving up the oldest. */
  public void reserveSlotEvictingOldest(Hash id) {
    newest.addLast(id);
    if (newest.size() > MAX_BLOCKS) {
      Hash oldest = newest.removeFirst();
      checked.remove(oldest);
      waiting.removeIf(held -> held.candidate().id().equals(oldest));
    }
  }

  public boolean hasSlot(Hash id) {
    return newest.contains(id);
  }

  /** Decodes and validates a block proposed for the height after {@code head}. */
  public Verdict validate(Candidate candidate, ChainHead head, long nowMillis) {
    return switch (Block.CODEC.decode(candidate.body())) {
      case Decoded.Malformed<Block> malformed -> new Verdict.Invalid(malformed.rejection());
      case Decoded.Ok<Block> ok -> validate(candidate, ok.value(), head, nowMillis);
    };
  }

  /** Validates a proposed block whose body is already decoded as {@code block}. */
  public Verdict validate(Candidate candidate, Block block, ChainHead head, long nowMillis) {
    waiting.removeIf(held -> held.candidate().id().equals(candidate.id()));
    reserveSlotEvictingOldest(candidate.id());
    long least = head.timeMillis() + 1; // always accepted, whatever the clock shows
    if (candidate.fresh()
        && block.header().timeMillis() != least
        && BlockRules.checkTimeNotFarAhead(block.header(), nowMillis, MAX_DRIFT_MILLIS)
            .isPresent()) {
      // Validity must not depend on a clock, so a block from the future is postponed, not
      // rejected.
      return postpone(candidate, block);
    }
    return switch (BlockRules.validateAndExecute(head, block, alpha.snapshot(), verifier)) {
      case BlockVerdict.Valid valid -> {
        cacheResult(candidate.id(), new Checked(block, valid.executed()));
        yield new Verdict.Valid();
      }
      case BlockVerdict.Invalid invalid -> new Verdict.Invalid(invalid.rejection());
      case BlockVerdict.Waits waits -> postpone(candidate, block);
    };
  }

  private Verdict postpone(Candidate candidate, Block block) {

    waiting.add(new Postponed(candidate, block));
    return new Verdict.Later();
  }

  private void cacheResult(Hash id, Checked one) {
    reserveSlotEvictingOldest(id);
    checked.put(id, one);
  }

  /**
   * Removes and returns the proposed blocks whose validation was postponed, so that the caller can
   * try them again.
   */
  public List<Postponed> drainPostponed() {
    List<Postponed> held = List.copyOf(waiting);
    waiting.clear();
    return held;
  }

  public BuiltBlock build(
      ChainHead head, PublicKey self, List<SignedTransaction> candidates, long nowMillis) {
    BuiltBlock result =
        BlockBuilder.build(head, alpha.snapshot(), self, nowMillis, candidates, verifier);
    if (result instanceof BuiltBlock.Built built) {
      cacheResult(built.block().hash(), new Checked(built.block(), built.selection().executed()));
    }
    return result;
  }

  /**
   * Applies a block that consensus has decided, reusing the execution result that was cached when
   * the block was built or validated. Returns empty if no result is cached.
   */
  public Optional<LedgerStep.Applied> applyCached(ChainHead head, CommitCertificate certificate) {
    return Optional.ofNullable(checked.get(certificate.value()))
        .map(c -> Ledger.applied(head, new CertifiedBlock(c.block(), certificate), c.executed()));
  }

  /**
   * Drops the cached execution results after a block becomes final, along with any postponed blocks
   * for past heights.
   */
  public void onHeadAdvanced(ChainHead head) {
    checked.clear();
    waiting.removeIf(held -> held.candidate().height() < head.nextHeight());
  }
}
