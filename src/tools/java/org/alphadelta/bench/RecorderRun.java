package org.alphadelta.bench;

import akka.Done;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.actor.governance.GovernorJournal;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.serial.AdnSerialization;
import org.alphadelta.store.disk.FileDisk;

/** One life of a {@link GovernorRecorder}, in an actor system with a node's settings. */
final class RecorderRun implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final GovernorRecorder.Recovery recovery =
      new GovernorRecorder.Recovery(new CompletableFuture<>());
  private final ActorSystem<GovernorRecorder.Record> system;

  /** Returns when the state is recovered. {@code snapshotEvents}: events between two snapshots. */
  RecorderRun(Path journal, Path snapshots, int snapshotEvents) {
    this(inLevelDb(journal), snapshots, snapshotEvents);
  }

  /** {@code journal}: settings of Akka Persistence. */
  RecorderRun(Map<String, Object> journal, Path snapshots, int snapshotEvents) {
    Map<String, Object> values = new HashMap<>(journal);

    values.put("akka.loglevel", "ERROR");
    values.put("akka.persistence.snapshot-store.local.dir", snapshots.toString());
    values.put(GovernorJournal.SNAPSHOT_EVENTS, snapshotEvents);
    system =
        ActorSystem.create(
            GovernorRecorder.create(recovery),
            "bench",
            ActorSystemSetup.create(
                BootstrapSetup.create(
                    ConfigFactory.parseMap(values)
                        .withFallback(ConfigFactory.parseResources("adn-akka.conf"))
                        .withFallback(ConfigFactory.defaultReferenceUnresolved())
                        .resolve()),
                AdnSerialization.ofEvents(NodeEvents.codecs())));
    system
        .getWhenTerminated()
        .thenRun(
            () ->
                recovery
                    .end()
                    .completeExceptionally(
                        new IllegalStateException("the journal was not recovered")));
    recovery.end().join();
  }

  private static Map<String, Object> inLevelDb(Path journal) {
    new FileDisk().mkdirs(journal);
    return Map.of("akka.persistence.journal.leveldb.dir", journal.toString());
  }

  GovernorRecorder.Recovered recovered() {
    return recovery.end().join();
  }

  /** Returns when the events are durable. */
  void record(List<GovernorEvent> events) {
    AskPattern.<GovernorRecorder.Record, Done>ask(
            system,
            replyTo -> new GovernorRecorder.Record(events, replyTo),
            PATIENCE,
            system.scheduler())
        .toCompletableFuture()
        .join();
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
