package org.alphadelta.node.runtime;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.JournalAnchorFile;

/**
 * Writes the journal anchor, a file outside the journal that holds the sequence number and hash of
 * each stream's newest durable record. The write runs on a separate thread, so that no actor waits
 * for a second fsync. Positions that arrive during a write are batched into the next write.
 */
public final class JournalAnchorWriter implements Consumer<HashChain>, AutoCloseable {
  private static final long CLOSE_TIMEOUT_SECONDS = 10;

  private final JournalAnchorFile file;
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
  public JournalAnchorWriter(JournalAnchorFile file, Consumer<RuntimeException> failed) {
    this.file = file;
    this.failed = failed;
    this.anchor = JournalAnchor.CODEC.decode(file.content()).orThrow();
  }

  /** Opens a home's anchor file, or creates an empty one. Check the home first. */
  public static JournalAnchorWriter open(
      Disk disk, HomeLayout home, Consumer<RuntimeException> failed) {
    return new JournalAnchorWriter(
        JournalAnchorFile.open(disk, home)
            .orElseGet(() -> JournalAnchorFile.create(disk, home, JournalAnchor.EMPTY.canonical())),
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
  public synchronized void accept(HashChain position) {
    JournalAnchor next = anchor.withEnd(position);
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
      file.replace(takePendingContent());
    } catch (RuntimeException e) {
      failed.accept(e);
    }
  }

  private synchronized Bytes takePendingContent() {
    due = false;
    return anchor.canonical();
  }

  private void closeFile() {
    try {
      file.close();
    } catch (RuntimeException e) {
      failed.accept(e);
    }
  }

  /** Closes the file after the pending writes, and waits up to ten seconds. It may be repeated. */
  @Override
  public void close() {
    synchronized (this) {
      if (!thread.isShutdown()) {
        thread.execute(this::closeFile);
        thread.shutdown();
      }
    }
    try {
      thread.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
