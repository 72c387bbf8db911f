/**
 * The {@code adn journal} commands, which read a journal from a home, a running node or an export
 * file. Read {@link org.alphadelta.cli.journal.JournalCommand} first, then {@code JournalVerb}.
 */
@NullMarked
package org.alphadelta.cli.journal;

import org.jspecify.annotations.NullMarked;
