/**
 * The chain swap, which carries out an approved upgrade by moving a validator from the source chain
 * pair to the target pair. Each step is one journal event, every action is idempotent, and the
 * source chains' data is kept.
 *
 * <p>This package does not run consensus, count votes or use the network. Read first: {@link
 * org.alphadelta.swap.ChainSwapState}, {@link org.alphadelta.swap.SwapFiles}, then {@link
 * org.alphadelta.swap.ChainSwap}.
 */
@NullMarked
package org.alphadelta.swap;

import org.jspecify.annotations.NullMarked;
