package org.alphadelta.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.harness.Terminal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The transactions that a clustered validator signs survive every takeover, and none is signed
 * twice. The validator is the only one, so no peer can keep a payment for it.
 */
@Simulated
@NotInMainnetBuild
class AdminPaymentsIT extends OnSimulatedCluster {

  /** Leaves several payments pending at each takeover. */
  static final List<String> SLOW_BLOCKS =
      Terminal.words(
          "--block-interval-ms 1500 --min-block-interval-ms 1000 --delta-min-alpha-blocks 3");

  /** The ways in which a holder loses the seat. */
  enum Trouble {
    MOVE,
    KILL,
    FREEZE,
    FROZEN_DISK,
    /** The database stores a payment, and the holder never learns that. */
    LOST_CONFIRMATION
  }

  @Test
  void eachAcceptedPaymentIsMadeOnceThroughEveryKindOfTakeover() throws IOException {
    payThrough(Trouble.values());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void eachAcceptedPaymentIsMadeOnceThroughRepeatedTakeovers(Trouble trouble) throws IOException {
    payThrough(trouble, trouble, trouble, trouble);
  }

  private void payThrough(Trouble... troubles) throws IOException {
    genesisOptions = () -> SLOW_BLOCKS;
    start(1);
    Payroll payroll = new Payroll(m1, m2);
    for (Trouble trouble : troubles) {
      awaitPayments(payroll);
      strike(holder(), trouble);
      awaitReadyStandby();
    }
    awaitPayments(payroll);
    payroll.assertPaidOnce(holder(), network.pair().network());
  }

  private static void awaitPayments(Payroll payroll) {
    int goal = payroll.accepted() + 5;
    await("payments are accepted", () -> payroll.accepted() >= goal);
  }

  private void strike(LiveMember old, Trouble trouble) {
    String epoch = database.query("SELECT epoch FROM adn.seat");
    Runnable repair =
        switch (trouble) {
          case MOVE -> {
            adn(old, "cluster seat move %s", old.equals(m1) ? "m2" : "m1");
            yield () -> {};
          }
          case KILL -> {
            network.kill(old);
            yield () -> network.start(old);
          }
          case FREEZE -> {
            freeze(old, true);
            yield () -> freeze(old, false);
          }
          case FROZEN_DISK -> {
            network.simulated(old).freezeDisk(true);
            yield () -> network.simulated(old).freezeDisk(false);
          }
          case LOST_CONFIRMATION -> loseConfirmationOfAPayment(old);
        };
    await(
        "another term begins after " + trouble,
        () ->
            database
                .query("SELECT holder <> '' AND epoch > " + epoch + " FROM adn.seat")
                .equals("t"));
    pass(1_000); // the new holder pays before the old one returns
    repair.run();
  }

  private Runnable loseConfirmationOfAPayment(LiveMember holder) {
    AtomicBoolean isLost = new AtomicBoolean();
    return disturb(
        Mishap.LOST_ANSWER,
        0,
        request -> request.commits() && isInOutbox(holder) && !isLost.getAndSet(true));
  }

  private boolean isInOutbox(LiveMember machine) {
    return network.simulated(machine).threads().stream()
        .flatMap(thread -> Stream.of(thread.getStackTrace()))
        .anyMatch(
            frame ->
                frame.getClassName().endsWith(".Outbox") && frame.getMethodName().equals("store"));
  }

  @Test
  void aDatabaseThatHasOnlyAnOldVoteDoesNotBringItBack() throws IOException {
    start(1);
    ProposedUpgrade upgrade = ProposedUpgrade.submit(network, timing);
    upgrade.vote(m1, "no");
    awaitSigning(PATIENCE_SECONDS);
    database.save();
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
