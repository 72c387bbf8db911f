/**
 * Durable file primitives: the file system interface, atomically replaced and checksummed files,
 * the layout and lock of a home, and the quarantine for damaged files.
 *
 * <p>Read first: {@link org.alphadelta.storage.disk.Disk}.
 */
@NullMarked
package org.alphadelta.storage.disk;

import org.jspecify.annotations.NullMarked;
