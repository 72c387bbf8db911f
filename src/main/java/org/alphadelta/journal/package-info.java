/**
 * The format of the journal, the node's tamper-evident record of events. Each stream is a chain of
 * records linked by hashes, and codecs convert between events and bytes.
 *
 * <p>This package does not store records or check whether an event was justified. Read first:
 * {@link org.alphadelta.journal.JournalRecord}, {@link org.alphadelta.journal.HashChain}, {@link
 * org.alphadelta.journal.EventCodecs} and {@code docs/reference/journal-format.md}.
 *
 * <h2>The journal</h2>
 *
 * <p>A node records each of its decisions as an event in an Akka Persistence journal. Each record
 * includes the hash of the record before it, and the newest hashes are also kept outside the
 * journal. {@code node/home/StartCheck} can therefore detect a damaged, shortened or rewritten
 * journal before the node signs anything. {@code adn journal} reads, verifies and explains the same
 * records ({@code docs/monitoring/reading-the-journal.md}).
 *
 * <p>The API reads a {@code node/root/JournalView}. A client's cursor holds a {@code
 * journal/Bookmark} for each stream, which names its history.
 *
 * <p>Each start replays the streams. The audit is the exception: {@code node/runtime/AuditWriter}
 * reads only its end ({@link org.alphadelta.journal.Streams#isAudit}).
 *
 * <h2>The handover to mainnet</h2>
 *
 * <p>The mainnet build archives the journal and begins another. {@code
 * journal/inspect/read/JournalHistory} joins the two for every reader, and shows the older streams
 * under names such as {@code earlier.governor}. A reader that asks for a stream by name uses {@link
 * org.alphadelta.journal.Streams#is}, so that it gets both parts.
 *
 * <h2>A missed height</h2>
 *
 * <p>{@code protocol/consensus/signing/VoteGaps} finds it in the signing state, which outlives
 * restarts. {@code node/health/DutyTracker} decides when the stretch is due, and {@code
 * node/health/DutyLog} limits the rate of its events. What the node observes meanwhile is journaled
 * separately, as conditions. {@code journal/inspect/explain/IncidentJoiner} puts the two side by
 * side, and {@code chaos/check/node/TrueJournal} compares them with the truth.
 */
@NullMarked
package org.alphadelta.journal;

import org.jspecify.annotations.NullMarked;
