package org.alphadelta.app;

import static org.alphadelta.app.OnClusterHome.query;
import static org.alphadelta.harness.Terminal.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.cli.Typed;
import org.alphadelta.cluster.OnPostgres;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.consensus.signing.SigningVerdict;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Ports;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.SigningFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Updates a cluster that the real 0.2.0 has created and run. The other of the network's two
 * validators stays on 0.2.0, and every block needs both.
 */
@NotInMainnetBuild
@Tag("full")
class ReleasedClusterIT extends OnPostgres {
  private static final String JAR = System.getProperty("adn.released.jar", "");
  private static final String HOST = "127.0.0.1:";

  /** The peer ports of m1, m2 and the other validator, then the cluster ports. */
  private final List<Integer> ports = Ports.free(5, 31 * (int) ProcessHandle.current().pid());

  @TempDir private Path directory;

  @Test
  @Timeout(600)
  void migratesWithOneStopAndOneCommandAndRefusesWhatItHadSigned() throws IOException {
    assumeFalse(JAR.isEmpty(), "'.ci/full cluster' builds 0.2.0, and sets adn.released.jar");
    found();
    try (SoleValidator other = SoleValidator.of(home("v2"))) {
      try (Adn.RunningNode one = start(released(), "m1")) {
        other.started(start(released(), "v2"));
        other.awaitBlocks(3);
        try (Adn.RunningNode two = start(released(), "m2")) {
          await()
              .atMost(SoleValidator.PATIENCE)
              .pollInterval(Duration.ofSeconds(1))
              .until(
                  () ->
                      query(
                              "SELECT count(*) FROM adn.machine WHERE trouble = '' AND heights <> '{}'")
                          .equals("2"));
        }
      }
      List<String> journal =
          typeReleased(words("journal export --home %s", home("m1"))).lines().toList();
      List<SignRecord> signed = signStates(new HomeLayout(home("m1")));
      assertThat(OnClusterHome.at(home("m2"), "start").err()).contains("adn cluster schema");

      SoleValidator.command("cluster", "schema", "--no-tls", "--database", HOST + server().port());

      assertThat(journal()).isNotEmpty().isEqualTo(journal);
      assertThat(
              SharedRecords.readSigning(
                  new HomeLayout(home("m2")),
                  Main.context(new Typed().shell()),
                  ReleasedClusterIT::signStates))
          .hasSize(2)
          .isEqualTo(signed)
          .allSatisfy(ReleasedClusterIT::refusesARivalOfItsLastVote);
      signsOnFromBothMachines(other);
      assertThat(journal()).containsAll(journal).hasSizeGreaterThan(journal.size());
      assertThat(other.get("/v1/node/status").body().path("evidence").asInt(-1)).isZero();
    }
    SoleValidator.command("journal", "verify", "--home", home("m2").toString());
  }

  /** The machine that has never signed goes first, so only the database can protect it. */
  private void signsOnFromBothMachines(SoleValidator other) {
    try (Adn.RunningNode two = start(Launch.ofBuiltJar(), "m2")) {
      other.awaitBlocks(3);
      try (Adn.RunningNode one = start(Launch.ofBuiltJar(), "m1")) {
        ClusterStatus.awaitStatus(
            home("m1"),
            status ->
                status.at("/machines/0/joined").asBoolean()
                    && !status.at("/machines/0").hasNonNull("trouble"));
        two.kill();
        other.awaitBlocks(3);
      }
    }
  }

  private static void refusesARivalOfItsLastVote(SignRecord record) {
    Position last = record.watermark();
    Vote rival =
        new Vote(
            last.step() == SigningStep.PREVOTE ? VoteType.PREVOTE : VoteType.PRECOMMIT,
            last.height() - (last.step() == SigningStep.PROPOSAL ? 1 : 0),
            last.round(),
            Optional.of(Sha256.tagged("rival")),
            record.validator().firstKey());
    assertThat(
            record.judge(
                new OwnMessage.OfVote(
                    new SignedVote(rival, Signature.of(new byte[Signature.LENGTH])))))
        .isInstanceOf(SigningVerdict.Refused.class);
  }

  private static List<SignRecord> signStates(HomeLayout home) {
    return new SigningFolder(home).states().stream().map(SigningFolder.State::record).toList();
  }

  private List<String> journal() {
    return OnClusterHome.at(home("m2"), "journal export").out().lines().toList();
  }

  private void found() {
    HomeSetup setup = new HomeSetup(line -> Json.parse(typeReleased(words("%s -o json", line))));
    NetworkId network = SoleValidator.NETWORK;
    String first =
        setup.init(
            home("m1"),
            network,
            HomeSetup.loopback(ports.get(0)),
            0,
            ports.subList(2, 3),
            List.of());
    String second =
        setup.init(
            home("v2"),
            network,
            HomeSetup.loopback(ports.get(2)),
            0,
            ports.subList(0, 2),
            List.of());
    Path genesis = directory.resolve("genesis");
    setup.genesis(
        genesis,
        new Generation(network, 0),
        Optional.empty(),
        words(
            "%s --governor %s --governor %s",
            ChainTiming.running(300).options(network), "v1=" + first, "v2=" + second));
    for (String name : List.of("m1", "v2")) {
      HomeSetup.pin(genesis, home(name));
      setup.importGenesis(genesis, home(name));
    }
    server().dropSchema();
    String database = HOST + server().port();
    typeReleased(words("cluster schema --no-tls --database %s", database));
    typeReleased(
        words(
            "cluster init --machine m1 --machines 2 --no-tls --database %s --listen %s --home %s",
            database, HOST + ports.get(3), home("m1")));
    typeReleased(
        words(
            "cluster add m2 --set %s --listen %s --out %s --home %s",
            "adn.p2p.port=" + ports.get(1), HOST + ports.get(4), home("m2"), home("m1")));
  }

  private static Launch released() {
    Properties properties = (Properties) System.getProperties().clone();
    properties.setProperty("java.class.path", JAR);
    return Launch.of(properties, Runtime.version().feature());
  }

  private static String typeReleased(List<String> arguments) {
    Adn.Outcome outcome = Adn.run(released().adn(arguments, false), arguments.getFirst());
    assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
    return outcome.out();
  }

  private Adn.RunningNode start(Launch build, String name) {
    return Adn.RunningNode.start(build.node(home(name), false), directory.resolve(name + ".log"));
  }

  private Path home(String name) {
    return directory.resolve(name);
  }
}
