package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Processes are ended by their id, and only those that were started here. */
@Timeout(60)
@Tag("slow")
class ProcessesTest {
  private static final List<String> SLEEP = List.of("sleep", "600");

  @TempDir Path directory;

  @Test
  void theReasonOfAnExitIsNotALineOfItsStackTrace(@TempDir Path logs) throws Exception {
    Path log =
        Files.writeString(
            logs.resolve("log"),
            "node.failed why\n" + "node.failed |   at here\n".repeat(500) + "node.stopped\n");

    assertThat(Processes.readExitReason(log)).isEqualTo("node.failed why");
  }

  @Test
  void aProcessIsRememberedAsSoonAsItRunsAndForgottenWhenItHasEnded() throws Exception {
    Path file = directory.resolve("processes.json");
    Processes processes = new Processes(file, Map.of("PATH", System.getenv("PATH")), List.of());

    processes.start("v1", SLEEP, directory.resolve("v1.log"));

    StartedProcess remembered = StartedProcess.read(file).get(0);
    assertThat(remembered.name()).isEqualTo("v1");
    assertThat(processes.pid("v1")).contains(remembered.pid());
    ProcessHandle handle = remembered.findAlive().orElseThrow();
    processes.close();
    assertThat(handle.isAlive()).isFalse();
    assertThat(remembered.findAlive()).isEmpty();
    assertThat(StartedProcess.read(file)).isEmpty();
  }

  @Test
  void aRunThatIsEndingStartsNothing() {
    Processes processes = new Processes(directory.resolve("p.json"), Map.of(), List.of());
    processes.close();

    assertThatThrownBy(() -> processes.start("v1", SLEEP, directory.resolve("v1.log")))
        .isInstanceOf(MissionFailed.class);
  }

  @Test
  void aProcessThatIsLeftRunsOnAndIsStillRemembered() throws Exception {
    Path file = directory.resolve("processes.json");
    Processes processes = new Processes(file, Map.of("PATH", System.getenv("PATH")), List.of());
    processes.start("v1", SLEEP, directory.resolve("v1.log"));

    processes.leaveRunning();
    processes.close();

    ProcessHandle handle = StartedProcess.read(file).get(0).findAlive().orElseThrow();
    assertThat(Processes.terminateOrKill(List.of(handle), Processes.PATIENCE)).isEmpty();
  }

  @Test
  void aProcessThatDoesNotEndWhenAskedIsKilled() throws Exception {
    Process stubborn =
        new ProcessBuilder("sh", "-c", "trap '' TERM; echo ready; while :; do sleep 1; done")
            .start();
    assertThat(stubborn.inputReader().readLine()).isEqualTo("ready");

    List<ProcessHandle> killed =
        Processes.terminateOrKill(List.of(stubborn.toHandle()), Duration.ofMillis(300));

    assertThat(killed).containsExactly(stubborn.toHandle());
    assertThat(stubborn.waitFor(10, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void theNodeOfAStubbornSupervisorIsKilledWithIt() throws Exception {
    Process supervisor =
        new ProcessBuilder("sh", "-c", "trap '' TERM; sleep 600 & echo ready; wait; wait").start();
    assertThat(supervisor.inputReader().readLine()).isEqualTo("ready");
    ProcessHandle node = supervisor.children().findFirst().orElseThrow();

    Processes.terminateOrKill(List.of(supervisor.toHandle()), Duration.ofMillis(300));

    node.onExit().get(10, TimeUnit.SECONDS);
    assertThat(node.isAlive()).isFalse();
  }

  @Test
  void aFrozenProcessStopsInGoodOrderAndKeepsItsExitCode() {
    try (Processes processes = new Processes()) {
      processes.freeze(processes.start("v1", SLEEP, directory.resolve("v1.log")), true);

      processes.stop(List.of("v1"));

      assertThat(processes.newest("v1").map(Process::exitValue)).contains(128 + 15);
    }
  }

  /** Starts a process, prints its id, and dies without running a shutdown hook. */
  static final class Halting {
    private Halting() {}

    public static void main(String[] arguments) {
      System.out.println(new Processes().start("v1", SLEEP, Path.of(arguments[0])).pid());
      Runtime.getRuntime().halt(0);
    }
  }

  @Test
  void noProcessOutlivesAKilledRun() {
    List<String> command =
        List.of(
            Launch.ofBuiltJar().java().toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Halting.class.getName(),
            directory.resolve("v1.log").toString());
    long pid = Long.parseLong(SystemCommand.run(command).lines().toList().getLast());

    // A process that nobody has reaped yet has no command.
    await().until(() -> ProcessHandle.of(pid).flatMap(one -> one.info().command()).isEmpty());
  }

  @Test
  void anotherProcessWithTheSameIdIsNotTheSame() {
    StartedProcess self = StartedProcess.of("me", ProcessHandle.current());

    assertThat(self.findAlive()).contains(ProcessHandle.current());
    assertThat(new StartedProcess("me", self.pid(), self.startedMillis() - 60_000).findAlive())
        .isEmpty();
  }
}
