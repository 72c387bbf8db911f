/**
 * The chain swap, which carries out an approved upgrade by moving a validator from the source chain
 * pair to the target pair. Each step is one journal event, every action is idempotent, and the
 * source chains' data is kept.
 *
 * <p>This package does not run consensus, count votes or use the network. Read first: {@link
 * org.alphadelta.node.swap.ChainSwapState}, {@link org.alphadelta.node.swap.SwapFiles}, then {@link
 * org.alphadelta.node.swap.ChainSwap}.
 *
 * <h2>Inherited accounts</h2>
 *
 * <p>If the new genesis inherits its accounts, a target chain opens only when {@code
 * node/root/StateMigrator} has built its store. Alpha takes the accounts after the activation
 * block, and Delta those after its closing block. The store shares the files of the node's own
 * source chain through hard links ({@code docs/design.md#shared-pages}). Otherwise the accounts
 * come from peers with a proof ({@code protocol/genesis/Inheritance}). Block 1 names their root, so
 * validators check it before they prevote.
 *
 * <h2>Other nodes</h2>
 *
 * <p>{@code cli/swap/FollowCommand} takes a validator that did not vote Yes through the swap later.
 * The journal records the operator's choice in place of a Yes. An observer ends the source chains
 * at their splits, as a Yes voter does. Left chains cannot stop a node, and are open only while
 * they are read.
 *
 * <h2>Not implemented yet</h2>
 *
 * <p>If the new genesis lists its own accounts, a validator that voted Yes does not skip the source
 * blocks that it missed by itself. It needs a peer or an archive node that still has them, or
 * {@code adn upgrade follow}. So does a Yes voter outside the mainnet committee before a handover.
 * A node that has skipped those blocks closes its source chains only after ten minutes without a
 * block.
 */
@NullMarked
package org.alphadelta.node.swap;

import org.jspecify.annotations.NullMarked;
