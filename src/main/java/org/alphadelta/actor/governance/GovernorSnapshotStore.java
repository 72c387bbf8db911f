package org.alphadelta.actor.governance;

import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.Futures;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.snapshot.japi.SnapshotStore;
import com.typesafe.config.Config;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.alphadelta.actor.JournalReplay;
import org.alphadelta.journal.GovernorSnapshot;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.journal.Streams;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.ListFile;
import org.alphadelta.store.disk.StoreDamage;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * An Akka Persistence snapshot store that keeps the newest snapshot of the {@link Governor} actor
 * in a single file.
 *
 * <p>The snapshot is only a cache. It contains the hash of the last journal record that it covers.
 * If the journal lacks that record, the snapshot is deleted and all events are replayed.
 */
public final class GovernorSnapshotStore extends SnapshotStore {

  private final JournalReplay journal =
      new JournalReplay(Adapter.toTyped(context().system()), Duration.ofSeconds(20));
  private final ListFile file;

  /** Called by Akka, on a thread that may block on the disk. */
  public GovernorSnapshotStore(Config config) {
    this.file = new ListFile(new FileDisk(), Path.of(config.getString("dir"), Streams.GOVERNOR));
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String stream, SnapshotSelectionCriteria criteria) {
    Optional<GovernorSnapshot> found = stream.equals(Streams.GOVERNOR) ? read() : Optional.empty();
    return found
        .map(snapshot -> FutureConverters.asScala(confirmed(snapshot)))
        .orElseGet(() -> Futures.successful(Optional.empty()));
  }

  private Optional<GovernorSnapshot> read() {
    try {
      return file.read(GovernorSnapshot::decode);
    } catch (StoreDamage damage) {
      return dropped(damage.what());
    }
  }

  private CompletionStage<Optional<SelectedSnapshot>> confirmed(GovernorSnapshot snapshot) {
    LinkChain at = snapshot.position();
    SnapshotMetadata place = new SnapshotMetadata(Streams.GOVERNOR, at.sequence(), 0);
    return journal
        .read(Streams.GOVERNOR, at.sequence(), at.sequence(), 1)
        .thenApply(
            found ->
                found.stream().anyMatch(event -> event.record().link().equals(at.link()))
                    ? Optional.of(SelectedSnapshot.create(place, snapshot))
                    : dropped("the journal does not contain the matching record " + at.sequence()));
  }

  private <T> Optional<T> dropped(String why) {
    LogCode.STORAGE_JOURNAL_SNAPSHOT.log(
        "deleting the snapshot {} and replaying all events: {}", file.path(), why);
    file.disk().delete(file.path());
    return Optional.empty();
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata place, Object snapshot) {
    try {
      file.replace(((GovernorSnapshot) snapshot).encode());
    } catch (DiskFailure failure) {
      LogCode.STORAGE_JOURNAL_SNAPSHOT.log(
          "cannot write a journal snapshot, so the next start will replay more events: {}",
          failure.getMessage());
    }
    return done();
  }

  /** Does nothing, because the next snapshot overwrites the file. */
  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata place) {
    return done();
  }

  @Override
  public Future<Void> doDeleteAsync(String stream, SnapshotSelectionCriteria criteria) {
    return done();
  }

  private static Future<Void> done() {
    return FutureConverters.asScala(CompletableFuture.allOf());
  }
}
