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

/** Runs a {@link GovernorRecorder} in its own actor system, with a node's real settings. */
final class RecorderRun implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final CompletableFuture<GovernorRecorder.Recovered> recovery = new CompletableFuture<>();
  private final ActorSystem<GovernorRecorder.Record> system;

  /**
   * Starts a {@link GovernorRecorder} on a LevelDB journal and blocks until it has recovered.
   *
   * @param snapshotEvents the number of events between snapshots
   */
  RecorderRun(Path journal, Path snapshots, int snapshotEvents) {
    this(inLevelDb(journal), snapshots, snapshotEvents);
  }

  /**
   * Starts a {@link GovernorRecorder} on the given journal store and blocks until it has recovered.
   *
   * @param journal the Akka Persistence settings that select the journal store
   */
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
    var stopped =
        new IllegalStateException("the actor system stopped before the journal was recovered");
    system.getWhenTerminated().thenRun(() -> recovery.completeExceptionally(stopped));
    recovery.join();
  }

  private static Map<String, Object> inLevelDb(Path journal) {
    new FileDisk().mkdirs(journal);
    return Map.of("akka.persistence.journal.leveldb.dir", journal.toString());
  }

  GovernorRecorder.Recovered recovered() {
    return recovery.join();
  }

  /** Persists the events and blocks until they are durable. */
  void record(List<GovernorEvent> events) {
    AskPattern.<GovernorRecorder.Record, Done>ask(
            system,
            replyTo -> new GovernorRecorder.Record(events, replyTo),
            TIMEOUT,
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
