package org.alphadelta.chaos.check.verdict;

import static org.alphadelta.chaos.check.HandMadeRun.key;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.alphadelta.chaos.scenario.ChainName.NEW_ALPHA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.chaos.check.HandMadeRun;
import org.alphadelta.chaos.check.OperationPropertiesTest;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.PaymentOrder;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** v1 pays ten credits at a time to the exchange, which has the account of v4. */
class PaymentPropertiesTest {
  private static final String PAID = "paid-once";
  private static final String CREDITED = "credited-once";

  private HandMadeRun run = new HandMadeRun(Mode.REAL);
  private long commands;
  private long sequence;

  PaymentPropertiesTest() {
    run.withRelays(false);
    run.withOperations(OperationCall.of("pay", "v1"));
    run.add(new Event.OperationStarted(1));
  }

  private Hash transfer() {
    return include(new Payload.TransferPublic(key("v4"), 10));
  }

  private Hash include(Payload payload) {
    SignedTransaction signed = run.transaction("v1", sequence++, payload);
    run.decide(ALPHA, run.next(ALPHA, signed));
    return signed.id();
  }

  private long start(String node, Optional<String> key) {
    run.add(
        new Event.PaymentStarted(
            ++commands, node, new PaymentOrder(ChainKind.ALPHA, key("v1"), key("v4"), 10, key)));
    return commands;
  }

  private void succeed(Hash transfer) {
    run.add(new Event.PaymentEnded(start("v1", Optional.empty()), 0, Optional.of(transfer)));
  }

  private void credit(Hash transfer, long credits) {
    run.add(new Event.DepositCredited("v1", transfer, credits));
  }

  private void reconcile(ChainName chain, long height, long credits) {
    run.add(new Event.LedgerReconciled("v1", chain, height, key("v4"), credits));
  }

  @Test
  void aDoublePaymentIsCaught() {
    succeed(transfer());
    succeed(transfer());
    assertThat(run.verdict(PAID)).isEqualTo(Verdict.VALID);
    transfer();
    assertThat(run.violatedAt(PAID)).containsExactly(3L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLostPaymentIsCaught(boolean namesAnEqualOne) {
    Hash first = transfer();
    succeed(first);
    succeed(namesAnEqualOne ? first : HandMadeRun.A);
    assertThat(run.violated()).containsExactly(PAID);
  }

  @ParameterizedTest
  @CsvSource({"3, INVALID", "4, VALID", "5, INVALID"})
  void aFailedCommandMayPayOnlyIfItCouldNotTell(int exitCode, Verdict verdict) {
    run.add(new Event.PaymentEnded(start("v1", Optional.empty()), exitCode, Optional.empty()));
    assertThat(run.verdict(PAID)).isEqualTo(Verdict.VALID);
    transfer();
    assertThat(run.verdict(PAID)).isEqualTo(verdict);
  }

  @Test
  void commandsWithOneKeyShareOnePayment() {
    Payload keyed =
        new Payload.TransferPublic(key("v4"), 10, Bytes.EMPTY, Receipt.nonceOf("k"), 0, true, 1000);
    Optional<Hash> paid = Optional.of(include(keyed));
    run.add(new Event.PaymentEnded(start("v1", Optional.of("k")), 0, paid));
    run.add(new Event.PaymentEnded(start("v1", Optional.of("k")), 0, paid));
    assertThat(run.verdict(PAID)).isEqualTo(Verdict.VALID);
    run.decide(ALPHA, run.sketch(ALPHA, 2, 0, run.transaction("v1", 1, keyed)));
    assertThat(run.violatedAt(PAID)).containsExactly(2L);
  }

  @ParameterizedTest
  @CsvSource({"4, repeated-after-timeout", "137, repeated-after-kill"})
  void aCommandThatIsTypedAgainMayPayOnlyOnce(int firstExitCode, String situation) {
    long payment = start("v1", Optional.empty());
    run.add(new Event.PaymentRepeated(payment, "v2", firstExitCode));
    run.add(new Event.PaymentEnded(payment, 0, Optional.of(transfer())));
    assertThat(run.verdict(PAID)).isEqualTo(Verdict.VALID);
    assertThat(reached()).containsExactly(situation);
    transfer();
    assertThat(run.violatedAt(PAID)).containsExactly(2L);
  }

  @Test
  void theSurplusIsTheTransferThatNoCommandHasNamed() {
    transfer();
    succeed(transfer());
    assertThat(run.violatedAt(PAID)).containsExactly(1L);
  }

  private static Payload ordered() {
    return new Payload.TransferPublic(
        key("v4"), 10, Bytes.EMPTY, Receipt.nonceOf("k"), 0, true, 1000);
  }

  private void acceptOrder(String node) {
    run.add(
        new Event.OrderAccepted(
            start(node, Optional.of("k")), node, PairName.SOURCE, HandMadeRun.A));
  }

  private Verdict verdictOnOrdersAfterCalm() {
    run.add(new Event.OperationEnded(1, Optional.empty()));
    run.add(new Event.CalmStarted());
    run.pass(61_000);
    return run.verdict("orders-paid");
  }

  @ParameterizedTest
  @CsvSource({
    "nothing, INVALID",
    "restart, INVALID",
    "another disk, INVALID",
    "successor, VALID",
    "lost disk, VALID",
    "damaged disk, VALID",
    "move, VALID"
  })
  void anAcceptedOrderIsPaidUnlessItsMachineLosesItsDisk(String cause, Verdict verdict) {
    acceptOrder("v1");
    switch (cause) {
      case "restart" -> run.add(new Event.NodeStarted("v1"));
      case "another disk" -> run.add(new Event.NodeRebuilt("v2"));
      case "successor" -> include(ordered());
      case "lost disk" -> run.add(new Event.NodeRebuilt("v1"));
      case "damaged disk" -> run.add(new Event.DiskDamaged("v1"));
      case "move" -> run.add(new Event.CommandEnded("v1", "backup restore", 0, true));
      default -> {}
    }
    assertThat(verdictOnOrdersAfterCalm()).isEqualTo(verdict);
  }

  @Test
  void anEarlierLossOfTheDiskExcusesNoOrder() {
    run.add(new Event.NodeRebuilt("v1"));
    run.pass(1);
    acceptOrder("v1");
    assertThat(verdictOnOrdersAfterCalm()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void anOrderIsOwedOnChainsThatInheritItsAccount() {
    run = OperationPropertiesTest.upgraded();
    acceptOrder("v1");
    assertThat(verdictOnOrdersAfterCalm()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void aMachineOnTheOldChainsOwesNoOrder() {
    run = OperationPropertiesTest.upgraded();
    acceptOrder("v4");
    assertThat(verdictOnOrdersAfterCalm()).isEqualTo(Verdict.VALID);
  }

  @Test
  void anOrderIsNeverPaidOnNewAccounts() {
    acceptOrder("v1");
    assertThat(run.verdict(PAID)).isEqualTo(Verdict.VALID);
    run.decide(NEW_ALPHA, run.sketch(NEW_ALPHA, 1, 0, run.transaction("v1", 0, ordered())));
    assertThat(run.violatedAt(PAID)).containsExactly(1L);
  }

  @ParameterizedTest
  @CsvSource({"1, 10, VALID", "2, 10, INVALID", "0, 10, INVALID", "1, 11, INVALID"})
  void aDepositIsCreditedOnceAndInFull(int times, long credits, Verdict verdict) {
    Hash deposit = transfer();
    IntStream.range(0, times).forEach(any -> credit(deposit, credits));
    reconcile(ALPHA, 1, 1_010);
    assertThat(run.verdict(CREDITED)).isEqualTo(verdict);
  }

  @Test
  void anEarlyReconciliationDoesNotExcuseASuccessfulPayment() {
    reconcile(ALPHA, 0, 1_000);
    succeed(transfer());
    assertThat(run.violated()).containsExactly(CREDITED);
  }

  @Test
  void aSkippedPartOfTheFeedExcusesOnlyItsOwnDeposits() {
    transfer();
    reconcile(ALPHA, 1, 1_010);
    succeed(transfer());
    run.add(new Event.FeedSkipped(ALPHA, 2));
    transfer();
    reconcile(ALPHA, 3, 1_030);
    assertThat(run.violatedAt(CREDITED)).containsExactly(1L, 3L);
  }

  @Test
  void theLedgerMustEqualTheChain() {
    credit(transfer(), 10);
    reconcile(ALPHA, 1, 1_020);
    assertThat(run.violated()).containsExactly("credits-conserved");
  }

  @Test
  void aTransferAfterTheSplitIsNeitherPaidNorADeposit() {
    run = OperationPropertiesTest.upgraded();
    Payload pay = new Payload.TransferPublic(key("v4"), 10);
    reconcile(NEW_ALPHA, 1, 1_010);
    assertThat(run.violatedAt(CREDITED)).containsExactly(18L);
    succeed(run.transaction("v1", 2, pay).id());
    credit(run.transaction("v1", 2, pay).id(), 10);
    assertThat(run.violated()).isEmpty();
    assertThat(reached()).containsExactlyInAnyOrder("deposit-after-split");
    succeed(run.transaction("v1", 3, pay).id());
    credit(run.transaction("v1", 3, pay).id(), 10);
    assertThat(run.violated()).containsExactly(PAID, CREDITED);
  }

  @Test
  void aSituationNeedsTroubleOnThePaymentsOwnNode() {
    succeed(transfer());
    long calm = start("v1", Optional.empty());
    long troubled = start("v2", Optional.empty());
    run.add(new Event.OperationEnded(1, Optional.empty()));
    run.add(new Event.NodeStopped("v2", Event.StopCause.KILLED, ""));
    run.add(new Event.PaymentEnded(calm, 0, Optional.of(transfer())));
    assertThat(reached()).isEmpty();
    run.add(new Event.PaymentEnded(troubled, 0, Optional.of(transfer())));
    assertThat(reached()).containsExactly("paid-through-lag", "paid-through-kill");
  }

  private List<String> reached() {
    Result result =
        run.result(Event.EndCause.FINISHED, PaymentSituations.all().toArray(Property[]::new));
    return PaymentSituations.all()
        .map(Property::name)
        .filter(name -> HandMadeRun.property(result, name).verdict() == Verdict.VALID)
        .toList();
  }
}
