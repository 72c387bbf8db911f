package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** New parameters win their vote in block 1, so their notice period ends with block 6. */
class ParameterRulesTest {
  private static final ChainParameters BEFORE = HandMadeRun.SOURCE.alpha().parameters().chain();
  private final HandMadeRun run = new HandMadeRun(Mode.ENGINE);

  /** So many validators answer, in block 8, the roll call that names block {@code call}. */
  @ParameterizedTest
  @CsvSource({
    "1, 0, 0, 16, false",
    "1, 0, 0, 15, true",
    "1, 0, 0, 11, true",
    "2, 4, 6, 18, false",
    "2, 3, 6, 18, true",
    "2, 4, 1, 18, true",
    "2, 0, 0, 16, true"
  })
  void aBlockMayNameThemOnlyAfterTheNoticeAndFiveSixths(
      int version, int answers, long call, long last, boolean broken) {
    ChainParameters after =
        Records.with(Records.with(BEFORE, "transferFee", 9L), "rulesVersion", version);
    ValidatorChange change = new ValidatorChange.SetParameters(BEFORE, after, Optional.empty());
    Hash id = change.id(HandMadeRun.SOURCE.alpha().header().chain(), HandMadeRun.key("v1"), 0);
    Map<Long, Stream<SignedTransaction>> sent =
        Map.of(
            1L,
                Stream.concat(
                    from(1, new Payload.ProposeChange(change)),
                    from(3, new Payload.VoteOnChange(id, Ballot.YES))),
            8L, from(answers, new Payload.ConfirmSync(id, new BlockId(call, HandMadeRun.A))));
    for (long height = 1; height < last; height++) {
      run.decide(
          ALPHA,
          run.sketch(
              ALPHA,
              height,
              0,
              sent.getOrDefault(height, Stream.empty()).toArray(SignedTransaction[]::new)));
    }
    run.decide(
        ALPHA,
        HandMadeRun.with(
            run.sketch(ALPHA, last, 0), "nextCommittee", HandMadeRun.ALL.with(after).hash()));
    assertThat(run.violatedAt("committee-rules")).isEqualTo(broken ? List.of(last) : List.of());
  }

  private Stream<SignedTransaction> from(int validators, Payload payload) {
    return HandMadeRun.NAMES.stream()
        .limit(validators)
        .map(node -> run.transaction(node, 0, payload));
  }
}
