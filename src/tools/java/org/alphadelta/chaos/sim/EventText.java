package org.alphadelta.chaos.sim;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.consensus.engine.Engine;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.round.Timeout;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.wire.PeerMessage;

/** Formats messages and consensus positions for the event log. */
record EventText(SimWorld world) {
  String packet(Packet packet) {
    return switch (packet) {
      case Packet.Consensus p -> message(p.message());
      case Packet.Sync p -> message(p.message());
    };
  }

  private String message(ConsensusMessage message) {
    return switch (message) {
      case ConsensusMessage.ProposalMessage m -> proposal(m.proposal().proposal());
      case ConsensusMessage.VoteMessage m -> vote(m.vote().vote());
      case ConsensusMessage.PolkaMessage m -> polka(m.certificate());
      case ConsensusMessage.ValueRequest m -> "request for block " + block(m.height(), m.value());
      case ConsensusMessage.ValueResponse m -> "block " + block(m.height(), m.value());
      case ConsensusMessage.HeightQuery m -> "query for height " + m.height();
      case ConsensusMessage.HeightAnswer m ->
          lenientFormat(
              "response for height %s: %s proposals, %s votes, %s polkas",
              m.height(), m.proposals().size(), m.votes().size(), m.polkas().size());
    };
  }

  /**
   * Formats a chain status, a block request or a block response for the event log. Any other
   * message is shown by its frame kind only.
   */
  private static String message(PeerMessage message) {
    if (message instanceof PeerMessage.ChainStatus m) {
      return "status: has height " + m.height();
    } else if (message instanceof PeerMessage.BlocksRequest m) {
      return "request for " + m.count() + " blocks from height " + m.from();
    } else if (message instanceof PeerMessage.BlocksResponse m) {
      return "blocks "
          + m.decode().orThrow().stream().map(b -> b.block().header().height()).toList();
    }
    return message.frameKind().toString();
  }

  private String proposal(BlockProposal p) {
    return lenientFormat(
        "proposal %s %s%s by %s",
        at(p.height(), p.round()),
        p.value().brief(),
        p.validRound().map(round -> " valid since round " + round).orElse(""),
        name(p.proposer()));
  }

  private String vote(Vote v) {
    return lenientFormat(
        "%s %s %s by %s",
        lower(v.type()),
        at(v.height(), v.round()),
        v.value().map(Hash::brief).orElse("nil"),
        name(v.validator()));
  }

  private String polka(PolkaCertificate c) {
    List<String> signers = c.signatures().stream().map(s -> name(s.validator())).sorted().toList();
    return "polka " + at(c.height(), c.round()) + " " + c.value().brief() + " signed by " + signers;
  }

  static String timeout(Timeout timeout) {
    return "timeout " + lower(timeout.kind()) + " " + at(timeout.height(), timeout.round());
  }

  private static String block(long height, Hash value) {
    return value.brief() + " of height " + height;
  }

  /**
   * Formats a node's chain, height, round and step for the event log. If the node does not run the
   * chain, a dash replaces the height, round and step.
   */
  String position(Optional<Engine.View> view) {
    return world.label()
        + " "
        + view.map(
                v ->
                    v.height()
                        + "/"
                        + v.round().map(r -> r + "").orElse("-")
                        + " "
                        + lower(v.step()))
            .orElse("-");
  }

  private static String at(long height, int round) {
    return height + "/" + round;
  }

  private String name(PublicKey key) {
    int index = world.index(key);
    return index < 0 ? key.brief() : "n" + index;
  }

  private static String lower(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
