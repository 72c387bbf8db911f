package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.harness.simulator.Computer;
import org.alphadelta.harness.simulator.SimulatedProcess;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The promises of the simulated machine, with a small program in place of a node. */
@Simulated
@Tag("slow")
class SimulatedMachineTest {
  private static final int PORT = 20_000;
  private static final ProcessLocal<AtomicInteger> STARTS = new ProcessLocal<>(AtomicInteger::new);

  @TempDir Path home;

  /** Holds a static lock, the home's lock and a port, and prints a line each minute. */
  public static synchronized void main(String[] arguments) throws Exception {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("hook")));
    try (HomeLock lock = HomeLock.acquire(new HomeLayout(Path.of(arguments[0])));
        ServerSocket port = new ServerSocket(PORT, 0, InetAddress.getLoopbackAddress())) {
      System.out.println("start " + STARTS.get().incrementAndGet());
      while (true) {
        Thread.sleep(Duration.ofMinutes(1));
        System.out.println("tick");
      }
    } finally {
      System.out.println("finally");
    }
  }

  private SimulatedProcess launch() {
    return (SimulatedProcess)
        Launch.start(
            List.of("java", getClass().getName(), home.toString()), Map.of(), home.resolve("log"));
  }

  private SimulatedProcess start() throws InterruptedException {
    SimulatedProcess process = launch();
    Thread.sleep(Duration.ofSeconds(1));
    return process;
  }

  private List<String> log() throws IOException {
    return Files.readAllLines(home.resolve("log"));
  }

  @Test
  void aKillRunsNoCodeAndLeavesNothingToTheSuccessor() throws Exception {
    Process first = start();
    Socket client = new Socket(InetAddress.getLoopbackAddress(), PORT);
    assertThat(first.destroyForcibly().waitFor()).isEqualTo(137);
    assertThat(client.getInputStream().read()).isEqualTo(-1);
    assertThat(start().isAlive()).isTrue();
    assertThat(log()).containsExactly("start 1", "start 1");
  }

  @Test
  void aSecondProcessFindsTheHomeLocked() throws Exception {
    long holder = start().pid();
    assertThat(start().exitValue()).isEqualTo(ExitCode.FAILURE);
    assertThat(log()).anyMatch(line -> line.contains("process " + holder));
  }

  @Test
  void aPausePostponesTimersAndSigtermRunsTheHooks() throws Exception {
    SimulatedProcess process = start();
    process.pause(true);
    Thread.sleep(Duration.ofHours(1));
    process.pause(false);
    Thread.sleep(Duration.ofSeconds(1));
    process.destroy();
    assertThat(process.waitFor()).isEqualTo(143);
    assertThat(log()).containsExactly("start 1", "tick", "hook");
  }

  @Test
  void aSuspensionLeavesEachTimerTheTimeThatItHadLeft() throws Exception {
    SimulatedProcess process = start();
    Thread.sleep(Duration.ofSeconds(29));
    process.suspend();
    Thread.sleep(Duration.ofHours(1));
    process.wake();

    Thread.sleep(Duration.ofSeconds(29));
    assertThat(log()).containsExactly("start 1");
    Thread.sleep(Duration.ofSeconds(2));
    assertThat(log()).containsExactly("start 1", "tick");
  }

  /** Prints what its clocks and a request's deadline say after five seconds of sleep. */
  public static final class Sleeper {
    private Sleeper() {}

    public static void main(String[] arguments) throws InterruptedException {
      long nanos = System.nanoTime();
      long millis = System.currentTimeMillis();
      RequestDeadline deadline = RequestDeadline.after(Duration.ofSeconds(10));
      Thread.sleep(Duration.ofSeconds(5));
      System.out.println("monotonic " + Duration.ofNanos(System.nanoTime() - nanos).toSeconds());
      System.out.println(
          "wall " + Duration.ofMillis(System.currentTimeMillis() - millis).toSeconds());
      System.out.println("deadline passed " + deadline.hasPassed());
    }
  }

  @Test
  void aSuspensionMovesOnlyTheWallClockAndYetEndsARequestsDeadline() throws Exception {
    var process =
        (SimulatedProcess)
            Launch.start(List.of("java", Sleeper.class.getName()), Map.of(), home.resolve("log"));
    Thread.sleep(Duration.ofSeconds(1));
    process.suspend();
    Thread.sleep(Duration.ofHours(1));
    process.wake();
    Thread.sleep(Duration.ofSeconds(5));

    assertThat(log()).containsExactly("monotonic 5", "wall 3605", "deadline passed true");
  }

  @Test
  void aProcessCanDieInsideASync() throws Exception {
    SimulatedProcess process = launch();
    process.setSyncListener(file -> process.destroyForcibly());
    process.waitFor();
    assertThat(home.resolve("lock")).hasContent(String.valueOf(process.pid()));
    assertThat(log()).isEmpty();
  }

  @Test
  void aPowerCutTakesWhatAnExitedCommandHasNotSynced() {
    Computer computer = new Computer(home, sync -> false);
    Set<Boolean> survived = new HashSet<>();
    for (int seed = 0; seed < 10; seed++) {
      Path synced = home.resolve(seed + "/new/parents/synced");
      Path unsynced = synced.resolve("unsynced");
      computer.runInNewProcess(
          List.of(),
          () ->
              catchThrowable(
                      () -> {
                        SyncedFiles.createPrivateDirectory(synced);
                        Files.createFile(unsynced);
                      })
                  == null);
      computer.cutPower(seed);
      assertThat(synced).exists();
      survived.add(Files.exists(unsynced));
    }
    assertThat(survived).containsOnly(true, false);
  }

  @Test
  void aTimeoutTakesVirtualTimeAndIsNoInterrupt() throws Exception {
    Instant before = Instant.now();
    assertThat(new CountDownLatch(1).await(1, TimeUnit.HOURS)).isFalse();
    assertThat(Duration.between(before, Instant.now())).hasHours(1);
    assertThat(Thread.interrupted()).isFalse();
    Thread.ofPlatform().start(Thread.currentThread()::interrupt);
    assertThatThrownBy(() -> new CountDownLatch(1).await(1, TimeUnit.HOURS))
        .isInstanceOf(InterruptedException.class);
  }
}
