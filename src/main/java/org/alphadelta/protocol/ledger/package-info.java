/**
 * Blocks, transactions and chain state, with the pure functions that validate and execute them, and
 * the {@link org.alphadelta.protocol.ledger.BlockStore} interface.
 *
 * <p>This package uses no files, sockets or actors. Read {@link
 * org.alphadelta.protocol.ledger.state.ChainState}, {@link
 * org.alphadelta.protocol.ledger.Execution} and {@link org.alphadelta.protocol.ledger.BlockRules}
 * first.
 */
@NullMarked
package org.alphadelta.protocol.ledger;

import org.jspecify.annotations.NullMarked;
