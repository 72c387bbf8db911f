package org.alphadelta.node.root;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.signing.SigningFolder;

/**
 * The state that {@link NodeJournal} rebuilds from its events. It holds the newest event, and what
 * the journal has recorded about each signing state (a file that prevents double signing on one
 * chain).
 *
 * @param conditions the start of each condition whose end is not journaled, by its key
 * @param inherited the root of the accounts that each chain has inherited
 * @param missed the last height of each chain that is recorded as missed
 */
record NodeHistory(
    Optional<NodeEvent> last,
    HomeHistory home,
    SortedMap<String, Known> signStates,
    SortedMap<String, NodeEvent.ConditionStarted> conditions,
    Map<ChainId, Hash> inherited,
    Map<ChainId, Long> missed) {
  static final NodeHistory EMPTY =
      new NodeHistory(
          Optional.empty(),
          HomeHistory.EMPTY,
          new TreeMap<>(),
          new TreeMap<>(),
          Map.of(),
          Map.of());

  /**
   * What the journal has recorded about one signing state (the file that prevents double signing on
   * a chain).
   *
   * @param raised the height up to which the watermark was raised
   * @param lastHeight the last height at which the validator may sign, if it has left the chain
   */
  record Known(long raised, Optional<Long> lastHeight) {
    static final Known NEW = new Known(0, Optional.empty());
  }

  /**
   * Describes how the node's previous run ended: with an exit code and a reason, or without a
   * journaled stop. A journal that release 0.4.0 has taken out of a cluster may end with the loss
   * of the seat.
   *
   * @param since what has been done to the home since then
   */
  String describeLastStop(List<HomeEvent> since) {
    if (since.stream().anyMatch(HomeEvent.Restored.class::isInstance)) {
      return NodeEvent.NodeStarted.UNKNOWN + ", because the home was restored from a backup";
    } else if (since.stream().anyMatch(HomeEvent::mayHaveLostEvents)) {
      return NodeEvent.NodeStarted.UNKNOWN + ", because the journal may have lost events";
    }
    if (last.isEmpty()) {
      return "nothing is recorded";
    }
    if (last.get() instanceof NodeEvent.NodeStopped stopped) {
      return "exit code " + stopped.exitCode() + ", " + stopped.reason();
    }
    if (last.get() instanceof NodeEvent.SeatLost lost) {
      return "machine " + lost.machine() + " left the seat (" + lost.reason() + ")";
    }
    return NodeEvent.NodeStarted.NO_END;
  }

  NodeHistory withEvent(NodeEvent event) {
    SortedMap<String, Known> next = new TreeMap<>(signStates);
    SortedMap<String, NodeEvent.ConditionStarted> open = new TreeMap<>(conditions);
    Map<ChainId, Hash> roots = new HashMap<>(inherited);
    Map<ChainId, Long> heights = new HashMap<>(missed);
    switch (event) {
      case DutyEvent.HeightsMissed e -> heights.merge(e.chain(), e.lastHeight(), Math::max);
      case NodeEvent.SignStateCreated e -> next.put(signStateKey(e.chain(), e.key()), Known.NEW);
      case NodeEvent.SignStateRaised e ->
          next.merge(
              signStateKey(e.chain(), e.key()),
              new Known(e.height(), Optional.empty()),
              (known, raised) -> new Known(raised.raised(), known.lastHeight()));
      case NodeEvent.SignStateEnded e ->
          next.merge(
              signStateKey(e.chain(), e.key()),
              new Known(0, Optional.of(e.lastHeight())),
              (known, ended) -> new Known(known.raised(), ended.lastHeight()));
      case NodeEvent.ConditionStarted e -> open.put(e.key(), e);
      case NodeEvent.ConditionEnded e -> open.remove(e.key());
      case NodeEvent.AccountsInherited e -> roots.put(e.chain(), e.root());
      case NodeEvent.ConditionChanged e -> {}
      case NodeEvent.JournalBegan e -> {}
      case NodeEvent.NodeStarted e -> {}
      case NodeEvent.NodeStopped e -> {}
      case NodeEvent.SeatTaken e -> {}
      case NodeEvent.SeatLost e -> {}
      case NodeEvent.Informational e -> {}
    }
    return new NodeHistory(
        event instanceof NodeEvent.Informational ? last : Optional.of(event),
        home.withEvent(event),
        next,
        open,
        roots,
        heights);
  }

  boolean hasRecorded(NodeEvent.AccountsInherited event) {
    return event.root().equals(inherited.get(event.chain()));
  }

  /** Returns an end for each condition that still lasted when the previous run ended. */
  List<NodeEvent.ConditionEnded> endEventsForOpenConditions() {
    return conditions.values().stream()
        .map(open -> new NodeEvent.ConditionEnded(open.code(), open.subject(), Optional.empty()))
        .toList();
  }

  /**
   * Compares the signing state files with the journal. Returns an event for each change that is not
   * journaled yet: a new file, a raised minimum signing height, or a final height after which the
   * key may not sign. Individual signatures are never journaled.
   */
  List<NodeEvent> unjournaledSignStateEvents(List<SigningFolder.Entry> entries) {
    List<NodeEvent> changes = new ArrayList<>();
    for (SigningFolder.Entry entry : entries) {
      if (entry instanceof SigningFolder.State(var path, SignRecord record)) {
        Optional<Known> known =
            Optional.ofNullable(signStates.get(signStateKey(record.chain(), record.validator())));
        if (known.isEmpty()) {
          changes.add(new NodeEvent.SignStateCreated(record.chain(), record.validator()));
        }
        changes.addAll(unjournaledSignStateEvents(record, known.orElse(Known.NEW)));
      }
    }
    return changes;
  }

  private static List<NodeEvent> unjournaledSignStateEvents(SignRecord record, Known known) {
    List<NodeEvent> changes = new ArrayList<>();
    long height = record.watermark().height();
    if (record.isWatermarkRaisedByOperator() && height > known.raised()) {
      changes.add(new NodeEvent.SignStateRaised(record.chain(), record.validator(), height));
    }
    record
        .lastHeight()
        .filter(mark -> !known.lastHeight().equals(Optional.of(mark)))
        .ifPresent(
            mark ->
                changes.add(
                    new NodeEvent.SignStateEnded(record.chain(), record.validator(), mark)));
    return changes;
  }

  /**
   * Returns whether the journal records another validator's signing state for a chain. A decision
   * of 0.4.0 names no validator, so this is the only sign that it is not this validator's.
   */
  boolean hasSigningStateOfOther(Hash genesis, ValidatorKeys own) {
    return signStates.keySet().stream()
        .filter(state -> state.startsWith(genesis + " "))
        .anyMatch(
            state ->
                own.all().stream().noneMatch(key -> state.endsWith(" " + key.publicKey().hex())));
  }

  private static String signStateKey(ChainId chain, ValidatorId key) {
    return chain.genesis() + " " + key;
  }
}
