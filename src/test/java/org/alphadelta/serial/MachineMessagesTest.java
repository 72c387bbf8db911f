package org.alphadelta.serial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.alphadelta.actor.machine.MachineAgent;
import org.alphadelta.actor.machine.SeatCoordinator;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Actors;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Draft;
import org.alphadelta.ledger.Payload;
import org.alphadelta.wire.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MachineMessagesTest extends MessageCodecContract {
  MachineMessagesTest() {
    super(MachineMessages.ALL, MachineAgent.Remote.class, SeatCoordinator.Report.class);
  }

  @Test
  void manifestsStay() {
    assertThat(MachineMessages.ALL.stream().map(MessageCodec::manifest))
        .containsExactly(
            "machine.report.1",
            "machine.roster.1",
            "machine.vote.1",
            "machine.submit.1",
            "machine.retry.1");
  }

  @ParameterizedTest
  @EnumSource
  void everyBallotComesBack(Ballot ballot) {
    var vote = new MachineAgent.CastVote(samples(1).of(Hash.class), ballot, operator().getRef());
    assertThat(there(vote)).isEqualTo(vote);
  }

  @ParameterizedTest
  @EnumSource
  void everyPayloadComesBack(ChainKind kind) {
    for (Class<?> type : Samples.leaves(Payload.class)) {
      Payload payload = (Payload) samples(3).of(type);
      var submit =
          new MachineAgent.Submit(
              kind,
              payload instanceof Payload.TransferPublic
                  ? new Draft(
                      Optional.of(samples(3).of(Hash.class)),
                      Optional.of(Actors.v(1)),
                      Optional.of(0L),
                      payload)
                  : Draft.of(payload),
              operator().getRef());
      assertThat(there(submit)).isEqualTo(submit);
    }
  }
}
