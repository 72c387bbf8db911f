/**
 * Stores each chain's blocks and state in LevelDB, along with state snapshots and the pointer to
 * the current chain pair.
 *
 * <p>Read first: {@link org.alphadelta.store.chain.LevelBlockStore}.
 */
@NullMarked
package org.alphadelta.store.chain;

import org.jspecify.annotations.NullMarked;
