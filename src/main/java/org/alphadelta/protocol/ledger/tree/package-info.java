/**
 * The sparse Merkle tree that holds chain state, and the outlines and chunks in which nodes
 * download it.
 *
 * <p>Read {@link org.alphadelta.protocol.ledger.tree.StateTree} first, then {@link
 * org.alphadelta.protocol.ledger.tree.StateOutline}.
 */
@NullMarked
package org.alphadelta.protocol.ledger.tree;

import org.jspecify.annotations.NullMarked;
