/**
 * The rules that every node must apply in the same way, as pure functions. Nothing here uses a
 * clock, randomness, a file or a thread.
 *
 * <p>{@code consensus} decides which block becomes final, {@code ledger} what a block does, and
 * {@code governance} which upgrade or validator change is approved. {@code genesis} generates a
 * genesis and says when to trust one. {@code wire} has the messages between peers.
 */
@NullMarked
package org.alphadelta.protocol;

import org.jspecify.annotations.NullMarked;
