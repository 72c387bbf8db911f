package org.alphadelta.node.cluster;

import static org.alphadelta.node.cluster.OnSimulatedCluster.await;
import static org.alphadelta.node.cluster.OutageReading.type;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Terminal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outage of {@link PartialJournalIT} on real processes, with a dump on standard output. */
@Tag("full")
@NotInMainnetBuild
class RealPartialJournalIT extends OnPostgres {
  @TempDir private Path directory;

  @Test
  void aMachineIsReadWhileItsDatabaseIsAway() throws Exception {
    try (LiveNetwork network = LiveNetwork.found(directory, 1, new ChainTiming(500, 1_000))) {
      LiveMember m1 = network.members().getFirst();
      OnSimulatedCluster.addMachine(m1, directory.resolve("v1b"), any -> server().port());
      network.start(m1);
      await("both chains start", 90, () -> m1.height(ChainKind.DELTA) > 0);
      String token =
          type(ExitCode.DONE, "token create alice --scope operate --home %s", m1.home())
              .out()
              .strip();
      server().kill();

      OutageReading operator = new OutageReading(m1, directory);
      operator.readsRunningNode();
      operator.readsHomeExportAndDump();
      Path piped = dumpToStandardOutput(m1, token);
      assertThat(OutageReading.readPartly("show", "--file=" + piped)).contains("node@m1");

      network.kill(m1);
      operator.readsHomeExportAndDump();
      // This server accepts connections and never answers.
      try (ServerSocket hung =
          new ServerSocket(server().port(), 50, InetAddress.getLoopbackAddress())) {
        assertThat(OutageReading.readPartly("show", "--home=" + m1.home()))
            .as("with %s", hung)
            .contains("node@m1");
      }
    }
  }

  private Path dumpToStandardOutput(LiveMember node, String token) throws Exception {
    Path file = directory.resolve("piped.zip");
    ProcessBuilder dump =
        new ProcessBuilder(Launch.ofBuiltJar().adn(Terminal.words("debug dump --out -"), false))
            .redirectOutput(file.toFile());
    dump.environment()
        .putAll(Map.of("ADN_TOKEN", token, "ADN_ADMIN_PORT", Integer.toString(node.adminPort())));
    Process process = dump.start();
    String notes = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(notes).isZero();
    return file;
  }
}
