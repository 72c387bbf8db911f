package org.alphadelta.chaos.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.Hash;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.Block;

/** The course of a run, without its messages: blocks, rules, outages, transfers and the upgrade. */
final class RunTimeline implements Consumer<Entry> {
  /** A stretch of the run. One that has not ended lasts until {@link Long#MAX_VALUE}. */
  record Period(String of, long fromMillis, long untilMillis, String label) {}

  /** A block as one node stored it. {@code round} is the round that decided it. */
  record Stored(long millis, String node, ChainName chain, long height, int round, Hash block) {}

  /** A client's transfer. Without an answer, {@code answeredMillis} is empty. */
  record Transfer(long sentMillis, OptionalLong answeredMillis, boolean isFinal) {}

  record Step(long millis, String node, UpgradeStep step) {}

  /** Something that a reader would mention, in a sentence that follows the node's name. */
  record Note(long millis, String node, String text) {}

  private static final int FIRING_MILLIS = 100;

  final List<Stored> blocks = new ArrayList<>();
  final List<Period> rules = new ArrayList<>();
  final List<Period> operations = new ArrayList<>();
  final List<Period> outages = new ArrayList<>();
  final List<Step> steps = new ArrayList<>();
  final List<Note> notes = new ArrayList<>();
  final Map<Long, Transfer> transfers = new LinkedHashMap<>();

  /** The times at which each rule acted, to a tenth of a second. */
  final Map<String, Set<Long>> firings = new HashMap<>();

  Mode mode = Mode.ENGINE;
  Roster roster = new Roster(List.of());
  OptionalLong calmMillis = OptionalLong.empty();
  long endMillis;

  private final Set<List<String>> noted = new HashSet<>();
  private final Map<Long, Long> firstEntryOfMillis = new TreeMap<>();

  @Override
  public void accept(Entry entry) {
    long now = entry.millis();
    endMillis = Math.max(endMillis, now);
    firstEntryOfMillis.putIfAbsent(now, entry.index());
    switch (entry.event()) {
      case Event.RunStarted e -> {
        mode = e.mode();
        roster = e.roster();
      }
      case Event.BlockStored e -> {
        Block block = e.block().block();
        int round = e.block().certificate().map(CommitCertificate::round).orElse(0);
        blocks.add(new Stored(now, e.node(), e.chain(), block.height(), round, block.hash()));
      }
      case Event.KeyAdded e -> roster = roster.afterEvent(e);
      case Event.OperationStarted e -> operations.add(new Period("", now, Long.MAX_VALUE, ""));
      case Event.OperationEnded e -> closePeriods(operations, "", now);
      case Event.ChangeScheduled e ->
          addNoteOnce(
              now,
              Words.formatChain(e.chain()),
              "schedules a new committee for height " + e.effectiveHeight(),
              "");
      case Event.RuleStarted e -> rules.add(new Period(e.rule(), now, Long.MAX_VALUE, ""));
      case Event.RuleEnded e -> closePeriods(rules, e.rule(), now);
      case Event.RuleFired e ->
          firings
              .computeIfAbsent(e.rule(), rule -> new LinkedHashSet<>())
              .add(now - now % FIRING_MILLIS);
      case Event.CalmStarted e -> calmMillis = OptionalLong.of(now);
      case Event.NodeStopped e -> onNodeStopped(now, e);
      case Event.NodeStarted e -> {
        if (closePeriods(outages, e.node(), now) || !blocks.isEmpty()) {
          notes.add(new Note(now, e.node(), "starts"));
        }
      }
      case Event.ClientRequested e ->
          transfers.put(e.id(), new Transfer(now, OptionalLong.empty(), false));
      case Event.ClientAnswered e ->
          transfers.computeIfPresent(
              e.id(),
              (id, sent) ->
                  new Transfer(sent.sentMillis(), OptionalLong.of(now), e.finalAt().isPresent()));
      case Event.UpgradeStepReached e -> steps.add(new Step(now, e.node(), e.step()));
      case Event.EvidenceRecorded e ->
          addNoteOnce(
              now,
              e.node(),
              "records its first evidence against " + roster.nameOf(e.evidence().offender()),
              "");
      case Event.PeerDisconnected e ->
          addNoteOnce(
              now, e.node(), "disconnects " + e.peer() + " for the first time", ": " + e.reason());
      case Event.SnapshotInstalled e ->
          addNoteOnce(
              now,
              e.node(),
              "installs a snapshot of " + Words.formatChain(e.chain()) + " at height " + e.height(),
              "");
      case Event.ChainLeft e ->
          addNoteOnce(
              now,
              e.node(),
              "leaves " + Words.formatChain(e.chain()) + " after height " + e.lastHeight(),
              "");
      case Event.GenesisAccepted e ->
          addNoteOnce(
              now, e.node(), "accepts the genesis of generation " + e.pair().generation(), "");
      case Event.ProposalDecided e ->
          addNoteOnce(
              now,
              e.node(),
              "finds proposal " + e.proposal().brief() + (e.approved() ? " approved" : " rejected"),
              "");
      case Event.NodeRebuilt e -> notes.add(new Note(now, e.node(), "loses files, and is rebuilt"));
      case Event.DiskDamaged e ->
          notes.add(new Note(now, e.node(), "has its disk damaged or rolled back"));
      case Event.WritesLost e -> {}

      case Event.GenesisCreated e -> {}
      case Event.NodePlaced e -> {}

      case Event.StateShared e -> {}
      case Event.SignatureAnswered e -> {}
      case Event.StateAnswered e -> {}
      case Event.ClusterReported e -> {}
      case Event.VerdictReported e -> {}
      case Event.LivenessFailed e -> {}
      case Event.MessageSent e -> {}
      case Event.MessageDelivered e -> {}
      case Event.MessageLost e -> {}
      case Event.ChainOpened e -> {}
      case Event.BlockShown e -> {}
      case Event.SignerSigned e -> {}
      case Event.SignerMisused e -> {}
      case Event.HealthReported e -> {}
      case Event.Inspected e -> {}
      case Event.SetUpFailed e -> {}
      case Event.StartTimedOut e -> {}
      case Event.ThreadFailed e -> {}
      case Event.ArchiveExited e -> {}
      case Event.TallyServed e -> {}
      case Event.LinksListed e -> {}
      case Event.VoteTyped e -> {}
      case Event.FilesVerified e -> {}
      case Event.OutputSought e -> {}
      case Event.MalformedAnswered e -> {}
      case Event.DefenceTested e -> {}
      case Event.Overloaded e -> {}
      case Event.NodeThawed e -> {}
      case Event.TrafficCounted e -> {}
      case Event.ClientInformed e -> {}
      case Event.BalanceServed e -> {}
      case Event.SupplyServed e -> {}
      case Event.PaymentStarted e -> {}
      case Event.PaymentRepeated e -> {}
      case Event.OrderAccepted e -> {}
      case Event.PaymentEnded e -> {}
      case Event.DepositCredited e -> {}
      case Event.FeedRefused e -> {}
      case Event.FeedSkipped e -> {}
      case Event.LedgerReconciled e -> {}
      case Event.JournalRead e -> {}
      case Event.CommandEnded e -> {}
      case Event.ShutdownStarted e -> {}
      case Event.Interrupted e -> {}
      case Event.RunEnded e -> {}
      case Event.LineAltered e -> {}
      case Event.LineUnreadable e -> {}
    }
  }

  private void onNodeStopped(long now, Event.NodeStopped stop) {
    if (stop.cause() != Event.StopCause.PLANNED
        || (!operations.isEmpty() && operations.getLast().untilMillis() > now)) {
      String text = Words.describeStop(stop.cause());
      boolean explains =
          stop.cause() == Event.StopCause.CRASHED || stop.cause() == Event.StopCause.DISK_FAULT;
      outages.add(new Period(stop.node(), now, Long.MAX_VALUE, text));
      notes.add(new Note(now, stop.node(), explains ? text + ": " + stop.detail() : text));
    }
  }

  private void addNoteOnce(long now, String node, String text, String detail) {
    if (noted.add(List.of(node, text))) {
      notes.add(new Note(now, node, text + detail));
    }
  }

  /** Ends the open periods of a rule or node, and returns whether there were any. */
  private static boolean closePeriods(List<Period> periods, String of, long now) {
    Predicate<Period> open =
        period -> period.of().equals(of) && period.untilMillis() == Long.MAX_VALUE;
    boolean any = periods.stream().anyMatch(open);
    periods.replaceAll(
        period ->
            open.test(period) ? new Period(of, period.fromMillis(), now, period.label()) : period);
    return any;
  }

  /** Returns the time of the history entry with this index. */
  long millisOf(long entry) {
    return firstEntryOfMillis.entrySet().stream()
        .filter(first -> first.getValue() <= entry)
        .mapToLong(Map.Entry::getKey)
        .max()
        .orElse(0);
  }

  List<String> nodes() {
    return roster.nodes().stream().map(Roster.Node::name).toList();
  }

  /** Returns the chains on which a block was stored. */
  List<ChainName> chains() {
    return blocks.stream().map(Stored::chain).distinct().sorted().toList();
  }

  List<Stored> blocks(String node, ChainName chain) {
    return blocks.stream()
        .filter(block -> block.chain() == chain && block.node().equals(node))
        .toList();
  }

  long height(ChainName chain) {
    return blocks.stream()
        .filter(block -> block.chain() == chain)
        .mapToLong(Stored::height)
        .max()
        .orElse(0);
  }
}
