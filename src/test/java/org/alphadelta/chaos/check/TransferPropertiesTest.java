package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.HandMadeRun.key;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.workload.Client;
import org.alphadelta.chaos.workload.Mixed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** v2 has 1,000 credits, and sends through v1 from height 2 on. A plain transfer costs 1. */
class TransferPropertiesTest {
  private final HandMadeRun run = new HandMadeRun(Mode.SIM);
  private long requests;

  TransferPropertiesTest() {
    run.withRelays(false);
    grow(2);
  }

  private void grow(int blocks) {
    for (int i = 0; i < blocks; i++) {
      run.decide(ALPHA, run.nextBy("v2", ALPHA)); // v1 gets no block of its own
      run.pass(1_000);
    }
  }

  private SignedTransaction transfer(long sequence, long amount, long maxFee, long lastHeight) {
    return run.transaction(
        "v2",
        sequence,
        new TransferPublic(key("v3"), amount, Bytes.EMPTY, Bytes.EMPTY, lastHeight, false, maxFee));
  }

  private SignedTransaction send(SignedTransaction transfer, String refusal) {
    run.add(new Event.ClientRequested(++requests, "v1", ALPHA, transfer));
    tell(refusal.isEmpty() ? Reply.ACCEPTED : Reply.REFUSED, refusal, 2);
    return transfer;
  }

  private void tell(Reply reply, String reason, long height) {
    run.add(new Event.ClientInformed(requests, reply, reason, OptionalLong.of(height)));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 1000, 1, 3, insufficient-balance",
    "0, 999, 0, 3, fee-above-limit",
    "0, 999, 1, 2, transaction-expired",
    "1, 999, 1, 3, wrong-sequence"
  })
  void aTransferBeyondALimitMustBeRefused(
      long sequence, long amount, long maxFee, long lastHeight, String reason) {
    SignedTransaction invalid = send(transfer(sequence, amount, maxFee, lastHeight), reason);
    assertThat(run.violated()).isEmpty();
    send(invalid, "");
    assertThat(run.violated()).containsExactly("true-answers");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "insufficient-balance",
        "fee-above-limit",
        "transaction-expired",
        "wrong-sequence",
        "wrong-chain",
        "bad-signature",
        "sequence-taken",
        "nonce-used",
        "nonce-pending",
        "mempool-full",
        "anything"
      })
  void noReasonIsTrueOfATransferAtAllLimits(String reason) {
    send(transfer(0, 999, 1, 3), reason);
    assertThat(run.violated()).containsExactly("true-answers");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 498, '', VALID",
    "1, 499, '', INVALID",
    "1, 499, insufficient-balance, VALID",
    "1, 498, insufficient-balance, INVALID",
    "1, 1, wrong-sequence, INVALID",
    "0, 1, sequence-taken, VALID"
  })
  void aPendingTransferCounts(long sequence, long amount, String refusal, Verdict verdict) {
    send(transfer(0, 500, 1, 0), "");
    send(transfer(sequence, amount, 1, 0), refusal);
    assertThat(run.verdict("true-answers")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "INCLUDED, 3, VALID",
    "INCLUDED, 2, INVALID",
    "AFTER_SPLIT, 3, INVALID",
    "PENDING, 3, INVALID",
    "UNKNOWN, 3, INVALID"
  })
  void theStatusOfAFinalTransferNamesItsBlock(Reply reply, long height, Verdict verdict) {
    run.decide(ALPHA, run.next(ALPHA, send(transfer(0, 1, 1, 0), "")));
    run.add(new Event.ClientAnswered(requests, OptionalLong.of(3), "included"));
    tell(reply, "", height);
    Result result = run.result();
    assertThat(result.verdict()).isEqualTo(verdict);
    assertThat(result.transfers()).isEqualTo(new Result.Transfers(1, 1, 0));
  }

  @ParameterizedTest
  @CsvSource({"PENDING, false, VALID", "UNKNOWN, false, INVALID", "UNKNOWN, true, VALID"})
  void aNodeKeepsWhatItHasAccepted(Reply reply, boolean isFinal, Verdict verdict) {
    SignedTransaction sent = send(transfer(0, 1, 1, 0), "");
    run.decide(ALPHA, isFinal ? run.next(ALPHA, sent) : run.next(ALPHA));
    tell(reply, "", 3);
    assertThat(run.verdict("true-answers")).isEqualTo(verdict);
  }

  @Test
  void aTransferMayBePendingUntilItsNodeHasServedItsBlock() {
    SignedTransaction sent = send(transfer(0, 1, 1, 0), "");
    tell(Reply.PENDING, "", 4);
    run.decide(ALPHA, run.next(ALPHA, sent));
    run.add(new Event.ClientAnswered(requests, OptionalLong.of(3), "included"));
    grow(1);
    assertThat(run.violated()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "nothing, INVALID",
    "block, VALID",
    "expiry, NOT_CHECKED",
    "rival, NOT_CHECKED",
    "fault, NOT_CHECKED",
    "past fault, INVALID",
    "fault elsewhere, INVALID",
    "behaviour, INVALID",
    "restart, INVALID",
    "lost disk, NOT_CHECKED",
    "drop, NOT_CHECKED"
  })
  void anAcceptedTransferBecomesFinalUnlessSomethingIntervenes(String cause, Verdict verdict) {
    SignedTransaction sent = send(transfer(0, 1, 1, cause.equals("expiry") ? 5 : 0), "");

    grow(1);
    switch (cause) {
      case "block" -> run.decide(ALPHA, run.next(ALPHA, sent));
      case "rival" -> run.decide(ALPHA, run.next(ALPHA, transfer(0, 2, 1, 0)));
      case "fault" -> run.add(new Event.RuleStarted("drop"));
      case "past fault" -> {
        run.add(new Event.RuleStarted("drop"));
        run.add(new Event.RuleEnded("drop"));
      }
      case "fault elsewhere" -> {
        run.withFault("pause", "v4");
        run.add(new Event.RuleStarted("pause"));
      }
      case "behaviour" -> {
        run.withBehaviour("mute", "v4");
        run.add(new Event.RuleStarted("mute"));
      }
      case "restart" -> run.add(new Event.NodeStarted("v1"));
      case "lost disk" -> run.add(new Event.NodeRebuilt("v1"));
      case "drop" -> tell(Reply.DROPPED, "expired", 3);
      default -> {}
    }
    grow(64);
    assertThat(run.verdict("transfers-final")).isEqualTo(verdict);
  }

  /** It is v1's turn at height 4. */
  @ParameterizedTest
  @CsvSource({"v1, true, true", "v1, false, false", "v2, true, false"})
  void aValidatorMustProposeWhatItHadAcceptedBefore(
      String proposer, boolean isBuiltLater, boolean isViolation) {
    SignedTransaction other = run.transaction("v3", 0, new TransferPublic(key("v2"), 1));
    Event request = new Event.ClientRequested(100, "v3", ALPHA, other);
    run.add(new Event.RuleStarted("drop"));
    if (!isBuiltLater) {
      run.add(request);
    }
    send(transfer(0, 1, 1, 0), "");
    if (isBuiltLater) {
      run.add(request);
    }
    run.add(new Event.ClientInformed(100, Reply.REFUSED, "", OptionalLong.empty()));
    run.decide(ALPHA, run.nextBy("v4", ALPHA, other));
    run.decide(ALPHA, run.nextBy(proposer, ALPHA));

    assertThat(run.violated().contains("transfers-final")).isEqualTo(isViolation);
  }

  @ParameterizedTest
  @CsvSource({"5, false", "6, true"})
  void aValidatorThatSwallowsAllTransfersFailsAtItsNextTurn(int blocks, boolean isViolation) {
    send(transfer(0, 1, 1, 0), "");
    for (int i = 0; i < blocks; i++) {
      run.decide(ALPHA, run.nextBy("v1", ALPHA));
    }

    assertThat(run.violated().contains("transfers-final")).isEqualTo(isViolation);
  }

  @ParameterizedTest
  @CsvSource({"true, INVALID", "false, NOT_CHECKED"})
  void aQueuedTransferIsOwedOnceItsPredecessorIsFinal(boolean isPredecessor, Verdict verdict) {
    SignedTransaction first = send(transfer(0, 1, 1, 0), "");
    send(transfer(1, 1, 1, 0), "");
    run.decide(ALPHA, run.next(ALPHA, isPredecessor ? first : transfer(0, 2, 1, 0)));
    grow(64);

    assertThat(run.verdict("transfers-final")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "KILLED, 0, false, true",
    "POWER_LOSS, 4, false, false",
    "POWER_LOSS, 7, false, true",
    "POWER_LOSS, 7, true, false"
  })
  void aRestartMayLoseOnlyTheLastSecondsBeforeAPowerCut(
      Event.StopCause cause, int seconds, boolean diskHangs, boolean isViolation) {
    run.withFault("hung-disk", "v1");
    run.add(new Event.RuleStarted(diskHangs ? "hung-disk" : "drop"));
    send(transfer(0, 1, 1, 0), "");
    for (int i = 0; i < seconds; i++) {
      run.pass(1_000);
      run.add(new Event.HealthReported("v1", List.of()));
    }
    run.add(new Event.NodeStopped("v1", cause, ""));
    run.add(new Event.NodeStarted("v1"));
    tell(Reply.UNKNOWN, "", 2);

    assertThat(run.violated().contains("true-answers")).isEqualTo(isViolation);
  }

  @ParameterizedTest
  @CsvSource({
    "waits, INVALID",
    "final, INVALID",
    "expires, VALID",
    "outspent, VALID",
    "ages, VALID"
  })
  void aPowerCutExcusesAForgottenQueuedTransferOnlyIfItMayHaveBeenDropped(
      String predecessor, Verdict verdict) {
    SignedTransaction first = send(transfer(0, 1, 1, predecessor.equals("expires") ? 3 : 0), "");
    if (predecessor.equals("ages")) {
      run.pass(Duration.ofMinutes(30).minusSeconds(1).toMillis());
    }
    send(transfer(1, 500, 1, 0), "");
    switch (predecessor) {
      case "final" -> run.decide(ALPHA, run.next(ALPHA, first));
      case "outspent" -> run.decide(ALPHA, run.next(ALPHA, transfer(0, 900, 1, 0)));
      default -> grow(1);
    }
    for (int i = 0; i < 7; i++) {
      run.pass(1_000);
      run.add(new Event.HealthReported("v1", List.of()));
    }
    run.add(new Event.NodeStopped("v1", Event.StopCause.POWER_LOSS, ""));
    run.add(new Event.NodeStarted("v1"));
    tell(Reply.UNKNOWN, "", 3);

    assertThat(run.verdict("true-answers")).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 4, 4000, VALID",
    "1, 4, 4000, INVALID",
    "0, 5, 4000, INVALID",
    "0, 4, 4001, INVALID"
  })
  void aNodeServesTheRightSequenceAndSupply(
      long sequence, long accounts, long supply, Verdict verdict) {
    run.add(new Event.BalanceServed("v1", ALPHA, 2, key("v2"), 1_000, OptionalLong.of(sequence)));
    run.add(new Event.SupplyServed("v1", ALPHA, 2, accounts, supply));
    assertThat(run.verdict("credits-conserved")).isEqualTo(verdict);
  }

  @Test
  void theDefaultWorkloadHasEveryDefectAndTheBooksAgreeWithTheNodeOnEach() {
    Checker checker = run.checker();
    Mixed workload = new Mixed();
    List<PublicKey> clients = List.of(key("v1"), key("v2"));
    Set<Books.Defect> seen = EnumSet.noneOf(Books.Defect.class);
    for (int turn = 0; turn < 200; turn++) {
      run.entries().stream().skip(checker.facts().entryIndex() + 1).forEach(checker);
      Books books = checker.facts().books(ALPHA).orElseThrow();
      for (SignedTransaction one :
          workload.next(
              new Client(HandMadeRun.KEYS.get(turn % 2), books, clients, new Draws(turn)))) {
        Set<Books.Defect> defects = books.findTransactionDefects(one, books.height());
        assertThat(run.next(ALPHA, one).transactions()).hasSize(defects.isEmpty() ? 1 : 0);
        seen.addAll(defects);
        if (defects.isEmpty()
            && one.transaction().payload() instanceof TransferPublic terms
            && terms.amount() + books.fee(terms) < 10) {
          run.decide(ALPHA, run.next(ALPHA, one));
          break;
        }
      }
    }
    assertThat(seen).containsExactly(Books.Defect.values());
    assertThat(checker.isViolated()).isFalse();
  }
}
