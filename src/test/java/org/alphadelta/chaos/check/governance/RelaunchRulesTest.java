package org.alphadelta.chaos.check.governance;

import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.alphadelta.chaos.scenario.ChainName.DELTA;
import static org.alphadelta.chaos.scenario.ChainName.NEW_ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.check.HandMadeRun;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** v1 and v2 are lost. Alpha's block 3 has a transfer, and the survivor v3 has signed it. */
class RelaunchRulesTest {
  private static final String RULES = "restart-rules";
  private final HandMadeRun run = new HandMadeRun(Mode.REAL);
  private final Block last;

  RelaunchRulesTest() {
    run.withRelays(false);
    run.withOperations(
        OperationCall.of(
            "restart",
            Arguments.NONE
                .with("lost", new Arguments.Words(List.of("v1", "v2")))
                .with("founders", new Arguments.Words(List.of("j")))));
    run.add(new Event.OperationStarted(1));
    run.grow(ALPHA, 2);
    run.grow(DELTA, 1);
    last =
        run.next(
            ALPHA, run.transaction("v1", 0, new Payload.TransferPublic(HandMadeRun.key("v4"), 10)));
    run.decide(ALPHA, last);
  }

  @ParameterizedTest
  @CsvSource({
    "3, 3, 3, false, VALID",
    "3, 2, 3, false, INVALID",
    "2, 2, 2, true, VALID",
    "2, 2, 2, false, INVALID",
    "2, 2, 3, true, INVALID"
  })
  void aBlockIsKeptOrShown(long chosen, long accounts, long held, boolean shown, Verdict verdict) {
    run.add(new Event.ChainOpened("v3", ALPHA, held, Optional.empty()));
    run.restart(chosen, accounts);
    if (shown) {
      run.add(new Event.BlockShown("j", ALPHA, last.hash(), Optional.empty()));
    }
    assertThat(run.verdict(RULES)).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"j, VALID", "v3, INVALID"})
  void onlyNewNodesFollow(String node, Verdict verdict) {
    run.restart(3, 3);
    run.add(new Event.ChainOpened(node, NEW_ALPHA, 0, Optional.empty()));
    assertThat(run.verdict(RULES)).isEqualTo(verdict);
  }
}
