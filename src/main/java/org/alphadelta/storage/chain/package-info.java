/**
 * Stores each chain's blocks and state, along with state snapshots and the pointer to the current
 * chain pair. Large data that never changes is appended to files, and a small LevelDB says how much
 * of those files counts. The layouts are in {@code docs/reference/formats.md}.
 *
 * <p>Read first: {@link org.alphadelta.storage.chain.LevelBlockStore}. A block takes these steps:
 *
 * <ol>
 *   <li><b>State.</b> {@code LevelState} packs the changed part of the accounts tree into pages.
 *       {@code AccountPages} syncs them to a file, or adds them to the LevelDB batch if they are
 *       few (docs/design.md#account-pages).
 *   <li><b>Block.</b> {@code BlockWriter} appends the block to the {@code Segments}, and syncs it.
 *       A small block waits in the batch instead ({@code WaitingBlocks},
 *       docs/design.md#small-blocks). {@code CertificateWindow} decides whether its certificate
 *       goes with it, or into the batch until it expires (docs/design.md#segments).
 *   <li><b>Commit.</b> {@code CheckedRecords} syncs the batch, which names the new height, the
 *       state roots and the lengths of the files. After a crash before this step, nothing of the
 *       block counts.
 *   <li><b>Index.</b> {@code BlockIndexes} adds the block in memory, and writes sorted runs in the
 *       background. It fills any gap from the blocks (docs/design.md#indexes).
 *   <li><b>Pruning.</b> Much later, {@code PageCollector} frees the obsolete pages. If the node
 *       prunes, {@code BlockPruning} copies what is kept for ever, and deletes the segment.
 * </ol>
 *
 * <p>Opening a store writes to it. So commands read its files through {@code StoredBlocks}, and
 * check or copy them through {@code StoreFiles}. This package knows only the newest format.
 */
@NullMarked
package org.alphadelta.storage.chain;

import org.jspecify.annotations.NullMarked;
