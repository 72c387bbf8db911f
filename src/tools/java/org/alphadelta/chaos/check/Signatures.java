package org.alphadelta.chaos.check;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;

/** Takes the signed votes and proposals out of messages, certificates and evidence. */
public final class Signatures {
  private Signatures() {}

  public static Optional<Hash> signedBlockHash(OwnMessage message) {
    return switch (message) {
      case OwnMessage.OfProposal m -> Optional.of(m.proposal().value());
      case OwnMessage.OfVote m -> m.signed().vote().value();
    };
  }

  /** Returns the signatures that a message is about. */
  public static List<OwnMessage> primarySignaturesOf(ConsensusMessage message) {
    return switch (message) {
      case ConsensusMessage.VoteMessage m -> List.of(of(m.vote()));
      case ConsensusMessage.ProposalMessage m -> List.of(of(m.proposal()));
      case ConsensusMessage.PolkaMessage m -> containedIn(m.certificate());
      case ConsensusMessage.HeightAnswer m ->
          Stream.concat(
                  m.votes().stream().map(Signatures::of),
                  m.proposals().stream().map(Signatures::of))
              .sorted(Comparator.comparing(OwnMessage::position))
              .toList();
      case ConsensusMessage.ValueRequest m -> List.of();
      case ConsensusMessage.ValueResponse m -> List.of();
      case ConsensusMessage.HeightQuery m -> List.of();
    };
  }

  /** Returns the prevotes in the polkas that accompany a proposal or an answer. */
  public static List<OwnMessage> attachedPolkaPrevotes(ConsensusMessage message) {
    if (message instanceof ConsensusMessage.ProposalMessage m) {
      return m.proposal().polka().map(Signatures::containedIn).orElse(List.of());
    }
    return message instanceof ConsensusMessage.HeightAnswer m
        ? Stream.concat(
                m.polkas().stream(), m.proposals().stream().flatMap(p -> p.polka().stream()))
            .flatMap(polka -> containedIn(polka).stream())
            .toList()
        : List.of();
  }

  private static List<OwnMessage> containedIn(PolkaCertificate polka) {
    return polka.signatures().stream()
        .map(s -> of(new SignedVote(polka.prevoteOf(s.validator()), s.signature())))
        .toList();
  }

  static List<OwnMessage> containedIn(CommitCertificate commit) {
    return commit.signatures().stream()
        .map(s -> of(new SignedVote(commit.precommitOf(s.validator()), s.signature())))
        .toList();
  }

  public static List<OwnMessage> containedIn(Evidence evidence) {
    return switch (evidence) {
      case Evidence.DoubleVote e -> List.of(of(e.first()), of(e.second()));
      case Evidence.DoubleProposal e -> List.of(of(e.first()), of(e.second()));
      case Evidence.DepartedSignature e -> List.of(of(e.vote()));
      case Evidence.DepartedProposal e -> List.of(of(e.proposal()));
    };
  }

  private static OwnMessage of(SignedVote vote) {
    return new OwnMessage.OfVote(vote);
  }

  private static OwnMessage of(SignedProposal signed) {
    return new OwnMessage.OfProposal(signed.proposal(), signed.signature());
  }
}
