package org.alphadelta.journal.inspect.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalAnchorMismatch;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Detects a rolled-back or rewritten journal by comparing it with its {@link JournalAnchor}, the
 * newest record hashes that are kept outside the journal.
 */
public final class JournalAnchorFindings {
  private JournalAnchorFindings() {}

  /**
   * Compares a journal with the record hashes that were read earlier from {@code
   * signing/journal.anchor}, and returns the differences. If that file was missing or unreadable,
   * it returns that problem instead.
   */
  public interface Comparison {
    List<Finding> compareWith(RecordSource source);
  }

  /**
   * Reads the newest record hashes from {@code signing/journal.anchor}, for a later comparison with
   * the journal. If the node is running, call this before reading the journal. Otherwise the file
   * could name a record that was written after the journal was read.
   */
  public static Comparison readAnchorForComparison(HomeLayout home) {
    Finding problem;
    try {
      Optional<JournalAnchor> anchor = StoredJournalAnchor.read(home);
      if (anchor.isPresent()) {
        return source -> compare(anchor.get(), source);
      }
      problem =
          Finding.of(
              Finding.Kind.UNKNOWN,
              home.journalAnchor(),
              0,
              "the file is missing, so a rewritten journal cannot be detected");
    } catch (StoreDamage damage) {
      problem =
          Finding.of(
              Finding.Kind.DAMAGED,
              damage.file(),
              damage.offset(),
              "the file holds no valid anchor");
    } catch (DiskFailure failure) {
      problem = Finding.of(Finding.Kind.DAMAGED, failure.file(), 0, StoreDamage.of(failure).what());
    }
    List<Finding> findings = List.of(problem);
    return source -> findings;
  }

  private static List<Finding> compare(JournalAnchor anchor, RecordSource source) {
    List<Finding> findings = new ArrayList<>();
    for (HashChain known : anchor.newest()) {
      Optional<Hash> link = source.findRecordHash(new EventId(known.stream(), known.sequence()));
      long last = link.isPresent() ? known.sequence() : readLastSequence(source, known.stream());
      JournalAnchor.findMismatch(known, last, link)
          .map(JournalAnchorFindings::toFinding)
          .ifPresent(findings::add);
    }
    return findings;
  }

  private static long readLastSequence(RecordSource source, String stream) {
    long[] last = new long[1];
    source.read(
        stream,
        1,
        entry -> {
          last[0] = entry.sequence();
          return true;
        });
    return last[0];
  }

  private static Finding toFinding(JournalAnchorMismatch mismatch) {
    return switch (mismatch) {
      case JournalAnchorMismatch.RolledBack(String stream, long last, long anchored) ->
          Finding.of(Finding.Kind.ROLLED_BACK, new EventId(stream, anchored), mismatch.sentence());
      case JournalAnchorMismatch.Rewritten(
              String stream,
              long sequence,
              Hash found,
              Hash anchored) ->
          Finding.of(Finding.Kind.REWRITTEN, new EventId(stream, sequence), mismatch.sentence());
    };
  }
}
