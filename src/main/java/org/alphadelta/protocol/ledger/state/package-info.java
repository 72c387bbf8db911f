/** The state of a chain: its accounts and governance entries, and the Merkle proofs of them. */
@NullMarked
package org.alphadelta.protocol.ledger.state;

import org.jspecify.annotations.NullMarked;
