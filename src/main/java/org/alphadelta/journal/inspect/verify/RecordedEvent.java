package org.alphadelta.journal.inspect.verify;

import org.alphadelta.journal.EventId;

/** An event and its position in the journal. */
record RecordedEvent<E>(EventId at, E event) {}
