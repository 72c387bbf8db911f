/**
 * Blocks, transactions and chain state, with the pure functions that validate and execute them, and
 * the {@link org.alphadelta.ledger.BlockStore} interface.
 *
 * <p>This package uses no files, sockets or actors. Read {@link org.alphadelta.ledger.ChainState},
 * {@link org.alphadelta.ledger.Execution} and {@link org.alphadelta.ledger.BlockRules} first.
 */
@NullMarked
package org.alphadelta.ledger;

import org.jspecify.annotations.NullMarked;
