package org.alphadelta.journal.inspect.explain;

import com.google.common.collect.Maps;
import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.DutyEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.explain.Observation.Role;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;

/**
 * What one journal says about its node over time: observations, missed heights, and the periods
 * that it cannot know about. {@link IncidentJoiner} puts these side by side.
 */
public final class ObservedJournal {
  /**
   * The conditions that can keep a validator from voting. Others are effects, or do no harm yet.
   */
  private static final Set<ConditionCode> OBSTACLES =
      EnumSet.of(
          ConditionCode.NODE_PAUSED,
          ConditionCode.NODE_SUSPENDED,
          ConditionCode.NODE_STUCK,
          ConditionCode.DISK_SLOW,
          ConditionCode.ACTOR_SLOW,
          ConditionCode.CLOCK_WRONG,
          ConditionCode.ETCD_FORGED,
          ConditionCode.ETCD_ROLLED_BACK,
          ConditionCode.ETCD_AWAY,
          ConditionCode.SIGNER_AWAY,
          ConditionCode.SIGNER_REFUSES,
          ConditionCode.NOT_SIGNING,
          ConditionCode.CHAIN_BARRED,
          ConditionCode.KEY_STOLEN,
          ConditionCode.QUORUM_UNHEARD,
          ConditionCode.NO_COMMITTEE_PEERS,
          ConditionCode.TOO_FEW_PEERS,
          ConditionCode.OTHER_NETWORK,
          ConditionCode.SENTRY_DOWN,
          ConditionCode.LINK_SLOW,
          ConditionCode.BLOCKS_PRUNED,
          ConditionCode.HISTORIES_DIFFER,
          ConditionCode.OTHER_GOVERNORS,
          ConditionCode.GENESIS_MISSING,
          ConditionCode.JOIN_INCOMPLETE,
          ConditionCode.INHERITANCE_AWAITED,
          ConditionCode.SWAP_BLOCKED,
          ConditionCode.LEFT_BEHIND);

  /** These last for a day or more, and would stand beside every gap. */
  private static final Set<ConditionCode> LONG_LASTING =
      EnumSet.of(
          ConditionCode.VOTE_NEEDED,
          ConditionCode.PROPOSAL_OPEN,
          ConditionCode.UPGRADE_SCHEDULED,
          ConditionCode.STAYING_BEHIND,
          ConditionCode.CHANGE_VOTE_NEEDED,
          ConditionCode.CHANGE_PENDING);

  /** Missed heights of the journal's own validator, or an absence of another. */
  record Stretch(DutyEvent event, TimeSpan span, EventId id, Hash link) {
    Address validator() {
      return new Address(event.chain().network(), event.validator().firstKey());
    }
  }

  /** A readable event, with the time that every view gives it. */
  private record Entry(EventId id, JournalRecord record, String sentence, long millis) {}

  final List<Observation> observations = new ArrayList<>();
  final List<Stretch> stretches = new ArrayList<>();
  final List<Incident> unrecorded = new ArrayList<>();

  private final String origin;
  private final EventCodecs codecs;
  private final boolean knowsMisses;

  /** When the validator got its signing state for each Alpha chain. */
  private final Map<ChainId, Long> joinedMillis = new LinkedHashMap<>();

  private Optional<Address> validator = Optional.empty();
  private long beginsMillis;
  private long endsMillis;

  private ObservedJournal(String origin, EventCodecs codecs, boolean knowsMisses) {
    this.origin = origin;
    this.codecs = codecs;
    this.knowsMisses = knowsMisses;
  }

  /**
   * Reads the stream {@code node}, and the steps of upgrades.
   *
   * @param origin the journal's name among several, or else empty
   * @param maxEvents how many of the newest events of each stream are read
   */
  public static ObservedJournal read(
      String origin, RecordSource source, EventCodecs codecs, long maxEvents) {
    List<String> streams = source.streams();
    ObservedJournal journal = new ObservedJournal(origin, codecs, streams.contains(Streams.NODE));
    if (journal.knowsMisses) {
      journal.new NodeStream().read(source, maxEvents);
    } else {
      journal.unrecorded.add(
          Incident.ofUnrecordedPeriod(
              origin,
              new TimeSpan(journal.beginsMillis, TimeSpan.OPEN),
              "the stream 'node' could not be read.",
              List.of()));
    }
    if (streams.contains(Streams.SUCCESSION)) {
      journal.addUpgradeObservations(source, maxEvents);
    }
    return journal;
  }

  public String origin() {
    return origin;
  }

  /** Returns the journal's own validator by its first key, if an event names it. */
  public Optional<Address> validator() {
    return validator;
  }

  /** Returns false if the stream that records missed heights could not be read. */
  public boolean hasMissedHeightsStream() {
    return knowsMisses;
  }

  /** Returns the time of the oldest event that was read, or 0. */
  long beginsMillis() {
    return beginsMillis;
  }

  /** Returns when the node made the last record that was read, or 0. */
  long endsMillis() {
    return endsMillis;
  }

  /**
   * Returns false if, at that time, this node ran chains that {@code other} had never joined. The
   * reverse proves nothing, because new chains may wait for a validator that is late.
   */
  boolean canCauseStallOf(ObservedJournal other, long millis) {
    List<ChainId> own = listChainsJoinedBy(millis);
    List<ChainId> others = other.listChainsJoinedBy(millis);
    return own.isEmpty()
        || others.isEmpty()
        || others.contains(Collections.max(own, ChainId.BY_SUCCESSION));
  }

  private List<ChainId> listChainsJoinedBy(long millis) {
    return List.copyOf(Maps.filterValues(joinedMillis, joined -> joined <= millis).keySet());
  }

  private static long countEventsToSkip(RecordSource source, String stream, long maxEvents) {
    return maxEvents == Long.MAX_VALUE
        ? 0
        : Math.max(0, source.readLastSequence(stream) - maxEvents);
  }

  /** Goes by the events' names, because the mainnet build lacks their classes. */
  private void addUpgradeObservations(RecordSource source, long maxEvents) {
    Optional<Observation> open = Optional.empty();
    Map<String, Long> start =
        Map.of(Streams.SUCCESSION, countEventsToSkip(source, Streams.SUCCESSION, maxEvents));
    for (var records = Timeline.forwardFrom(source, start, Map.of()).records().iterator();
        records.hasNext(); ) {
      JournalRecord record = records.next();
      String kind = EventCodecs.kindOf(record.manifest());
      long millis = codecs.occurredMillis(record);
      if (kind.equals("activated")) {
        open =
            Optional.of(
                new Observation(
                    origin,
                    "upgrade",
                    Role.OBSTACLE,
                    new TimeSpan(millis, TimeSpan.OPEN),
                    millis,
                    "The validator was switching to new chains.",
                    List.of(record.id()),
                    record.link()));
      } else if (open.isPresent() && (kind.equals("completed") || kind.equals("handed-over"))) {
        // A late validator completes the upgrade long after the block that dates this event.
        observations.add(open.get().endingAt(record.timeMillis(), "", record.id()));
        open = Optional.empty();
      }
    }
    open.ifPresent(observations::add);
  }

  private static Role classify(ConditionCode code) {
    if (OBSTACLES.contains(code)) {
      return code == ConditionCode.ACTOR_SLOW ? Role.OBSTACLE : Role.FAULT;
    }
    return code == ConditionCode.CLOCK_JUMPED ? Role.NOTABLE : Role.CONTEXT;
  }

  /** Reads the stream {@code node}. */
  private final class NodeStream {
    private final Map<String, Observation> conditions = new LinkedHashMap<>();
    private Optional<Observation> stop = Optional.empty();
    private Optional<Story.Sentence> unread = Optional.empty();

    /** The last record, apart from those that a new run writes before its start. */
    private Optional<Entry> last = Optional.empty();

    private void read(RecordSource source, long maxEvents) {
      long older = countEventsToSkip(source, Streams.NODE, maxEvents);
      if (older > 0) {
        unread =
            Optional.of(
                new Story.Sentence(
                    "only 'adn journal explain missed' reads these older events.",
                    List.of(new EventId(Streams.NODE, older))));
      }
      Timeline.forwardFrom(source, Map.of(Streams.NODE, older), Map.of())
          .forEachRemaining(this::readItem);
      endsMillis = Math.max(endsMillis, lastAliveMillis());
      closeUnreadPeriodAsUnrecorded(TimeSpan.OPEN);

      observations.addAll(conditions.values());
      stop.ifPresent(observations::add);
    }

    private void readItem(Timeline.Item item) {
      Optional<EventReading> reading = item.asRecord().map(codecs::decode);
      if (reading.isEmpty() || reading.get() instanceof EventReading.Malformed) {
        unread =
            Optional.of(
                new Story.Sentence(
                    "events cannot be read. Run 'adn journal verify'.", List.of(item.at())));
      } else if (reading.get() instanceof EventReading.Known known
          && known.event() instanceof NodeEvent event) {
        JournalRecord record = item.asRecord().orElseThrow();
        Entry entry = new Entry(item.at(), record, known.sentence(), codecs.occurredMillis(record));
        closeUnreadPeriodAsUnrecorded(entry.millis());

        interpretEvent(event, entry);
        if (last.isEmpty()) {
          beginsMillis =
              beginsMillis == 0 ? entry.millis() : Math.min(beginsMillis, entry.millis());
        }
        if (!(event instanceof HomeEvent)) {
          last = Optional.of(entry);
        }
      }
    }

    private void interpretEvent(NodeEvent event, Entry entry) {
      switch (event) {
        case DutyEvent duty -> addMissedHeightRange(duty, entry);
        case HomeEvent home -> onHomeEvent(home, entry);
        case NodeEvent.SignStateCreated created -> {
          validator = Optional.of(new Address(created.chain().network(), created.key().firstKey()));
          if (created.chain().kind() == ChainKind.ALPHA) {
            joinedMillis.putIfAbsent(created.chain(), entry.millis());
          }
        }
        case NodeEvent.SignStateRaised raised -> onWatermarkRaised(raised, entry);
        case NodeEvent.JournalBegan began -> {
          if (!began.before().isEmpty()) {
            addUnrecordedPeriod(
                0,
                entry.millis(),
                "the node had another journal, which this one replaced. After a handover to mainnet, that journal is in the home's archive/, and in archive.jsonl of a dump.",
                entry.id());
          }
        }
        case NodeEvent.NodeStarted started -> onNodeStarted(started, entry);
        case NodeEvent.SeatTaken taken -> closePreviousRunObservations(entry, "");
        case NodeEvent.NodeStopped stopped ->
            openDowntimeObservation(
                "stopped",
                codecs.severity(entry.record()) == Severity.INFO ? Role.OBSTACLE : Role.FAULT,
                entry);
        case NodeEvent.SeatLost lost -> openDowntimeObservation("seat-lost", Role.OBSTACLE, entry);
        case NodeEvent.ConditionStarted started -> onConditionStarted(started, entry);
        case NodeEvent.ConditionEnded ended -> onConditionEnded(ended, entry);
        case NodeEvent.ConditionChanged changed -> {}
        case NodeEvent.SignStateEnded ended -> {}
        case NodeEvent.AccountsInherited inherited -> {}
        case AdminEvent request -> {}
      }
    }

    private void addMissedHeightRange(DutyEvent duty, Entry entry) {
      Stretch stretch =
          new Stretch(
              duty,
              new TimeSpan(entry.millis(), duty.lastBlockMillis()),
              entry.id(),
              entry.record().link());
      stretches.add(stretch);
      if (duty instanceof DutyEvent.HeightsMissed) {
        validator = Optional.of(stretch.validator());
      }
    }

    private void onHomeEvent(HomeEvent home, Entry entry) {
      Role role =
          home.mayHaveLostEvents() || home instanceof HomeEvent.Recovered
              ? Role.NOTABLE
              : Role.CONTEXT;
      observations.add(
          newObservation(
              EventCodecs.kindOf(entry.record().manifest()),
              role,
              entry,
              entry.millis(),
              entry.sentence()));
      if (home instanceof HomeEvent.Restored restored) {
        addUnrecordedPeriod(
            restored.backupMillis(),
            entry.millis(),
            "any events between the backup and its restore are lost.",
            entry.id());
      } else if (home.mayHaveLostEvents()) {
        addUnrecordedPeriod(
            lastAliveMillis(),
            entry.millis(),
            "events may be lost. " + entry.sentence(),
            entry.id());
      } else if (home instanceof HomeEvent.Recovered) {
        addUnrecordedPeriod(
            lastAliveMillis(),
            entry.millis(),
            "the signing state was recovered, so misses before that may have no record.",
            entry.id());
      }
    }

    private void onWatermarkRaised(NodeEvent.SignStateRaised raised, Entry entry) {
      if (!raised.isForEver()) {
        observations.add(
            newObservation(
                "watermark-raised", Role.OBSTACLE, entry, entry.millis(), entry.sentence()));
        addUnrecordedPeriod(
            entry.millis(),
            entry.millis(),
            "the watermark of "
                + raised.chain()
                + " was raised, so misses up to height "
                + raised.height()
                + " may have no record.",
            entry.id());
      }
    }

    private void onNodeStarted(NodeEvent.NodeStarted started, Entry entry) {
      String repairs =
          started.recovered().isEmpty()
              ? ""
              : " At its start: " + String.join("; ", started.recovered()) + ".";
      if (last.filter(before -> before.id().sequence() == 1).isPresent()) {
        observations.add(
            newObservation(
                "first-start",
                Role.OBSTACLE,
                entry,
                entry.millis(),
                "The node started, and this journal has no earlier run."));
      } else if (last.isPresent() && stop.isEmpty()) {
        addUncleanStopObservation(
            "unclean-restart",
            entry,
            "The node started again."
                + repairs
                + " Its previous run has no recorded stop, as after a kill, a power cut, a failed disk or a restore. It ended some time after "
                + Timeline.formatTime(lastAliveMillis())
                + ".");
      }
      closePreviousRunObservations(entry, repairs);
    }

    private void addUncleanStopObservation(String label, Entry next, String text) {
      observations.add(
          newObservation(label, Role.FAULT, next, next.millis(), text)
              .withEarliestMillis(lastAliveMillis()));
    }

    private void closePreviousRunObservations(Entry entry, String remark) {
      last.ifPresent(this::closeOpenConditionsAt);
      stop.ifPresent(since -> observations.add(since.endingAt(entry.millis(), remark, entry.id())));
      stop = Optional.empty();
    }

    private void openDowntimeObservation(String label, Role role, Entry entry) {
      closeOpenConditionsAt(entry);
      stop = Optional.of(newObservation(label, role, entry, TimeSpan.OPEN, entry.sentence()));
    }

    private void onConditionStarted(NodeEvent.ConditionStarted started, Entry entry) {
      Optional<ConditionCode> code = Labeled.of(ConditionCode.class, started.code());
      if (code.equals(Optional.of(ConditionCode.EVIDENCE_FOUND))) {
        // The condition lasts for a day, but the offence does not.
        observations.add(
            newObservation(started.code(), Role.NOTABLE, entry, entry.millis(), entry.sentence()));
      } else if (code.filter(LONG_LASTING::contains).isEmpty()) {
        Role role = started.currentCode().map(ObservedJournal::classify).orElse(Role.CONTEXT);
        conditions.put(
            started.key(),
            newObservation(started.code(), role, entry, TimeSpan.OPEN, entry.sentence()));
      }
    }

    /** The length is the measured one, because the wall clock may have jumped since the start. */
    private void onConditionEnded(NodeEvent.ConditionEnded ended, Entry entry) {
      Observation open = conditions.remove(ended.key());
      if (open != null) {
        long until =
            LongMath.saturatedAdd(open.span().fromMillis(), ended.lastedMillis().orElse(0L));
        observations.add(open.endingAt(until, "", entry.id()));
      }
    }

    /** A condition is known to have lasted only until the last record of its run. */
    private void closeOpenConditionsAt(Entry end) {
      for (Observation open : conditions.values()) {
        observations.add(
            open.endingAt(end.record().timeMillis(), " It may have lasted longer.", end.id()));
      }
      conditions.clear();
    }

    private long lastAliveMillis() {
      return last.map(entry -> entry.record().timeMillis()).orElse(0L);
    }

    private Observation newObservation(
        String label, Role role, Entry entry, long untilMillis, String text) {
      return new Observation(
          origin,
          label,
          role,
          new TimeSpan(entry.millis(), untilMillis),
          entry.millis(),
          text,
          List.of(entry.id()),
          entry.record().link());
    }

    private void closeUnreadPeriodAsUnrecorded(long millis) {
      unread.ifPresent(
          why ->
              unrecorded.add(
                  Incident.ofUnrecordedPeriod(
                      origin, new TimeSpan(lastAliveMillis(), millis), why.text(), why.events())));
      unread = Optional.empty();
    }

    private void addUnrecordedPeriod(long from, long until, String why, EventId event) {
      unrecorded.add(
          Incident.ofUnrecordedPeriod(origin, new TimeSpan(from, until), why, List.of(event)));
    }
  }
}
