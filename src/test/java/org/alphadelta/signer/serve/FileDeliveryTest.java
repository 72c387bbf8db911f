package org.alphadelta.signer.serve;

import static org.alphadelta.signer.serve.SignerStage.ASKS;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.SECOND;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.Waiting;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.MissedUpgrade;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.client.SignerLink;
import org.alphadelta.signer.store.GenesisCopies;
import org.alphadelta.signer.store.SignerLog;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.AttestationSlot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An honest node's link and its signer, over TLS. */
@Tag("slow")
class FileDeliveryTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private final Disk disk = new FileDisk();
  @TempDir private Path directory;
  private SignerStage signer;

  @BeforeEach
  void start() throws IOException {
    signer = SignerStage.onSource(directory.resolve("signer"));
  }

  @AfterEach
  void close() {
    signer.close();
  }

  @Test
  void aRebuiltNodeBringsTheCertificateAndTheGenesisThatItHasNotStoredYet() throws IOException {
    HomeLayout home = new HomeLayout(directory.resolve("node"));
    new ChainDirectory(disk, home, SOURCE.id()).createIfAbsent(SOURCE);
    new CertificateStore(disk, home).save(CERTIFICATE);
    CompletableFuture<Exception> failure = new CompletableFuture<>();
    try (SignerLink link =
        new SignerLink(
            home, List.of(FIRST, SECOND), NodeTls.of(Actors.pair(2)), Actors.v(3), false)) {
      ListenAddress address =
          new ListenAddress("127.0.0.1", link.listen(new InetSocketAddress("127.0.0.1", 0)));
      try (NodeDialer dialer =
          new NodeDialer(
              new NodeDialer.Node(Actors.v(2), address),
              Actors.pair(3),
              signer.service,
              failure::complete)) {
        dialer.start();
        Signer key = link.keys().all().getFirst();
        await(() -> new GenesisCopies(signer.home).findPair(SOURCE.id()).isPresent());
        assertThat(signer.approvals.listPending()).as("while the node stays").isEmpty();

        await(() -> !attests(home, key) && !signer.approvals.listPending().isEmpty());
        signer.approveTheOnlyRequest();
        await(() -> attests(home, key));

        // The home is now behind its signer, and the source Delta may still need its vote.
        SignerChannels channels = SignerChannels.of(Optional.of(link.keys())).orElseThrow();
        await(() -> !channels.missedUpgrades().isEmpty());
        assertThat(channels.missedUpgrades())
            .containsExactly(new MissedUpgrade(CERTIFICATE, TARGET, false));
      }
    }
    assertThat(failure).isNotDone();
    assertThat(new SignerLog(signer.home).readEntries())
        .extracting(SignerLog.Entry::subject)
        .contains(ASKS, "signer-needs-certificate");
  }

  private static boolean attests(HomeLayout home, Signer key) {
    try {
      return AttestationSlot.attest(new FileDisk(), home, TARGET, key)
          instanceof AttestationSlot.Recorded;
    } catch (SignerRefused | SignerUnavailable notYet) {
      return false;
    }
  }

  private static void await(BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).isTrue();
  }
}
