package org.alphadelta.consensus.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;

/**
 * Finds evidence against validators that left this chain in an upgrade but still sign on it. A vote
 * or proposal of such a validator is an offence if it is above the height at which the validator
 * left. Each offence is reported once, up to {@link Evidence#MAX_PER_OFFENDER} per key.
 */
final class DepartedKeys {
  private final ChainId chain;
  private final SignatureVerifier verifier;
  private final Map<PublicKey, SortedSet<Bytes>> reported = new TreeMap<>();
  private Optional<EngineInput.CommitteeSplit> split = Optional.empty();

  DepartedKeys(ChainId chain, SignatureVerifier verifier) {
    this.chain = chain;
    this.verifier = verifier;
  }

  /**
   * Records which validators left the committee in an upgrade, and after which height. From now on,
   * their signatures above that height are evidence of misbehaviour.
   */
  void split(EngineInput.CommitteeSplit now) {
    split = Optional.of(now);
  }

  /**
   * Searches a message for votes and proposals of validators that have left the chain, and returns
   * those not reported before. The search stops at the first invalid signature, so a message full
   * of forgeries costs only one verification.
   */
  List<Evidence> in(ConsensusMessage message) {
    List<Evidence> found = new ArrayList<>();
    if (split.isEmpty()) {
      return found;
    }
    Iterator<Evidence> accused =
        signatures(message, split.get().height()).filter(this::isNew).iterator();
    while (accused.hasNext()) {
      Evidence evidence = accused.next();
      if (!evidence.proves(chain, verifier)) {
        return found;
      }
      reported.computeIfAbsent(evidence.offender(), key -> new TreeSet<>()).add(evidence.essence());
      found.add(evidence);
    }
    return found;
  }

  private boolean isNew(Evidence evidence) {
    SortedSet<Bytes> known =
        reported.getOrDefault(evidence.offender(), Collections.emptySortedSet());
    return split
            .filter(now -> evidence.height() > now.height())
            .filter(now -> now.departed().contains(evidence.offender()))
            .isPresent()
        && known.size() < Evidence.MAX_PER_OFFENDER
        && !known.contains(evidence.essence());
  }

  /**
   * Returns a candidate piece of evidence for every signed vote and proposal in a message. Each
   * candidate claims that its signer left the chain after height {@code last} and still signed. The
   * caller keeps only the candidates for which that is true.
   */
  private Stream<Evidence> signatures(ConsensusMessage message, long last) {
    return switch (message) {
      case ConsensusMessage.VoteMessage m -> Stream.of(vote(m.vote(), last));
      case ConsensusMessage.ProposalMessage m -> proposal(m.proposal(), last);
      case ConsensusMessage.PolkaMessage m -> polka(m.certificate(), last);
      case ConsensusMessage.HeightAnswer m ->
          Stream.of(
                  m.votes().stream().map(vote -> vote(vote, last)),
                  m.proposals().stream().flatMap(proposal -> proposal(proposal, last)),
                  m.polkas().stream().flatMap(polka -> polka(polka, last)))
              .flatMap(signatures -> signatures);
      case ConsensusMessage.ValueRequest m -> Stream.empty();
      case ConsensusMessage.ValueResponse m -> Stream.empty();
      case ConsensusMessage.HeightQuery m -> Stream.empty();
    };
  }

  private Evidence vote(SignedVote signed, long last) {
    return new Evidence.DepartedSignature(chain, signed, last);
  }

  /**
   * Returns a candidate piece of evidence for a proposal and for each vote in its polka
   * certificate. Each candidate claims that its signer left the chain after height {@code last} and
   * still signed. The claims are checked later.
   */
  private Stream<Evidence> proposal(SignedProposal signed, long last) {
    SignedProposal alone =
        new SignedProposal(signed.proposal(), signed.signature(), Optional.empty());
    return Stream.concat(
        Stream.of(new Evidence.DepartedProposal(chain, alone, last)),
        signed.polka().stream().flatMap(certificate -> polka(certificate, last)));
  }

  private Stream<Evidence> polka(PolkaCertificate certificate, long last) {
    return certificate.signatures().stream()
        .map(one -> new SignedVote(certificate.vote(one.validator()), one.signature()))
        .map(signed -> vote(signed, last));
  }
}
