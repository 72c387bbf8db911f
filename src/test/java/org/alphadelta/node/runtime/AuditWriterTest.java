package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Forgery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditWriterTest {
  @TempDir private Path home;
  private final List<HashChain> anchored = new CopyOnWriteArrayList<>();
  private final AtomicLong nowMillis = new AtomicLong();

  private ActorRef<AuditWriter.Command> spawn(ActorSystemRun run, HashChain... anchor) {
    StreamStates states = new StreamStates(JournalAnchor.of(Optional.empty(), List.of(anchor)));
    return run.kit.spawn(
        AuditWriter.create(
            new Journaling(
                ActorSystemRun.CODECS,
                () -> Instant.ofEpochMilli(nowMillis.get()),
                anchored::add,
                states)));
  }

  private static AuditWriter.Append append(int events, TestProbe<Boolean> replies) {
    return new AuditWriter.Append(Collections.nCopies(events, Histories.PAYMENT), replies.ref());
  }

  /** A replay of the broken first record would fail. The anchor lags, as it may after a crash. */
  @Test
  void continuesTheStreamWithoutReadingTheRecordsBeforeTheAnchor() {
    List<JournalRecord> records = new ArrayList<>(Histories.audit(5));
    records.set(0, Histories.stream(Streams.AUDIT, List.of(Histories.PAYMENT)).getFirst());
    Forgery.write(home.resolve("journal"), records);
    try (ActorSystemRun run = new ActorSystemRun(home)) {
      TestProbe<Boolean> replies = run.probe();
      spawn(run, HashChain.positionBefore(records.get(3))).tell(append(1, replies));
      replies.expectMessage(true);
    }
    JournalRecord written = Forgery.read(home.resolve("journal")).getLast();
    assertThat(written.previous()).isEqualTo(records.getLast().link());
    assertThat(anchored.getLast()).isEqualTo(new HashChain(Streams.AUDIT, 6, written.link()));
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 4})
  void writesNothingToARewrittenOrShortenedStream(long anchor) {
    Forgery.write(home.resolve("journal"), Histories.audit(3));
    try (ActorSystemRun run = new ActorSystemRun(home)) {
      TestProbe<Boolean> replies = run.probe();
      var writer = spawn(run, new HashChain(Streams.AUDIT, anchor, Histories.hash("another")));
      writer.tell(append(1, replies));
      replies.expectTerminated(writer);
      assertThat(run.journal(Streams.AUDIT)).hasSize(3);
    }
  }

  /** Akka's stash holds 4,096 commands. */
  @Test
  void answersEveryRequestOfABurst() {
    try (ActorSystemRun run = new ActorSystemRun(home)) {
      TestProbe<Boolean> replies = run.probe();
      var writer = spawn(run);
      for (int i = 0; i < 5_000; i++) {
        writer.tell(append(1, replies));
      }
      assertThat(replies.receiveSeveralMessages(5_000)).containsOnly(true);
      assertThat(anchored.getLast().sequence()).isEqualTo(5_000);
    }
  }

  @Test
  void datesAnEventThatWaitsForTheDiskByItsArrival() {
    try (ActorSystemRun run = new ActorSystemRun(home)) {
      TestProbe<Boolean> replies = run.probe();
      var writer = spawn(run);
      writer.tell(new AuditWriter.SetPaused(true));
      for (long millis : List.of(1_000L, 30_000L)) {
        nowMillis.set(millis);
        writer.tell(append(1, replies));
        replies.expectMessage(false);
      }
      nowMillis.set(75_000);
      writer.tell(new AuditWriter.SetPaused(false));
      await().until(() -> !anchored.isEmpty());
    }

    assertThat(Forgery.read(home.resolve("journal")))
        .extracting(JournalRecord::timeMillis)
        .containsExactly(1_000L, 30_000L);
  }

  @Test
  void refusesWhilePausedAndWritesALimitedNumberOfEventsLater() {
    try (ActorSystemRun run = new ActorSystemRun(home)) {
      TestProbe<Boolean> replies = run.probe();
      var writer = spawn(run);
      writer.tell(new AuditWriter.SetPaused(true));
      writer.tell(append(AuditWriter.MAX_WAITING_EVENTS, replies));
      writer.tell(append(1, replies));
      assertThat(replies.receiveSeveralMessages(2)).containsOnly(false);
      assertThat(run.journal(Streams.AUDIT)).isEmpty();

      writer.tell(new AuditWriter.SetPaused(false));
      await().until(() -> !anchored.isEmpty());
      assertThat(anchored.getLast().sequence()).isEqualTo(AuditWriter.MAX_WAITING_EVENTS);
    }
  }
}
