/**
 * The actor that opens an Alpha chain and its Delta chain, starts the actors of each, and says when
 * they sign. Read {@link org.alphadelta.node.chain.pair.ChainPair} first.
 */
@NullMarked
package org.alphadelta.node.chain.pair;

import org.jspecify.annotations.NullMarked;
