package org.alphadelta.app.payments;

import static org.alphadelta.app.payments.Payouts.awaitReceived;
import static org.alphadelta.app.payments.Payouts.lookUp;
import static org.alphadelta.app.payments.Payouts.order;
import static org.alphadelta.app.payments.Payouts.place;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A payment that a node has accepted on a stalled chain outlasts the operator's maintenance. */
@NotInMainnetBuild
@Simulated
@Tag("full")
class AcceptedPaymentsIT {
  @TempDir private Path directory;

  @Test
  void aMovedValidatorPaysAnOrderWhoseFirstAttemptHasExpired() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 2, 1_000);
    LiveMember other = network.members().getFirst();
    LiveMember old = network.members().getLast();
    network.members().forEach(network::start);
    await("blocks", () -> old.height(ChainKind.DELTA) > 1);
    network.kill(other);
    place(old, order("alpha", 1));
    network.stop(List.of(old));

    Terminal cli = Terminal.open(directory.resolve("commands.sh"), command -> {});
    Path home = directory.resolve("moved");
    Path backup = directory.resolve("backup");
    String ticket = cli.adn("backup ticket --home %s", home).path("ticket").asString();
    Directories.copy(old.home().resolve("keys"), home.resolve("keys"));
    cli.adn("backup create %s --home %s --move-to %s --yes", backup, old.home(), ticket);
    cli.adn("backup restore %s --home %s", backup, home);
    Waiting.until(Duration.ofHours(2), Duration.ofMinutes(10), () -> false);
    network.start(LiveMember.of("moved", home, old.p2pPort(), old.restPort(), old.address()));
    network.start(other);

    awaitReceived(other, "alpha", 1);
  }

  @Test
  void aValidatorThatStaysOnTheOldChainsKeepsATransferThroughARestart() throws IOException {
    ChainTiming timing = new ChainTiming(1_000, 20);
    LiveNetwork network = LiveNetwork.found(directory, 4, timing);
    List<LiveMember> leavers = network.members().subList(0, 3);
    LiveMember payer = leavers.getFirst();
    LiveMember stayer = network.members().getLast();
    network.members().forEach(network::start);
    await("blocks", () -> stayer.height(ChainKind.DELTA) > 0);
    ProposedUpgrade upgrade = ProposedUpgrade.submitInheriting(network, timing);
    upgrade.vote(stayer, "no");
    upgrade.approve(leavers);
    await("the upgrade", payer::hasUpgraded);
    await("the old Alpha", () -> stayer.height(ChainKind.ALPHA) > upgrade.activation() + 1);
    network.stop(leavers);
    // Consensus hangs in an empty block, so only the mempool's file will have the transfer.
    network.simulated(stayer).setSyncsHanging(file -> file.toString().contains("/signing/"));
    Waiting.until(Duration.ofSeconds(10), () -> false);
    var transfer =
        SignedTransaction.sign(
            new Transaction(
                network.pair().chain(ChainKind.DELTA),
                payer.key(),
                0,
                new Payload.TransferPublic(Payouts.PAYEE, 1)),
            payer.validatorKeys());
    stayer
        .node()
        .post("/network/transaction/broadcast", "application/octet-stream", transfer.canonical());
    assertThat(lookUp(stayer, "delta", transfer.id().hex()).path("status").asString())
        .isEqualTo("pending");

    network.kill(stayer);
    network.start(stayer);

    awaitReceived(stayer, "delta", 1);
  }
}
