package org.alphadelta.storage.chain.snapshot;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Turns the chunk files of one state tree into verified subtrees, from left to right. Other threads
 * verify the next chunks while the caller stores a subtree. Memory use does not depend on the size
 * of the tree.
 */
public final class ChunkLoader implements AutoCloseable {
  /** More threads would only wait for the single thread that writes the store. */
  private static final int MAX_THREADS = 4;

  private static final int THREADS =
      Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());

  /** The number of chunks that are verified ahead of the caller. Each takes about 1 MB. */
  private static final int CHUNKS_AHEAD = THREADS + 1;

  private final StateFiles files;
  private final StateOutline outline;
  private final Iterator<StatePart> unread;
  private final Deque<Pending> ahead = new ArrayDeque<>();
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          THREADS, Thread.ofPlatform().daemon().name("chunk-loader-", 1).factory());

  private record Pending(StatePart part, CompletableFuture<Optional<StateNode>> subtree) {}

  /**
   * Prepares to load the tree with this root hash.
   *
   * @throws StoreDamage if the tree's outline is missing or damaged
   */
  public ChunkLoader(StateFiles files, Hash root) {
    this.files = files;
    this.outline =
        files
            .readOutline(root)
            .orElseThrow(
                () ->
                    damageError(
                        "the outline (list of chunks) is missing for the state tree with root "
                            + root));
    this.unread =
        outline.parts().stream().flatMap(part -> readChunkListOf(part).parts().stream()).iterator();
  }

  public StateOutline outline() {
    return outline;
  }

  /**
   * Lists the chunks of a part of the outline.
   *
   * @throws StoreDamage if the part is a section whose outline is missing or damaged
   */
  public StateOutline readChunkListOf(StatePart part) {
    return part.isSection()
        ? files
            .readSection(part)
            .orElseThrow(
                () ->
                    damageError("a section's outline is missing or damaged: " + part.storageHash()))
        : new StateOutline(List.of(part));
  }

  /**
   * Returns the subtree of the next chunk.
   *
   * @throws StoreDamage if its chunk is missing or does not have the part's hash
   */
  public StateNode awaitNextSubtree() {
    while (ahead.size() < CHUNKS_AHEAD && unread.hasNext()) {
      ahead.add(startVerifying(unread.next()));
    }
    Pending next = ahead.remove();
    return next.subtree()
        .join()
        .orElseThrow(
            () -> damageError("a state chunk is missing or damaged: " + next.part().hash()));
  }

  /** Reads the file on the caller's thread, so that a disk failure reaches the caller unwrapped. */
  private Pending startVerifying(StatePart part) {
    Optional<Bytes> file =
        part.entries() == 0 ? Optional.of(Bytes.EMPTY) : files.readEncodedChunk(part.hash());
    return new Pending(
        part,
        CompletableFuture.supplyAsync(
            () ->
                file.flatMap(content -> StateChunk.CODEC.decode(content).toOptional())
                    .flatMap(chunk -> part.check(chunk).node()),
            threads));
  }

  private StoreDamage damageError(String what) {
    return new StoreDamage(files.directory(), 0, what);
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
