/**
 * The sparse Merkle tree that holds chain state, and the outlines and chunks in which nodes
 * download it.
 *
 * <p>Read {@link org.alphadelta.ledger.tree.StateTree} first, then {@link
 * org.alphadelta.ledger.tree.StateOutline}.
 */
@NullMarked
package org.alphadelta.ledger.tree;

import org.jspecify.annotations.NullMarked;
