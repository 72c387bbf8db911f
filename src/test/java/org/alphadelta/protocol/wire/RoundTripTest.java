package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that every wire value survives encoding and decoding unchanged. */
class RoundTripTest {
  private static final int ROUNDS = 12;

  static List<AllCodecs> decoders() {
    return AllCodecs.list();
  }

  @ParameterizedTest
  @MethodSource("decoders")
  void everyValueComesBackAsItWas(AllCodecs decoder) {
    for (Canonical value : decoder.samples()) {
      assertThat(decoder.decode(value.canonical())).isEqualTo(Optional.of(value));
    }
  }

  @Test
  void everyKindOfPayloadComesBackInItsTransaction() {
    Samples samples = new Samples(1);
    for (Class<?> leaf : Samples.leaves(Payload.class)) {
      Transaction some = samples.of(Transaction.class);
      Transaction transaction =
          new Transaction(some.chain(), some.sender(), some.sequence(), (Payload) samples.of(leaf));
      assertThat(Transaction.CODEC.decode(transaction.canonical()).orThrow())
          .isEqualTo(transaction);
    }
  }

  @Test
  void everyConsensusMessageAndBothHalvesOfAProposalComeBackInAnEnvelope() {
    Samples samples = new Samples(2);
    for (Class<?> leaf : Samples.leaves(ConsensusMessage.class)) {
      for (int i = 0; i < ROUNDS; i++) {
        PeerMessage.ConsensusFrame frame =
            new PeerMessage.ConsensusFrame(
                samples.of(org.alphadelta.core.chain.ChainKind.class),
                (ConsensusMessage) samples.of(leaf));
        assertThat(Envelope.decode(frame.frameKind(), new Envelope(frame).canonical()))
            .isEqualTo(new Decoded.Ok<WireMessage>(frame));
      }
    }
  }

  @Test
  void anEmptyBodyIsNotAnAbsentOne() {
    ConsensusMessage.ProposalMessage some =
        new Samples(3).of(ConsensusMessage.ProposalMessage.class);
    var with = new ConsensusMessage.ProposalMessage(some.proposal(), Optional.of(Bytes.EMPTY));
    var without = new ConsensusMessage.ProposalMessage(some.proposal(), Optional.empty());
    assertThat(ConsensusMessage.ProposalMessage.CODEC.decode(with.canonical()).orThrow())
        .isEqualTo(with);
    assertThat(ConsensusMessage.ProposalMessage.CODEC.decode(without.canonical()).orThrow())
        .isEqualTo(without);
  }
}
