/**
 * The actor that runs one chain's consensus engine, and exchanges its proposals and votes with
 * peers. The algorithm itself is in {@code protocol/consensus}.
 */
@NullMarked
package org.alphadelta.node.chain.consensus;

import org.jspecify.annotations.NullMarked;
