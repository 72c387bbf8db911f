package org.alphadelta.signer.policy;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.Rationale;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerFrame;

/**
 * Something that the signer's operator can approve. Its text comes from the bytes to be signed,
 * never from the node, and names keys and hashes in full.
 *
 * @param id a hash of everything that the approval allows
 * @param sentence says what is allowed
 * @param chains for a genesis or a certificate: the chains on which the signer may begin to sign
 * @param upgrade for a Yes on an upgrade, or a certificate: its proposal
 * @param forChange whether it allows a Yes on a validator change
 * @param vote for any vote. Release 0.4.0 did not record it.
 */
@Encoded(name = "signer permission", maxBytes = SignerFrame.MAX_BYTES)
public record Permission(
    @Field(1) Hash id,
    @Field(2) String sentence,
    @Field(3) Optional<GenesisPairId> chains,
    @Field(4) Optional<ShownUpgrade> upgrade,
    @Field(5) boolean forChange,
    @Field(6) Optional<Vote> vote)
    implements Canonical {
  public static final Codec<Permission> CODEC = Codec.of(Permission.class);

  /**
   * A vote on an upgrade or a validator change, with whichever sequence number.
   *
   * @param subject the id of a Yes on the same proposal
   */
  @Encoded(name = "signer vote")
  public record Vote(@Field(1) Hash subject, @Field(2) Ballot ballot, @Field(3) boolean isOnChange)
      implements Canonical {}

  private Permission(
      Hash id, String sentence, Optional<GenesisPairId> chains, Optional<ShownUpgrade> upgrade) {
    this(id, sentence, chains, upgrade, false, Optional.empty());
  }

  /** Allows the attestation of a genesis, and votes and block proposals on its two chains. */
  public static Permission forGenesis(GenesisPairId pair) {
    return new Permission(
        Sha256.tagged("adn/permission/genesis", pair.canonical()),
        "Attest the genesis of " + describe(pair) + ", and sign blocks on its chains.",
        Optional.of(pair),
        Optional.empty());
  }

  /**
   * Allows the same as {@link #forGenesis}, for the chains that a verified certificate leads to.
   */
  public static Permission forCertificate(UpgradeCertificate certificate) {
    ChainId source = certificate.source().chain();
    ShownUpgrade upgrade =
        new ShownUpgrade(
            source,
            certificate.proposal(),
            certificate.terms(),
            Optional.of(certificate.committee()));
    return new Permission(
        Sha256.tagged("adn/permission/certificate", certificate.activation().hash().bytes()),
        lenientFormat(
            "Follow the certificate of proposal %s on %s (genesis %s): %s. This allows the genesis attestation and signing on the new chains.",
            upgrade.proposal().hex(), source, source.genesis().hex(), describe(upgrade.terms())),
        Optional.of(upgrade.target()),
        Optional.of(upgrade));
  }

  /** Allows exactly these signing bytes. A chain executes a transaction's bytes at most once. */
  public static Permission forExactBytes(Bytes message, String sentence) {
    return new Permission(
        Sha256.tagged("adn/permission/exactly", message),
        sentence,
        Optional.empty(),
        Optional.empty());
  }

  /**
   * Allows both signatures of one rotation: the new key's application, and the old key's
   * transaction with any sequence number. A chain retires a key only once.
   */
  public static Permission forRotation(ChainId chain, PublicKey from, PublicKey to) {
    return new Permission(
        Sha256.tagged("adn/permission/rotation", chain.canonical(), from.bytes(), to.bytes()),
        lenientFormat(
            "Rotate the validator %s to this signer's key %s, on %s.",
            new Address(chain.network(), from), to.hex(), chain),
        Optional.empty(),
        Optional.empty());
  }

  /** Allows a Yes and its readiness with any sequence number, and a certificate with that Yes. */
  static Permission forUpgradeYes(ShownUpgrade upgrade) {
    return new Permission(
        yesId(upgrade.source(), upgrade.proposal()),
        lenientFormat(
            "Vote YES on %s on proposal %s: %s. A Yes vote cannot be changed. If the proposal is approved, this validator leaves its current chain at the activation height, and its signer serves the new chains.",
            upgrade.source(), upgrade.proposal().hex(), describe(upgrade.terms())),
        Optional.empty(),
        Optional.of(upgrade));
  }

  /** Allows a Yes on a validator change with any sequence number. A chain counts it only once. */
  public static Permission forChangeYes(ChainId chain, Hash change, String sentence) {
    return new Permission(
        yesId(chain, change), sentence, Optional.empty(), Optional.empty(), true, Optional.empty());
  }

  /** Stands for a signed Yes of which only the id is known. */
  public static Permission forSignedYes(Hash id, String sentence) {
    return new Permission(id, sentence, Optional.empty(), Optional.empty(), true, Optional.empty());
  }

  static Permission forReadiness(ChainId source, Payload.AttestReadiness ready) {
    return new Permission(
        Sha256.tagged("adn/permission/readiness", source.canonical(), ready.canonical()),
        lenientFormat(
            "Report readiness on %s for proposal %s, with Alpha %s and Delta %s.",
            source, ready.proposal().hex(), ready.alpha().hex(), ready.delta().hex()),
        Optional.empty(),
        Optional.empty());
  }

  public static Hash yesId(ChainId source, Hash proposal) {
    return Sha256.tagged("adn/permission/upgrade", source.canonical(), proposal.bytes());
  }

  /** Returns whether this allows a Yes on an upgrade or on a validator change. */
  public boolean isAnyYes() {
    return isUpgradeYes() || forChange;
  }

  Permission with(Vote cast) {
    return new Permission(id, sentence, chains, upgrade, forChange, Optional.of(cast));
  }

  public boolean isUpgradeYes() {
    return upgrade.isPresent() && chains.isEmpty();
  }

  static String describe(ProposalTerms terms) {
    return lenientFormat(
        "upgrade at height %s to %s, which has %s validators and %s%s",
        terms.activationHeight(),
        describe(UpgradeCertificates.successor(terms)),
        terms.successor().size(),
        terms.alphaHeader().inheritsAccounts() ? "keeps the balances" : "DROPS ALL BALANCES",
        describe(terms.rationale()));
  }

  static String describe(Optional<Rationale> rationale) {
    return rationale.map(words -> " (" + words.sentence() + ")").orElse("");
  }

  private static String describe(GenesisPairId pair) {
    return lenientFormat(
        "%s generation %s (Alpha %s, Delta %s)",
        pair.network(), pair.generation(), pair.alpha().hex(), pair.delta().hex());
  }
}
