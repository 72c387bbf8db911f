/**
 * The actor that executes one chain's blocks and stores them, and the read-only views that it hands
 * to others.
 */
@NullMarked
package org.alphadelta.node.chain.ledger;

import org.jspecify.annotations.NullMarked;
