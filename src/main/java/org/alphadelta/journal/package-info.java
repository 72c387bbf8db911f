/**
 * The format of the journal, the node's tamper-evident record of events. Each stream is a chain of
 * records linked by hashes, and codecs convert between events and bytes.
 *
 * <p>This package does not store records or check whether an event was justified. Read first:
 * {@link org.alphadelta.journal.JournalRecord}, {@link org.alphadelta.journal.LinkChain}, {@link
 * org.alphadelta.journal.EventCodecs} and {@code docs/reference/journal-format.md}.
 */
@NullMarked
package org.alphadelta.journal;

import org.jspecify.annotations.NullMarked;
