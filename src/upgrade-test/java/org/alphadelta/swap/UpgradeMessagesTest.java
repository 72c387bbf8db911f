package org.alphadelta.swap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.core.ChainKind;
import org.alphadelta.core.GenesisPairId;
import org.alphadelta.core.Hash;
import org.alphadelta.serial.MessageCodec;
import org.alphadelta.serial.MessageCodecContract;
import org.alphadelta.swap.proto.UpgradeRecovered;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class UpgradeMessagesTest extends MessageCodecContract {
  UpgradeMessagesTest() {
    super(UpgradeMessages.ALL, UpgradeProtocol.Command.class, UpgradeProtocol.Notification.class);
  }

  @Test
  void manifestsStay() {
    assertThat(UpgradeMessages.ALL.stream().map(MessageCodec::manifest))
        .containsExactly(
            "succession.prepare.1",
            "succession.supported.1",
            "succession.activate.1",
            "succession.chain-advanced.1",
            "succession.delta-closed.1",
            "succession.clock-compared.1",
            "succession.retry.2",
            "succession.recovered.1",
            "succession.retire-source.1",
            "succession.start-alpha.2",
            "succession.start-delta.1",
            "succession.fetch-parameters.1",
            "succession.progress.1",
            "succession.no-upgrade.1",
            "succession.hand-over.1");
  }

  @ParameterizedTest
  @EnumSource
  void bothKindsOfChainComeBack(ChainKind kind) {
    UpgradeProtocol.ChainAdvanced advanced =
        new UpgradeProtocol.ChainAdvanced(
            samples(1).of(GenesisPairId.class), kind, Long.MAX_VALUE, samples(1).of(Hash.class));
    assertThat(there(advanced)).isEqualTo(advanced);
  }

  @Test
  void whatIsAbsentComesBackAbsent() {
    GenesisPairId pair = samples(2).of(GenesisPairId.class);
    Hash proposal = samples(2).of(Hash.class);
    for (Optional<GenesisPairId> target : both(pair)) {
      UpgradeProtocol.Recovered recovered = new UpgradeProtocol.Recovered(target);
      assertThat(there(recovered)).isEqualTo(recovered);
      for (Optional<String> blocked : both("")) {
        UpgradeProtocol.Progress progress =
            new UpgradeProtocol.Progress(proposal, UpgradeStep.ALPHA_STABLE, target, blocked, "");
        assertThat(there(progress)).isEqualTo(progress);
      }
    }
  }

  @Test
  void aRecoveryThatDoesNotSayWhichPairRunsIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                decoded(
                    new UpgradeProtocol.Recovered(Optional.empty()),
                    UpgradeRecovered.getDefaultInstance()))
        .withMessageContaining("pair");
  }

  private static <T> List<Optional<T>> both(T value) {
    return List.of(Optional.empty(), Optional.of(value));
  }
}
