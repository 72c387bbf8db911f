package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the runbooks on a validator that has too little disk space, an open proposal and then a
 * blocked upgrade. It prints the transcript, from which their sample output comes. {@code
 * LostDiskIT} has a stalled chain.
 */
@NotInMainnetBuild
@Simulated
class RunbooksIT {
  private static final List<String> DIAGNOSES = List.of("node-behind", "peers", "resources");

  /**
   * These need a stopped node, a cluster or a saved fork. LostDiskIT, LeftChainsIT, ClusterGuideIT
   * and ForkSearchTest type them. ReleasedHomeIT makes the backup before an update.
   */
  private static final String ELSEWHERE =
      "adn (start|backup create|signer recover|block drop|cluster|verify proof --fork both.fork) .*";

  @TempDir private Path directory;
  private SoleValidator validator;
  private String proposal = "";

  @Test
  void theCommandsWorkOnARunningValidator() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      validator = sole;
      Files.writeString(
          new HomeLayout(sole.home()).config(),
          "\nadn.disk.warn-below-mib = 100000000\n",
          StandardOpenOption.APPEND);
      sole.start();
      follow(ConditionCode.DISK_LOW);
      type(Runbook.named("new-binary").section("before-you-begin"));
      type(Runbook.named("new-binary").section("install-it"));
      type(Runbook.named("not-signing").section("find-the-cause"));
      for (String page : DIAGNOSES) {
        type(Runbook.named(page));
      }
      type(Runbook.named("keys").section("a-key-has-signed-twice"));
      type(Runbook.named("nodes-disagree").section("two-certified-histories"));

      proposal =
          sole.propose(sole.draft("terms", SoleValidator.FAR)).path("proposal_id").asString();
      // Not even root can write into a folder that is a file.
      Path certificates = new HomeLayout(sole.home()).certificates();
      Files.deleteIfExists(certificates);
      Files.createFile(certificates);
      String unforced = "proposal vote %s yes --yes --home %s";
      assertThat(Adn.run(Typed.words(unforced, proposal, sole.home())).exitCode())
          .isEqualTo(ExitCode.PREFLIGHT_FAILS);
      follow(ConditionCode.VOTE_NEEDED);
      follow(ConditionCode.SWAP_BLOCKED);
      Files.delete(certificates);
      Adn.run("upgrade", "retry", "--home", sole.home().toString());
      await(ConditionCode.SWAP_BLOCKED, false);
    }
  }

  /** Waits for a condition, and follows the runbook to which it points. */
  private void follow(ConditionCode code) throws IOException {
    await(code, true);
    type(Runbook.at(code.runbookPath()));
  }

  private void await(ConditionCode code, boolean active) {
    validator.until(
        "/v1/node/conditions",
        all ->
            all.status() == 200
                && all.body().findValuesAsString("code").contains(code.label()) == active);
  }

  private void type(Runbook page) throws IOException {
    Path export = directory.resolve("export.jsonl");
    for (String command : page.commands()) {
      if (command.matches(ELSEWHERE)) {
        continue;
      }
      Adn.Outcome outcome =
          Adn.run(
              Runbook.arguments(
                  command
                      .replace("node1.jsonl", export.toString())
                      .replace("genesis.pair", directory.resolve("genesis.pair").toString())
                      .replace("node1", validator.home().toString())
                      .replace("http://10.0.0.2:4180", validator.node().rest())
                      .replace(" ID yes", " ID yes --yes --force")
                      .replace(" ID", " " + proposal)));
      if (command.startsWith("adn journal export")) {
        Files.writeString(export, outcome.out());
      } else {
        System.out.println("$ " + command + "\n" + outcome.out() + outcome.err());
      }
      assertThat(outcome.exitCode())
          .as("%s: %s%n%s", page.file(), command, outcome)
          .isIn(
              command.startsWith("adn status")
                  ? List.of(ExitCode.DONE, ExitCode.NO)
                  : List.of(exitCode(command)));
    }
  }

  /** This validator has a blocked upgrade, and no fork. */
  private static int exitCode(String command) {
    if (command.startsWith("adn verify proof --fork")) {
      return ExitCode.CANNOT_TELL;
    }
    return command.startsWith("adn upgrade preflight") ? ExitCode.PREFLIGHT_FAILS : ExitCode.DONE;
  }
}
