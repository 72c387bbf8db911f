package org.alphadelta.actor.chain;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockExecutor;
import org.alphadelta.ledger.BlockExecutor.Candidate;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.SignedTransaction;

/**
 * A proposed block whose transaction signatures are verified a few at a time. A proposer can fill a
 * block with unknown transactions that take longer than a round to verify. The next round's block
 * must not wait behind them.
 */
final class ProposedBlock {
  /** The number of signatures per step, which is a few milliseconds of work. */
  static final int STEP = 32;

  private final Candidate candidate;
  private final Optional<Block> block;
  private int checked;

  ProposedBlock(Candidate candidate) {
    this.candidate = candidate;
    this.block = Block.CODEC.decode(candidate.body()).toOptional();
  }

  Candidate candidate() {
    return candidate;
  }

  /**
   * Verifies the next few signatures. Returns false once all are verified or an invalid signature
   * is found. The verifier caches the results for the block's execution.
   */
  boolean checkSome(SignatureVerifier verifier) {
    List<SignedTransaction> transactions = block.map(Block::transactions).orElse(List.of());
    int end = Math.min(checked + STEP, transactions.size());
    boolean valid = areSigned(transactions.subList(checked, end), verifier);
    checked = end;
    return valid && checked < transactions.size();
  }

  /** Validates the block by executing it, without decoding it again. */
  BlockExecutor.Verdict judge(BlockExecutor executor, ChainHead head, long nowMillis) {
    return block
        .map(decoded -> executor.judge(candidate, decoded, head, nowMillis))
        .orElseGet(() -> executor.judge(candidate, head, nowMillis));
  }

  /** Returns whether all transactions have valid signatures. Uses all CPU cores. */
  static boolean areSigned(List<SignedTransaction> transactions, SignatureVerifier verifier) {
    return transactions.parallelStream().allMatch(one -> one.verify(verifier));
  }
}
