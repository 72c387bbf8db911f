package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveKeeperTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final GenesisPairId OLD_CHAINS =
      new GenesisPairId(
          NetworkId.TESTNET, 0, Hash.ofHex("a".repeat(64)), Hash.ofHex("d".repeat(64)));

  @TempDir private Path directory;

  @Test
  void anArchiveWhoseVolumeComesLateIsStartedThen() throws Exception {
    Files.createSymbolicLink(archive().root(), directory.resolve("share"));
    HomeLayout away = new HomeLayout(directory.resolve("away"));
    createChains(away);
    writeLauncher("echo $2 >\"$0.ran\"");
    ArchiveKeeper keeper = keeper(0, 0);

    Thread thread = runInBackground(keeper);
    assertThat(Waiting.until(PATIENCE, keeper::hasFailed)).isTrue();
    Files.move(away.root(), directory.resolve("share"));

    assertThat(thread.join(PATIENCE)).isTrue();
    assertThat(directory.resolve("adn.ran")).hasContent("--archive");
    assertThat(keeper.hasFailed()).as("after an orderly end").isFalse();
  }

  @Test
  void aPortThatAnotherProgramHasTakenIsAFailureUntilItIsFree() throws Exception {
    createChains(archive());
    writeLauncher("exit 0");
    ArchiveKeeper keeper;
    Thread thread;
    try (ServerSocket other = new ServerSocket(0, 1, LOOPBACK)) {
      keeper = keeper(other.getLocalPort(), 0);
      thread = runInBackground(keeper);
      assertThat(Waiting.until(PATIENCE, keeper::hasFailed)).isTrue();
    }

    assertThat(thread.join(PATIENCE)).isTrue();
    assertThat(keeper.hasFailed()).isFalse();
  }

  @Test
  void aTakenPortIsNoFailureWhileAnArchiveOfTheSameChainsAnswers() throws Exception {
    assertFailsUntilTheSameChainsAreServed(
        HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0), config(""));
  }

  @Test
  void anArchiveWithThisNodesCertificateIsAskedThoughNoAuthorityVouchesForIt() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/openssl")), "no OpenSSL");
    String create = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=node -keyout key -out pem";
    Process openssl = new ProcessBuilder(create.split(" ")).directory(directory.toFile()).start();
    assertThat(openssl.waitFor()).isZero();
    NodeConfig config = config("adn.rest.tls { certificate-file = pem, key-file = key }");
    HttpsServer other = HttpsServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    other.setHttpsConfigurator(
        new HttpsConfigurator(RestSettings.of(config).tls().orElseThrow().context()));

    assertFailsUntilTheSameChainsAreServed(other, config);
  }

  private void assertFailsUntilTheSameChainsAreServed(HttpServer other, NodeConfig config)
      throws Exception {
    createChains(archive());
    AtomicReference<GenesisPairId> served =
        new AtomicReference<>(
            new GenesisPairId(
                NetworkId.TESTNET, 0, Hash.ofHex("b".repeat(64)), OLD_CHAINS.delta()));
    other.createContext(
        "/network/genesis/hash",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(Json.write(PairJson.of(served.get())).toArray());
          }
        });
    other.start();
    int port = other.getAddress().getPort();
    ArchiveKeeper keeper = keeper(config, port, port);
    Thread thread = runInBackground(keeper);
    try {
      assertThat(Waiting.until(PATIENCE, keeper::hasFailed)).as("for other chains").isTrue();

      served.set(OLD_CHAINS);

      assertThat(Waiting.until(PATIENCE, () -> !keeper.hasFailed())).isTrue();
    } finally {
      thread.interrupt();
      thread.join();
      other.stop(0);
    }
  }

  @Test
  void anArchiveThatRefusesToStartShowsInTheStatus() throws Exception {
    createChains(archive());
    writeLauncher("exit 10");
    Upkeep upkeep = new Upkeep();

    keeper(0, 0).start(upkeep);

    assertThat(Waiting.until(PATIENCE, () -> !upkeep.failures().isEmpty())).isTrue();
    assertThat(upkeep.failures().getFirst().task()).isEqualTo(UpkeepTask.ARCHIVE);
  }

  @Test
  void aMissingLauncherIsAFailureThatIsNotTriedAgain() throws Exception {
    createChains(archive());
    ArchiveKeeper keeper = keeper(0, 0);

    assertThat(runInBackground(keeper).join(PATIENCE)).isTrue();
    assertThat(keeper.hasFailed()).isTrue();
  }

  private HomeLayout archive() {
    return new HomeLayout(directory).archive();
  }

  private static void createChains(HomeLayout archive) throws IOException {
    Files.createDirectories(archive.pair(OLD_CHAINS));
    new ChainPointer(new FileDisk(), archive).pointAt(OLD_CHAINS);
  }

  private void writeLauncher(String command) throws IOException {
    Path script = Files.writeString(directory.resolve("adn"), "#!/bin/sh\n" + command + "\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
  }

  private ArchiveKeeper keeper(int peerPort, int restPort) throws ConfigException {
    return keeper(config(""), peerPort, restPort);
  }

  private NodeConfig config(String more) throws ConfigException {
    return ConfigLoader.loadFromText(
        new HomeLayout(directory), "adn.network = mainnet, adn.p2p.host = \"127.0.0.1\"\n" + more);
  }

  private ArchiveKeeper keeper(NodeConfig config, int peerPort, int restPort) {
    return new ArchiveKeeper(new Launcher(directory.resolve("adn")), config, peerPort, restPort);
  }

  private static Thread runInBackground(ArchiveKeeper keeper) {
    return Thread.ofPlatform().daemon().start(() -> keeper.keepRunning(Duration.ofMillis(20)));
  }
}
