package org.alphadelta.chaos.history;

import java.util.Optional;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.wire.Envelope;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.PeerMessage;

/**
 * Writes and reads the fields of a peer message. A vote or proposal consists of readable fields
 * only. Any other message has a readable summary and the bytes of its frame.
 */
record MessageFields(EarlierLines earlier) {
  private static final String NIL = "nil";

  void write(Transmission transmission, Line line) {
    line.put("from", transmission.from()).put("to", transmission.to());
    transmission
        .chain()
        .ifPresentOrElse(
            chain -> line.put("chain", chain), () -> line.put("pair", transmission.pair()));
    Optional<ConsensusMessage> consensus = transmission.consensus();
    if (consensus.isPresent() && consensus.get() instanceof ConsensusMessage.VoteMessage m) {
      write(new OwnMessage.OfVote(m.vote()), line);
    } else if (consensus.isPresent()
        && consensus.get() instanceof ConsensusMessage.ProposalMessage m) {
      write(new OwnMessage.OfProposal(m.proposal().proposal(), m.proposal().signature()), line);
      m.proposal().polka().ifPresent(polka -> earlier.write(line, "polka", polka.canonical()));
      m.body().ifPresent(body -> earlier.write(line, "body", body));
    } else {
      writeFrame(transmission, line);
    }
  }

  private void writeFrame(Transmission transmission, Line line) {
    PeerMessage message = transmission.message();
    line.put("kind", transmission.kind()).put("message", message.frameKind().toString());
    transmission.consensus().ifPresent(about -> line.put("height", about.height()));
    transmission.round().ifPresent(round -> line.put("round", round));
    if (message instanceof PeerMessage.ChainStatus status) {
      line.put("height", status.height());
    } else if (message instanceof PeerMessage.BlocksRequest request) {
      line.put("height", request.from());
    }
    line.put("frame", message.frameKind().number());
    earlier.write(line, "bytes", new Envelope(message).canonical());
  }

  void write(OwnMessage message, Line line) {
    line.put("kind", message.position().step())
        .put("height", message.position().height())
        .put("round", message.position().round());
    switch (message) {
      case OwnMessage.OfVote m ->
          line.put("value", m.signed().vote().value().map(Hash::hex).orElse(NIL));
      case OwnMessage.OfProposal m -> {
        line.put("value", m.proposal().value());
        m.proposal().validRound().ifPresent(round -> line.put("valid_round", round));
      }
    }
    line.put("validator", earlier.name(message.author()))
        .put("signature", message.signature().bytes().hex());
  }

  Transmission transmission(Line line) {
    PairName pair =
        line.has("chain")
            ? line.constant("chain", ChainName.class).pair()
            : line.constant("pair", PairName.class);
    PeerMessage message =
        line.has("frame")
            ? frame(line)
            : new PeerMessage.ConsensusFrame(
                line.constant("chain", ChainName.class).kind(), voteOrProposal(line));
    return new Transmission(line.text("from"), line.text("to"), pair, message);
  }

  private PeerMessage frame(Line line) {
    FrameKind kind =
        FrameKind.ofNumber(line.number("frame")).orElseThrow(() -> Line.wrong("frame"));
    if (Envelope.decode(kind, earlier.read(line, "bytes")).orThrow()
        instanceof PeerMessage message) {
      return message;
    }
    throw Line.wrong("frame");
  }

  private ConsensusMessage voteOrProposal(Line line) {
    return switch (signature(line)) {
      case OwnMessage.OfVote m -> new ConsensusMessage.VoteMessage(m.signed());
      case OwnMessage.OfProposal m -> {
        Optional<PolkaCertificate> polka =
            bytes(line, "polka").map(bytes -> PolkaCertificate.CODEC.decode(bytes).orThrow());
        yield new ConsensusMessage.ProposalMessage(
            new SignedProposal(m.proposal(), m.signature(), polka), bytes(line, "body"));
      }
    };
  }

  private Optional<Bytes> bytes(Line line, String field) {
    return line.has(field) ? Optional.of(earlier.read(line, field)) : Optional.empty();
  }

  OwnMessage signature(Line line) {
    long height = line.number("height");
    int round = line.smallNumber("round");
    PublicKey validator = earlier.key(line.text("validator"));
    Signature signature = new Signature(Bytes.ofHex(line.text("signature")));
    SigningStep step = line.constant("kind", SigningStep.class);
    if (step == SigningStep.PROPOSAL) {
      Optional<Integer> validRound = line.optional("valid_round", line::smallNumber);
      return new OwnMessage.OfProposal(
          new BlockProposal(height, round, line.hash("value"), validRound, validator), signature);
    }
    VoteType type = step == SigningStep.PREVOTE ? VoteType.PREVOTE : VoteType.PRECOMMIT;
    Optional<Hash> value =
        line.text("value").equals(NIL) ? Optional.empty() : Optional.of(line.hash("value"));
    return new OwnMessage.OfVote(
        new SignedVote(new Vote(type, height, round, value, validator), signature));
  }
}
