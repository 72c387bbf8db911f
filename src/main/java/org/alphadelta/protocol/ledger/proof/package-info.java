/**
 * Verifies a chain's history from signatures alone: changes of the committee, the split at an
 * upgrade, snapshots and forks.
 */
@NullMarked
package org.alphadelta.protocol.ledger.proof;

import org.jspecify.annotations.NullMarked;
