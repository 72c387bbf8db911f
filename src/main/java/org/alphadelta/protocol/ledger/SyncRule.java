package org.alphadelta.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Evidence.DepartedSignature;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;

/**
 * Verifies a batch received through block sync. It must begin with the next block, hash links must
 * lead to its last block, the present committee must have certified that block, and all
 * transactions must match their headers. A batch that passes is final, whatever its execution says.
 */
public final class SyncRule {
  private SyncRule() {}

  public static Optional<Rejection> check(
      ChainHead head, BlockBatch batch, SignatureVerifier verifier) {
    long first = batch.first().height();
    if (first != head.nextHeight() || batch.last().certificate().height() != batch.height()) {
      return Optional.of(LedgerRejections.wrongHeight(first, head.nextHeight()));
    }
    return checkCertified(head, batch, verifier);
  }

  /**
   * Checks that each block of a batch names the one before it. Block 1 and a block that changes the
   * committee must be the last, because later verifiers need their own certificates.
   */
  public static Optional<Rejection> checkLinks(BlockBatch batch) {
    List<Block> blocks = batch.blocks();
    for (int i = 0; i < batch.linked().size(); i++) {
      Block block = blocks.get(i);
      if (!blocks.get(i + 1).header().previous().equals(block.hash())) {
        return Optional.of(LedgerRejections.brokenLink(block.height()));
      }
      if (block.height() == 1 || block.header().changesCommittee()) {
        return Optional.of(LedgerRejections.certificateMissing(block.height()));
      }
    }
    return Optional.empty();
  }

  /**
   * Checks everything but the height. A later batch passes too, unless the committee after {@code
   * head} changes before it.
   */
  public static Optional<Rejection> checkCertified(
      ChainHead head, BlockBatch batch, SignatureVerifier verifier) {
    return checkLinks(batch)
        .or(() -> checkCertificate(head, batch.last(), verifier))
        .or(() -> checkTransactions(batch));
  }

  private static Optional<Rejection> checkCertificate(
      ChainHead head, CertifiedBlock certified, SignatureVerifier verifier) {
    Block block = certified.block();
    CommitCertificate certificate = certified.certificate();
    Hash hash = block.hash();
    if (!certificate.value().equals(hash)) {
      return Optional.of(LedgerRejections.certificateForOtherBlock(certificate.value(), hash));
    }
    for (VoteSignature signature : certificate.signatures()) {
      PublicKey key = signature.validator();
      if (head.hasDeparted(key)) {
        return Optional.of(
            LedgerRejections.departedSigner(
                key, certificate.height(), head.committees().lastHeightOf(key).orElseThrow()));
      }
    }
    return Certificates.verify(certificate, head.chain(), head.committee(), verifier);
  }

  private static Optional<Rejection> checkTransactions(BlockBatch batch) {
    return batch.blocks().stream()
        .filter(block -> !block.matchesHeader())
        .findFirst()
        .map(
            block ->
                LedgerRejections.transactionRootMismatch(
                    block.transactionRoot(), block.header().transactionRoot()));
  }

  /**
   * Returns evidence of misbehaviour found in a commit certificate: valid signatures from
   * validators that had already left the chain.
   */
  public static List<DepartedSignature> findDepartedSignatures(
      ChainHead head, CommitCertificate certificate, SignatureVerifier verifier) {
    return certificate
        .votes()
        .flatMap(vote -> findDepartedSignatures(head, vote, verifier).stream())
        .toList();
  }

  /**
   * Returns evidence of misbehaviour if the vote is validly signed by a validator that left the
   * chain before the vote's height.
   */
  public static Optional<DepartedSignature> findDepartedSignatures(
      ChainHead head, SignedVote signed, SignatureVerifier verifier) {
    PublicKey key = signed.vote().validator();
    long last = head.committees().lastHeightOf(key).orElse(Long.MAX_VALUE);
    return signed.vote().height() > last && signed.hasValidSignature(head.chain(), verifier)
        ? Optional.of(new DepartedSignature(head.chain(), signed, last))
        : Optional.empty();
  }
}
