/**
 * Catching up with a chain: scheduling block requests to peers, and verifying snapshots.
 *
 * <p>Read {@link org.alphadelta.protocol.ledger.sync.BlockSync} first.
 */
@NullMarked
package org.alphadelta.protocol.ledger.sync;

import org.jspecify.annotations.NullMarked;
