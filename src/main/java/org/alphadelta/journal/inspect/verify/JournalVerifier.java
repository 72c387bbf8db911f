package org.alphadelta.journal.inspect.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Verifies a journal: its sequence numbers, hash chains, event encodings and event order. Given a
 * home, it also compares the journal with the home's other files. It repairs nothing.
 *
 * <p>The hash chains alone prove little, because a forger can recompute them. Signatures and data
 * outside the journal provide the stronger evidence.
 */
public final class JournalVerifier {
  private final EventCodecs codecs;
  private final SignatureVerifier verifier;
  private final List<Supplier<SemanticCheck>> more;

  /**
   * Creates a verifier with the standard checks.
   *
   * @param more additional checks for events that only this build has
   */
  public JournalVerifier(
      EventCodecs codecs, SignatureVerifier verifier, List<Supplier<SemanticCheck>> more) {
    this.codecs = codecs;
    this.verifier = verifier;
    this.more = List.copyOf(more);
  }

  public EventCodecs codecs() {
    return codecs;
  }

  /**
   * Verifies the journal's records alone, without comparing them with the other files in the node's
   * home directory.
   */
  public VerificationReport verify(RecordSource source) {
    return verify(source, List.of());
  }

  /**
   * Like {@link #verify(RecordSource)}, and also reports {@code before}, the problems that the
   * caller has already found.
   */
  public VerificationReport verify(RecordSource source, List<Finding> before) {
    Verification records = new Verification(before, false);
    records.verifyStreams(source, false);
    return records.verifyEarlierAndReport(source);
  }

  /** Verifies the journal and compares it with the other files of its home. */
  public VerificationReport verify(
      RecordSource source, List<Finding> before, HomeLayout home, Optional<Pins> pins) {
    Verification all = new Verification(before, true);
    HomeComparison comparison = new HomeComparison(home, pins, verifier, all.governance);
    all.checks.add(comparison);
    all.verifyStreams(source, false);
    comparison.compareWithHome(all.checks, all.findings);
    if (!all.hasUncheckedEvents) {
      all.compareChainPointerWithJournal(home);
    }
    return all.verifyEarlierAndReport(source);
  }

  /**
   * Returns the chain pairs that the node may be running according to the journal, for comparison
   * with the file {@code chains/current}. The result has every pair in {@code upgraded}, which the
   * node started in its own upgrades. It also has each pair in {@code accepted} (the node fetched
   * or imported its genesis) that is newer than all of those.
   */
  private static Set<GenesisPairId> keepUpgradedAndNewerPairs(
      Set<GenesisPairId> accepted, Set<GenesisPairId> upgraded) {
    return Stream.concat(
            upgraded.stream(),
            accepted.stream().filter(pair -> upgraded.stream().allMatch(pair::isLaterThan)))
        .collect(Collectors.toSet());
  }

  /**
   * One run of the verifier. It reads every stream of the journal once and collects the problems
   * that it finds.
   */
  private final class Verification {
    private final Findings findings = new Findings();
    private final RecordedGovernance governance;
    private final List<SemanticCheck> checks = new ArrayList<>();
    private long events;

    /** Whether an event that no check has understood may have moved the home to other chains. */
    private boolean hasUncheckedEvents;

    private Verification(List<Finding> before, boolean hasHome) {
      before.forEach(findings::add);
      governance = new RecordedGovernance(hasHome);
      checks.add(new GovernorCheck(governance));
      checks.add(new RatifierCheck(governance, hasHome));
      checks.add(new ChangeCheck());
      checks.add(new NodeCheck());
      checks.add(new GenesisCheck(verifier));
      checks.add(new EvidenceCheck(verifier));
      more.forEach(check -> checks.add(check.get()));
    }

    private void verifyStreams(RecordSource source, boolean areEarlier) {
      for (String stream : source.streams()) {
        if (Streams.isEarlier(stream) == areEarlier) {
          new StreamWalk(stream).verifyStream(source);
        }
      }
      checks.forEach(check -> check.checkAfterLastEvent(findings));
    }

    /** The node began anew after its handover, so the earlier events get checks of their own. */
    private VerificationReport verifyEarlierAndReport(RecordSource source) {
      if (JournalHistory.hasEarlier(source)) {
        Verification earlier = new Verification(EarlierEnds.compare(source), false);
        earlier.verifyStreams(source, true);
        earlier.findings.all().forEach(findings::add);
        events += earlier.events;
      }
      return new VerificationReport(source.streams().size(), events, findings.all());
    }

    private void compareChainPointerWithJournal(HomeLayout home) {

      Set<GenesisPairId> running =
          checks.stream()
              .map(SemanticCheck::possiblyRunningPairs)
              .filter(pairs -> !pairs.isEmpty())
              .reduce(Set.of(), JournalVerifier::keepUpgradedAndNewerPairs);
      try {
        new ChainPointer(new ReadOnlyDisk(), home)
            .read()
            .filter(pair -> !running.contains(pair))
            .ifPresent(
                pair ->
                    findings.add(
                        Finding.of(
                            Finding.Kind.WRONG,
                            home.currentPairFile(),
                            0,
                            "the file points to "
                                + pair
                                + ", but the journal says that this home runs one of "
                                + running)));
      } catch (StoreDamage | DiskFailure damage) {
        // FileCheck reports this damage.
      }
    }

    /** Verifies one stream from its first entry to its last. */
    private final class StreamWalk {
      private final String stream;
      private final String manifestPrefix;
      private long sequence;
      private Hash link = JournalRecord.NOTHING_BEFORE;

      private StreamWalk(String stream) {
        this.stream = stream;
        this.manifestPrefix = Streams.storedName(stream).split("-", 2)[0] + ".";
      }

      private void verifyStream(RecordSource source) {
        source.read(stream, 1, this::checkEntry);
        OptionalLong remembered = source.storedSequenceCounter(stream);
        if (remembered.isPresent() && remembered.getAsLong() != sequence) {
          reportWrong(
              remembered.getAsLong(),
              "the stored counter says that the stream has "
                  + remembered.getAsLong()
                  + " records, but it ends at "
                  + sequence);
        }
      }

      private boolean checkEntry(StoredEntry entry) {
        events++;

        if (entry.sequence() != sequence + 1) {
          reportWrong(
              entry.sequence(),
              "found sequence number " + entry.sequence() + ", expected " + (sequence + 1));
        }
        sequence = entry.sequence();
        switch (entry) {
          case StoredEntry.Unreadable unreadable -> reportWrong(sequence, unreadable.why());
          case StoredEntry.Recorded recorded -> checkRecord(recorded.record());
        }
        return true;
      }

      private void checkRecord(JournalRecord record) {
        if (!record.stream().equals(stream) || record.sequence() != sequence) {
          reportWrong(
              sequence,
              "this position holds the record " + record.stream() + " " + record.sequence());
        }
        if (!record.previous().equals(link)) {
          reportWrong(sequence, "found previous link " + record.previous() + ", expected " + link);
        }
        if (!record.link().equals(record.expectedLink())) {
          reportWrong(
              sequence, "found link " + record.link() + ", expected " + record.expectedLink());
        }
        if (record
            .cause()
            .filter(id -> Streams.isEarlier(id.stream()) != Streams.isEarlier(stream))
            .isPresent()) {
          reportWrong(sequence, "the cause lies on the other side of the handover");
        }
        link = record.link();
        EventReading reading = codecs.decode(record);
        if (reading instanceof EventReading.Known known
            && known.event() instanceof HomeEvent home
            && home.mayHaveLostEvents()) {
          findings.addUnchecked(new EventId(stream, sequence), known.sentence());
        }
        switch (reading) {
          case EventReading.Unknown unknown -> {
            hasUncheckedEvents |= !EventCodecs.isInformational(record);
            findings.add(
                Finding.of(
                    EventCodecs.isInformational(record)
                        ? Finding.Kind.UNCHECKED
                        : Finding.Kind.UNKNOWN,
                    new EventId(stream, sequence),
                    "this build has no codec for " + unknown.manifest()));
          }
          case EventReading.Malformed malformed ->
              reportWrong(sequence, malformed.manifest() + " is malformed: " + malformed.why());
          case EventReading.Known known -> {
            boolean belongs =
                Streams.isAudit(stream)
                    ? known.event() instanceof AdminEvent
                    : record.manifest().startsWith(manifestPrefix);
            if (!belongs) {
              reportWrong(
                  sequence,
                  "the event " + record.manifest() + " does not belong in stream " + stream);
            }
            Consumer<String> wrong = what -> reportWrong(sequence, what);
            for (SemanticCheck check : checks) {
              check.checkEvent(record, known.event(), wrong);
            }
            governance.onEvent(record, known.event());
            if (known.event() instanceof ChainSwapEvent
                && checks.stream().noneMatch(SemanticCheck::checksUpgradeSteps)) {
              hasUncheckedEvents = true;
              findings.addUnchecked(
                  new EventId(stream, 1),
                  "only the network-upgrades build checks the order and the certificates of these steps");
            }
            if (known.event() instanceof FromBlock from && known.blockMillis().isPresent()) {
              checks.forEach(
                  check -> check.onBlockTime(record.id(), from.place(), known.blockMillis().get()));
            }
          }
        }
      }

      private void reportWrong(long at, String what) {
        findings.addWrong(new EventId(stream, at), what);
      }
    }
  }
}
