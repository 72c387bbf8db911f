package org.alphadelta.actor;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.AnchorFile;

/**
 * Writes the journal anchor, a file outside the journal that holds the sequence number and hash of
 * each stream's newest durable record. The write runs on a separate thread, so that no actor waits
 * for a second fsync. Positions that arrive during a write are batched into the next write.
 */
public final class AnchorWriter implements Consumer<LinkChain>, AutoCloseable {
  private static final long CLOSE_TIMEOUT_SECONDS = 10;

  private final AnchorFile file;
  private final Consumer<RuntimeException> failed;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("journal-anchor").factory());
  private JournalAnchor anchor;
  private boolean due;

  /**
   * Creates a writer for the journal anchor, the file that holds the newest record hash of each
   * journal stream.
   *
   * @param file the anchor file, which the caller has already verified
   * @param failed called when a write fails; the file then refuses all later writes
   */
  public AnchorWriter(AnchorFile file, Consumer<RuntimeException> failed) {
    this.file = file;
    this.failed = failed;
    this.anchor = JournalAnchor.CODEC.decode(file.content()).orThrow();
  }

  /** Opens a home's anchor file, or creates an empty one. Check the home first. */
  public static AnchorWriter open(Disk disk, HomeLayout home, Consumer<RuntimeException> failed) {
    return new AnchorWriter(
        AnchorFile.open(disk, home)
            .orElseGet(() -> AnchorFile.create(disk, home, JournalAnchor.EMPTY.canonical())),
        failed);
  }

  /** Returns the newest known record of each stream, whether or not it is in the file yet. */
  public synchronized JournalAnchor current() {
    return anchor;
  }

  /**
   * Schedules a write of a journal stream's newest sequence number and record hash to the anchor
   * file. The record must already be durable in the journal.
   */
  @Override
  public synchronized void accept(LinkChain position) {
    JournalAnchor next = anchor.with(position);
    if (!next.equals(anchor)) {
      anchor = next;
      if (!due) {
        due = true;
        thread.execute(this::write);
      }
    }
  }

  private void write() {
    try {
      file.replace(takeDue());
    } catch (RuntimeException e) {
      failed.accept(e);
    }
  }

  private synchronized Bytes takeDue() {
    due = false;
    return anchor.canonical();
  }

  /**
   * Waits up to ten seconds for pending writes to the anchor file to finish, and then closes the
   * file.
   */
  @Override
  public void close() {
    if (thread.isShutdown()) {
      return;
    }
    thread.shutdown();
    try {
      if (thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        file.close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
