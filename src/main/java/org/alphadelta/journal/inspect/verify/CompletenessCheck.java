package org.alphadelta.journal.inspect.verify;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/**
 * Looks for removed streams and records in a journal that has no anchor, such as an export. The
 * remaining records cite them as causes, or could not have been written without them. If a node
 * that stopped between two writes would leave the same journal, the finding is only {@code
 * unknown}.
 */
public final class CompletenessCheck implements SemanticCheck {
  private final RecordSource source;

  /** For each stream, the record that cites its latest event. */
  private final Map<String, JournalRecord> citing = new TreeMap<>();

  /** For each stream, the first event that is normally written with one of that stream. */
  private final Map<String, EventId> suggested = new TreeMap<>();

  public CompletenessCheck(RecordSource source) {
    this.source = source;
  }

  /** Returns what a verification cannot show, in sentences for users. */
  public static List<String> describeLimitations(
      boolean hasCheckpoint, boolean hasHome, boolean isDump) {
    String rewrite =
        hasCheckpoint
            ? "whether events newer than the checkpoint were removed or rewritten"
            : "whether events or whole streams were removed or rewritten"
                + (isDump
                    ? " before the dump, because there is no earlier"
                    : ", because there is no")
                + " checkpoint to compare with (--checkpoint)";
    String files =
        "the anchor, the blocks and the signing state, which need --home"
            + (isDump
                ? "; the validators' names and the dump's other files, which are not signed"
                : "");
    return hasHome ? List.of(rewrite) : List.of(rewrite, files);
  }

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (Streams.isEarlier(record.stream())) {
      return; // EarlierEnds knows their exact lengths
    }
    record
        .cause()
        .filter(cause -> Streams.isKnown(cause.stream()))
        .ifPresent(
            cause ->
                citing.merge(
                    cause.stream(),
                    record,
                    (last, next) ->
                        last.cause().orElseThrow().sequence() < cause.sequence() ? next : last));
    if (event instanceof NodeEvent.SignStateCreated
        || event instanceof NodeEvent.AccountsInherited
        || event instanceof DutyEvent) {
      suggested.putIfAbsent(Streams.GENESIS, record.id());
    } else if (event instanceof GovernorEvent.StatusRecorded status
        && status.status() != ProposalStatus.OPEN) {
      suggested.putIfAbsent(Streams.RATIFIER, record.id());
    } else if (event instanceof RatifierEvent) {
      suggested.putIfAbsent(Streams.GOVERNOR, record.id());
    } else if (event instanceof NodeEvent.SignStateEnded ended
        && ended.lastHeight() > 0
        && suggested.containsKey(Streams.RATIFIER)) {
      suggested.putIfAbsent(Streams.SUCCESSION, record.id());
    }
  }

  @Override
  public void checkAfterLastEvent(Findings findings) {
    if (isStreamMissing(Streams.NODE)) {
      findings.add(
          missingStreamFinding(Finding.Kind.ROLLED_BACK, Streams.NODE, "every journal has it"));
    }
    if (isStreamMissing(Streams.GENESIS)
        && Streams.withoutAudit(source.streams()).stream()
            .filter(other -> !Streams.isEarlier(other))
            .anyMatch(other -> !other.equals(Streams.NODE) && !isStreamMissing(other))) {
      suggested.remove(Streams.GENESIS);
      findings.add(
          missingStreamFinding(
              Finding.Kind.ROLLED_BACK, Streams.GENESIS, "the node has run a chain"));
    }
    citing.values().forEach(record -> checkCauseExists(record, findings));
    suggested.forEach(
        (stream, by) -> {
          if (isStreamMissing(stream) && !citing.containsKey(stream)) {
            findings.add(
                missingStreamFinding(
                    Finding.Kind.UNKNOWN,
                    stream,
                    by + " normally comes with it; it was removed, or not written"));
          }
        });
  }

  private void checkCauseExists(JournalRecord record, Findings findings) {
    EventId cause = record.cause().orElseThrow();
    String cited = record.id() + " names " + cause + " as its cause";
    if (isStreamMissing(cause.stream())) {
      findings.add(missingStreamFinding(Finding.Kind.ROLLED_BACK, cause.stream(), cited));
    } else if (source.find(cause).isEmpty()) {
      // A running node's streams are read one after another.
      findings.addUnknown(
          cause,
          "the record is missing, but " + cited + "; it was removed, or written during the export");
    }
  }

  private boolean isStreamMissing(String stream) {
    return !source.streams().contains(stream) || source.readPage(stream, 1, 1).isEmpty();
  }

  private static Finding missingStreamFinding(Finding.Kind kind, String stream, String why) {
    return Finding.of(kind, new EventId(stream, 1), "the whole stream is missing, but " + why);
  }
}
