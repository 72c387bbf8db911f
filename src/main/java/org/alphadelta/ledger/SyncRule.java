package org.alphadelta.ledger;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.Evidence.DepartedSignature;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;

/**
 * Verifies a block received through block sync. It must be the next block, its certificate must be
 * from the committee of that height, and its transactions must match its header.
 */
public final class SyncRule {
  private SyncRule() {}

  public static Optional<Rejection> check(
      ChainHead head, CertifiedBlock certified, SignatureVerifier verifier) {
    Block block = certified.block();
    CommitCertificate certificate = certified.certificate();
    if (block.height() != head.nextHeight() || certificate.height() != head.nextHeight()) {
      return Optional.of(LedgerRejections.wrongHeight(block.height(), head.nextHeight()));
    }
    return checkCertified(head, certified, verifier);
  }

  /**
   * Checks everything but the height: the committee after {@code head} must have certified the
   * block with its transactions. A later block passes too, unless the committee changes before it.
   */
  public static Optional<Rejection> checkCertified(
      ChainHead head, CertifiedBlock certified, SignatureVerifier verifier) {
    Block block = certified.block();
    CommitCertificate certificate = certified.certificate();
    Hash hash = block.hash();
    if (!certificate.value().equals(hash)) {
      return Optional.of(LedgerRejections.foreignCertificate(certificate.value(), hash));
    }
    for (VoteSignature signature : certificate.signatures()) {
      PublicKey key = signature.validator();
      if (head.departed(key)) {
        return Optional.of(
            LedgerRejections.departedSigner(
                key, certificate.height(), head.committees().leftAfter(key).orElseThrow()));
      }
    }
    Optional<Rejection> bad =
        Certificates.verify(certificate, head.chain(), head.committee(), verifier);
    if (bad.isPresent()) {
      return bad;
    }
    Hash root = block.transactionRoot();
    return root.equals(block.header().transactionRoot())
        ? Optional.empty()
        : Optional.of(LedgerRejections.foreignTransactions(root, block.header().transactionRoot()));
  }

  /**
   * Returns evidence of misbehaviour found in a commit certificate: valid signatures from
   * validators that had already left the chain.
   */
  public static List<DepartedSignature> evidence(
      ChainHead head, CommitCertificate certificate, SignatureVerifier verifier) {
    return certificate.signatures().stream()
        .map(s -> new SignedVote(certificate.vote(s.validator()), s.signature()))
        .flatMap(vote -> evidence(head, vote, verifier).stream())
        .toList();
  }

  /**
   * Returns evidence of misbehaviour if the vote is validly signed by a validator that left the
   * chain before the vote's height.
   */
  public static Optional<DepartedSignature> evidence(
      ChainHead head, SignedVote signed, SignatureVerifier verifier) {
    PublicKey key = signed.vote().validator();
    long last = head.committees().leftAfter(key).orElse(Long.MAX_VALUE);
    return signed.vote().height() > last
            && verifier.verify(key, signed.vote().signingBytes(head.chain()), signed.signature())
        ? Optional.of(new DepartedSignature(head.chain(), signed, last))
        : Optional.empty();
  }
}
