/**
 * Basic values that every other package uses: bytes, hashes, keys, signatures, quorum rules,
 * rejections and exit codes. {@code crypto} signs and verifies, and {@code log} writes the node's
 * log.
 *
 * <p>Apart from those two, it depends only on the JDK and uses no files, sockets or actors. Read
 * {@link org.alphadelta.core.Quorum} and {@link org.alphadelta.core.Rejection} first.
 */
@NullMarked
package org.alphadelta.core;

import org.jspecify.annotations.NullMarked;
