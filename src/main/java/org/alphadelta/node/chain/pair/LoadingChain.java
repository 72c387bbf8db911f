package org.alphadelta.node.chain.pair;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * A chain whose store is being opened on another thread, because building a large genesis state
 * takes time.
 */
record LoadingChain(CompletableFuture<OpenChain.Loaded> loading) {
  /** Runs {@code action} once the store is open, or has failed to open. */
  void whenDone(Runnable action) {
    var unused = loading.whenComplete((loaded, failure) -> action.run());
  }

  /** Returns the opened store, or throws the exception that prevented opening it. */
  OpenChain.Loaded awaitLoaded() {
    try {
      return loading.join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  /**
   * Closes the chain's block store. If the store is still being opened, waits for that to finish
   * first.
   */
  void close() {
    try {
      loading.join().store().close();
    } catch (CompletionException failed) {
      // The store was never opened.
    }
  }
}
