/**
 * What a node observes about a running chain: whether it makes progress, whether the node's copy is
 * up to date, and which validators have stopped signing.
 */
@NullMarked
package org.alphadelta.node.chain.monitor;

import org.jspecify.annotations.NullMarked;
