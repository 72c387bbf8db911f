/**
 * Backups of a home, and moves of a validator. Read {@link org.alphadelta.operator.backup.Backup}
 * and {@link org.alphadelta.operator.backup.Restore} first.
 *
 * <p>{@code operator/backup/Backup} runs outside the node. It copies a home without its keys, and
 * checks the copy as a start would. Unchanged tables are hard links to the previous backup ({@code
 * operator/backup/FileReuse}). A backup lacks {@code signing/validator}, so a restored home must be
 * recovered. A move carries that file suspended, for the ticket to resume. A node with a remote
 * signer needs neither.
 */
@NullMarked
package org.alphadelta.operator.backup;

import org.jspecify.annotations.NullMarked;
