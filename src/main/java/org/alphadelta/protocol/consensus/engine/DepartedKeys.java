package org.alphadelta.protocol.consensus.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;

/**
 * Finds evidence against keys that have left this chain's committee but still sign on it. A vote or
 * proposal of such a key is an offence if it is above the key's last height. Each offence is
 * reported once, up to {@link Evidence#MAX_PER_OFFENDER} per key.
 */
final class DepartedKeys {
  private final ChainId chain;
  private final SignatureVerifier verifier;
  private final Map<PublicKey, SortedSet<Bytes>> reported = new TreeMap<>();
  private SortedMap<PublicKey, Long> lastHeights = new TreeMap<>();

  DepartedKeys(ChainId chain, SignatureVerifier verifier) {
    this.chain = chain;
    this.verifier = verifier;
  }

  /** Records the last height of each key that has left the committee. */
  void setLastHeights(SortedMap<PublicKey, Long> now) {
    lastHeights = now;
  }

  /**
   * Searches a message for votes and proposals of validators that have left the chain, and returns
   * those not reported before. The search stops at the first invalid signature, so a message full
   * of forgeries costs only one verification.
   */
  List<Evidence> collectNewEvidence(ConsensusMessage message) {
    List<Evidence> found = new ArrayList<>();
    if (lastHeights.isEmpty()) {
      return found;
    }
    Iterator<Evidence> accused =
        unverifiedEvidenceIn(message).filter(this::isUnreportedAndWithinLimit).iterator();
    while (accused.hasNext()) {
      Evidence evidence = accused.next();
      if (!evidence.verify(chain, verifier)) {
        return found;
      }
      reported
          .computeIfAbsent(evidence.offender(), key -> new TreeSet<>())
          .add(evidence.deduplicationKey());
      found.add(evidence);
    }
    return found;
  }

  private boolean isUnreportedAndWithinLimit(Evidence evidence) {
    SortedSet<Bytes> known =
        reported.getOrDefault(evidence.offender(), Collections.emptySortedSet());
    return known.size() < Evidence.MAX_PER_OFFENDER && !known.contains(evidence.deduplicationKey());
  }

  /** Returns the unverified evidence in a message: every signature above its key's last height. */
  private Stream<Evidence> unverifiedEvidenceIn(ConsensusMessage message) {
    return switch (message) {
      case ConsensusMessage.VoteMessage m -> evidenceInVote(m.vote());
      case ConsensusMessage.ProposalMessage m -> evidenceInProposal(m.proposal());
      case ConsensusMessage.PolkaMessage m -> evidenceInPolka(m.certificate());
      case ConsensusMessage.HeightAnswer m ->
          Stream.of(
                  m.votes().stream().flatMap(this::evidenceInVote),
                  m.proposals().stream().flatMap(this::evidenceInProposal),
                  m.polkas().stream().flatMap(this::evidenceInPolka))
              .flatMap(signatures -> signatures);
      case ConsensusMessage.ValueRequest m -> Stream.empty();
      case ConsensusMessage.ValueResponse m -> Stream.empty();
      case ConsensusMessage.HeightQuery m -> Stream.empty();
    };
  }

  private Stream<Evidence> evidenceInVote(SignedVote signed) {
    return findLastHeightBelow(signed.vote().validator(), signed.vote().height())
        .map(last -> new Evidence.DepartedSignature(chain, signed, last));
  }

  private Stream<Evidence> evidenceInProposal(SignedProposal signed) {
    SignedProposal alone =
        new SignedProposal(signed.proposal(), signed.signature(), Optional.empty());
    return Stream.concat(
        findLastHeightBelow(signed.proposal().proposer(), signed.proposal().height())
            .map(last -> new Evidence.DepartedProposal(chain, alone, last)),
        signed.polka().stream().flatMap(this::evidenceInPolka));
  }

  private Stream<Evidence> evidenceInPolka(PolkaCertificate certificate) {
    return certificate.votes().flatMap(this::evidenceInVote);
  }

  /** Returns the last height of a key, if it has one and that is below {@code height}. */
  private Stream<Long> findLastHeightBelow(PublicKey key, long height) {
    return Stream.ofNullable(lastHeights.get(key)).filter(last -> last < height);
  }
}
