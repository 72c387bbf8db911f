package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.junit.jupiter.api.Test;

/**
 * The transactions that a clustered validator signs survive every takeover, and none is signed
 * twice. The validator is the only one, so no peer can keep a payment for it.
 */
@Simulated
@NotInMainnetBuild
class AdminPaymentsIT extends OnSimulatedCluster {

  /**
   * The other kinds of takeover are in src/test/scenarios/clusters/admin-payments.conf. No fault of
   * a scenario can aim at this one write.
   */
  @Test
  void aPaymentWhoseRecordWasNotConfirmedIsMadeOnceByTheNextTerm() throws IOException {
    start(1);
    LiveMember old = holder();
    orderPayment(old); // creates the outbox, so that the next write is a record
    long transactions = signedTransactions();
    AtomicBoolean isLost = new AtomicBoolean();
    disturb(
        Mishap.LOST_ANSWER,
        0,
        request ->
            request.hasSeat() && request.commits() && isInOutbox(old) && !isLost.getAndSet(true));

    OperatorError failure = catchThrowableOfType(OperatorError.class, () -> orderPayment(old));
    assertThat(isLost).isTrue();
    assertThat(failure).extracting(OperatorError::exitCode).isEqualTo(ExitCode.CANNOT_TELL);
    awaitSigning(PATIENCE_SECONDS);
    orderPayment(holder());

    long resumed = m1.height(ChainKind.ALPHA);
    await("both payments would be in a block", () -> m1.height(ChainKind.ALPHA) > resumed + 12);
    assertThat(signedTransactions()).isEqualTo(transactions + 2);
  }

  private void orderPayment(LiveMember machine) {
    machine
        .adminClient()
        .postAndReturnId("/v1/admin/transfers", AdminOrders.next("alpha", m1.address(), 1));
  }

  /** While the outbox only waits for the seat's session, the request is that of another thread. */
  private boolean isInOutbox(LiveMember machine) {
    return network.simulated(machine).threads().stream()
        .map(thread -> Arrays.toString(thread.getStackTrace()))
        .anyMatch(
            stack -> stack.contains(".Outbox.tryStore(") && stack.contains("org.postgresql."));
  }

  @Test
  void aDatabaseThatHasOnlyAnOldVoteDoesNotBringItBack() throws IOException {
    start(1);
    ProposedUpgrade upgrade = ProposedUpgrade.submit(network, timing);
    upgrade.vote(m1, "no");
    awaitSigning(PATIENCE_SECONDS);
    database.saveBaseBackup();
    upgrade.vote(m1, "abstain");
    awaitSigning(PATIENCE_SECONDS);
    long transactions = signedTransactions();

    database.restore();
    database.promote();
    awaitSigning(2 * PATIENCE_SECONDS);
    long resumed = m1.height(ChainKind.ALPHA);
    await("a resent vote would be in a block", () -> m1.height(ChainKind.ALPHA) > resumed + 12);

    assertThat(signedTransactions()).isEqualTo(transactions);
  }

  private long signedTransactions() {
    return m1.node()
        .get("/network/alpha/mempool/account/" + m1.address())
        .required("next_sequence")
        .asLong();
  }
}
