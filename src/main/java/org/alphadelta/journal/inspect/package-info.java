/**
 * The journal inspector. It reads, verifies and explains the journal of a stopped or running node.
 * It starts no actors and never writes to a home; repairs are in {@code node/home}.
 *
 * <p>{@code read} supplies the records, {@code verify} checks them, and {@code explain} turns them
 * into sentences. Read first: {@link org.alphadelta.journal.inspect.read.RecordSource} and {@link
 * org.alphadelta.journal.inspect.verify.JournalVerifier}.
 */
@NullMarked
package org.alphadelta.journal.inspect;

import org.jspecify.annotations.NullMarked;
