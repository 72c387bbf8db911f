package org.alphadelta.node.api.http;

import java.util.Optional;

/**
 * The outcome of an accepted request, for which its client may choose to wait; see {@link
 * WaitingRequests}.
 */
@FunctionalInterface
public interface Awaitable {
  /** Begins to wait, without blocking. Nothing is held before this call. */
  Wait beginWait();

  /** A wait in progress. Its methods run on the request's thread. */
  interface Wait extends AutoCloseable {
    /** Blocks for at most so long, and returns whether the wait is over. */
    boolean await(long nanos) throws InterruptedException;

    /**
     * Returns the response with all that is known by now, or empty if the node cannot tell. It may
     * read the disk.
     */
    Optional<Answer> answer();

    /** Ends the wait early. Unlike the other methods, any thread may call it. */
    void end();

    @Override
    void close();
  }
}
