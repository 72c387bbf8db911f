/**
 * Backups of a home, and moves of a validator. Read {@link org.alphadelta.backup.Backup} and {@link
 * org.alphadelta.backup.Restore} first.
 */
@NullMarked
package org.alphadelta.backup;

import org.jspecify.annotations.NullMarked;
