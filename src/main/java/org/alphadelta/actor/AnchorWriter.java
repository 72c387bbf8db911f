package org.alphadelta.actor;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.store.signing.AnchorFile;

/**
 * Keeps the journal's anchor right behind the journal: takes the position of every stream after its
 * records are durable and writes the newest ones from a thread of its own, so that no actor waits
 * for a second sync. Events that come meanwhile share the next write.
 */
public final class AnchorWriter implements Consumer<LinkChain>, AutoCloseable {
  private static final long PATIENCE_SECONDS = 10;

  private final AnchorFile file;
  private final Consumer<RuntimeException> failed;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("journal-anchor").factory());
  private JournalAnchor anchor;
  private boolean due;

  /**
   * Goes on with an anchor that was checked.
   *
   * @param failed told when a write fails; later ones are refused
   */
  public AnchorWriter(AnchorFile file, Consumer<RuntimeException> failed) {
    this.file = file;
    this.failed = failed;
    this.anchor = JournalAnchor.CODEC.decode(file.content()).orThrow();
  }

  /** The last links of the journal before this one, while this one has not named them. */
  public synchronized List<LinkChain> before() {
    return anchor.before();
  }

  /** A stream of the journal has durably reached this position. */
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

  /** Returns when the newest positions are durable, or the disk does not answer. */
  @Override
  public void close() {
    thread.shutdown();
    try {
      if (thread.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
        file.close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
