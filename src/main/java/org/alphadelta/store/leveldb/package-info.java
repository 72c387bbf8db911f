/**
 * Opens LevelDB databases, and reads and verifies their files directly. LevelDB silently drops data
 * that it cannot read, so its files are checked before it opens them.
 *
 * <p>Read first: {@link org.alphadelta.store.leveldb.LevelFiles}.
 */
@NullMarked
package org.alphadelta.store.leveldb;

import org.jspecify.annotations.NullMarked;
