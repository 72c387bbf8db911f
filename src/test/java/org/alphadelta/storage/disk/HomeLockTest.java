package org.alphadelta.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.alphadelta.TestJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HomeLockTest {
  @TempDir Path directory;

  @Test
  void isRefusedASecondTimeWithTheHoldersProcess() {
    HomeLayout home = new HomeLayout(directory);
    HomeLock.Outcome first = HomeLock.tryAcquire(home);
    assertThat(first).isInstanceOf(HomeLock.Taken.class);
    OptionalLong self = OptionalLong.of(ProcessHandle.current().pid());
    assertThat(HomeLock.tryAcquire(home)).isEqualTo(new HomeLock.InUse(home.root(), self));
    assertThat(HomeLock.findHolder(home)).contains(new HomeLock.InUse(home.root(), self));
    ((HomeLock.Taken) first).lock().close();
    assertThat(HomeLock.findHolder(home)).isEmpty();
  }

  @Test
  void isHeldByAnotherProcessUntilItEnds() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    ProcessBuilder java = TestJvm.of(Holder.class);
    java.command().add(directory.toString());
    Process holder = java.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (BufferedReader says = holder.inputReader(StandardCharsets.UTF_8)) {
      assertThat(says.readLine()).isEqualTo("taken");
      HomeLock.InUse inUse = new HomeLock.InUse(home.root(), OptionalLong.of(holder.pid()));
      assertThat(HomeLock.tryAcquire(home)).isEqualTo(inUse);
      assertThat(HomeLock.findHolder(home)).contains(inUse);
      assertThat(inUse.sentence()).contains("process " + holder.pid());
    } finally {
      holder.destroyForcibly().waitFor();
    }
    assertThat(HomeLock.findHolder(home)).isEmpty();
    HomeLock.Outcome taken = HomeLock.tryAcquire(home);
    assertThat(taken).isInstanceOf(HomeLock.Taken.class);
    ((HomeLock.Taken) taken).lock().close();
  }

  @Test
  void isNotHeldWhereItWasNeverTaken() {
    assertThat(HomeLock.findHolder(new HomeLayout(directory))).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void isFreeAfterAFailedAttempt() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Files.createDirectory(home.lockFile());
    assertThatThrownBy(() -> HomeLock.tryAcquire(home)).isInstanceOf(DiskFailure.class);
    Files.delete(home.lockFile());

    HomeLock.acquire(home).close();
    assertThat(HomeLock.findHolder(home)).isEmpty();
  }

  @Test
  void whoeverTakesAHomeDeletesTheAdminFileOfACrashedNode() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Files.createDirectory(directory.resolve("run"));
    Files.writeString(home.adminFile(), "{}");

    ((HomeLock.Taken) HomeLock.tryAcquire(directory, directory.resolve("note"))).lock().close();
    assertThat(home.adminFile()).exists();
    try (HomeLock lock = HomeLock.acquire(home)) {
      assertThat(home.adminFile()).doesNotExist();
      Files.writeString(home.adminFile(), "{}");
      assertThat(HomeLock.tryAcquire(home)).isInstanceOf(HomeLock.InUse.class);
      assertThat(home.adminFile()).exists();
    }
  }

  @Test
  void aProbeNeverKeepsAnotherProcessFromTheLock() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    HomeLock.acquire(home).close();
    Process prober = start(Prober.class);
    try {
      for (int round = 0; round < 40; round++) {
        signal("STOP", prober); // most often in the middle of a probe
        HomeLock.Outcome outcome = HomeLock.tryAcquire(home);
        assertThat(outcome).isInstanceOf(HomeLock.Taken.class);
        ((HomeLock.Taken) outcome).lock().close();
        signal("CONT", prober);
        for (int again = 0; again < 10; again++) {
          HomeLock.acquire(home).close();
        }
      }
      assertThat(prober.isAlive()).isTrue();
    } finally {
      prober.destroyForcibly().waitFor();
    }
  }

  @Test
  void aHolderBehindASuspendedProbeIsSeenAndExcludesOthers() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Files.createFile(home.lockFile());
    try (FileChannel probe = FileChannel.open(home.lockFile());
        FileLock inTheWay = probe.tryLock(40, 1, true)) {
      Process holder = start(Holder.class);
      try {
        inTheWay.release();
        HomeLock.InUse inUse = new HomeLock.InUse(home.root(), OptionalLong.of(holder.pid()));
        assertThat(HomeLock.findHolder(home)).contains(inUse);
        assertThat(HomeLock.tryAcquire(home)).isEqualTo(inUse);
      } finally {
        holder.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void probesOfOtherThreadsDoNotReleaseTheLock() throws Exception {
    Process holder = start(ProbingHolder.class);
    try {
      assertThat(HomeLock.findHolder(new HomeLayout(directory))).isPresent();
    } finally {
      holder.destroyForcibly().waitFor();
    }
  }

  @Test
  void theWholeFileLockOfTheEarlierReleaseExcludesAndIsExcluded() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Process earlier = start(EarlierHolder.class);
    try {
      assertThat(HomeLock.findHolder(home)).isPresent();
      assertThat(HomeLock.tryAcquire(home)).isInstanceOf(HomeLock.InUse.class);
    } finally {
      earlier.destroyForcibly().waitFor();
    }
    Process holder = start(Holder.class);
    try (FileChannel channel = FileChannel.open(home.lockFile())) {
      assertThat(channel.tryLock(0, Long.MAX_VALUE, true)).isNull();
    } finally {
      holder.destroyForcibly().waitFor();
    }
  }

  @Test
  void outlastsTheWholeFileProbeOfTheEarlierRelease() throws Exception {
    HomeLayout home = new HomeLayout(directory);
    Process earlier = start(EarlierHolder.class, "probe");
    FutureTask<HomeLock.Outcome> attempt = new FutureTask<>(() -> HomeLock.tryAcquire(home));
    try {
      Thread taker = Thread.ofPlatform().start(attempt);
      await().until(() -> attempt.isDone() || taker.getState() == Thread.State.TIMED_WAITING);
    } finally {
      earlier.destroyForcibly().waitFor();
    }
    assertThat(attempt.get()).isInstanceOf(HomeLock.Taken.class);
    ((HomeLock.Taken) attempt.get()).lock().close();
  }

  /** Starts a process, and waits until it has taken its lock. */
  private Process start(Class<?> main, String... more) throws IOException {
    ProcessBuilder java = TestJvm.of(main);
    java.command().add(directory.toString());
    java.command().addAll(List.of(more));
    Process process = java.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String said = process.inputReader(StandardCharsets.UTF_8).readLine();
    if (!"taken".equals(said)) {
      process.destroyForcibly();
    }
    assertThat(said).isEqualTo("taken");
    return process;
  }

  private static void signal(String name, Process process) throws Exception {
    String line = "kill -" + name + " " + process.pid();
    assertThat(new ProcessBuilder("sh", "-c", line).start().waitFor()).isZero();
  }

  /** Probes the lock until it is killed. */
  static final class Prober {
    public static void main(String[] arguments) {
      HomeLayout home = new HomeLayout(Path.of(arguments[0]));
      HomeLock.findHolder(home);
      System.out.println("taken");
      while (true) {
        HomeLock.findHolder(home);
      }
    }
  }

  /** Takes the lock while several of its own threads probe it. Exits if a probe fails. */
  static final class ProbingHolder {
    public static void main(String[] arguments) throws Exception {
      HomeLayout home = new HomeLayout(Path.of(arguments[0]));
      HomeLock.acquire(home).close();
      Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> System.exit(1));
      CountDownLatch probes = new CountDownLatch(50_000);
      List<Thread> threads = new ArrayList<>();
      for (int count = 0; count < 4; count++) {
        threads.add(
            Thread.ofPlatform()
                .start(
                    () -> {
                      while (HomeLock.findHolder(home).isEmpty()) {
                        probes.countDown();
                      }
                    }));
      }
      probes.await();
      HomeLock.acquire(home);
      for (Thread thread : threads) {
        thread.join();
      }
      System.out.println("taken");
      System.in.read();
    }
  }

  /** Locks the whole file as release 0.5.0 does, or with a second argument as its probe does. */
  static final class EarlierHolder {
    public static void main(String[] arguments) throws Exception {
      try (RandomAccessFile file = new RandomAccessFile(arguments[0] + "/lock", "rw");
          FileLock lock = file.getChannel().lock(0, Long.MAX_VALUE, arguments.length > 1)) {
        System.out.println("taken");
        System.in.read();
      }
    }
  }

  /** Takes the lock in a process of its own and waits to be killed. */
  static final class Holder {
    public static void main(String[] arguments) throws Exception {
      HomeLock.Outcome outcome = HomeLock.tryAcquire(new HomeLayout(Path.of(arguments[0])));
      System.out.println(outcome instanceof HomeLock.Taken ? "taken" : "refused");
      System.in.read();
    }
  }
}
