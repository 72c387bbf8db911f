package org.alphadelta.chaos.nodes;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoppedJournal;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Copies what one journal claims into the history, each record once. It reads files, since the
 * event stream of a process that dies lacks its last records. Only the loop's thread may call it.
 */
final class JournalClaims {
  private static final EventCodecs CODECS = NodeEvents.codecs();

  private final RunContext run;
  private final NodeHome node;
  private final Set<Hash> seen = new HashSet<>();

  JournalClaims(RunContext run, NodeHome node) {
    this.run = run;
    this.node = node;
  }

  /** Reads the home of a process that has just ended, before an operator can change it. */
  void recordClaimsFromHomeJournal() {
    recordNewClaims(readRecords(node.layout()));
  }

  private static List<JournalRecord> readRecords(HomeLayout home) {
    List<JournalRecord> all = new ArrayList<>();
    if (Files.exists(home.journal().resolve("CURRENT"))) {
      RecordSource source = StoppedJournal.of(home.journal()).source();
      source
          .streams()
          .forEach(
              stream ->
                  source
                      .readPage(stream, 1, Integer.MAX_VALUE)
                      .forEach(entry -> entry.asRecord().ifPresent(all::add)));
    }
    return all;
  }

  private void recordNewClaims(List<JournalRecord> records) {
    List<Claim> claims = new ArrayList<>();
    for (JournalRecord record : records) {
      if (seen.add(record.link()) && CODECS.decode(record) instanceof EventReading.Known known) {
        claims.addAll(toClaims(record, known));
      }
    }
    run.record(new Event.JournalRead(node.name(), claims));
  }

  private List<Claim> toClaims(JournalRecord record, EventReading.Known known) {
    String kind = EventCodecs.kindOf(record.manifest());
    long millis = run.loop().toRunMillis(CODECS.occurredMillis(record));
    return switch (known.event()) {
      case NodeEvent.NodeStarted e ->
          List.of(new Claim.Started(e.build(), e.version(), normalizeForReplay(e.lastEnd())));
      case NodeEvent.NodeStopped e ->
          List.of(new Claim.Stopped(e.exitCode(), normalizeForReplay(e.reason())));

      case NodeEvent.ConditionStarted e ->
          List.of(new Claim.ConditionStarted(millis, e.code(), normalizeForReplay(e.subject())));
      case NodeEvent.ConditionEnded e ->
          List.of(
              new Claim.ConditionEnded(
                  millis, e.code(), normalizeForReplay(e.subject()), e.lastedMillis().orElse(0L)));
      case HomeEvent.Restored e -> List.of(new Claim.Maintained(millis, kind));
      case HomeEvent.Recovered e -> List.of(new Claim.Maintained(millis, kind + " " + e.kind()));
      case HomeEvent.Moved e -> List.of(new Claim.Maintained(millis, kind + " " + e.kind()));
      case AdminEvent.AdminRequested e -> List.of(new Claim.Requested(millis, e.operation()));
      case DutyEvent e ->
          run.homes()
              .findChain(e.chain().genesis())
              .map(chain -> toClaims(kind, chain, e))
              .orElse(List.of());
      case FromBlock e ->
          List.of(new Claim.BlockTime(kind, e.place(), known.blockMillis().orElse(0L)));
      default -> List.of();
    };
  }

  private List<Claim> toClaims(String kind, ChainName chain, DutyEvent duty) {
    Hash alpha = run.homes().pair(chain.pair()).alpha();
    return List.of(
        new Claim.Missed(
            chain,
            duty.validator().firstKey(),
            duty.firstHeight(),
            duty.lastHeight(),
            duty.missed(),
            duty instanceof DutyEvent.HeightsMissed),
        new Claim.BlockTime(
            kind,
            new FromBlock.Place(chain.kind(), duty.firstHeight(), alpha),
            duty.firstBlockMillis()),
        new Claim.BlockTime(
            kind,
            new FromBlock.Place(chain.kind(), duty.lastHeight(), alpha),
            duty.lastBlockMillis()));
  }

  /** Long numbers, such as free bytes , may differ in a replay. */
  private String normalizeForReplay(String text) {
    return run.relativizePaths(text).replaceAll("\\b[0-9]{5,}\\b", "N");
  }
}
