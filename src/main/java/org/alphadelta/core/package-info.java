/**
 * Values that every other package uses: hashes, keys, addresses, networks, committees, headers,
 * canonical bytes.
 *
 * <p>Must not know: the mathematics of signatures, files, sockets, actors, clocks. JDK only. Read
 * first: {@link org.alphadelta.core.chain.Committee}, {@link org.alphadelta.core.Quorum}, {@link
 * org.alphadelta.core.codec.CanonicalWriter}.
 */
@NullMarked
package org.alphadelta.core;

import org.jspecify.annotations.NullMarked;
