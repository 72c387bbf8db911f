/**
 * A node's data on its local disk. {@code disk} has the durable file primitives, {@code leveldb}
 * opens and verifies LevelDB, {@code chain} stores blocks and state, {@code signing} stores the
 * files that prevent double signing, and {@code genesis} stores genesis and parameter files. {@code
 * conversion} brings the files of earlier releases up to date.
 *
 * <p>All files except LevelDB's are accessed through {@link org.alphadelta.storage.disk.Disk}, so
 * that tests can inject a fault at every write. These packages use no sockets or actors, and do not
 * decide what to sign. Read first: {@link org.alphadelta.storage.disk.HomeLayout}.
 */
@NullMarked
package org.alphadelta.storage;

import org.jspecify.annotations.NullMarked;
