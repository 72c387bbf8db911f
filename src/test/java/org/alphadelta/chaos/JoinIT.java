package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.JoinerProcess;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.FailedSync;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests nodes that join as an operator would start them: {@code adn start} with only keys, a pin
 * file and one peer.
 */
class JoinIT {
  private static final Duration PATIENCE = Duration.ofSeconds(180);
  private static final Committee GOVERNORS = Actors.committee(4, 0);
  private static final int ACCOUNT_BYTES = 39;
  private static final String FAILING = "org.alphadelta.app.NodeOnAFailingDisk";

  @TempDir private Path directory;
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void end() throws Exception {
    for (AutoCloseable one : open.reversed()) {
      one.close();
    }
  }

  /**
   * Returns a devnet genesis pair with this many accounts. Every build except the mainnet build can
   * run it.
   */
  private static GenesisPair pair(int accounts) {
    List<GenesisAccount> all = new ArrayList<>();
    for (int i = 0; i < accounts; i++) {
      PublicKey owner = new PublicKey(Sha256.plain(Bytes.utf8("account " + i)).bytes());
      all.add(new GenesisAccount(owner, 1_000));
    }
    return GenesisGenerator.generatePair(
        parameters(ChainKind.ALPHA, all), parameters(ChainKind.DELTA, all), Optional.empty());
  }

  private static GenesisParameters parameters(ChainKind kind, List<GenesisAccount> accounts) {
    ChainParameters numbers = new ChainParameters(1_000, 80, 10, 2, 1_000, 3, 1, 0, 0, 0);
    return GenesisParameters.of(NetworkId.DEVNET, 0, kind, numbers, 3, GOVERNORS, accounts);
  }

  private GenesisPeer peer(GenesisPair pair, GenesisPeer.Conduct conduct) throws IOException {
    GenesisPeer peer = new GenesisPeer(InetAddress.getLoopbackAddress(), pair.id(), conduct);
    open.add(peer);
    return peer;
  }

  private JoinerProcess joiner(GenesisPair pair, GenesisPeer peer) throws IOException {
    Pins pins = new Pins(NetworkId.DEVNET, 0, pair.committee().keys(Role.GOVERNOR));
    JoinerProcess joiner = new JoinerProcess(directory, pins, List.of(peer.address()));
    open.add(joiner);
    return joiner;
  }

  private static void awaitRunning(JoinerProcess joiner) throws IOException {
    boolean runs = Waiting.until(PATIENCE, () -> joiner.phase().equals("running"));
    assertThat(runs).as(joiner.said()).isTrue();
  }

  /** A node that stops says goodbye to every peer, but must give no other reason. */
  private static void isNotBlamed(GenesisPeer peer) {
    assertThat(peer.heard(PeerMessage.Goodbye.class))
        .allMatch(goodbye -> goodbye.reason() == GoodbyeReason.STOPPING);
  }

  @Test
  @Simulated
  void aDiskThatFailsIsNamedAndCostsTheHonestPeerNothing() throws Exception {
    GenesisPair pair = pair(10);
    GenesisPeer peer = peer(pair, GenesisPeer.honest(pair, Pairs.attestations(pair, 1, 4)));
    JoinerProcess joiner = joiner(pair, peer);
    Path triggers = Files.createDirectories(directory.resolve("failing"));
    Files.writeString(triggers.resolve("genesis.cache.new"), "");
    joiner.start(FAILING, List.of("-Dadn.test.failing=" + triggers));
    assertThat(joiner.awaitEnd(PATIENCE)).isEqualTo(10);
    assertThat(joiner.said()).contains("genesis.cache", "Input/output error");
    isNotBlamed(peer);

    Files.delete(FailedSync.markerOfThisBoot(new HomeLayout(directory.resolve("joiner"))));
    joiner.start();
    awaitRunning(joiner);
  }

  @Test
  @Tag("full")
  void theLargestGenesisFitsTheUsualHeapAlsoAfterARestart() throws IOException {
    GenesisPair pair = pair(GenesisParameters.MAX_FILE_BYTES / ACCOUNT_BYTES - 10);
    JoinerProcess joiner =
        joiner(pair, peer(pair, GenesisPeer.honest(pair, Pairs.attestations(pair, 1, 4))));
    joiner.start();
    awaitRunning(joiner);
    joiner.kill();
    joiner.start();
    awaitRunning(joiner);
    assertThat(joiner.said()).doesNotContain("OutOfMemory");
  }
}
