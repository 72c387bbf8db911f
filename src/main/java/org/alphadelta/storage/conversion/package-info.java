/**
 * Brings the files of every earlier release to this build's format. {@code
 * signer/store/EarlierFiles} converts the signing state.
 *
 * <p>Read first: {@link org.alphadelta.storage.conversion.Conversion}, which has the row of steps.
 * Each {@code Step} looks at the disk to learn whether it is due, so one row serves any release,
 * and an interrupted conversion.
 *
 * <table>
 *   <caption>The steps, in their order</caption>
 *   <tr><th>step<th>converts<th>written by
 *   <tr><td>{@code PagesToFiles}<td>a store's accounts in a second LevelDB<td>0.2.0, 0.3.0
 *   <tr><td>{@code BlocksToSegments}<td>a store's blocks in its LevelDB<td>0.2.0, 0.3.0
 *   <tr><td>{@code OldRecordRemoval}<td>the records that the last step has copied<td>that step
 *   <tr><td>{@code PermissionFolders}<td>a signer's file for each permission<td>0.2.0 to 0.4.0
 * </table>
 *
 * <p>A command that only reads converts nothing. It checks and copies a store through {@link
 * org.alphadelta.storage.conversion.AnyStore}.
 */
@NullMarked
package org.alphadelta.storage.conversion;

import org.jspecify.annotations.NullMarked;
