/**
 * Verifies a journal's hash links and events, and compares it with the other files of its home,
 * with a checkpoint or with another node's journal.
 *
 * <p>Read first: {@link org.alphadelta.journal.inspect.verify.JournalVerifier}.
 */
@NullMarked
package org.alphadelta.journal.inspect.verify;

import org.jspecify.annotations.NullMarked;
