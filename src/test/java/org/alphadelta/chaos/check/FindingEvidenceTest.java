package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.HandMadeRun.key;
import static org.alphadelta.chaos.check.HandMadeRun.prevote;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;

/** What the checker tells a person beside its verdict. */
class FindingEvidenceTest {
  private final HandMadeRun run = new HandMadeRun(Mode.SIM);

  private static String evidence(Result result, String property) {
    return String.join(
        "\n", HandMadeRun.property(result, property).findings().getFirst().evidence());
  }

  private SignedTransaction transfer() {
    return run.transaction(
        "v2", 0, new TransferPublic(key("v3"), 77, Bytes.utf8("memo"), Bytes.EMPTY, 0, false, 50));
  }

  @Test
  void aDoubleSignatureShowsBothSignaturesAndWhatThePowerCutLost() {
    run.votes(ALPHA, prevote(1, 0), HandMadeRun.A, "v2");
    run.pass(1_500);
    run.add(
        new Event.WritesLost(
            "v2", false, List.of(new Event.WritesLost.Write("v2/a.state", "312 bytes"))));
    run.add(
        new Event.WritesLost(
            "v3", false, List.of(new Event.WritesLost.Write("v3/a.state", "1 byte"))));
    run.votes(ALPHA, prevote(1, 0), HandMadeRun.B, "v2");

    assertThat(evidence(run.result(), "no-double-signature"))
        .containsSubsequence(
            run.vote("v2", ALPHA, prevote(1, 0), HandMadeRun.A).signature().bytes().hex(),
            run.vote("v2", ALPHA, prevote(1, 0), HandMadeRun.B).signature().bytes().hex(),
            "v2/a.state: 312 bytes")
        .doesNotContain("v3/a.state");
  }

  @Test
  void aForkShowsBothBlocksWithTheirSigners() {
    HandMadeRun fork = new HandMadeRun(Mode.ENGINE, "v3", "v4");
    Block one = fork.next(ALPHA);
    Block other = HandMadeRun.with(one, "timeMillis", 9L);
    fork.store(ALPHA, fork.certify(ALPHA, one, 0, "v1", "v3", "v4"), "v1");
    // The fork is found before the history has the second block.
    fork.add(new Event.SnapshotInstalled("v2", ALPHA, 1, other.hash()));
    fork.store(ALPHA, fork.certify(ALPHA, other, 0, "v2", "v3", "v4"), "v2");

    assertThat(evidence(fork.result(), "agreement"))
        .containsSubsequence(
            "Block " + one.hash().brief(),
            "v1, v3 and v4",
            "Block " + other.hash().brief(),
            "v2, v3 and v4");
  }

  @Test
  void aWrongAnswerShowsTheTermsOfTheTransferAndWhoWasAsked() {
    run.grow(ALPHA, 2);
    run.add(new Event.ClientRequested(1, "v1", ALPHA, transfer()));
    run.add(new Event.ClientInformed(1, Reply.REFUSED, "bad-signature", OptionalLong.of(2)));

    assertThat(evidence(run.result(), "true-answers"))
        .containsSubsequence(
            "77 credits from v2 to v3",
            "sequence 0",
            "limit 50",
            "4 bytes",
            "to v1",
            "refused bad-signature");
  }

  @Test
  void aWrongBalanceShowsBothValuesAndTheLastTransfer() {
    run.decide(ALPHA, run.next(ALPHA, transfer()));
    run.grow(ALPHA, 1);
    run.add(new Event.BalanceServed("v1", ALPHA, 2, key("v3"), 5));

    assertThat(evidence(run.result(), "credits-conserved"))
        .containsSubsequence("5 credits", "1077 credits", "1000 credits", transfer().id().brief());
  }

  @Test
  void aUsersPropertyGivesEvidenceOfItsOwn() {
    Property own =
        new NamedProperty("own", "") {
          @Override
          public void onBlock(FinalBlock block, RunFacts facts, PropertyFindings findings) {
            findings.violation("It holds " + transfer().id().brief() + ".", List.of("mine"));
          }
        };
    run.decide(ALPHA, run.next(ALPHA, transfer()));

    assertThat(evidence(run.result(Event.EndCause.FINISHED, own), "own"))
        .containsSubsequence("mine", "77 credits");
  }
}
