package org.alphadelta.inspect.read;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.journal.EventId;
import org.alphadelta.store.leveldb.LevelFiles;

/**
 * One result of verifying a journal, with its event or its place in a file.
 *
 * @param what for people: a sentence without its place
 */
public record Finding(
    Kind kind, Optional<EventId> event, Optional<Path> file, long offset, String what) {
  /** What a finding means for the journal. */
  public enum Kind {
    /** A record that was changed, or that states something impossible. */
    WRONG("wrong", VerificationReport.Verdict.WRONG),

    /** A byte that differs from what was written, or a file that is missing. */
    DAMAGED("damaged", VerificationReport.Verdict.WRONG),

    /** The journal ends before the link in its anchor, or is not there. */
    ROLLED_BACK("rolled-back", VerificationReport.Verdict.WRONG),

    /** The journal has another link than its anchor. */
    REWRITTEN("rewritten", VerificationReport.Verdict.WRONG),

    /** The last write was cut off by a crash; its writer was never told that it is stored. */
    TORN("torn", VerificationReport.Verdict.OK),

    /** Links hold, but this build, or what is at hand, cannot judge the event. */
    UNKNOWN("unknown", VerificationReport.Verdict.UNKNOWN);

    private final String label;
    private final VerificationReport.Verdict verdict;

    Kind(String label, VerificationReport.Verdict verdict) {
      this.label = label;
      this.verdict = verdict;
    }

    public String label() {
      return label;
    }

    VerificationReport.Verdict verdict() {
      return verdict;
    }
  }

  public static Finding of(Kind kind, EventId event, String what) {
    return new Finding(kind, Optional.of(event), Optional.empty(), 0, what);
  }

  public static Finding of(Kind kind, Path file, long offset, String what) {
    return new Finding(kind, Optional.empty(), Optional.of(file), offset, what);
  }

  /** The end of a log that a crash left unfinished. */
  public static Finding of(LevelFiles.Torn torn) {
    return of(
        Kind.TORN,
        torn.file(),
        torn.offset(),
        "the last write was cut off, nothing that was stored is lost");
  }

  /** One line for people. */
  public String sentence() {
    String place =
        event
            .map(EventId::toString)
            .orElseGet(
                () -> file.map(f -> f.getFileName() + " at byte " + offset).orElse("journal"));
    return kind.label() + " " + place + ": " + what;
  }
}
