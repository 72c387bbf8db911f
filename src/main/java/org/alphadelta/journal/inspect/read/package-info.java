/**
 * Reads journal records from a stopped node's files or from an export, merges the streams in time
 * order, and converts records to JSON.
 *
 * <p>Read first: {@link org.alphadelta.journal.inspect.read.RecordSource}.
 */
@NullMarked
package org.alphadelta.journal.inspect.read;

import org.jspecify.annotations.NullMarked;
