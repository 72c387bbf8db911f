package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class ArchiveKeeperTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Test
  void anArchiveWhoseVolumeComesLateIsStartedThen(@TempDir Path directory) throws Exception {
    HomeLayout home = new HomeLayout(Files.createDirectory(directory.resolve("home")));
    Files.createSymbolicLink(home.archive().root(), directory.resolve("share"));
    HomeLayout away = new HomeLayout(directory.resolve("away"));
    Files.createDirectories(away.chains().resolve("testnet-g0-1234"));
    Files.createFile(away.currentPairFile());
    Path script = Files.writeString(directory.resolve("adn"), "#!/bin/sh\necho $2 >\"$0.ran\"\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    NodeConfig config =
        ConfigLoader.loadFromText(home, "adn.network = mainnet, adn.p2p.host = \"127.0.0.1\"");
    ArchiveKeeper keeper = new ArchiveKeeper(new Launcher(script), config, 0, 0);

    Thread thread =
        Thread.ofPlatform().daemon().start(() -> keeper.keepRunning(Duration.ofMillis(20)));
    Set<Thread.State> afterATry = Set.of(Thread.State.TIMED_WAITING, Thread.State.TERMINATED);
    assertThat(Waiting.until(PATIENCE, () -> afterATry.contains(thread.getState()))).isTrue();
    assertThat(keeper.hasFailed()).isTrue();
    Files.move(away.root(), directory.resolve("share"));

    assertThat(thread.join(PATIENCE)).isTrue();
    assertThat(directory.resolve("adn.ran")).hasContent("--archive");
    assertThat(keeper.hasFailed()).as("after an orderly end").isFalse();
  }

  @Test
  void aFailureEndsWhenOnlyTheTurnForThePortIsMissing(@TempDir Path directory) throws Exception {
    HomeLayout home = new HomeLayout(Files.createDirectory(directory.resolve("home")));
    Files.createSymbolicLink(home.archive().root(), directory.resolve("share"));
    HomeLayout away = new HomeLayout(directory.resolve("away"));
    Files.createDirectories(away.chains().resolve("testnet-g0-1234"));
    Files.createFile(away.currentPairFile());
    NodeConfig config =
        ConfigLoader.loadFromText(home, "adn.network = mainnet, adn.p2p.host = \"127.0.0.1\"");
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      ArchiveKeeper keeper =
          new ArchiveKeeper(
              new Launcher(directory.resolve("adn")), config, other.getLocalPort(), 0);
      Thread thread =
          Thread.ofPlatform().daemon().start(() -> keeper.keepRunning(Duration.ofMillis(20)));
      try {
        assertThat(Waiting.until(PATIENCE, keeper::hasFailed)).isTrue();

        Files.move(away.root(), directory.resolve("share"));

        assertThat(Waiting.until(PATIENCE, () -> !keeper.hasFailed())).isTrue();
      } finally {
        thread.interrupt();
        thread.join();
      }
    }
  }

  @Test
  void anArchiveThatRefusesToStartShowsInTheStatus(@TempDir Path directory) throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Files.createDirectories(home.archive().chains().resolve("testnet-g0-1234"));
    Files.createFile(home.archive().currentPairFile());
    Path script = Files.writeString(directory.resolve("adn"), "#!/bin/sh\nexit 10\n");
    assertThat(script.toFile().setExecutable(true)).isTrue();
    NodeConfig config =
        ConfigLoader.loadFromText(home, "adn.network = mainnet, adn.p2p.host = \"127.0.0.1\"");
    Upkeep upkeep = new Upkeep();

    new ArchiveKeeper(new Launcher(script), config, 0, 0).start(upkeep);

    assertThat(Waiting.until(PATIENCE, () -> !upkeep.failures().isEmpty())).isTrue();
    assertThat(upkeep.failures().getFirst().task()).isEqualTo(UpkeepTask.ARCHIVE);
  }

  @Test
  void theLogSaysThatALaunchIsNotRepeated(@TempDir Path directory) throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Files.createDirectories(home.archive().chains().resolve("testnet-g0-1234"));
    Files.createFile(home.archive().currentPairFile());
    NodeConfig config =
        ConfigLoader.loadFromText(home, "adn.network = mainnet, adn.p2p.host = \"127.0.0.1\"");
    Path missing = directory.resolve("adn");
    ArchiveKeeper keeper = new ArchiveKeeper(new Launcher(missing), config, 0, 0);
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    root.addAppender(log);
    try {
      keeper.keepRunning(Duration.ZERO);
    } finally {
      root.detachAppender(log);
    }

    assertThat(keeper.hasFailed()).isTrue();
    assertThat(List.copyOf(log.list))
        .map(ILoggingEvent::getFormattedMessage)
        .anySatisfy(
            line -> assertThat(line).contains(missing.toString(), "until this node starts again"));
  }
}
