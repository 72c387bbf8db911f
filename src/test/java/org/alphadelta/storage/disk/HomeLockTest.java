package org.alphadelta.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.alphadelta.TestJvm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  /** Takes the lock in a process of its own and waits to be killed. */
  static final class Holder {
    public static void main(String[] arguments) throws Exception {
      HomeLock.Outcome outcome = HomeLock.tryAcquire(new HomeLayout(Path.of(arguments[0])));
      System.out.println(outcome instanceof HomeLock.Taken ? "taken" : "refused");
      System.in.read();
    }
  }
}
