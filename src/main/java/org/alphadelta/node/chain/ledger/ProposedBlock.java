package org.alphadelta.node.chain.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.SpareCores;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.protocol.ledger.BlockExecutor.Candidate;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * A proposed block whose transaction signatures are verified in small steps, so that the ledger can
 * do other work in between. A malicious proposer can fill a block with signatures that take longer
 * than a round to verify. Verifying them all at once would delay the block of the next round.
 */
public final class ProposedBlock {
  /**
   * The number of transaction signatures that one call of {@link #verifyNextSignatures} verifies.
   * This takes a few milliseconds.
   */
  static final int STEP = 32;

  private final Candidate candidate;
  private final Optional<Block> block;
  private int checked;

  /** Decodes the candidate's body, unless the caller has it {@code decoded} already. */
  ProposedBlock(Candidate candidate, Optional<Block> decoded) {
    this.candidate = candidate;
    this.block = decoded.or(() -> Block.CODEC.decode(candidate.body()).toOptional());
  }

  ProposedBlock(BlockExecutor.Postponed held) {
    this.candidate = held.candidate();
    this.block = Optional.of(held.block());
  }

  Candidate candidate() {
    return candidate;
  }

  /** Returns whether the header follows {@code head}. If not, no signature is worth verifying. */
  boolean extendsHead(ChainHead head) {
    return block.filter(b -> BlockRules.checkHeader(head, b.header()).isEmpty()).isPresent();
  }

  /**
   * Verifies the next few signatures. Returns false once all are verified or an invalid signature
   * is found. The verifier caches the results for the block's execution.
   */
  boolean verifyNextSignatures(SignatureVerifier verifier) {
    List<SignedTransaction> transactions = block.map(Block::transactions).orElse(List.of());
    List<SignedTransaction> step = new ArrayList<>();
    while (checked < transactions.size() && step.size() < STEP) {
      SignedTransaction next = transactions.get(checked++);
      if (!next.isAcceptedBy(verifier)) {
        step.add(next);
      }
    }
    return verifyAllSignatures(step, verifier) && checked < transactions.size();
  }

  /**
   * Validates the proposed block by executing it. Reuses the block that the constructor decoded.
   */
  BlockExecutor.Verdict validate(BlockExecutor executor, ChainHead head, long nowMillis) {
    return block
        .map(decoded -> executor.validate(candidate, decoded, head, nowMillis))
        .orElseGet(() -> executor.validate(candidate, head, nowMillis));
  }

  /** Returns whether all transactions have valid signatures. Uses all CPU cores. */
  public static boolean verifyAllSignatures(
      List<SignedTransaction> transactions, SignatureVerifier verifier) {
    return SpareCores.allMatchInParallel(transactions, one -> one.verify(verifier));
  }
}
