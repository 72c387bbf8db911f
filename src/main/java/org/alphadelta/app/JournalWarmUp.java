package org.alphadelta.app;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.Persistence;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import akka.stream.javadsl.Sink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.SharedJournal;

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
    values.put("akka.persistence.journal.auto-start-journals", List.of("jdbc-journal"));
    values.put("akka.loglevel", "OFF");
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "rehearsal",
            StartSettings.bootstrap(values, UsedLibraries.WITH_DATABASE));
    Persistence.get(system);
    PersistenceQuery.get(system)
        .getReadJournalFor(CurrentEventsByPersistenceIdQuery.class, "jdbc-read-journal")
        .currentEventsByPersistenceId("none", 1, 1)
        .runWith(Sink.ignore(), system)
        .whenComplete((done, failure) -> system.terminate());
    return system.getWhenTerminated();
  }
}
