package org.alphadelta.journal.inspect.explain;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Horizon;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.OwnVotes;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/** The {@link UpgradeRecord}s of all proposals in a journal. */
public final class UpgradeRecords {
  /** Validators can propose at will, so only the newest proposals that have failed are kept. */
  private static final int MAX_FAILURES = 200;

  private final SequencedMap<Hash, UpgradeRecord> records = new LinkedHashMap<>();
  private final Deque<Hash> failures = new ArrayDeque<>();
  private final OwnVotes own = new OwnVotes();
  private final boolean replacesRetired;
  private long unreadable;

  private UpgradeRecords(boolean replacesRetired) {
    this.replacesRetired = replacesRetired;
  }

  public static UpgradeRecords read(RecordSource source, EventCodecs codecs) {
    UpgradeRecords all = new UpgradeRecords(JournalHistory.replacesRetired(source));
    Timeline.skippingPast(source, Streams.withoutAudit(source.streams()), Horizon.atTheEnd())
        .forEachRemaining(item -> all.add(item, codecs));
    return all;
  }

  /** Returns whether the events of a stream can change a record. */
  public static boolean dependsOn(String stream) {
    return List.of(Streams.GOVERNOR, Streams.RATIFIER, Streams.SUCCESSION, Streams.GENESIS)
        .contains(Streams.storedName(stream));
  }

  private void add(Timeline.Item item, EventCodecs codecs) {
    if (!(item.asRecord().map(codecs::decode).orElse(null) instanceof EventReading.Known known)) {
      unreadable += dependsOn(item.at().stream()) ? 1 : 0;
      return;
    }
    JournalRecord record = item.asRecord().orElseThrow();
    own.onEvent(record, known.event());
    if (known.event() instanceof GenesisEvent.GenesisAccepted accepted) {
      records.values().forEach(one -> one.onGenesisAccepted(record.id(), accepted.pair()));
    }
    record
        .correlation()
        .filter(Correlation::isAboutAProposal)
        .map(of -> records.computeIfAbsent(of.id(), id -> new UpgradeRecord(id, own)))
        .ifPresent(one -> one.add(record, known, codecs));
    if (known.event() instanceof RatifierEvent.ProposalClosed closed) {
      failures.add(closed.proposal());
      if (failures.size() > MAX_FAILURES) {
        records.remove(failures.remove());
      }
    }
  }

  /** See {@link JournalHistory#replacesRetired}. */
  public boolean replacesRetired() {
    return replacesRetired;
  }

  /** Returns the number of places at which events of upgrades may be lost. */
  public long countUnreadable() {
    return unreadable;
  }

  /**
   * Returns the records, newest first.
   *
   * @param certificates those that the node has, oldest first. They add the upgrades from before
   *     this journal.
   */
  public List<UpgradeRecord> newestFirst(List<UpgradeCertificate> certificates) {
    SequencedMap<Hash, UpgradeRecord> all = new LinkedHashMap<>(records);
    for (UpgradeCertificate one : certificates.reversed()) {
      UpgradeRecord known = all.get(one.proposal());
      if (known == null) {
        all.putFirst(one.proposal(), new UpgradeRecord(one.proposal(), own).provenBy(one));
      } else {
        all.put(one.proposal(), known.provenBy(one));
      }
    }
    return all.values().stream().filter(one -> one.terms().isPresent()).toList().reversed();
  }
}
