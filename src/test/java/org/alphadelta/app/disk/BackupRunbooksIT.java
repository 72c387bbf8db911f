package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.Runbook;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Recorder;
import org.alphadelta.harness.SignatureRegistry;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.TransferLoad;
import org.alphadelta.harness.Waiting;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the commands of {@code docs/runbooks/restore.md} on real networks. A passive peer records
 * all signatures, to see from outside that nothing is signed twice.
 */
@NotInMainnetBuild
@Simulated
@Tag("full")
class BackupRunbooksIT {
  private static final Runbook RESTORE = Runbook.named("restore");
  private static final Runbook MOVE = RESTORE.section("move-a-validator");
  private static final Duration PATIENCE = Duration.ofSeconds(150);

  @TempDir private Path directory;
  private final Map<String, String> words = new HashMap<>();
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private LiveNetwork network;
  private SignatureRegistry signatures;
  private LiveMember own;
  private LiveMember other;

  @AfterEach
  void end() throws Exception {
    for (AutoCloseable resource : open) {
      resource.close();
    }
  }

  @Test
  void aValidatorUnderLoadIsRestoredAndThenMovedWithoutSigningTwice() throws IOException {
    start(ChainTiming.running(100));
    TransferLoad load = new TransferLoad(network.members(), 20);
    open.push(load);
    load.start();
    await("transfers", () -> load.accepted() > 10);
    // An earlier copy is already there, as after a rotation.
    Files.createDirectory(directory.resolve("saved-keys"));
    type(RESTORE, "cp -pR node1/keys", 0);
    type(RESTORE, "adn backup create", 0);
    type(RESTORE, "adn backup verify", 0);
    type(RESTORE, "adn backup restore", ExitCode.SAFETY_STOP);
    signs(own);

    network.kill(own);
    restores();
    type(RESTORE, "adn signer recover --home node1 --node", 0);
    network.start(own);
    signs(own);

    LiveMember moved = moves();
    // The chain now needs every vote of the moved validator, so no watermark may be in its way.
    network.kill(network.members().get(1));
    network.start(moved);
    signs(moved);
    network.stop(List.of(moved));
    assertThat(Adn.run("journal", "verify", "--home", moved.home().toString()).out())
        .doesNotContain("wrong", "damaged");
    nothingWasSignedTwice();
  }

  @Test
  void aBackupFromBeforeAnUpgradeFollowsTheVoteThatCameAfterIt() throws IOException {
    ChainTiming timing = new ChainTiming(100, 120);
    start(timing);
    ProposedUpgrade upgrade = ProposedUpgrade.submit(network, timing);
    upgrade.vote(own, "no");
    type(RESTORE, "cp -pR node1/keys", 0);
    type(RESTORE, "adn backup create", 0);
    Path twin = directory.resolve("twin");
    adn(0, "backup restore %s --home %s", words.get("backups/monday"), twin);
    Directories.copy(own.home().resolve("keys"), twin.resolve("keys"));
    String raise = "signer recover --home %s --node %s --yes";
    adn(ExitCode.SAFETY_STOP, raise, twin, words.get("http://10.0.0.2:4180"));

    upgrade.approve(network.members());
    await(
        "the activation",
        () -> own.newestHeight() >= upgrade.activation() - 3 || own.hasUpgraded());
    int backups = 0;
    do {
      adn(0, "backup create %s --home %s", directory.resolve("backup" + backups++), own.home());
    } while (!own.hasUpgraded() && backups < 100);
    await("the upgrade", () -> network.members().stream().allMatch(LiveMember::hasUpgraded));
    record(upgrade.target());
    signs(own);

    network.kill(own);
    restores();
    type(RESTORE, "adn signer recover --home node1 --node", 0);
    network.start(own);
    await("the repeated upgrade", () -> !network.isAlive(own) || own.hasUpgraded());
    signs(own);
    network.stop(List.of(own));
    adn(0, "journal verify --home %s", own.home());
    nothingWasSignedTwice();
  }

  @Test
  void theOnlyValidatorContinuesFromItsBackupIfTheOperatorAcceptsThat() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      words.put("node1", sole.home().toString());
      words.put("backups/monday", directory.resolve("monday").toString());
      sole.start();
      sole.awaitAlphaBlocks(5);
      type(RESTORE, "adn backup create", 0);
      sole.stop();
      Path keys = Files.move(sole.home().resolve("keys"), directory.resolve("keys"));
      Directories.delete(sole.home());
      type(RESTORE, "adn backup restore", 0);
      Files.move(keys, sole.home().resolve("keys"));
      type(RESTORE, "adn signer recover --home node1 --accept", 0);
      sole.start();
      sole.awaitBlocks(2);
    }
  }

  private void start(ChainTiming timing) throws IOException {
    network = LiveNetwork.found(directory, 4, timing);
    open.push(network);
    own = network.members().getFirst();
    other = network.members().getLast();
    words.put("node1", own.home().toString());
    words.put("http://10.0.0.2:4180", "http://127.0.0.1:" + other.restPort());
    for (String name : List.of("node2", "backups/monday", "backups/move", "saved-keys")) {
      words.put(name, directory.resolve(name.replace("backups/", "")).toString());
    }
    record(network.pair());
    network.members().forEach(network::start);
    signs(own);
  }

  private void record(GenesisPairId pair) {
    signatures = new SignatureRegistry(pair, network.committee(), Ed25519.verifier());
    Recorder recorder = new Recorder(pair, signatures);
    open.push(recorder);
    recorder.listenTo(network.members());
  }

  private void restores() throws IOException {
    Directories.delete(own.home());
    type(RESTORE, "adn backup restore", 0);
    type(RESTORE, "cp -pR saved-keys", 0);
    type(RESTORE, "adn start", ExitCode.SAFETY_STOP);
    assertThat(Adn.run("journal", "verify", "--home", own.home().toString()).exitCode()).isZero();
  }

  private LiveMember moves() throws IOException {
    words.put("TICKET", type(MOVE, "adn backup ticket", 0).strip());
    type(MOVE, "cp", 0);
    type(MOVE, "adn backup create", ExitCode.SAFETY_STOP);
    network.kill(own);
    type(MOVE, "adn backup create", 0);
    type(MOVE, "adn backup restore", 0);
    adn(ExitCode.SAFETY_STOP, "start --home %s", own.home());
    Path home = directory.resolve("node2");
    assertThat(SignStates.readAll(new HomeLayout(home)))
        .isEqualTo(SignStates.readAll(new HomeLayout(own.home())));
    return LiveMember.of("node2", home, own.p2pPort(), own.restPort(), own.address());
  }

  /** Waits until the recorder has seen the key sign further heights of both chains. */
  private void signs(LiveMember member) throws IOException {
    PublicKey key = member.key();
    for (ChainKind kind : ChainKind.values()) {
      long from = Math.max(signatures.newest(kind, key).height(), 1);
      await(
          kind + " is signed",
          () -> !network.isAlive(member) || signatures.newest(kind, key).height() > from + 1);
      assertThat(network.isAlive(member)).as(network.logTail(member)).isTrue();
    }
  }

  private void nothingWasSignedTwice() {
    assertThat(signatures.count().doubles()).isEmpty();
    assertThat(other.status().orElseThrow().evidence()).isZero();
  }

  /** Runs the first command of a runbook that starts with this text, and returns its output. */
  private String type(Runbook runbook, String start, int exitCode) throws IOException {
    String line =
        runbook
            .text()
            .lines()
            .filter(text -> text.startsWith("    ") && text.strip().startsWith(start))
            .findFirst()
            .orElseThrow()
            .strip();
    List<String> typed = Stream.of(line.split(" ")).map(this::filled).toList();
    if (start.startsWith("cp")) {
      SystemCommand.run(typed);
      return "";
    }
    String yes = line.contains("recover") || line.contains("--move-to") ? " --yes" : "";
    String patience = line.contains("--node") ? " --wait " + PATIENCE.toSeconds() + "s" : "";
    return adn(
        exitCode,
        "%s ".repeat(typed.size() - 1) + yes + patience,
        typed.stream().skip(1).toArray());
  }

  private String filled(String word) {
    return word.contains("/keys")
        ? filled(word.substring(0, word.indexOf('/'))) + word.substring(word.indexOf('/'))
        : words.getOrDefault(word, word);
  }

  private static String adn(int exitCode, String line, Object... values) {
    String[] arguments = Typed.words(line, values);
    Adn.Outcome outcome = Adn.run(arguments);
    assertThat(outcome.exitCode()).as("%s%n%s", List.of(arguments), outcome).isEqualTo(exitCode);
    return outcome.out();
  }

  private static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, condition)).as(what).isTrue();
  }
}
