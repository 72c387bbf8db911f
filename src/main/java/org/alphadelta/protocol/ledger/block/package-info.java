/** Blocks, alone and in batches, with the certificates that make them final. */
@NullMarked
package org.alphadelta.protocol.ledger.block;

import org.jspecify.annotations.NullMarked;
