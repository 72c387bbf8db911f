package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.javadsl.Effect;
import com.google.common.base.Throwables;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.AkkaKey;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.StreamStates;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Queries and replays of a journal whose damage has correct checksums, as it has after a
 * compaction. Each kind of damage gets a stream of its own.
 */
@Tag("slow")
class JournalReadsTest {
  private static final int RECORDS = 6;

  @TempDir private Path home;

  private enum Fault {
    NONE,
    CHANGED,
    REHASHED,
    LAST_REHASHED,
    FIRST_LOST,
    MIDDLE_LOST,
    LAST_TWO_LOST,
    COUNTER_LOST;

    String stream() {
      return name().toLowerCase(Locale.ROOT);
    }

    List<JournalRecord> records() {
      return Histories.stream(stream(), Histories.governor().subList(0, RECORDS));
    }

    void to(DB db) {
      switch (this) {
        case NONE -> {}
        case CHANGED -> db.put(key(3), AkkaEnvelope.encode(changed(3)));
        case REHASHED -> db.put(key(3), AkkaEnvelope.encode(changed(3).withComputedLink()));
        case LAST_REHASHED ->
            db.put(key(RECORDS), AkkaEnvelope.encode(changed(RECORDS).withComputedLink()));
        case FIRST_LOST -> db.delete(key(1));
        case MIDDLE_LOST -> db.delete(key(3));
        case LAST_TWO_LOST -> {
          db.delete(key(RECORDS - 1));
          db.delete(key(RECORDS));
        }
        case COUNTER_LOST -> db.delete(key(0));
      }
    }

    private byte[] key(long sequence) {
      return AkkaKey.encodeRecordKey(
          AkkaKey.FIRST_STREAM + List.of(values()).indexOf(this), sequence);
    }

    private JournalRecord changed(int sequence) {
      JournalRecord record = records().get(sequence - 1);
      return Records.with(record, "timeMillis", record.timeMillis() + 1);
    }
  }

  @ParameterizedTest
  @EnumSource(LevelEngine.class)
  void servesAndReplaysOnlyWhatWasWritten(LevelEngine engine) throws IOException {
    JournalAnchor anchor = writeJournal();
    try (ActorSystemRun run = new ActorSystemRun(home, engine)) {
      JournalQueries queries = new JournalQueries(run.kit.system(), new StreamStates(anchor));
      for (Fault fault : Fault.values()) {
        if (fault == Fault.NONE) {
          assertThat(page(queries, fault, 1, 100)).isEqualTo(fault.records());
          assertThat(page(queries, fault, 2, 3)).isEqualTo(fault.records().subList(1, 4));
          assertThat(page(queries, fault, RECORDS + 1, 100)).isEmpty();
          assertThat(replay(run, anchor, fault)).isEqualTo(RECORDS);
        } else {
          assertThatThrownBy(() -> page(queries, fault, 1, 100), "%s", fault)
              .hasCauseInstanceOf(JournalDamage.class);
          assertThat(replay(run, anchor, fault))
              .as("%s", fault)
              .isInstanceOf(IllegalStateException.class);
        }
      }
    }
  }

  /** No timer fires in this actor system, so a read that had to poll would not end. */
  @Test
  void servesManyReadersEveryPageOfALongStream() throws IOException {
    List<JournalRecord> all =
        Histories.stream("long", Collections.nCopies(600, Histories.governor().getFirst()));
    Forgery.write(home.resolve("journal"), all);
    var end = new HashChain("long", all.size(), all.getLast().link());
    JournalQueries queries;
    try (ActorSystemRun run = new ActorSystemRun(home)) {
      queries =
          new JournalQueries(
              run.kit.system(), new StreamStates(JournalAnchor.of(Optional.empty(), List.of(end))));
      var pages =
          Maps.toMap(
              List.of(0, 1, 99, 100, 101, 500, 599, 600),
              skipped -> queries.readRecords("long", skipped + 1L, 500));

      pages.forEach(
          (skipped, page) ->
              assertThat(page)
                  .succeedsWithin(ActorSystemRun.PATIENCE)
                  .isEqualTo(all.stream().skip(skipped).limit(500).toList()));
      assertThat(queries.readStreams())
          .succeedsWithin(ActorSystemRun.PATIENCE)
          .isEqualTo(List.of("long"));
    }
    assertThat(queries.readStreams()).isCompletedExceptionally();
  }

  private JournalAnchor writeJournal() throws IOException {
    List<JournalRecord> all = new ArrayList<>();
    List<HashChain> ends = new ArrayList<>();
    for (Fault fault : Fault.values()) {
      all.addAll(fault.records());
      ends.add(new HashChain(fault.stream(), RECORDS, all.getLast().link()));
    }
    Forgery.write(home.resolve("journal"), all);
    try (DB db = LevelEngine.NATIVE.open(home.resolve("journal"))) {
      List.of(Fault.values()).forEach(fault -> fault.to(db));
    }
    return JournalAnchor.of(Optional.empty(), ends);
  }

  private static List<JournalRecord> page(
      JournalQueries queries, Fault fault, long from, int limit) {
    return queries.readRecords(fault.stream(), from, limit).toCompletableFuture().join();
  }

  /** Returns the number of replayed events, or the root cause of the replay's failure. */
  private static Object replay(ActorSystemRun run, JournalAnchor anchor, Fault fault) {
    TestProbe<Object> outcome = run.probe();
    Behavior<Object> parent =
        Behaviors.setup(
            context -> {
              context.watch(
                  context.spawnAnonymous(new Counter(fault.stream(), anchor, outcome.getRef())));
              return Behaviors.receive(Object.class)
                  .onSignal(
                      ChildFailed.class,
                      failed -> {
                        outcome.getRef().tell(Throwables.getRootCause(failed.getCause()));
                        return Behaviors.stopped();
                      })
                  .build();
            });
    run.kit.spawn(parent);
    return outcome.receiveMessage();
  }

  /** Counts the events of a stream. */
  private static final class Counter extends JournaledBehavior<Object, Canonical, Integer> {
    private final ActorRef<Object> outcome;

    Counter(String stream, JournalAnchor anchor, ActorRef<Object> outcome) {
      super(
          Journaled.initialState(stream, 0, (count, event) -> count + 1),
          new Journaling(
              Histories.CODECS, InstantSource.system(), position -> {}, new StreamStates(anchor)));
      this.outcome = outcome;
    }

    @Override
    protected Effect<HashLinked<Canonical>, Journaled<Canonical, Integer>> onCommand(
        Journaled<Canonical, Integer> journal, Object command) {
      return Effect().none();
    }

    @Override
    protected void onRecovered(Integer count) {
      outcome.tell(count);
    }
  }
}
