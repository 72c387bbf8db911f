package org.alphadelta.protocol.ledger.pool;

/**
 * A mempool that is at least three quarters full, or has no room for its clients.
 *
 * @param ofLargest the number of transfers in the {@code largest} share
 * @param clientRoom how many more transfers it accepts, also in place of stuck ones, from remote or
 *     from local clients, whichever is less
 */
public record FullPool(int pending, Share largest, int ofLargest, int clientRoom) {}
