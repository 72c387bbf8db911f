/**
 * The journal inspector: reads the journals of stopped nodes from their files, or records from a
 * running node, shows and verifies them. It starts no actors, and only {@link
 * org.alphadelta.home.StartCheck}, {@link org.alphadelta.home.JournalRepair} and {@link
 * org.alphadelta.home.Takeover} write to a home, which no process may be using.
 *
 * <p>{@link org.alphadelta.inspect.read.RecordSource} supplies records, {@link
 * org.alphadelta.inspect.verify.JournalVerifier} judges them. Must not know: actors, commands,
 * sockets. Read first: {@link org.alphadelta.inspect.verify.JournalVerifier}, {@link
 * org.alphadelta.inspect.read.StoppedJournal}, {@link org.alphadelta.inspect.verify.SemanticCheck}.
 */
@NullMarked
package org.alphadelta.inspect;

import org.jspecify.annotations.NullMarked;
