package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Underway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("another watchdog would poll the progress of the long work")
class WatchdogTest {
  private static final HomeLayout HOME = new HomeLayout(Path.of("/srv/node1"));

  private final List<Underway> open = new ArrayList<>();
  private Optional<Underway> slowCall = Optional.empty();
  private final Watchdog watchdog = new Watchdog(HOME, () -> open, () -> slowCall);

  /** Hides the operation from the nodes of other tests in this process. */
  private void begin(Underway operation) {
    operation.close();
    open.add(operation);
  }

  private Optional<Hang.Level> after(int samples) {
    for (int i = 0; i < samples; i++) {
      watchdog.sampleOperations();
    }
    return watchdog.worstHang().map(Hang::level);
  }

  @Test
  void namesTheDiskAndNotTheActorThatWaitsForIt() {
    begin(Underway.beginActorWork("ledger-alpha"));
    begin(Underway.beginDiskCall(HOME.currentPairFile()));
    assertThat(after(5)).hasValue(Hang.Level.SLOW);
    assertThat(watchdog.whyStuck()).isEmpty();
    assertThat(after(1)).hasValue(Hang.Level.STUCK);
    assertThat(after(54)).hasValue(Hang.Level.STUCK);
    assertThat(after(1)).hasValue(Hang.Level.DEAD);
    assertThat(watchdog.whyStuck().orElseThrow()).contains("chains/").doesNotContain("srv");
    assertThat(watchdog.worstHang().filter(Hang::needsRestart)).isPresent();
    open.clear();
    assertThat(after(Watchdog.RECOVERY_SECONDS - 1)).isPresent();
    assertThat(after(1)).isEmpty();
  }

  @Test
  void anHourOfOperationsThatEndIsNoHang() {
    for (int second = 0; second < 3_600; second += 2) {
      open.clear();
      begin(Underway.beginDiskCall(HOME.currentPairFile()));
      begin(Underway.beginActorWork("ledger-alpha"));
      assertThat(after(2)).isEmpty();
    }
  }

  @Test
  void longWorkExcusesActorsOnlyWhileItsOwnThreadAdvances() throws InterruptedException {
    begin(Underway.beginActorWork("consensus-alpha"));
    try (Underway work = Underway.beginLongWork("the copy")) {
      open.add(work);
      for (int minute = 0; minute < 60; minute++) {
        Underway.beginDiskCall(HOME.currentPairFile()).close();
        assertThat(after(Watchdog.WORK_STUCK_SECONDS)).isEmpty();
      }
      Thread.ofPlatform().start(Underway::reportProgress).join();
      assertThat(after(1)).hasValue(Hang.Level.STUCK);
      assertThat(watchdog.whyStuck().orElseThrow()).contains("the copy");
      assertThat(after(539)).hasValue(Hang.Level.STUCK);
      assertThat(after(1)).hasValue(Hang.Level.DEAD);
    }
  }

  @Test
  void aSlowDiskIsNamedBetweenItsCalls() {
    begin(Underway.beginDiskCall(HOME.currentPairFile()));
    assertThat(after(3)).hasValue(Hang.Level.SLOW);
    open.clear();
    assertThat(after(2)).hasValue(Hang.Level.SLOW);
    assertThat(after(1)).isEmpty();
  }

  @Test
  void longWorkExcusesNoDisk() {
    begin(Underway.beginLongWork("the copy"));
    begin(Underway.beginDiskCall(HOME.currentPairFile()));
    assertThat(after(61)).hasValue(Hang.Level.DEAD);
  }

  @Test
  void aMessageIsUnderwayWhileItsActorHandlesIt() {
    BehaviorTestKit.create(
            Watchdog.watchActor(
                String.class,
                "sample",
                Behaviors.receiveMessage(
                    message -> {
                      open.addAll(Underway.all());
                      return Behaviors.same();
                    })))
        .run("work");
    assertThat(open).extracting(Underway::subject).contains("sample");
    assertThat(Underway.all()).extracting(Underway::subject).doesNotContain("sample");
  }

  @Test
  void keepsAHangUntilTheRootActorCanTakeIt() {
    begin(Underway.beginActorWork("node"));
    begin(Underway.beginDiskCall(HOME.currentPairFile()));
    after(76);
    open.clear();
    assertThat(after(10)).isEmpty();
    assertThat(watchdog.takePastConditions())
        .extracting(past -> past.condition().code() + " " + past.lastedMillis())
        .containsExactly("disk-slow 75000");
    assertThat(watchdog.takePastConditions()).isEmpty();
  }

  @Test
  void reportsSlowCallsInARowButNotOneAlone() {
    begin(Underway.beginDiskCall(HOME.currentPairFile()));
    Underway call = open.removeFirst();
    for (int seconds : List.of(1, 20)) {
      slowCall = Optional.of(call);
      assertThat(after(seconds)).isEmpty();
      slowCall = Optional.empty();
      after(1);
    }

    assertThat(watchdog.takePastConditions())
        .extracting(past -> past.condition().code() + " " + past.lastedMillis())
        .containsExactly("disk-slow 20000");
  }

  @Test
  void reportsADiskThatStaysSlowInPartsAndBeforeAStop() {
    begin(Underway.beginDiskCall(HOME.currentPairFile()));
    slowCall = Optional.of(open.removeFirst());
    List<Long> parts = new ArrayList<>();
    for (int second = 1; second <= 400; second++) {
      after(1);
      if (second == 400) {
        watchdog.queueOngoingSlownessAsCondition();
      }
      watchdog.takePastConditions().forEach(past -> parts.add(past.lastedMillis()));
    }

    assertThat(parts).containsExactly(30_000L, 300_000L, 70_000L);
  }
}
