package org.alphadelta.chaos.supervisor;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.Computers;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Runs the verifying commands on the files that the nodes leave behind, and records how they exit.
 * Only the loop's thread may call it, after the scenario.
 */
record NodeFiles(RunContext run, OperatorDriver driver) {

  /**
   * Verifies the backups that a power cut has put at risk, since the scenario may have restored
   * none.
   */
  void verifyBackups() {
    for (Computers.Place place : run.computers().places()) {
      Path backup = run.homes().node(place.node()).siblingPath("backup");
      if (!place.isSigner() && Files.exists(backup)) {
        recordVerificationResult(
            place.node(),
            Event.FilesVerified.BACKUP,
            run.terminal().type("backup verify %s", backup));
      }
    }
  }

  /** Verifies the home and the archive of each honest machine, and reads its log. */
  void verifyHomes() {
    driver.stage().places().keySet().stream()
        .filter(run.homes().roster()::isHonest)
        .flatMap(node -> driver.machines(node).stream())
        .filter(machine -> !driver.hasUnusedHome(machine))
        .forEach(this::verifyHome);
  }

  private void verifyHome(NodeHome machine) {
    String name = machine.name();
    verifyJournal(name, machine.path());
    HomeLayout archive = machine.layout().archive();
    if (Files.exists(archive.currentPairFile())) {
      verifyJournal(name, archive.root());
    }
    for (int exitCode : driver.services().listArchiveExits(name)) {
      run.record(new Event.ArchiveExited(name, exitCode));
    }
    if (Simulation.isActive() && Files.exists(run.logFile(name))) {
      String code = LogCode.NODE_THREAD_FAILED.code();
      run.readLog(name)
          .lines()
          .filter(line -> line.contains(code))
          .map(line -> run.relativizePaths(line.substring(line.indexOf(code))))
          .forEach(line -> run.record(new Event.ThreadFailed(name, line)));
    }
  }

  private void verifyJournal(String node, Path home) {
    recordVerificationResult(
        node, Event.FilesVerified.JOURNAL, run.terminal().type("journal verify --home %s", home));
  }

  private void recordVerificationResult(String node, String command, Terminal.Outcome outcome) {
    String complaint = "";
    if (outcome.exitCode() != ExitCode.DONE) {
      Optional<String> finding =
          outcome.out().lines().filter(line -> !line.startsWith("unchecked")).findFirst();
      complaint = outcome.complaint() + finding.map(line -> "; " + line).orElse("");
    }
    run.record(
        new Event.FilesVerified(node, command, outcome.exitCode(), run.relativizePaths(complaint)));
  }
}
