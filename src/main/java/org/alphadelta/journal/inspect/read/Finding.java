package org.alphadelta.journal.inspect.read;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Labeled;
import org.alphadelta.journal.EventId;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelFiles;

/**
 * One problem found while verifying a journal, located by an event or by a file and byte offset.
 *
 * @param what the description for users, without the location
 */
public record Finding(
    Kind kind, Optional<EventId> event, Optional<Path> file, long offset, String what) {
  private static final Pattern CHAIN_FILE = Pattern.compile("chains/[^/]+/(alpha|delta)/.*");

  /**
   * The category of a problem found in a journal. Each category implies an overall result of the
   * verification: ok, unknown or wrong.
   */
  public enum Kind implements Labeled {
    /** A journal record was altered, or its event cannot be true. */
    WRONG(VerificationReport.Verdict.WRONG),

    /** A file is missing, or its bytes differ from those that were written. */
    DAMAGED(VerificationReport.Verdict.WRONG),

    /**
     * The journal is missing or has lost records. It ends before a record that is known to have
     * existed, from {@code signing/journal.anchor} or from a checkpoint.
     */
    ROLLED_BACK(VerificationReport.Verdict.WRONG),

    /**
     * The journal was altered. A record's hash differs from what was saved earlier, in {@code
     * signing/journal.anchor} or in a checkpoint.
     */
    REWRITTEN(VerificationReport.Verdict.WRONG),

    /** A crash interrupted the last write. The write was never acknowledged, so no data is lost. */
    TORN(VerificationReport.Verdict.OK),

    /**
     * A sound home cannot confirm the event, because the node never had the data or has deleted it
     * on purpose.
     */
    UNCHECKED(VerificationReport.Verdict.OK),
    /** The record hashes are valid, but this build cannot read the event or a check cannot run. */
    UNKNOWN(VerificationReport.Verdict.UNKNOWN);

    private final VerificationReport.Verdict verdict;

    Kind(VerificationReport.Verdict verdict) {

      this.verdict = verdict;
    }

    public VerificationReport.Verdict verdict() {
      return verdict;
    }
  }

  public static Finding of(Kind kind, EventId event, String what) {
    return new Finding(kind, Optional.of(event), Optional.empty(), 0, what);
  }

  public static Finding of(Kind kind, Path file, long offset, String what) {
    return new Finding(kind, Optional.empty(), Optional.of(file), offset, what);
  }

  /** Returns a finding about the journal as a whole. */
  public static Finding of(Kind kind, String what) {
    return new Finding(kind, Optional.empty(), Optional.empty(), 0, what);
  }

  static Finding of(Kind kind, LevelFiles.Damage damage) {
    return of(kind, damage.file(), damage.offset(), damage.what());
  }

  public static Finding of(StoreDamage damage) {
    return of(Kind.DAMAGED, damage.file(), damage.offset(), damage.what());
  }

  /** Returns a {@link Finding} that reports a LevelDB that another program may be changing. */
  public static Finding ofOpenDatabase(Path directory) {
    return of(
        Kind.UNKNOWN,
        directory,
        0,
        "another program has this database open and may change it; close that program");
  }

  /** Returns a {@link Finding} that reports a write that a crash left incomplete. */
  public static Finding of(LevelFiles.Torn torn) {
    return of(
        Kind.TORN,
        torn.file(),
        torn.offset(),
        "the last write was interrupted; no acknowledged data is lost");
  }

  /** Describes this journal problem in one line for users. */
  public String sentence() {
    String place =
        event
            .map(EventId::toString)
            .orElseGet(() -> file.map(f -> shorten(f) + " at byte " + offset).orElse("journal"));
    return kind.label() + " " + place + ": " + what;
  }

  /** Leaves out the folders, except for a chain's files, whose names all chains share. */
  private static String shorten(Path file) {
    Matcher ofChain = CHAIN_FILE.matcher(file.toString());
    return ofChain.find() ? ofChain.group() : String.valueOf(file.getFileName());
  }
}
