package org.alphadelta.protocol.genesis;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.governance.HistoryBudget;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.ForkProof;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Proof that a chain approved an upgrade. Anyone who trusts that chain's governors can verify the
 * proof offline; see {@link UpgradeCertificates}. The {@code terms} contain the genesis headers and
 * the committee of the new chains. Attestations and Yes votes are sorted by key.
 *
 * @param founders the committee in the source genesis, whose governors made the attestations
 * @param changes every validator change of the source Alpha, oldest first. They lead from the
 *     founders to the {@link #committee} that voted.
 */
@Encoded(maxBytes = UpgradeCertificate.MAX_BYTES)
public record UpgradeCertificate(
    @Field(1) GenesisHeader source,
    @Field(value = 2, name = "committee") Committee founders,
    @Field(value = 3, max = Committee.MAX_MEMBERS) List<SignedAttestation> attestations,
    @Field(4) Hash proposal,
    @Field(5) ProposalTerms terms,
    @Field(6) PublicKey proposer,
    @Field(7) long sequence,
    @Field(value = 8, max = Committee.MAX_MEMBERS) List<SignedTransaction> yesVotes,
    @Field(9) Committee stayers,
    @Field(10) Header activation,
    @Field(11) CommitCertificate commit,
    @Field(value = 12, max = HistoryBudget.MAX_CHANGES) List<CommitteeChange> changes)
    implements Canonical {
  /** The size limit of an encoded certificate, in bytes. All but the changes fits in 1 MiB. */
  public static final int MAX_BYTES = HistoryBudget.MAX_BYTES + 1024 * 1024;

  public static final Codec<UpgradeCertificate> CODEC = Codec.of(UpgradeCertificate.class);

  public UpgradeCertificate {
    Ascending.require(
        "an upgrade certificate names each governor once",
        attestations,
        a -> a.attestation().governor());
    Ascending.require(
        "an upgrade certificate names each Yes voter once",
        yesVotes,
        v -> v.transaction().sender());
    attestations = List.copyOf(attestations);
    yesVotes = List.copyOf(yesVotes);
    changes = List.copyOf(changes);
  }

  /** Returns the committee that voted on the upgrade and certified the activation block. */
  public Committee committee() {
    return changes.isEmpty() ? founders : changes.getLast().next();
  }

  /** Returns the history that this certificate claims for the source Alpha. */
  public History history() {
    return History.of(source.chain(), changes, Optional.of(activation));
  }

  /** Returns the changes and the split of {@link #history} with their signatures. */
  public ForkProof signedHistory() {
    return ForkProof.of(changes, Optional.of(new CommitteeChange(activation, commit, stayers)));
  }
}
