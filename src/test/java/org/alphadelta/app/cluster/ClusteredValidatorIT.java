package org.alphadelta.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.node.api.JournalClient;
import org.alphadelta.node.cluster.OnPostgres;
import org.alphadelta.node.cluster.PositionText;
import org.alphadelta.node.cluster.RollbackDetector;
import org.alphadelta.node.metrics.Scrape;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.operator.access.SharedRecords;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a network's only validator on two machines with a real PostgreSQL. The machines are not
 * peers of each other, so they can exchange blocks only through the database.
 */
@NotInMainnetBuild
class ClusteredValidatorIT extends OnPostgres {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String MENDED =
      "DROP FUNCTION adn.full CASCADE; ALTER DATABASE adn RESET synchronous_commit";
  private static final String JOURNAL_DISK_FULL =
      """
      CREATE FUNCTION adn.full() RETURNS trigger LANGUAGE plpgsql AS
        $$BEGIN RAISE disk_full USING MESSAGE = 'No space left on device'; END$$;
      CREATE TRIGGER disk BEFORE INSERT ON adn.event_journal EXECUTE FUNCTION adn.full()
      """;

  @TempDir private Path directory;
  private final List<Integer> ports =
      Ports.free(4, 7 * (int) ProcessHandle.current().pid()).stream().sorted().toList();

  @BeforeEach
  void empty() {
    server().recreateSchema();
  }

  @Test
  void signsOnWhateverIsLostAndLosesNoBlock() throws IOException {
    SoleValidator sole = foundSlowChain();
    join(sole.home(), 0);
    Path home = another(sole);
    join(home, 1);
    // The database keeps blocks only for machines that have run.
    leavesTheSeatWithoutAGenesis(home);
    SoleValidator.command("genesis", "import", sole.pair().toString(), "--home", home.toString());
    try (sole;
        Adn.RunningNode first = holding(sole);
        Adn.RunningNode second = Adn.RunningNode.start(home, directory.resolve("m1.log"))) {
      until(() -> server().joined() == 2);
      // The command is sent to the non-signing machine, which forwards it to the signing machine.
      until(() -> reachesTheGovernor(SoleValidator.of(home)));
      SoleValidator.command(
          "tx",
          "transfer",
          "--chain",
          "alpha",
          "--to",
          sole.address(),
          "--amount",
          "1",
          "--home",
          home.toString());
      sole.until(
          first,
          "/network/program/credits.alpha/mapping/account/" + sole.address(),
          account -> account.body().at("/value/next_sequence").asLong() > 0);

      new Cli()
          .type(
              "tx transfer --chain alpha --to %s --amount 1 --from %s --home %s",
              sole.address(), Actors.v(2).hex(), home)
          .isRefused(3, "not-own-key");

      long height = height(sole, first);
      String block = "/network/alpha/block/" + height;
      JsonNode decided = sole.get(first, block).body();
      first.kill();
      server().kill();
      server().startServer();
      until(() -> height(sole, second) > height + 20);
      assertThat(sole.get(second, block).body()).isEqualTo(decided);
    }
    assertThat(sql("SELECT holder FROM adn.seat")).as("given up at the end").isEmpty();
    SoleValidator.command("journal", "verify", "--home", home.toString());
    assertThat(Adn.run("journal", "show", "node", "--home", home.toString(), "-o", "json").out())
        .containsPattern("(?s)SeatLost[^}]*told to stop by SIGTERM");

    Files.writeString(new HomeLayout(home).currentPairFile(), "damaged");
    assertThat(Adn.run("journal", "verify", "--home", home.toString()).out())
        .contains("damaged current");
  }

  @Test
  @Tag("full")
  void aSuspendedHolderLosesTheSeatAndCanTakeItBack() throws IOException {
    SoleValidator sole = foundSlowChain();
    join(sole.home(), 0);
    Path home = another(sole);
    join(home, 1);
    leavesTheSeatWithoutAGenesis(home);
    SoleValidator.command("genesis", "import", sole.pair().toString(), "--home", home.toString());
    try (sole;
        Adn.RunningNode first = holding(sole);
        Adn.RunningNode second = Adn.RunningNode.start(home, directory.resolve("m1.log"))) {
      until(() -> server().joined() == 2);
      resumesJustAfterTheClusterSplit(sole, first, second);
      long later = height(sole, second);
      second.kill();
      until(() -> height(sole, first) > later + 20);
    }
  }

  /**
   * Suspends the first machine until the second has left their cluster, as the higher address of
   * two does, and resumes it at once. The chain must continue and keep its blocks.
   */
  private static void resumesJustAfterTheClusterSplit(
      SoleValidator sole, Adn.RunningNode first, Adn.RunningNode second) {
    long height = height(sole, first);
    String block = "/network/alpha/block/" + height;
    JsonNode decided = sole.get(first, block).body();
    SystemCommand.run(List.of("kill", "-STOP", String.valueOf(first.pid())));
    try {
      until(
          () ->
              sql("SELECT holder FROM adn.seat").equals("m1")
                  && second.log().contains("joins it again"));
    } finally {
      SystemCommand.run(List.of("kill", "-CONT", String.valueOf(first.pid())));
    }
    until(() -> height(sole, second) > height + 20);
    assertThat(sole.get(second, block).body()).isEqualTo(decided);
    until(() -> first.log().contains("has lost the seat") && server().joined() == 2);
    until(() -> reachesTheGovernor(sole));
    until(
        () ->
            sole.get(first, "/v1/journal/streams/node@m0/events?from=1&limit=500")
                .body()
                .findValuesAsText("manifest")
                .contains("node.seat-lost.1"));
  }

  @Test
  @Tag("full")
  void aClientGetsEveryJournalEventOnceWhileTheSeatLeavesAndReturns() throws IOException {
    SoleValidator sole = foundSlowChain();
    join(sole.home(), 0);
    Path home = another(sole);
    join(home, 1);
    leavesTheSeatWithoutAGenesis(home);
    SoleValidator.command("genesis", "import", sole.pair().toString(), "--home", home.toString());
    JournalClient client = new JournalClient();
    try (sole;
        Adn.RunningNode first = holding(sole);
        Adn.RunningNode second = Adn.RunningNode.start(home, directory.resolve("m1.log"))) {
      until(() -> client.readsTakeovers(ports.get(0), 1));
      for (String holder : List.of("m1", "m0")) {
        long takeovers = client.takeovers() + 1;
        until(() -> OnClusterHome.at(home, "cluster seat move --force " + holder).exitCode() == 0);
        until(() -> client.readsTakeovers(ports.get(0), takeovers));
      }
      String all = "/v1/journal/events?limit=200";
      until(() -> sole.get(first, all).body().equals(sole.get(second, all).body()));
      assertThat(
              sole.get(first, "/v1/journal/streams/node%40m1/events/2")
                  .body()
                  .path("intact")
                  .asBoolean())
          .isTrue();
      for (String source : List.of("--home=" + home, "--node=" + second.rest())) {
        assertThat(Adn.run("journal", "show", "-o", "json", source).out())
            .contains("\"stream\":\"node\"", "\"stream\":\"node@m0\"", "\"stream\":\"node@m1\"");
        assertThat(
                SoleValidator.command("journal", "explain", "join", "--machine=m0", source)
                    .toString())
            .contains("genesis@m0 ");
        SoleValidator.command("journal", "verify", source);
        assertThat(Adn.run("journal", "export", source).err()).contains("--machine");
        Path export = directory.resolve("m0.jsonl");
        Files.writeString(export, Adn.run("journal", "export", "--machine=m0", source).out());
        assertThat(export)
            .content()
            .contains("node.seat-lost")
            .doesNotContain("node.seat-taken", "node.stopped");
        assertThat(Adn.run("journal", "verify", "--file=" + export).exitCode())
            .isEqualTo(ExitCode.CANNOT_TELL);
      }

      first.kill();
      long takeovers = client.takeovers() + 1;
      until(() -> client.readsTakeovers(ports.get(1), takeovers));
    }
    assertThat(client.streams()).contains("node", "genesis", "node@m0", "node@m1", "genesis@m1");
    String stored =
        "SELECT count(*) FROM adn.event_journal WHERE position('node.seat-taken' IN event_payload) > 0";
    assertThat(Long.parseLong(sql(stored))).isEqualTo(client.takeovers());
  }

  /** The second machine gets the blocks of both generations only from the database. */
  @Test
  @Tag("full")
  void aMachineThatMissedAnUpgradeInheritsTheAccountsAndSignsOn() throws IOException {
    try (SoleValidator sole = SoleValidator.inheriting(directory, SoleValidator.NETWORK)) {
      join(sole.home(), 0);
      Path home = another(sole);
      join(home, 1);
      SoleValidator.command("genesis", "import", sole.pair().toString(), "--home", home.toString());
      String latest = "/network/delta/height/latest?generation=1";
      Adn.RunningNode first = Adn.RunningNode.start(sole.home(), directory.resolve("m0.log"));
      until(() -> sole.get(first, "/v1/node/status").body().hasNonNull("validator"));
      sole.started(first);
      try (Adn.RunningNode second = Adn.RunningNode.start(home, directory.resolve("m1.log"))) {
        until(() -> second.isAlive() && server().joined() == 2);
      }
      sole.runTo(sole.approve().path("activation_height").asLong());
      sole.until(first, latest, answer -> answer.body().path("height").asLong() > 0);
      long reached = height(sole, first);
      sole.stop();
      Directories.copy(new HomeLayout(sole.home()).parameters(), new HomeLayout(home).parameters());

      try (Adn.RunningNode second = Adn.RunningNode.start(home, directory.resolve("back.log"))) {
        until(
            () -> sole.get(second, latest).status() == 200 && height(sole, second) > reached + 50);
      }
      SoleValidator.command("journal", "verify", "--home", home.toString());
    }
  }

  @Test
  @Tag("full")
  void outlivesItsJournalAndABackupAndGoesBackToOneMachine() throws Exception {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      String home = sole.home().toString();
      join(sole.home(), 0);
      try (Adn.RunningNode node = holding(sole)) {
        sql(JOURNAL_DISK_FULL);
        SoleValidator.command("cluster", "seat", "release", "--home", home);
        until(() -> node.log().contains("has lost the seat (a write of the journal has failed"));
        // Keep all machines from signing, so that the files do not change while they are copied.
        sql("ALTER DATABASE adn SET synchronous_commit = off");
        until(() -> node.log().contains("could not take the seat: synchronous_commit: found off"));
        server().saveBaseBackup();
        Directories.copy(sole.home().resolve("signing"), directory.resolve("signing"));
        sql(MENDED);
        signsOn(sole, node);
      }
      forgetWithAnotherMachine(sole);
      try (Adn.RunningNode node = holding(sole)) {
        until(() -> sql("SELECT count(*) FROM adn.machine WHERE doubted > 0").equals("1"));
        shows(sole, node, "adn_database_in_order 0", "adn_seat_held 0");
        isReady(sole, node, false);
        SoleValidator.command(
            "signer", "recover", "--accept-double-signing", "--yes", "--home", home);
        signsOn(sole, node);
        shows(sole, node, "adn_database_in_order 1", "adn_seat_held 1", "adn_database_machines 1");
        assertThat(sole.metrics(node))
            .containsPattern("adn_seat_takeovers_total [1-9]")
            .containsPattern("adn_database_answer_seconds [0-9]")
            .contains("adn_seat_epoch " + sql("SELECT epoch FROM adn.seat") + ".");
        assertThat(
                new Scrape(sole.metrics(node))
                    .sum("adn_http_request_duration_seconds_count", "/readyz"))
            .as("counted before this machine took the seat")
            .isPositive();
        isReady(sole, node, true);
      }
      SoleValidator.command("cluster", "leave", "--yes", "--home", home);
      assertThat(Adn.run("journal", "show", "--home", home, "-o", "json").out())
          .contains("SeatTaken");
      signsOn(sole, sole.start());
    }
  }

  @Test
  @Tag("full")
  void aMachineIsBackedUpWhileItSignsAndItsRestoredHomeSignsFromTheDatabase() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      String home = sole.home().toString();
      String backup = directory.resolve("m0-backup").toString();
      join(sole.home(), 0);
      try (Adn.RunningNode node = holding(sole)) {
        SoleValidator.command("backup", "create", backup + ".running", "--home", home);
        signsOn(sole, node);
      }
      SoleValidator.command("backup", "verify", backup + ".running");
      // The database keeps only the newest blocks, and this validator has no peer with the rest.
      SoleValidator.command("backup", "create", backup, "--home", home);
      Path lost = Files.move(sole.home(), directory.resolve("lost"));
      SoleValidator.command("backup", "restore", backup, "--home", home);
      assertThat(SignStates.readAll(new HomeLayout(sole.home()))).isEmpty();
      assertThat(SharedRecords.isClustered(new HomeLayout(sole.home()))).isTrue();
      Files.move(lost.resolve("keys"), sole.home().resolve("keys"));
      try (Adn.RunningNode node = holding(sole)) {
        signsOn(sole, node);
      }
    }
  }

  @Test
  @Tag("full")
  void goesOnWhenALostMachineReturnsWithItsPrevoteAfterAForcedRecovery() throws IOException {
    SoleValidator sole = SoleValidator.found(directory);
    join(sole.home(), 0);
    Path home = another(sole);
    join(home, 1);
    SoleValidator.command("genesis", "import", sole.pair().toString(), "--home", home.toString());
    server().saveBaseBackup();
    String prevote = "0000000000000000001.0000000000." + SigningStep.PREVOTE.number();
    String newest = "SELECT max(position) FROM adn.file";
    // The first machine gets no further than its first prevote, and the second one only watches.
    sql("ALTER TABLE adn.file ADD CHECK (position <= '" + prevote + ".signed')");
    sql("ALTER TABLE adn.seat ADD CHECK (holder <> 'm1')");
    try (sole;
        Adn.RunningNode second = Adn.RunningNode.start(home, directory.resolve("m1.log"))) {
      try (Adn.RunningNode first =
          Adn.RunningNode.start(sole.home(), directory.resolve("m0.log"))) {
        until(
            () ->
                RollbackDetector.readSeenPositions(new FileDisk(), new HomeLayout(home))
                    .toString()
                    .contains(prevote));
        first.kill();
      }
      server().restore();
      until(() -> sql("SELECT count(*) FROM adn.machine WHERE doubted > 0").equals("1"));
      SoleValidator.command(
          "signer", "recover", "--accept-double-signing", "--yes", "--home", home.toString());
      until(() -> second.log().contains("this machine holds the seat"));
      assertThat(sql(newest)).isEqualTo(prevote);

      try (Adn.RunningNode back =
          Adn.RunningNode.start(sole.home(), directory.resolve("back.log"))) {
        until(() -> PositionText.parse(sql(newest)).height() > 3);
        assertThat(back.isAlive() && second.isAlive()).isTrue();
      }
    }
  }

  @Test
  @Tag("full")
  void aHolderThatStaysHungFailsLivezAndExitsOnceItHasLostTheSeat() throws IOException {
    SoleValidator sole = SoleValidator.found(directory);
    join(sole.home(), 0);
    try (sole;
        Adn.RunningNode node = holding(sole)) {
      until(() -> sole.get(node, "/readyz").status() == 200);
      Process hang = hangChains(sole, node);
      try {
        until(() -> sole.get(node, "/v1/node/conditions").body().toString().contains("node-stuck"));
        assertThat(sole.get(node, "/readyz").status()).isEqualTo(503);
        assertThat(sole.get(node, "/livez").status()).isEqualTo(200);
        until(() -> sole.get(node, "/livez").status() == 503);
        SoleValidator.command("cluster", "seat", "release", "--home", sole.home().toString());
        until(() -> node.log().contains("the node cannot change its role"));
      } finally {
        hang.destroyForcibly(); // An orderly strace can keep a node that is exiting as a zombie.
      }
      assertThat(node.awaitEnd()).isEqualTo(1);
    }
  }

  /** strace holds back each sync of a file in the holder's chains/, as a hung disk would. */
  private static Process hangChains(SoleValidator sole, Adn.RunningNode node) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "strace",
                "-fqq",
                "-o/dev/null",
                "-etrace=fsync,fdatasync",
                "-einject=fsync,fdatasync:delay_enter=600s",
                "-p" + node.pid()));
    try (Stream<Path> files = Files.walk(new HomeLayout(sole.home()).chains(), 3)) {
      files.forEach(file -> command.add("-P" + file));
    }
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  /** Each takeover ends two terms of one node. {@code adn.takeovers} sets their number. */
  @Test
  @Tag("full")
  @Timeout(3_600)
  void takeoversLeaveNothingBehindButTrueSentences() throws IOException {
    int takeovers = Integer.getInteger("adn.takeovers", 10);
    SoleValidator sole = SoleValidator.found(directory);
    String home = sole.home().toString();
    join(sole.home(), 0);
    try (sole;
        Adn.RunningNode node = holding(sole)) {
      retakes(
          sole,
          node,
          () -> {
            server().kill();
            server().startServer();
          });
      long warm = 0;
      for (int i = 0; i < takeovers; i++) {
        retakes(
            sole, node, () -> SoleValidator.command("cluster", "seat", "release", "--home", home));
        if (i == takeovers / 3) {
          warm = settledHeap(node);
        }
      }
      long last = settledHeap(node);
      System.out.println(
          "Live bytes after "
              + (takeovers / 3 + 1)
              + " takeovers: "
              + warm
              + ", after "
              + takeovers
              + ": "
              + last);
      assertThat(last).as("live bytes").isPositive().isLessThan(warm + (2 << 20));
      assertThat(node.log()).containsOnlyOnce("node.listening").doesNotContain("as observer");
    }
    assertThat(Adn.run("journal", "show", "--home", home).out())
        .contains("took the seat")
        .doesNotContain("changed:", "no end is recorded", "the seat is lost");
  }

  private static void retakes(SoleValidator sole, Adn.RunningNode node, Runnable loss) {
    int logged = node.log().length();
    long before = height(sole, node);
    loss.run();
    until(
        () ->
            node.log().substring(logged).contains(LogCode.SEAT_TAKEN.code())
                && height(sole, node) > before);
  }

  /** Waits until only the standby's term and the present holder's live. Returns the live bytes. */
  private static long settledHeap(Adn.RunningNode node) {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Pattern twoTerms = Pattern.compile(": +2 +\\d+ +" + Term.class.getName() + "\\s");
    String histogram =
        await()
            .atMost(Duration.ofSeconds(30))
            .pollInterval(Duration.ofSeconds(2))
            .until(
                () ->
                    SystemCommand.run(
                        List.of(jcmd, String.valueOf(node.pid()), "GC.class_histogram")),
                twoTerms.asPredicate());
    // Fillers are gaps that the collector has not closed.
    return Pattern.compile(": +\\d+ +(\\d+) (?!.*Filler)")
        .matcher(histogram)
        .results()
        .mapToLong(row -> Long.parseLong(row.group(1)))
        .sum();
  }

  /**
   * Rolls back the database and the signing state, as if a machine that is now lost had signed
   * since the backup. The remaining machine keeps its blocks.
   */
  private void forgetWithAnotherMachine(SoleValidator sole) throws IOException {
    server().restore();
    sql(MENDED);
    sql(
        "INSERT INTO adn.machine VALUES ('lost'); UPDATE"
            + " adn.seat SET epoch = epoch + 1, holder = '', doubt = 'restored', doubted = epoch +"
            + " 1");
    Files.move(sole.home().resolve("signing"), directory.resolve("lost"));
    Files.move(directory.resolve("signing"), sole.home().resolve("signing"));
    Files.delete(new HomeLayout(sole.home()).machineLayout().records().resolve("database.seen"));
  }

  private static void shows(SoleValidator sole, Adn.RunningNode node, String... metrics) {
    until(() -> Stream.of(metrics).allMatch(sole.metrics(node)::contains));
  }

  private static void isReady(SoleValidator sole, Adn.RunningNode node, boolean ready) {
    until(
        () -> {
          SoleValidator.Answer answer = sole.get(node, "/readyz?verbose");
          return answer.status() == (ready ? 200 : 503)
              && answer.body().toString().contains("{\"name\":\"seat\",\"ok\":" + ready);
        });
  }

  private static void signsOn(SoleValidator sole, Adn.RunningNode node) {
    SortedSet<Long> seen = new TreeSet<>();
    until(
        () -> {
          assertThat(node.isAlive()).as(node::log).isTrue();
          seen.add(height(sole, node));
          return seen.size() > 4;
        });
  }

  private void leavesTheSeatWithoutAGenesis(Path home) {
    String epoch = sql("SELECT epoch FROM adn.seat");
    try (Adn.RunningNode early = Adn.RunningNode.start(home, directory.resolve("early.log"))) {
      until(() -> early.isAlive() && sql("SELECT bool_or(port <> 0) FROM adn.machine").equals("t"));
    }
    assertThat(sql("SELECT epoch FROM adn.seat")).isEqualTo(epoch);
  }

  private static boolean reachesTheGovernor(SoleValidator follower) {
    return follower.vote("00".repeat(32), "no").body().toString().contains("unknown-proposal");
  }

  private Adn.RunningNode holding(SoleValidator sole) {
    Adn.RunningNode node = Adn.RunningNode.start(sole.home(), directory.resolve("m0.log"));
    until(() -> height(sole, node) > 0);
    return node;
  }

  private Path another(SoleValidator sole) throws IOException {
    Path home = directory.resolve("v1b");
    Path keys = sole.home().resolve("keys");
    SoleValidator.initialize(
        home, SoleValidator.NETWORK, "--passphrase-file", keys.resolve("passphrase").toString());
    for (String key : List.of("validator.key", "cluster.key")) {
      Files.copy(
          keys.resolve(key),
          home.resolve("keys").resolve(key),
          StandardCopyOption.REPLACE_EXISTING);
    }
    HomeSetup.copyPins(sole.genesis(0), home);
    return home;
  }

  private void join(Path home, int machine) throws IOException {
    Files.write(
        new HomeLayout(home).config(),
        List.of(
            "adn.rest.port = " + ports.get(machine),
            "adn.cluster.port = " + ports.get(2 + machine)),
        StandardOpenOption.APPEND);
    SoleValidator.command(
        "cluster",
        "init",
        "--home",
        home.toString(),
        "--machine",
        "m" + machine,
        "--machines",
        "2",
        "--database",
        "127.0.0.1:" + server().port(),
        "--no-tls");
  }

  private static long height(SoleValidator sole, Adn.RunningNode machine) {
    return sole.get(machine, "/network/alpha/height/latest").body().path("height").asLong();
  }

  private static String sql(String query) {
    return server().runPsql("adn", "-c", query);
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(250)).until(condition);
  }

  @Test
  void aValidatorOnOneMachineLoadsNothingOfIt() throws IOException {
    Path loaded = directory.resolve("classes");
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start(List.of("-Xlog:class+load:file=" + loaded));
    }
    assertThat(Files.readAllLines(loaded))
        .anyMatch(line -> line.contains("org.alphadelta.app.NodeProcess"))
        .noneMatch(
            line ->
                Stream.of(
                        "org.postgresql.", "org.flywaydb.", "akka.cluster.", "akka.remote.artery.")
                    .anyMatch(line::contains));
  }

  /**
   * The database keeps only 100 blocks for a machine that is behind, and these machines have no
   * peers. The seat must therefore move before the holder has decided that many.
   */
  private SoleValidator foundSlowChain() {
    return SoleValidator.create(
        directory, NetworkId.DEVNET, ChainTiming.running(400).options(NetworkId.DEVNET));
  }
}
