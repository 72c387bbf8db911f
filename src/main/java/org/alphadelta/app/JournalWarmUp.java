package org.alphadelta.app;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.alphadelta.actor.JournalReplay;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.SharedJournal;
import org.alphadelta.journal.Streams;

/**
 * Loads the database libraries on a clustered validator's machine by reading the journal once at
 * startup. Otherwise they would be loaded when the machine takes over signing, which would take
 * longer than all the rest of the failover. The AOT cache does not hold these libraries, because
 * its training has no database.
 */
final class JournalWarmUp {
  private JournalWarmUp() {}

  /** Starts the read. The result completes when the read has succeeded or failed. */
  static CompletionStage<Done> start(Database database) {
    Map<String, Object> values =
        new LinkedHashMap<>(SharedJournal.settings(database, Optional.empty()));
    values.put("akka.loglevel", "OFF");
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "rehearsal",
            StartSettings.bootstrap(values, UsedLibraries.WITH_DATABASE));
    new JournalReplay(system, Duration.ofMinutes(1))
        .read(Streams.NODE, 1, 1, 0)
        .whenComplete((done, failure) -> system.terminate());
    return system.getWhenTerminated();
  }
}
