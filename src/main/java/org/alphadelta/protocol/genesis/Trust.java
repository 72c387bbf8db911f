package org.alphadelta.protocol.genesis;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.ledger.proof.History;

/**
 * Everything that a node or a verifier knows about who may certify what. docs/background/trust.md
 * states the promise that these rules keep, with the same numbers.
 *
 * <ol>
 *   <li>The pin file decides first, and the node's own chains second. A history that either rules
 *       out changes nothing.
 *   <li>Trust passes to a later generation only through a verified upgrade certificate.
 *   <li>Of all other verified histories the longest counts, whoever has shown it.
 *   <li>Of two that contradict each other neither counts, and nor does any generation after them.
 *   <li>A committee that is known to have been replaced certifies no later block.
 *   <li>Its signatures prove no earlier block either. Such a block counts only if hashes link it to
 *       a {@link #findTrustedBlockFrom}.
 *   <li>A Delta block must have followed every change that Alpha made up to its anchor.
 * </ol>
 *
 * <p>Values are immutable. Each check returns empty on success. Callers verify the signatures of a
 * {@link History} with {@link ChainTrust} before they pass it in.
 */
public final class Trust {
  /** The rejection code for a history that contradicts this node's own chains. */
  public static final String OWN_CONTRADICTED = "own-chain-contradicted";

  /** The rejection code for a block whose signers had been replaced before its height. */
  public static final String REPLACED = "committee-replaced";

  /**
   * The rejection code for a block that only its signatures support, although it precedes a
   * checkpoint.
   */
  public static final String BEFORE_CHECKPOINT = "before-checkpoint";

  /** The history may be validly signed, but this node's chains rest on another. */
  public record OwnContradicted(String found, String expected) implements Rejection {
    @Override
    public String code() {
      return OWN_CONTRADICTED;
    }
  }

  /** The block is unproven, but hash links to the checkpoint can still prove it. */
  public record BeforeCheckpoint(String found) implements Rejection {
    @Override
    public String code() {
      return BEFORE_CHECKPOINT;
    }
  }

  private final Pins pins;
  private final KnownHistories known;

  /** The verified certificates that nothing rules out: one for each generation, and one rival. */
  private final List<Upgrade> upgrades;

  /** A certificate with the values that are costly to derive from it. */
  private record Upgrade(
      UpgradeCertificate certificate, History history, GenesisPairId source, GenesisPairId target) {
    Upgrade(UpgradeCertificate certificate) {
      this(
          certificate,
          certificate.history(),
          UpgradeCertificates.source(certificate),
          UpgradeCertificates.successor(certificate.terms()));
    }

    boolean isSame(Upgrade other) {
      return history.equals(other.history) && source.equals(other.source);
    }

    boolean creates(ChainId chain) {
      return target.chain(chain.kind()).equals(chain);
    }
  }

  /** What an upgrade certificate is worth. */
  public sealed interface Verdict {
    /**
     * It is valid, and {@link #withVerifiedCertificate} adds it. It may still be one side of a
     * dispute.
     */
    record New() implements Verdict {}

    /** It is known already, or nothing that is trusted leads to its source. */
    record Ignored() implements Verdict {}

    /** Rule 1 rules it out. It is evidence if it verifies against {@code governors}. */
    record RuledOut(Rejection why, Pins governors) implements Verdict {}

    record Invalid(Rejection why) implements Verdict {}
  }

  private Trust(Pins pins, KnownHistories known, List<Upgrade> upgrades) {
    this.pins = pins;
    this.known = known;
    this.upgrades = upgrades;
  }

  /** Returns the trust of somebody who knows only a pin file. */
  public static Trust of(Pins pins) {
    return new Trust(pins, KnownHistories.NONE, List.of());
  }

  /**
   * Judges stored knowledge again, because the pin file may have changed. The order does not
   * matter.
   */
  public static Trust of(
      Pins pins,
      KnownHistories stored,
      Collection<UpgradeCertificate> certificates,
      SignatureVerifier verifier) {
    Trust trust = of(pins);
    for (History own : stored.own()) {
      trust = trust.withOwnHistory(own);
    }
    return trust.withCertificates(certificates, verifier).withPeerHistory(stored.shown());
  }

  public Pins pins() {
    return pins;
  }

  public KnownHistories known() {
    return known;
  }

  // Rule 1

  /**
   * Returns why the pin file or the node's own chains exclude a history, or its end before the pin.
   */
  public Optional<Rejection> checkAgainstPinsAndOwnHistory(History history) {
    return pins.check(history).or(() -> checkAgainstOwnHistory(history));
  }

  /**
   * Returns why the pin file excludes an upgrade, unless a trusted one leads to the same genesis.
   */
  public Optional<Rejection> findConflictWithPins(UpgradeCertificate certificate) {
    GenesisPairId target = UpgradeCertificates.successor(certificate.terms());
    return pins.check(certificate.history())
        .filter(why -> undisputedUpgrades().noneMatch(upgrade -> upgrade.target().equals(target)));
  }

  private Optional<Rejection> checkAgainstOwnHistory(History history) {
    return known.own().stream()
        .filter(history::contradicts)
        .findFirst()
        .map(
            own ->
                new OwnContradicted(
                    history.describeDifferenceFrom(own) + " of " + history.chain(),
                    own.describeDifferenceFrom(history) + ", on which this node's chains rest"));
  }

  private Optional<Rejection> checkSource(Upgrade upgrade) {
    return checkAgainstPinsAndOwnHistory(upgrade.history())
        .or(() -> checkGenesis(upgrade.source().chain(ChainKind.DELTA)));
  }

  private Optional<Rejection> checkGenesis(ChainId chain) {
    return pins.isCompatibleWithPinnedGenesis(chain)
        ? checkAgainstOwnHistory(History.of(chain))
        : pins.check(History.of(chain));
  }

  /**
   * Adds the history of one of this node's chains. Below the pinned block, only its genesis counts.
   */
  public Trust withOwnHistory(History history) {
    KnownHistories more =
        known.withOwn(pins.check(history).isEmpty() ? history : History.of(history.chain()));
    if (!pins.isCompatibleWithPinnedGenesis(history.chain()) || more.equals(known)) {
      return this;
    }
    Trust trust = new Trust(pins, new KnownHistories(more.own(), List.of()), List.of());
    for (Upgrade upgrade : upgrades) {
      trust = trust.with(upgrade);
    }
    return trust.withPeerHistory(known.shown());
  }

  /** Adds a genesis that this node has accepted for good. */
  public Trust withAcceptedGenesis(GenesisPairId pair) {
    return withOwnHistory(History.of(pair.chain(ChainKind.ALPHA)))
        .withOwnHistory(History.of(pair.chain(ChainKind.DELTA)));
  }

  /**
   * Makes the upgrades that lead to a chain part of the own history, because this node now runs
   * that chain.
   */
  public Trust withUpgradesConfirmedUpTo(ChainId chain) {
    return undisputedUpgrades()
        .filter(upgrade -> upgrade.creates(chain))
        .findFirst()
        .map(
            upgrade ->
                withUpgradesConfirmedUpTo(upgrade.history().chain())
                    .withConfirmedUpgrade(upgrade.certificate()))
        .orElse(this);
  }

  /**
   * Adds a verified certificate to the own history. The caller knows that its upgrade took place.
   */
  public Trust withConfirmedUpgrade(UpgradeCertificate certificate) {
    return withOwnHistory(certificate.history())
        .withAcceptedGenesis(UpgradeCertificates.source(certificate))
        .withVerifiedCertificate(certificate);
  }

  /** Returns whether this history, or a continuation of it, is part of the node's own. */
  public boolean isPartOfOwnHistory(History history) {
    return known.own().stream().anyMatch(history::isPrefixOf);
  }

  // Rule 2

  /** Judges a certificate from any source. Signatures are checked last. */
  public Verdict evaluateCertificate(UpgradeCertificate certificate, SignatureVerifier verifier) {
    ChainId source = certificate.source().chain();
    if (!hasTrustPathTo(source)) {
      return new Verdict.Ignored();
    }
    if (certificate.attestations().isEmpty()
        || certificate.founders().keys(Role.GOVERNOR).isEmpty()) {
      return new Verdict.Invalid(GenesisRejections.certificateTooFew("equal attestations", 0, 1));
    }
    Upgrade upgrade = new Upgrade(certificate);
    Optional<Rejection> excluded = checkSource(upgrade);
    if (excluded.isPresent()) {
      return new Verdict.RuledOut(excluded.get(), sourcePins(certificate));
    }
    if (!shouldAdd(upgrade)) {
      return new Verdict.Ignored();
    }
    return UpgradeCertificates.verify(certificate, sourcePins(certificate), verifier)
            instanceof UpgradeVerdict.Refused(Rejection why)
        ? new Verdict.Invalid(why)
        : new Verdict.New();
  }

  /** For a chain of this node, the genesis hash already fixes the founders in the certificate. */
  private Pins sourcePins(UpgradeCertificate certificate) {
    ChainId source = certificate.source().chain();
    if (pins.matchesGeneration(source)) {
      return new Pins(pins.network(), pins.generation(), pins.governors());
    }
    return upgrades.stream()
        .filter(upgrade -> upgrade.creates(source))
        .findFirst()
        .map(upgrade -> Succession.successorPins(upgrade.certificate().terms()))
        .orElseGet(
            () ->
                new Pins(
                    source.network(),
                    source.generation(),
                    certificate.founders().keys(Role.GOVERNOR)));
  }

  private boolean hasTrustPathTo(ChainId chain) {
    return pins.matchesGeneration(chain)
        || isPartOfOwnHistory(History.of(chain))
        || upgrades.stream().anyMatch(upgrade -> upgrade.creates(chain));
  }

  /** Returns the number of upgrades that count towards {@link Succession#MAX_UPGRADES}. */
  public long countFollowedUpgrades() {
    return upgrades.stream().filter(one -> !pins.isBeforePinnedGeneration(one.source())).count();
  }

  /** Keys from before the pinned generation can only repeat what the own history says. */
  private boolean shouldAdd(Upgrade upgrade) {

    long sameGeneration =
        upgrades.stream()
            .filter(one -> one.history().chain().equalsIgnoringGenesis(upgrade.history().chain()))
            .count();
    boolean hasRoom =
        sameGeneration == 1
            || (sameGeneration == 0 && countFollowedUpgrades() < Succession.MAX_UPGRADES);
    return upgrades.stream().noneMatch(upgrade::isSame)
        && (isPartOfOwnHistory(upgrade.history())
            ? sameGeneration == 0
            : hasRoom && !pins.isBeforePinnedGeneration(upgrade.source()));
  }

  /**
   * Returns whether peers may supply a chain's blocks. Before the pinned generation, they may only
   * once the own history has the split.
   */
  public boolean maySync(ChainId chain) {
    return !pins.isBeforePinnedGeneration(chain)
        || longestHistory(chain).flatMap(History::split).isPresent();
  }

  /** Adds a certificate that {@link #evaluateCertificate} has found new. */
  public Trust withVerifiedCertificate(UpgradeCertificate certificate) {
    return with(new Upgrade(certificate));
  }

  private Trust with(Upgrade upgrade) {
    if (!hasTrustPathTo(upgrade.history().chain())
        || checkSource(upgrade).isPresent()
        || !shouldAdd(upgrade)) {
      return this;
    }
    List<Upgrade> more =
        Stream.concat(upgrades.stream(), Stream.of(upgrade))
            .sorted(Comparator.comparing(Upgrade::source, GenesisPairId.BY_SUCCESSION))
            .toList();
    return new Trust(pins, known, more)
        .withAttestedGenesis(upgrade.source())
        .withPeerHistory(upgrade.history());
  }

  /** Judges certificates in any order, and adds those that are new. */
  public Trust withCertificates(
      Collection<UpgradeCertificate> certificates, SignatureVerifier verifier) {
    Trust trust = this;
    for (UpgradeCertificate certificate : Succession.oldestFirst(certificates)) {
      trust =
          trust.evaluateCertificate(certificate, verifier) instanceof Verdict.New
              ? trust.withVerifiedCertificate(certificate)
              : trust;
    }
    return trust;
  }

  /** Returns the undisputed certificates, oldest first. Only these may be followed or passed on. */
  public List<UpgradeCertificate> undisputedCertificates() {
    return undisputedUpgrades().map(Upgrade::certificate).toList();
  }

  /** Returns those {@link #undisputedCertificates} that the own history does not confirm yet. */
  public List<UpgradeCertificate> unconfirmedCertificates() {
    return undisputedUpgrades()
        .filter(upgrade -> !isPartOfOwnHistory(upgrade.history()))
        .map(Upgrade::certificate)
        .toList();
  }

  private Stream<Upgrade> undisputedUpgrades() {
    return upgrades.stream().filter(upgrade -> findUpgradeDispute(upgrade).isEmpty());
  }

  private Optional<Dispute> findUpgradeDispute(Upgrade upgrade) {
    return isPartOfOwnHistory(upgrade.history()) ? Optional.empty() : findDispute(upgrade.source());
  }

  /**
   * Returns the undisputed upgrades that lead on from the pinned generation. An own genesis counts
   * as pinned.
   */
  public Succession upgradesFromPinnedGeneration() {
    Optional<GenesisPairId> first = pins.genesis().or(() -> known.ownGenesis(pins));
    Succession line =
        new Succession(
            new Pins(pins.network(), pins.generation(), pins.governors(), first, pins.blocks()),
            List.of());
    for (Upgrade upgrade : undisputedUpgrades().toList()) {
      if (line.newestPins().matchesGeneration(upgrade.source())
          && line.newestPins().isCompatibleWithPinnedGenesis(upgrade.source())) {
        line = line.withUpgrade(upgrade.certificate());
      }
    }
    return line;
  }

  // Rules 3 and 4

  /** Adds a genesis that 67 % of the pinned governors attest. */
  public Trust withAttestedGenesis(GenesisPairId pair) {
    return withPeerHistory(
        Stream.of(ChainKind.values()).map(pair::chain).map(History::of).toList());
  }

  /** Adds a verified history from anybody, unless rule 1 or 2 excludes it. */
  public Trust withPeerHistory(History history) {
    return !hasTrustPathTo(history.chain())
            || pins.isBeforePinnedGeneration(history.chain())
            || checkAgainstPinsAndOwnHistory(history).isPresent()
        ? this
        : new Trust(pins, known.withPeerHistory(history), upgrades);
  }

  private Trust withPeerHistory(List<History> histories) {
    Trust trust = this;
    for (History history : histories) {
      trust = trust.withPeerHistory(history);
    }
    return trust;
  }

  /**
   * Returns the longest history of a chain. It is empty during a dispute, and until one leads to
   * the pinned block.
   */
  public Optional<History> longestHistory(ChainId chain) {
    return Stream.concat(known.historiesOf(chain).stream(), Stream.of(History.of(chain)))
        .filter(one -> one.chain().equals(chain))
        .max(Comparator.comparingInt(History::epoch))
        .filter(one -> hasTrustPathTo(chain) && findDispute(chain).isEmpty())
        // Longer histories have passed rule 1 already, and this runs for every block.
        .filter(one -> one.epoch() > 0 || checkAgainstPinsAndOwnHistory(one).isEmpty());
  }

  /** Returns the dispute over a chain, or over an upgrade that leads to it. */
  public Optional<Dispute> findDispute(ChainId chain) {

    return upgrades.stream()
        .filter(upgrade -> upgrade.creates(chain))
        .findFirst()
        .flatMap(this::findUpgradeDispute)
        .or(() -> known.findDispute(chain));
  }

  /** Returns the dispute over either chain of a pair. */
  public Optional<Dispute> findDispute(GenesisPairId pair) {
    return findDispute(pair.chain(ChainKind.ALPHA))
        .or(() -> known.findDispute(pair.chain(ChainKind.DELTA)));
  }

  /** Returns any dispute, except over chains that this node has left in an upgrade. */
  public Optional<Dispute> findDispute() {
    return known.shown().stream()
        .map(History::chain)
        .filter(
            chain ->
                undisputedUpgrades()
                    .filter(
                        upgrade ->
                            isPartOfOwnHistory(History.of(upgrade.target().chain(ChainKind.ALPHA))))
                    .noneMatch(
                        upgrade ->
                            upgrade.source().chain(chain.kind()).equalsIgnoringGenesis(chain)))
        .flatMap(chain -> findDispute(chain).stream())
        .findFirst();
  }

  /** Returns the two certificates of a dispute between upgrades. A node must stop and keep both. */
  public Optional<Succession.Contradiction> findConflictingCertificates() {
    for (int i = 1; i < upgrades.size(); i++) {
      if (upgrades.get(i - 1).history().contradicts(upgrades.get(i).history())) {
        return Optional.of(
            new Succession.Contradiction(
                upgrades.get(i - 1).certificate(), upgrades.get(i).certificate()));
      }
    }
    return Optional.empty();
  }

  // Rules 5 to 7

  /**
   * Returns the lowest block at or above a height whose hash is known: a validator change, the
   * split or the pinned block.
   */
  public Optional<BlockId> findTrustedBlockFrom(ChainId chain, long height) {
    return Stream.concat(
            pins.pinnedBlock(chain).map(pin -> new BlockId(pin.height(), pin.hash())).stream(),
            longestHistory(chain).stream().flatMap(History::blocks))
        .filter(block -> block.height() >= height)
        .min(Comparator.comparingLong(BlockId::height));
  }

  /**
   * Checks that a certified header is true. After {@link #BEFORE_CHECKPOINT}, and only then, hash
   * links can still prove it.
   *
   * @param claim the history against which its commit certificate was verified
   */
  public Optional<Rejection> check(History claim, Header header) {
    History whole = claim.withHeaderIfCommitteeChanges(header);
    Trust trust = withPeerHistory(whole);
    Optional<History> longest = trust.longestHistory(header.chain()).filter(whole::isPrefixOf);
    if (longest.isEmpty()) {
      return trust
          .findDispute(header.chain())
          .map(Rejection.class::cast)
          .or(() -> checkAgainstPinsAndOwnHistory(whole))
          .or(() -> Optional.of(GenesisRejections.untrustedChain(header.chain())));
    }
    if (header.epoch() != longest.get().epochAfter(header.height() - 1)) {
      return Optional.of(GenesisRejections.committeeReplaced(header, longest.get()));
    }
    return header
        .anchor()
        .flatMap(anchor -> checkAnchor(header, anchor))
        .or(
            () ->
                trust
                    .findTrustedBlockFrom(header.chain(), header.height())
                    .filter(block -> !block.hash().equals(header.hash()))
                    .map(
                        block -> GenesisRejections.precedesOrContradictsCheckpoint(header, block)));
  }

  /** A disputed Alpha history proves nothing against a Delta block, or against its sender. */
  private Optional<Rejection> checkAnchor(Header delta, BlockId anchor) {
    ChainId chain = delta.chain();
    return known.historiesOf(chain.network(), chain.generation(), ChainKind.ALPHA).stream()
        .filter(
            alpha ->
                delta.nextEpoch() < alpha.epochAfter(anchor.height())
                    || alpha
                        .blocks()
                        .anyMatch(
                            block -> block.height() == anchor.height() && !block.equals(anchor)))
        .findFirst()
        .map(
            alpha ->
                findDispute(alpha.chain())
                    .map(Rejection.class::cast)
                    .orElseGet(
                        () -> GenesisRejections.deltaContradictsAlphaHistory(delta, anchor)));
  }
}
