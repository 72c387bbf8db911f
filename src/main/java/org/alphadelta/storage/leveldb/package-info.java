/**
 * Opens LevelDB databases, and reads and verifies their files directly. LevelDB silently drops data
 * that it cannot read, so its files are checked before it opens them.
 *
 * <p>Read first: {@link org.alphadelta.storage.leveldb.LevelFiles}.
 */
@NullMarked
package org.alphadelta.storage.leveldb;

import org.jspecify.annotations.NullMarked;
