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
 * A candidate whose signatures are checked a few at a time. A proposer may fill a block with
 * transactions that nobody has seen; checking them takes longer than a round, and the next
 * proposer's block must not wait for that.
 */
final class ProposedBlock {
  /** Some milliseconds of work; signatures that are known already cost next to nothing. */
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
   * Checks the next signatures; false when there is nothing more to check, because all are valid or
   * one is not. {@code verifier} remembers the valid ones, so that executing the block costs no
   * further check.
   */
  boolean checkSome(SignatureVerifier verifier) {
    List<SignedTransaction> transactions = block.map(Block::transactions).orElse(List.of());
    int end = Math.min(checked + STEP, transactions.size());
    boolean valid = areSigned(transactions.subList(checked, end), verifier);
    checked = end;
    return valid && checked < transactions.size();
  }

  /** Executes the block, which is not decoded again. */
  BlockExecutor.Verdict judge(BlockExecutor executor, ChainHead head, long nowMillis) {
    return block
        .map(decoded -> executor.judge(candidate, decoded, head, nowMillis))
        .orElseGet(() -> executor.judge(candidate, head, nowMillis));
  }

  /** Whether all are signed by their senders; they are checked on all processors. */
  static boolean areSigned(List<SignedTransaction> transactions, SignatureVerifier verifier) {
    return transactions.parallelStream().allMatch(one -> one.verify(verifier));
  }
}
