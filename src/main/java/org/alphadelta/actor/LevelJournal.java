package org.alphadelta.actor;

import static com.google.common.base.Preconditions.checkState;

import akka.persistence.journal.leveldb.LeveldbJournal;
import com.typesafe.config.Config;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.iq80.leveldb.DBIterator;
import scala.Function1;

/**
 * Akka's LevelDB journal plugin, except that it closes its database only when nobody uses it.
 *
 * <p>The plugin runs replays and queries outside its actor, and LevelDB's native code needs an open
 * database. This class therefore guards the three methods through which other threads reach the
 * database. After the stop, they throw {@link IllegalStateException}.
 */
@SuppressWarnings({"deprecation", "unchecked"})
public final class LevelJournal extends LeveldbJournal {
  private final ReadWriteLock closing = new ReentrantReadWriteLock();
  private boolean closed;

  /** Called by Akka with the plugin's settings. */
  public LevelJournal(Config config) {
    super(config);
  }

  @Override
  public <R> R withIterator(Function1<DBIterator, R> body) {
    return whileOpen(() -> super.withIterator(body));
  }

  @Override
  public long readHighestSequenceNr(int stream) {
    return whileOpen(() -> super.readHighestSequenceNr(stream));
  }

  @Override
  public int numericId(String stream) {
    return whileOpen(() -> super.numericId(stream));
  }

  @Override
  public void postStop() {
    awaitReaders();
    super.postStop();
  }

  private void awaitReaders() {
    closing.writeLock().lock();
    closed = true;
    closing.writeLock().unlock();
  }

  private <T> T whileOpen(Supplier<T> use) {
    closing.readLock().lock();
    try {
      checkState(!closed, "the journal is closed");
      return use.get();
    } finally {
      closing.readLock().unlock();
    }
  }
}
