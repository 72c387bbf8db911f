package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Directories, scripts, ports and command lines of a run. */
@Isolated("looks for free ports")
class FilesOfARunTest {
  private static final LocalDateTime NOON = LocalDateTime.of(2026, 1, 2, 12, 0, 5);

  @TempDir Path directory;

  @Test
  void latestNamesTheNewestRun() throws Exception {
    MissionDirectory first = MissionDirectory.create(directory, NOON);
    MissionDirectory second = MissionDirectory.create(directory, NOON);

    assertThat(first.root().getFileName()).hasToString("20260102-120005");
    assertThat(second.root().getFileName()).hasToString("20260102-120005-2");
    assertThat(MissionDirectory.findLatest(directory)).contains(second);
    assertThat(Files.readSymbolicLink(directory.resolve("latest")))
        .isEqualTo(Path.of("20260102-120005-2"));
    assertThat(MissionDirectory.findLatest(directory.resolve("none"))).isEmpty();
  }

  @Test
  void theScriptHoldsWhatWasTypedAsAShellReadsIt() throws Exception {
    Path file = directory.resolve("commands.sh");
    var script = org.alphadelta.harness.Terminal.open(file, typed -> {});

    script.comment("a step");
    script.shell("echo %s", "it's");

    List<String> lines = Files.readAllLines(file);
    assertThat(lines.get(0)).isEqualTo("#!/bin/sh");
    assertThat(lines).contains("# a step");
    assertThat(lines.get(lines.size() - 1)).isEqualTo("echo 'it'\\''s'");
    assertThat(Files.isExecutable(file)).isTrue();
  }

  @Test
  void skipsPortsInUse() throws Exception {
    int given = Ports.free(1, 0).get(0);
    int first =
        IntStream.iterate(given + 1, port -> port + 1)
            .filter(Ports::isFree)
            .findFirst()
            .orElseThrow();
    try (ServerSocket taken = new ServerSocket(first, 1, InetAddress.getLoopbackAddress())) {
      assertThat(taken.isBound()).isTrue();
      assertThat(Ports.free(3, 0)).hasSize(3).doesNotContain(given, first).doesNotHaveDuplicates();
    }
  }

  @Test
  void nodesAreStartedWithTheLaunchersOptions() {
    Properties properties = new Properties();
    properties.setProperty("java.home", "/jdk");
    properties.setProperty("java.class.path", "/nowhere/adn-tools.jar:/nowhere/adn.jar");
    properties.setProperty("adn.java.opts", "-XX:+UseSerialGC  -Xmx200m");
    properties.setProperty("logback.configurationFile", "/c/logback.xml");

    List<String> command = Launch.of(properties).node(Path.of("homes/v1"), false);

    assertThat(command)
        .startsWith("/jdk/bin/java")
        .containsSubsequence(
            "-XX:+UseSerialGC", "-Xmx200m", "-Dlogback.configurationFile=/c/logback.xml")
        .endsWith(
            "-cp", "/nowhere/adn.jar", "org.alphadelta.app.Main", "start", "--home", "homes/v1")
        .doesNotContain("-Xmx160m");
  }

  @Test
  void nodesUseTheAotCacheUnlessItIsStaleOrTheirOptionsChooseOtherwise() throws Exception {
    Path jar = Files.createFile(directory.resolve("adn.jar"));
    Path cache = Files.createFile(directory.resolve("node.aot"));
    Properties properties = new Properties();
    properties.setProperty("java.class.path", jar.toString());
    properties.setProperty("adn.aot.cache", cache.toString());
    Launch launch = Launch.of(properties);
    String option = "-XX:AOTCache=" + cache;

    assertThat(launch.node(Path.of("h"), true))
        .contains(option)
        .as("the JVM does not start with a cache and an archive")
        .noneMatch(word -> word.contains("SharedArchive") || word.startsWith("-Xshare"));
    assertThat(launch.withOptions(List.of("-Xshare:off")).node(Path.of("h"), true))
        .doesNotContain(option);

    Files.setLastModifiedTime(cache, FileTime.fromMillis(0));
    assertThat(Launch.of(properties).node(Path.of("h"), true)).doesNotContain(option);
  }

  @Test
  void oneNodeLeavesTheArchiveThatTheOthersUse() throws Exception {
    Path jar = Files.createFile(directory.resolve("adn.jar"));
    Properties properties = new Properties();
    properties.setProperty("java.class.path", jar.toString());
    properties.setProperty("java.version", "25.0.1");
    Launch launch = Launch.of(properties);
    String archive = "-XX:SharedArchiveFile=" + directory.resolve("cds-node-25.0.1.jsa");

    assertThat(launch.node(Path.of("h"), true)).contains("-XX:+AutoCreateSharedArchive", archive);
    assertThat(launch.node(Path.of("h"), false)).doesNotContain(archive);
    Files.createFile(directory.resolve("cds-node-25.0.1.jsa"));
    assertThat(launch.node(Path.of("h"), false))
        .contains(archive)
        .doesNotContain("-XX:+AutoCreateSharedArchive");

    Path left =
        Files.setLastModifiedTime(directory.resolve("cds-node-25.0.1.jsa"), FileTime.fromMillis(0));
    assertThat(Launch.of(properties).node(Path.of("h"), true)).contains(archive);
    assertThat(left).as("the archive of an earlier jar").doesNotExist();
  }

  @Test
  void nodesDoNotInheritSettingsFromTheEnvironment() {
    Map<String, String> all =
        Map.of("PATH", "/bin", "ADN_REST_PORT", "1", "ADN_LOG", "WARN", "ADN_BUILD", "dev");

    assertThat(OperatorCommands.withoutNodeVariables(all))
        .containsOnlyKeys("PATH", "ADN_LOG", "ADN_BUILD");
  }

  @Test
  void skipsPortsThatAnotherProcessReserved() {
    int given = Ports.free(1, 0).getFirst();
    assertThatThrownBy(() -> new DatagramSocket(given, InetAddress.getLoopbackAddress()).close())
        .as("what its search tries")
        .isInstanceOf(BindException.class);
  }
}
