package org.alphadelta.app.cluster;

import static org.alphadelta.core.ExitCode.USAGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.Adn.Outcome;
import org.alphadelta.app.Main;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.PgBouncer;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.node.cluster.DatabaseRecords;
import org.alphadelta.node.cluster.Schema;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator types to bring a validator onto several machines, on a real PostgreSQL. */
@NotInMainnetBuild
class ClusterCommandsIT extends OnClusterHome {

  @Test
  void oneCommandAMachineIsEnoughAndWhatWasSignedIsReadFromTheDatabase() throws IOException {
    Outcome first = init(home, "m1");
    assertThat(first.exitCode()).as(first.err()).isEqualTo(ExitCode.DONE);
    assertThat(init(home, "m1").exitCode()).as("once more").isEqualTo(ExitCode.DONE);
    // Nothing in the home itself is read.
    try (var copies = Files.list(home.resolve("signing"))) {
      for (Path copy : copies.toList()) {
        if (Files.isRegularFile(copy)) {
          Files.delete(copy);
        }
      }
    }
    JsonNode signed = SoleValidator.command("signer", "status", "--home", home.toString());
    assertThat(signed.path("sign_states")).hasSize(2);
    assertThat(at(home, "journal checkpoint").exitCode())
        .as("nothing to sign yet")
        .isEqualTo(ExitCode.NO);
    assertThat(at(home, "journal streams").exitCode()).isEqualTo(ExitCode.DONE);
    assertThat(at(home, "cluster status").exitCode()).isEqualTo(ExitCode.NO);
    assertThat(at(home, "cluster recover").exitCode()).isEqualTo(ExitCode.DONE);
  }

  @Test
  void aDatabaseThatDoesNotAnswerIsOneLineAndExitCode5() throws Exception {
    init(home, "m1");
    assertThat(at(home, "cluster status").out()).startsWith("Not signing:");
    RecordSource open =
        DatabaseRecords.openJournal(
            HomeFiles.loadConfig(HomeFiles.requireHome(home), Main.context(new Typed().shell())));
    server().kill();
    try {
      assertThatThrownBy(open::streams)
          .isInstanceOfSatisfying(
              OperatorError.class,
              failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.UNREACHABLE));
      Outcome status = at(home, "cluster status");

      assertThat(status.exitCode()).as(status.err()).isEqualTo(ExitCode.UNREACHABLE);
      assertThat(status.err()).hasLineCount(1).contains("Unknown whether");
    } finally {
      server().startServer();
    }
  }

  @Test
  void theOnlyMachineGetsEverythingBackAndNoOtherOneSignsAgain() throws IOException {
    init(home, "m1");
    Outcome back = at(home, "cluster leave --yes");
    assertThat(back.exitCode()).as(back.err()).isEqualTo(ExitCode.DONE);
    assertThat(home.resolve("follower")).doesNotExist();
    assertThat(Files.readString(home.resolve("config").resolve("adn.conf")))
        .contains("\n#adn.cluster.machine = ");
    Outcome again = init(home, "m2");
    assertThat(again.exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(again.err()).isEqualTo("adn: the seat is halted: the validator runs on m1 alone\n");
  }

  @Test
  void aSeatThatNobodyMayTakeIsNeitherFreedNorCalledWhole() throws IOException {
    init(home, "m1");
    query("UPDATE adn.seat SET epoch = 98, doubt = 'restored'");
    assertThat(at(home, "cluster seat release").exitCode()).isEqualTo(ExitCode.NO);
    query("UPDATE adn.seat SET epoch = 99, doubt = '', halted = 'gone'");

    for (String command : List.of("seat release", "seat move m1", "recover")) {
      assertThat(at(home, "cluster " + command))
          .as(command)
          .isEqualTo(new Outcome(ExitCode.SAFETY_STOP, "", "adn: the seat is halted: gone\n"));
    }
    assertThat(query("SELECT epoch FROM adn.seat")).isEqualTo("99");
  }

  /** These commands act without the node, so its admin port cannot check their token. */
  @Test
  void aCommandThatBypassesTheNodeStaysWithinItsTokensScopes() throws IOException {
    init(home, "m1");
    Map<String, String> terms =
        Map.of(
            "payroll", "\"scopes\":[\"read\",\"pay\",\"govern\"]",
            "monitor", "\"read_only\":true",
            "expired", "\"scopes\":[\"operate\"],\"expires\":\"2001-01-01T00:00:00Z\"",
            "operator", "\"scopes\":[\"read\",\"operate\"]");
    Files.writeString(
        new HomeLayout(home).adminTokens(),
        terms.keySet().stream()
            .map(
                name ->
                    "{\"name\":\"%s\",%s,\"sha256\":\"%s\"}"
                        .formatted(name, terms.get(name), Sha256.plain(Bytes.utf8(token(name)))))
            .collect(Collectors.joining(",", "{\"tokens\":[", "]}")));
    Path out = home.resolveSibling("out");
    String epoch = query("SELECT epoch FROM adn.seat");

    for (String command :
        List.of(
            "backup create %s",
            "debug dump --out %s", "cluster seat move m1", "cluster seat release")) {
      assertRefused("payroll", command, out, "lacks the scope operate");
      assertRefused("monitor", command, out, "lacks the scope operate");
      assertRefused("expired", command, out, "has expired");
      assertRefused("revoked", command, out, "is revoked");
    }
    assertRefused("operator", "backup create %s --move-to x", out, "lacks the scope govern");
    assertRefused("operator", "token list", out, "cannot manage tokens");
    assertRefused("operator", "token revoke payroll", out, "cannot manage tokens");

    assertThat(out).doesNotExist();
    assertThat(query("SELECT epoch FROM adn.seat")).isEqualTo(epoch);
  }

  private static String token(String name) {
    return name.repeat(5);
  }

  private void assertRefused(String caller, String command, Path out, String reason) {
    Typed typed = new Typed();
    int exitCode =
        Main.run(
            typed.shell(Map.of("ADN_TOKEN", token(caller))),
            Typed.words(command.replace("%s", out.toString()) + " --home %s", home));

    assertThat(typed.err()).as("%s: %s", caller, command).contains(reason);
    assertThat(exitCode).isEqualTo(ExitCode.NO);
  }

  @Test
  void aMachineWithTheNodeKeyOfAnotherOneDoesNotStart() throws IOException {
    init(home, "m1");
    String key = KeyFile.readPublicKey(home.resolve("keys/node.key")).orElseThrow().hex();
    query("INSERT INTO adn.machine (name, process, node_key) VALUES ('m2', 'p', '" + key + "')");

    try (var twin = beating("true")) {
      isUsageError(at(home, "start"), "key of machine m2");
    }
  }

  @Test
  void aHomeWhoseValidatorIsInTheDatabaseDoesNotStartAlone() throws IOException {
    init(home, "m1");
    Path config = home.resolve("config").resolve("adn.conf");
    Files.writeString(
        config,
        Files.readString(config).replace("\nadn.cluster.machine", "\n#adn.cluster.machine"));
    Outcome start = at(home, "start");
    assertThat(start.exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(start.err()).hasLineCount(1).contains("adn.cluster.machine");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "options,extra_float_digits,search_path"})
  void aConnectionPoolerIsRefusedWhateverItIgnores(String ignored) throws IOException {
    assumeTrue(Files.isExecutable(PgBouncer.PROGRAM), "PgBouncer is installed");

    try (PgBouncer pooler = PgBouncer.startInFrontOf(server().port(), ignored)) {
      await()
          .atMost(Duration.ofSeconds(30))
          .ignoreExceptions()
          .untilAsserted(() -> new Socket("127.0.0.1", pooler.port()).close());

      isUsageError(
          at(home, "cluster init --machine m1 --no-tls --database 127.0.0.1:" + pooler.port()),
          "connection pooler");
    }
  }

  /** None of these changes anything, so they share one home and one database. */
  @Test
  void aWrongOptionIsOneLineAndLosesNothing() throws IOException {
    String wrong = Files.writeString(directory.resolve("wrong"), "guessed\n").toString();
    String known = Files.writeString(directory.resolve("known"), "known\n").toString();

    isRefused(
        USAGE,
        "password authentication failed",
        "--database-user",
        "locked",
        "--password-file",
        wrong);
    isRefused(USAGE, "permission denied", "--database-user", "locked", "--password-file", known);
    isRefused(USAGE, "cannot use database", "--database-user", "locked");
    isRefused(USAGE, "database \"other\" does not exist", "--database-name", "other");
    isRefused(USAGE, "adn.cluster.database.name", "--database-name", "");
    isRefused(USAGE, "may change the schema", "--database-user", "adn_owner");
    isRefused(USAGE, "'10.0.0.1'", "--listen", "10.0.0.1");
    isRefused(USAGE, "typo.invalid", "--listen", "typo.invalid:4133");
    isRefused(USAGE, "missing.pem", "--authority", "missing.pem");

    assertThat(init(home, "m1", "--database", "127.0.0.1:1").exitCode())
        .as("one server of two is away")
        .isZero();
  }

  @Test
  void anUnsuitableDatabaseIsOneLineAndLosesNothing() throws IOException {
    init(SoleValidator.create(directory.resolve("two")).home(), "m1");
    isRefused(USAGE, ": found validator ");
    query("UPDATE adn.flyway_schema_history SET version = 9 WHERE version = '2'");
    isRefused(ExitCode.WRONG_BUILD, "found version 9, expected version " + Schema.VERSION);
    server().dropSchema();
    isRefused(USAGE, "'adn cluster schema'");
  }

  @Test
  void aDamagedHomeIsOneLineAndLosesNothing() throws IOException {
    Path signing = home.resolve("signing");
    for (String name : new FileDisk().list(signing, file -> file.endsWith(".state"))) {
      Files.writeString(signing.resolve(name), "cut");
    }
    isRefused(ExitCode.SAFETY_STOP, "found 3 bytes");
    Files.move(signing, directory.resolve("lost"));
    isRefused(USAGE, "holds no signing states");
  }

  private void isRefused(int exitCode, String line, String... options) throws IOException {
    Path config = new HomeLayout(home).config();
    String before = Files.readString(config);

    Outcome outcome = init(home, "m1", options);

    assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(exitCode);
    assertThat(outcome.err()).hasLineCount(1).contains(line);
    assertThat(config).hasContent(before);
    assertThat(home.resolve("follower")).doesNotExist();
  }

  @Test
  void aServerThatForgetsAtAPowerLossIsRefused() throws IOException {
    for (String setting : List.of("fsync", "synchronous_commit")) {
      set(setting, "off");
      try {
        isRefused(USAGE, setting + ": found off, expected on");
      } finally {
        set(setting, "on");
      }
    }
  }

  private static void set(String setting, String value) {
    query("ALTER SYSTEM SET " + setting + " = " + value);
    query("SELECT pg_reload_conf()");
    await().until(() -> query("SHOW " + setting).equals(value));
  }

  @Test
  void onlyTheServerThatTheAuthorityNamesIsSpokenTo() throws IOException {
    Path other = certify("other");
    Path authority = certify("server");
    set("ssl", "on");
    String init = "cluster init --machine m1 --database ";
    String port = ":" + server().port() + " --authority ";

    assertThat(at(home, init + "127.0.0.1" + port + authority).exitCode()).isZero();
    for (String wrong : List.of("127.0.0.1" + port + other, "localhost" + port + authority)) {
      isUsageError(at(home, init + wrong), "a certificate for this host");
      assertThat(at(home, "cluster status").out()).contains("ssl = 'on'");
    }
  }

  /** The server makes it, because it reads no key that another user owns. */
  private static Path certify(String name) {
    query(
        "COPY (SELECT WHERE false) TO PROGRAM 'openssl req -x509 -newkey rsa:2048 -nodes -subj"
            + " /CN=database -addext subjectAltName=IP:127.0.0.1 -keyout "
            + name
            + ".key -out "
            + name
            + ".crt'");
    return Path.of(query("SHOW data_directory"), name + ".crt");
  }

  @Test
  void noCommandReadsOrChangesTheDatabaseOfAnotherValidator() throws IOException {
    init(home, "m1");
    query("UPDATE adn.seat SET epoch = 99, validator = 'another'");

    for (String command :
        List.of(
            "cluster status",
            "cluster seat release",
            "cluster seat move m2",
            "signer recover",
            "cluster leave --yes",
            "journal streams",
            "signer status",
            "start")) {
      isUsageError(at(home, command), "found validator another");
    }
    assertThat(query("SELECT epoch FROM adn.seat")).isEqualTo("99");
  }

  @Test
  void aLaterMachineIsOneOfSeveralBeforeItHasRun() throws IOException {
    Path later = directory.resolve("later");
    Directories.copy(home, later);
    init(home, "m1");
    Files.copy(
        home.resolve("keys/cluster.key"),
        later.resolve("keys/cluster.key"),
        StandardCopyOption.COPY_ATTRIBUTES);

    assertThat(init(later, "m2").exitCode()).isZero();

    assertThat(at(later, "journal retire --yes").err()).contains("clustered validator");
  }

  @Test
  void anAddedHomeHasItsOwnNodeKeyAndCannotSignAlone() throws IOException {
    Path config = new HomeLayout(home).config();
    Files.writeString(
        config, "adn.p2p.peers = [\n  \"[::1]:4130\"\n]\n", StandardOpenOption.APPEND);
    Path added = directory.resolve("added");
    String add = "cluster add --listen 127.0.0.2:4133 --out " + added;
    assertThat(at(home, add + " m2").exitCode()).as("no cluster").isEqualTo(ExitCode.USAGE);
    init(home, "m1");
    for (String wrong : List.of(" m1", " m/2", " m2 --set adn.unknown=1")) {
      assertThat(at(home, add + wrong).exitCode()).as(wrong).isEqualTo(ExitCode.USAGE);
      assertThat(added).doesNotExist();
    }

    Outcome outcome = at(home, add + " m2");

    assertThat(outcome.exitCode()).as(outcome.err()).isZero();
    assertThat(at(home, add + " m3").exitCode()).as("not empty").isEqualTo(ExitCode.USAGE);
    assertThat(KeyFile.readPublicKey(added.resolve("keys/node.key")))
        .isNotEqualTo(KeyFile.readPublicKey(home.resolve("keys/node.key")));
    assertThat(at(added, "config validate").exitCode()).isZero();
    assertThat(query("SELECT count(*) FROM adn.machine")).as("named in a backup").isEqualTo("2");
    Path copied = new HomeLayout(added).config();
    assertThat(Files.readString(copied)).contains("[::1]:4130");
    Files.writeString(copied, "adn.cluster.machine = \"\"\n", StandardOpenOption.APPEND);
    assertThat(at(added, "start").exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
  }

  @Test
  void neitherStatusNorAMoveReportsWhatHasNotHappened() throws Exception {
    init(home, "m1");
    try (var machines = beating("true")) {
      reportsOnlyWhatHasHappened();
    }
  }

  private void reportsOnlyWhatHasHappened() throws Exception {
    String runs =
        "INSERT INTO adn.machine (name, process, joined, block_interval_millis) SELECT 'm' || n, 'p', true, 100000"
            + " FROM ";
    String take = "UPDATE adn.seat SET epoch = epoch + 1, holder = 'm1'";
    query("DELETE FROM adn.machine");
    server().runPsql("adn", "-c", runs + "generate_series(1, 2) n", "-c", take);
    assertThat(at(home, "cluster status").exitCode()).as("two of three").isEqualTo(ExitCode.NO);
    query(runs + "generate_series(3, 3) n");
    query("ALTER TABLE adn.file DISABLE TRIGGER seat");
    String signed = "UPDATE adn.file SET signed_at = now() + ";
    query(signed + "'0 s'");
    assertThat(at(home, "cluster status").exitCode()).as("no session").isEqualTo(ExitCode.NO);
    try (Connection holder =
        DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:" + server().port() + "/adn", "adn", "")) {
      holder.setClientInfo("ApplicationName", "adn seat " + query("SELECT epoch FROM adn.seat"));
      query(
          "INSERT INTO adn.takeover VALUES (101, 'm2', 'vacant', now(), NULL), (102, 'm1', 'silent', now(), 7)");
      Outcome inOrder = at(home, "cluster status");
      assertThat(inOrder.exitCode()).isZero();
      assertThat(inOrder.out())
          .startsWith("In order: m1")
          .containsPattern("m1 +0 +Holds the seat\nm2 +0 +Ready")
          .containsPattern("102 .* 7 +m2 -> m1: silent\n101 .* Unknown ");

      query(signed + "'-1 hour'");
      Outcome stale = at(home, "cluster status -o json");
      JsonNode report = new JsonMapper().readTree(stale.out());
      assertThat(stale.exitCode()).as("nothing is signed").isEqualTo(ExitCode.NO);
      assertThat(report.path("signed_seconds_ago").asDouble()).isBetween(3600.0, 3900.0);
      assertThat(report.path("verdict").asText()).isEqualTo("not-signing");
      assertThat(report.at("/takeovers/0/missed_heights").longValue()).isEqualTo(7);
      assertThat(report.path("not_signing").isTextual()).isTrue();
      assertThat(report.findValuesAsText("signs")).containsOnly("false");

      query(signed + "'0 s'");
      query(
          "UPDATE adn.machine SET heights = jsonb_build_object('a', CASE name WHEN 'm3' THEN 1 ELSE 102 END)");
      Outcome behind = at(home, "cluster status");
      assertThat(behind.exitCode()).isEqualTo(ExitCode.NO);
      assertThat(behind.out()).startsWith("At risk:").containsPattern("m3 +101 +Not ready");
    }

    CompletableFuture<Outcome> move =
        CompletableFuture.supplyAsync(() -> at(home, "cluster seat move m2"));
    await()
        .atMost(SoleValidator.PATIENCE)
        .until(() -> query("SELECT count(follows) FROM adn.machine").equals("1"));
    query(take);

    assertThat(move.get().exitCode()).isEqualTo(ExitCode.NO);
    assertThat(move.get().err()).contains("current holder: m1");
  }

  @Test
  @Timeout(120)
  void aMachineWithoutTheClusterKeyOrWithAnAddressThatNobodyCanDialDoesNotStart()
      throws IOException {
    init(home, "m1");
    Path key = home.resolve("keys").resolve("cluster.key");
    Files.delete(key);
    assertThat(at(home, "start").exitCode()).isEqualTo(ExitCode.NOT_READY);
    assertThat(init(home, "m2").exitCode()).as("makes no second key").isEqualTo(ExitCode.USAGE);
    Files.copy(key.resolveSibling("node.key"), key);
    isUsageError(at(home, "start"), "the other machines use");
    Path config = new HomeLayout(home).config();
    Files.writeString(config, "adn.cluster.host = 0.0.0.0\n", StandardOpenOption.APPEND);
    isUsageError(at(home, "start"), "that the other machines can dial");
  }

  @Test
  void everyCommandTakesAListOfServers() throws IOException {
    String list = "127.0.0.1:1,127.0.0.1:" + server().port();
    assertThat(Adn.run("cluster", "schema", "--no-tls", "--database", list).exitCode()).isZero();
    isUsageError(Adn.run("cluster", "schema", "--no-tls", "--database", list + ",db"), "'db'");
    isUsageError(Adn.run("cluster", "schema", "--no-tls", "--database", ","), "--database");

    assertThat(
            at(home, "cluster init --machine m1 --no-tls --database 127.0.0.1:2 --database " + list)
                .exitCode())
        .isZero();
    assertThat(Files.readString(new HomeLayout(home).config())).contains("127.0.0.1:2,", list);
  }

  @Test
  void theSchemaIsBroughtUpAndNeverDown() {
    String[] command = {
      "cluster", "schema", "--database", "127.0.0.1:" + server().port(), "--no-tls"
    };
    server().dropSchema();
    assertThat(Adn.run(command).out()).contains("applied now: " + Schema.VERSION);
    assertThat(Adn.run(command).out()).contains("applied now: 0");
    query(
        "INSERT INTO adn.flyway_schema_history VALUES (9, '9', 'later', 'SQL', 'V9__later.sql',"
            + " 0, '', now(), 0, true)");
    isUsageError(Adn.run(command), "version " + Schema.VERSION + " or earlier");
  }
}
