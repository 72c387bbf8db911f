package org.alphadelta.operator.client;

import static com.google.common.base.Strings.lenientFormat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.protocol.genesis.Dispute;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.KnownHistories;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;

/**
 * The {@link Trust} of one command in one pair of chains. Every verified validator change, split
 * and upgrade certificate is added to it, from whichever node or file, and binds all later checks.
 *
 * <p>A node executes the blocks that follow a snapshot, but a command sees a single block. It
 * therefore adds one rule: the chain of that block must have made every change of the committee
 * that is known of the other chain. Keys that left on Alpha could otherwise sign a Delta block with
 * an old anchor.
 */
public final class LightClient {
  /** The rejection code for a block whose chain lacks a change that the other chain has made. */
  public static final String BEHIND = "chain-behind";

  /** Bounds {@link #repeatUntilNoNewHistory} for a node that reveals its changes one by one. */
  private static final int MAX_ROUNDS = 5;

  private final GenesisPair pair;
  private final SignatureVerifier verifier;
  private Trust trust;

  /** How each epoch of a chain ended, in the longest history that the pins admit. */
  private final Map<ChainId, List<CommitteeEpochEnd>> ends = new HashMap<>();

  private record CommitteeEpochEnd(Hash nextCommittee, boolean isUpgrade) {}

  /** Starts from a genesis that the caller has verified or trusts. */
  LightClient(GenesisPair pair, Trust trust, SignatureVerifier verifier) {
    this.pair = pair;
    this.verifier = verifier;
    this.trust = trust.withAttestedGenesis(pair.id());
    trust.undisputedCertificates().forEach(this::recordEpochEndsIfLonger);
  }

  /** Trusts a genesis, and the blocks in {@code pins}, which must be of its generation. */
  public static LightClient of(GenesisPair pair, Optional<Pins> pins) {
    return new LightClient(
        pair,
        Trust.of(pins.orElseGet(() -> Pins.of(pair))),
        new VerifiedSignatures(Ed25519.verifier()));
  }

  /** Returns a client for the chains that an upgrade replaced by this client's chains. */
  public LightClient forPredecessor(GenesisPair predecessor) {
    return trust.pins().isBeforePinnedGeneration(predecessor.id())
        ? of(predecessor, Optional.empty())
        : new LightClient(predecessor, trust, verifier);
  }

  /**
   * Returns the verified certificates that lead from the pin file to {@link #pair}, oldest first.
   */
  public List<UpgradeCertificate> upgrades() {
    return trust
        .upgradesFromPinnedGeneration()
        .findPrefixTo(pair.id())
        .map(Succession::certificates)
        .orElse(List.of());
  }

  /**
   * Returns the verified certificate of the upgrade that has split {@link #pair}, if one was shown.
   */
  public Optional<UpgradeCertificate> findOutgoingUpgrade() {
    return trust.upgradesFromPinnedGeneration().certificates().stream()
        .filter(certificate -> UpgradeCertificates.source(certificate).equals(pair.id()))
        .findFirst();
  }

  /** Returns a client for a later pair, or empty unless the shown certificates lead to it. */
  Optional<LightClient> forSuccessor(GenesisPair successor) {
    boolean follows =
        GenesisPairId.BY_SUCCESSION.compare(pair.id(), successor.id()) < 0
            && trust
                .upgradesFromPinnedGeneration()
                .findPrefixTo(successor.id())
                .flatMap(Succession::newestPair)
                .equals(Optional.of(successor.id()));
    return follows ? Optional.of(new LightClient(successor, trust, verifier)) : Optional.empty();
  }

  /**
   * Returns the lowest block at or above a height whose hash is known. Only this block may prove
   * that height. A later one could be the work of keys that have left, or of the validators that
   * remained after the split.
   */
  public Optional<BlockId> findTrustedBlockAtOrAbove(ChainId chain, long height) {
    return trust.findTrustedBlockFrom(chain, height);
  }

  public GenesisPair pair() {
    return pair;
  }

  /** Returns the verifier of signatures for a chain before its first validator change. */
  public ChainTrust createGenesisChainTrust(ChainKind kind) {
    return new ChainTrust(pair.id().chain(kind), pair.committee(), verifier);
  }

  /** Verifies upgrade certificates in any order, and adds the valid ones. */
  public void addCertificates(List<UpgradeCertificate> certificates) {
    trust = trust.withCertificates(certificates, verifier);
    trust.undisputedCertificates().forEach(this::recordEpochEndsIfLonger);
  }

  /**
   * Adds a verified history, unless the pins rule it out.
   *
   * @param last a certified header, which counts if it ends the newest epoch of {@code claim}
   */
  public void addCommitteeHistory(ChainTrust claim, Optional<Header> last) {
    History followed = claim.history(Optional.empty());
    History whole = last.map(followed::withHeaderIfCommitteeChanges).orElse(followed);
    trust = trust.withPeerHistory(whole);
    recordEpochEndsIfLonger(whole, claim.committees().successors().values().stream(), last);
  }

  private void recordEpochEndsIfLonger(UpgradeCertificate certificate) {
    recordEpochEndsIfLonger(
        certificate.history(),
        certificate.changes().stream().map(CommitteeChange::next),
        Optional.of(certificate.activation()));
  }

  private void recordEpochEndsIfLonger(
      History history, Stream<Committee> successors, Optional<Header> last) {
    if (history.epoch() > epochEnds(history.chain()).size()
        && trust.checkAgainstPinsAndOwnHistory(history).isEmpty()) {
      Stream<CommitteeEpochEnd> all =
          Stream.concat(
              successors.map(next -> new CommitteeEpochEnd(next.hash(), false)),
              last.stream()
                  .map(
                      end ->
                          new CommitteeEpochEnd(end.nextCommittee(), end.upgrade().isPresent())));
      ends.put(history.chain(), all.limit(history.epoch()).toList());
    }
  }

  private List<CommitteeEpochEnd> epochEnds(ChainId chain) {
    return ends.getOrDefault(chain, List.of());
  }

  /** Checks that nothing that was shown contradicts anything else. Returns empty on success. */
  public Optional<Rejection> checkNoConflictingHistories() {
    List<CommitteeEpochEnd> alpha = epochEnds(pair.id().chain(ChainKind.ALPHA));
    List<CommitteeEpochEnd> delta = epochEnds(pair.id().chain(ChainKind.DELTA));
    return trust
        .findDispute(pair.id())
        .map(Rejection.class::cast)
        .or(
            () ->
                IntStream.range(0, Math.min(alpha.size(), delta.size()))
                    .filter(epoch -> !alpha.get(epoch).equals(delta.get(epoch)))
                    .mapToObj(epoch -> conflictRejection(epoch, alpha.get(epoch), delta.get(epoch)))
                    .findFirst());
  }

  private Rejection conflictRejection(int epoch, CommitteeEpochEnd alpha, CommitteeEpochEnd delta) {
    return Rejection.of(
        Dispute.CODE,
        lenientFormat(
            "two histories of %s are validly signed: change %s leads to committee %s on Alpha, and another to committee %s on Delta",
            pair.id(), epoch + 1, alpha.nextCommittee().brief(), delta.nextCommittee().brief()));
  }

  /** Asks {@link Trust#check} about a header that was verified against {@code claim}, and shown. */
  public Optional<Rejection> checkAgainstKnownHistory(History claim, Header header) {
    return checkNoConflictingHistories().or(() -> trust.check(claim, header));
  }

  /**
   * Like {@link #checkAgainstKnownHistory}, for a caller that proves the header under its {@link
   * #findTrustedBlockAtOrAbove}.
   */
  public Optional<Rejection> checkHistoryAllowingOldBlock(History claim, Header header) {
    return checkAgainstKnownHistory(claim, header)
        .filter(why -> !(why instanceof Trust.BeforeCheckpoint));
  }

  /** Checks that the state in a chain's genesis is not known to be out of date. */
  public Optional<Rejection> checkGenesisNotOutdated(ChainId chain) {
    return checkNoConflictingHistories()
        .or(
            () ->
                trust
                    .findTrustedBlockFrom(chain, 1)
                    .map(
                        block ->
                            new Trust.BeforeCheckpoint(
                                lenientFormat(
                                    "The genesis of %s comes before block %s, which is pinned or changes the committee.",
                                    chain, block.height()))))
        .or(() -> trust.checkAgainstPinsAndOwnHistory(History.of(chain)));
  }

  /**
   * Checks that a chain has made every change of the committee that is known of the other chain.
   */
  public Optional<Rejection> checkNotBehindOtherChain(ChainKind kind) {
    ChainKind other = kind == ChainKind.ALPHA ? ChainKind.DELTA : ChainKind.ALPHA;
    int made = epochEnds(pair.id().chain(kind)).size();
    int known = epochEnds(pair.id().chain(other)).size();
    return made >= known
        ? Optional.empty()
        : Optional.of(
            Rejection.of(
                BEHIND,
                lenientFormat(
                    "The committee has changed %s on %s, but only %s on %s. Keys that have left may have signed its blocks.",
                    Quantities.formatCount(known, "time"),
                    other,
                    Quantities.formatCount(made, "time"),
                    kind)));
  }

  /**
   * Repeats some requests until they bring no new history. Each part of the result has then been
   * checked against what all the other parts showed.
   *
   * @throws OperatorError with exit code 4 if the history keeps growing
   */
  public <T> T repeatUntilNoNewHistory(Supplier<T> requests) {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      KnownHistories before = trust.known();
      T result = requests.get();
      if (trust.known().equals(before)) {
        return result;
      }
    }
    throw OperatorError.cannotTell(
        "Every answer brings further validator changes. Wait until the node has caught up, or try another node.");
  }

  /** Turns a rejection into an error that names the node or file and says what to do. */
  public static void throwIfRejected(Optional<? extends Rejection> rejection, Object source) {
    if (rejection.isPresent()) {
      throw toError(rejection.get(), source);
    }
  }

  /** The exit code is 4 if a later or fuller answer may prove the same, and 3 otherwise. */
  public static OperatorError toError(Rejection rejection, Object source) {
    String advice =
        switch (rejection.code()) {
          case ChainTrust.SPLIT_UNKNOWN ->
              " Request the key again, and keep the fields proof.split and proof.changes.";
          case ChainTrust.OTHER_CHAIN ->
              " If you mean that chain, get its genesis with 'adn genesis export --pins'.";
          case BlockPin.CONTRADICTED ->
              " The node is behind that block or has a false history. Try another node.";
          case Trust.BEFORE_CHECKPOINT ->
              " Ask again, for the latest height of a node that has reached that block.";
          case Trust.REPLACED -> " The block is forged. Try another node.";
          case BEHIND -> " Ask again when that chain has caught up, or try another node.";
          case Dispute.CODE ->
              ". Run 'adn genesis pin' on a node that you trust, and pass its file with --pins. 'adn verify proof --fork' names the guilty keys.";
          default -> "";
        };
    boolean undecided = List.of(ChainTrust.SPLIT_UNKNOWN, BEHIND).contains(rejection.code());
    String line = source + ": " + rejection.sentence() + advice;
    return undecided ? OperatorError.cannotTell(line) : OperatorError.no(line);
  }
}
