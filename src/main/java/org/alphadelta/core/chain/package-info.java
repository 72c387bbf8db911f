/**
 * The values that describe a chain: networks, chain ids, addresses, committees, parameters and
 * headers.
 *
 * <p>Read {@link org.alphadelta.core.chain.ChainId}, {@link org.alphadelta.core.chain.Committee}
 * and {@link org.alphadelta.core.chain.Header} first.
 */
@NullMarked
package org.alphadelta.core.chain;

import org.jspecify.annotations.NullMarked;
