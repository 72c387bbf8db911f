package org.alphadelta.journal.inspect.explain;

import com.google.common.collect.Iterators;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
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
import org.alphadelta.journal.inspect.explain.Observation.Heights;
import org.alphadelta.journal.inspect.explain.Observation.Role;
import org.alphadelta.journal.inspect.read.Horizon;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.governor.ChangeEvent;

/**
 * What one journal says about its node over time: observations, and the periods that it cannot know
 * about. {@link IncidentJoiner} joins these to incidents.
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

  /** These belong to governance, and are no trouble. */
  private static final Set<ConditionCode> ROUTINE =
      EnumSet.of(
          ConditionCode.VOTE_NEEDED,
          ConditionCode.PROPOSAL_OPEN,
          ConditionCode.UPGRADE_SCHEDULED,
          ConditionCode.STAYING_BEHIND,
          ConditionCode.CHANGE_VOTE_NEEDED,
          ConditionCode.CHANGE_PENDING);

  /** The subject of missed heights that are many short stretches, and no outage. */
  static final String SUM_OF_STRETCHES = "short stretches";

  /** How many of the oldest events are searched for the journal's own validator. */
  static final int FIRST_EVENTS = 2_000;

  private static final int MAX_CITED = 20;

  /** Missed heights of the journal's own validator, or an absence of another. */
  private record Stretch(Heights heights, TimeSpan span, boolean isDated, Entry entry) {}

  /** The stretches that may be parts of one observation. */
  private record Lane(String label, String subject) {}

  /** A condition that has not ended. Its measured length counts from {@code startedMillis}. */
  private record OpenCondition(Observation observation, long startedMillis, boolean wasClockWrong) {
    /** Adds the validators that it names, and takes its newest sentence. */
    OpenCondition naming(List<Address> named, String sentence) {
      return new OpenCondition(observation.naming(named, sentence), startedMillis, wasClockWrong);
    }
  }

  /** A readable event, with the time that every view gives it. */
  private record Entry(EventId id, JournalRecord record, String sentence, long millis) {}

  final List<Observation> observations = new ArrayList<>();
  final List<Observation> unrecorded = new ArrayList<>();

  private final String origin;
  private final EventCodecs codecs;
  private final boolean knowsMisses;

  /** Observations that ended before this time are left out. */
  private final Horizon horizon;

  /** Observations that began after this time are left out. */
  private final long latestMillis;

  /** The first key of each validator that has rotated its key, by its later keys. */
  private final Map<PublicKey, PublicKey> firstKeys = new HashMap<>();

  private Optional<Address> validator = Optional.empty();
  private long beginsMillis;
  private long endsMillis;
  private long readBeforeHorizon;

  private ObservedJournal(
      String origin, EventCodecs codecs, boolean knowsMisses, Horizon horizon, long latestMillis) {
    this.horizon = horizon;
    this.latestMillis = latestMillis;
    this.origin = origin;
    this.codecs = codecs;
    this.knowsMisses = knowsMisses;
  }

  /**
   * Reads the stream {@code node}, the rotations of keys, and the steps of upgrades.
   *
   * @param origin the journal's name among several, or else empty
   * @param maxEvents how many of the newest events of each stream are read
   */
  public static ObservedJournal read(
      String origin, RecordSource source, EventCodecs codecs, long maxEvents) {
    return read(origin, source, codecs, maxEvents, new Horizon(0), Long.MAX_VALUE);
  }

  /**
   * Leaves out the observations that ended before the horizon, and skips their events. It also
   * leaves out those that began after {@code latestMillis}, but reads on for the ends of the
   * others.
   */
  public static ObservedJournal read(
      String origin,
      RecordSource source,
      EventCodecs codecs,
      long maxEvents,
      Horizon horizon,
      long latestMillis) {
    ObservedJournal journal =
        new ObservedJournal(
            origin, codecs, source.streams().contains(Streams.NODE), horizon, latestMillis);
    readNewest(source, Streams.VALIDATORS, maxEvents).forEach(journal::noteRotation);
    if (journal.knowsMisses) {
      journal.new NodeStream().read(source, maxEvents);
    } else {
      journal.unrecorded.add(
          journal.unrecordedPeriod(
              0, TimeSpan.OPEN, "the stream 'node' could not be read.", List.of()));
    }
    journal.addUpgradeObservations(readNewest(source, Streams.SUCCESSION, maxEvents));
    return journal;
  }

  public String origin() {
    return origin;
  }

  /** Returns the journal's own validator by its first key, if an event names it. */
  public Optional<Address> validator() {
    return validator;
  }

  boolean isOfSameValidatorAs(ObservedJournal other) {
    return validator.isPresent()
        && validator.map(Address::key).equals(other.validator.map(Address::key));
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

  /** Returns whether the source could not skip its past, as an export or another's node cannot. */
  boolean hasReadLongPast() {
    return readBeforeHorizon > Timeline.PAGE;
  }

  Observation unrecordedPeriod(long from, long until, String why, List<EventId> events) {
    return observe(
        Incident.Kind.UNRECORDED.label(),
        "",
        Role.NOTABLE,
        new TimeSpan(from, until),
        why,
        events,
        List.of());
  }

  private Observation observe(
      String label,
      String subject,
      Role role,
      TimeSpan span,
      String text,
      List<EventId> events,
      List<Hash> links) {
    return new Observation(
        origin, label, subject, role, span, text, events, links, List.of(), List.of());
  }

  private void addObservation(Observation one) {
    if (one.span().untilMillis() >= horizon.millis() && one.span().fromMillis() <= latestMillis) {
      observations.add(one);
    }
  }

  private static Stream<JournalRecord> readNewest(
      RecordSource source, String stream, long maxEvents) {
    List<String> parts =
        source.streams().stream().filter(name -> Streams.is(name, stream)).toList();
    return Timeline.forwardFrom(
            source, Maps.toMap(parts, part -> countEventsToSkip(source, part, maxEvents)), Map.of())
        .records();
  }

  private void noteRotation(JournalRecord record) {
    if (codecs.decode(record) instanceof EventReading.Known known
        && known.event() instanceof ChangeEvent.ChangeEffective effective
        && effective.change() instanceof ValidatorChange.Rotate(var old, var application)) {
      firstKeys.put(application.key(), firstKeys.getOrDefault(old, old));
    }
  }

  private static long countEventsToSkip(RecordSource source, String stream, long maxEvents) {
    return maxEvents == Long.MAX_VALUE
        ? 0
        : Math.max(0, source.readLastSequence(stream) - maxEvents);
  }

  private void addUpgradeObservations(Stream<JournalRecord> steps) {
    Optional<Observation> open = Optional.empty();
    for (var records = steps.iterator(); records.hasNext(); ) {
      JournalRecord record = records.next();
      String kind = EventCodecs.kindOf(record.manifest());
      long millis = codecs.occurredMillis(record);
      if (kind.equals("activated")) {
        open =
            Optional.of(
                observe(
                    "upgrade",
                    "",
                    Role.OBSTACLE,
                    new TimeSpan(millis, TimeSpan.OPEN),
                    "The validator was switching to new chains.",
                    List.of(record.id()),
                    List.of(record.link())));
      } else if (open.isPresent() && (kind.equals("completed") || kind.equals("handed-over"))) {
        // A late validator completes the upgrade long after the block that dates this event.
        addObservation(open.get().endingAt(record.timeMillis(), "", record.id()));
        open = Optional.empty();
      }
    }
    open.ifPresent(this::addObservation);
  }

  private static Role classify(ConditionCode code) {
    if (code == ConditionCode.CHAIN_STALLED) {
      return Role.GAP;
    }
    if (OBSTACLES.contains(code)) {
      return code == ConditionCode.ACTOR_SLOW ? Role.OBSTACLE : Role.FAULT;
    }
    return code.severity() == Severity.INFO ? Role.CONTEXT : Role.NOTABLE;
  }

  /** Joins the stretches that are near in time, or whose heights follow each other. */
  private void addStretches(Lane lane, List<Stretch> stretches) {
    List<List<Stretch>> groups = new ArrayList<>();
    Map<ChainId, Long> nextHeights = new HashMap<>();
    TimeSpan span = TimeSpan.at(0);
    stretches.sort(Comparator.comparingLong(one -> one.span().fromMillis()));
    for (Stretch one : stretches) {
      Heights heights = one.heights();
      boolean continues = nextHeights.getOrDefault(heights.chain(), -1L) == heights.first();
      if (groups.isEmpty() || !(continues || span.isNear(one.span()))) {
        groups.add(new ArrayList<>());
        nextHeights.clear();
      }
      groups.getLast().add(one);
      span = span.extendTo(one.span());
      nextHeights.put(heights.chain(), heights.last() + 1);
    }
    groups.forEach(group -> addObservation(toObservation(lane, group)));
  }

  private Observation toObservation(Lane lane, List<Stretch> group) {
    List<Heights> byChain = Observation.joinByChain(group.stream().map(Stretch::heights));
    Address absent = group.getLast().heights().validator();
    return new Observation(
        origin,
        lane.label(),
        lane.subject(),
        Role.GAP,
        group.stream().map(Stretch::span).reduce(TimeSpan::extendTo).orElseThrow(),
        (lane.label().equals(Observation.MISSED) ? "missed " : "saw no vote of " + absent + " at ")
            + Observation.describe(byChain)
            + "."
            + (group.stream().allMatch(Stretch::isDated)
                ? ""
                : " The node lacked the first block, so this may have begun earlier."),
        group.stream().limit(MAX_CITED).map(one -> one.entry().id()).toList(),
        group.stream().map(one -> one.entry().record().link()).toList(),
        List.of(absent),
        byChain);
  }

  /** Reads the stream {@code node}. */
  private final class NodeStream {
    private final Map<String, OpenCondition> conditions = new LinkedHashMap<>();
    private final Map<Lane, List<Stretch>> lanes = new LinkedHashMap<>();

    /** The first stretch after {@link #latestMillis} stays, to show whether a gap goes on. */
    private final SetMultimap<Lane, ChainId> keptLate = LinkedHashMultimap.create();

    /** The first report of each chain's newest stall. */
    private final Map<String, NodeEvent.ConditionStarted> stalls = new HashMap<>();

    private Optional<Observation> stop = Optional.empty();
    private Optional<Story.Sentence> unread = Optional.empty();

    /** The last record, apart from those that a new run writes before its start. */
    private Optional<Entry> last = Optional.empty();

    private void read(RecordSource source, long maxEvents) {
      long older = countEventsToSkip(source, Streams.NODE, maxEvents);
      String earlier = Streams.earlier(Streams.NODE);
      if (older == 0 && source.streams().contains(earlier)) {
        readSkipping(source, earlier, countEventsToSkip(source, earlier, maxEvents));
        // The first record only links the two.
        Iterator<Timeline.Item> own = Timeline.skippingPast(source, List.of(Streams.NODE), horizon);
        Iterators.advance(own, 1);
        own.forEachRemaining(this::readItem);
      } else {
        readSkipping(source, Streams.NODE, older);
      }
      endsMillis = Math.max(endsMillis, lastAliveMillis());
      closeUnreadPeriodAsUnrecorded(TimeSpan.OPEN);

      conditions.values().forEach(open -> addObservation(open.observation()));
      stop.ifPresent(ObservedJournal.this::addObservation);
      lanes.forEach(ObservedJournal.this::addStretches);
      if (validator.isEmpty()) {
        validator = findValidatorInFirstEvents(source, Math.min(older, FIRST_EVENTS));
      }
      if (validator.isEmpty()) {
        observations.replaceAll(Observation::ofObserver);
      }
    }

    private void readSkipping(RecordSource source, String stream, long older) {
      if (older > 0) {
        unread =
            Optional.of(
                new Story.Sentence(
                    "only 'adn journal explain' reads these older events.",
                    List.of(new EventId(stream, older))));
        Timeline.forwardFrom(source, Map.of(stream, older), Map.of())
            .forEachRemaining(this::readItem);
      } else {
        Timeline.skippingPast(source, List.of(stream), horizon).forEachRemaining(this::readItem);
      }
    }

    /** A journal may name its validator only at its beginning, and that of an observer never. */
    private Optional<Address> findValidatorInFirstEvents(RecordSource source, long count) {
      return Timeline.forwardFrom(source, Map.of(Streams.NODE, 0L), Map.of(Streams.NODE, count))
          .records()
          .map(codecs::decode)
          .flatMap(
              reading ->
                  reading instanceof EventReading.Known known
                          && known.event() instanceof NodeEvent event
                      ? ownValidatorIn(event).stream()
                      : Stream.empty())
          .findFirst();
    }

    /** With a remote signer, a node journals the stubs of its signing states. */
    private static Optional<Address> ownValidatorIn(NodeEvent event) {
      if (event instanceof NodeEvent.SignStateCreated created) {
        return Optional.of(new Address(created.chain().network(), created.key().firstKey()));
      }
      return event instanceof DutyEvent.HeightsMissed missed
          ? Optional.of(new Address(missed.chain().network(), missed.validator().firstKey()))
          : Optional.empty();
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
        readBeforeHorizon += record.timeMillis() < horizon.millis() ? 1 : 0;
        closeUnreadPeriodAsUnrecorded(entry.millis());

        validator = ownValidatorIn(event).or(() -> validator);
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
        case NodeEvent.SignStateCreated created -> {}
        case NodeEvent.SignStateRaised raised -> onWatermarkRaised(raised, entry);
        case NodeEvent.JournalBegan began -> {
          if (!began.before().isEmpty()) {
            addUnrecordedPeriod(
                0,
                entry.millis(),
                "the node had another journal, which this one replaced, and whose events are missing here.",
                entry.id());
          }
        }
        case NodeEvent.NodeStarted started -> onNodeStarted(started, entry);
        case NodeEvent.SeatTaken taken -> closePreviousRunObservations(entry, "");
        case NodeEvent.NodeStopped stopped -> openDowntimeObservation(Observation.STOPPED, entry);
        case NodeEvent.SeatLost lost -> openDowntimeObservation("seat-lost", entry);
        case NodeEvent.ConditionStarted started -> onConditionStarted(started, entry);
        case NodeEvent.ConditionEnded ended -> onConditionEnded(ended, entry);
        case NodeEvent.ConditionChanged changed when changed.code().equals(Observation.EVIDENCE) ->
            addEvidence(changed.validators(), entry);
        case NodeEvent.ConditionChanged changed ->
            conditions.computeIfPresent(
                changed.key(),
                (key, open) -> open.naming(toAddresses(changed.validators()), entry.sentence()));
        case NodeEvent.SignStateEnded ended -> {}
        case NodeEvent.AccountsInherited inherited -> {}
        case AdminEvent request -> {}
      }
    }

    private void addMissedHeightRange(DutyEvent duty, Entry entry) {
      if (Math.max(entry.millis(), duty.lastBlockMillis()) < horizon.millis()) {
        return;
      }
      Address absent = new Address(duty.chain().network(), duty.validator().firstKey());
      Lane lane = new Lane(Observation.ABSENT, absent.key().hex());
      Optional<String> guess = Optional.empty();
      if (duty instanceof DutyEvent.HeightsMissed own) {
        lane = new Lane(Observation.MISSED, duty.isUnbroken() ? "" : SUM_OF_STRETCHES);
        guess = own.cause();
      }
      if (entry.millis() > latestMillis && !keptLate.put(lane, duty.chain())) {
        return;
      }
      lanes
          .computeIfAbsent(lane, first -> new ArrayList<>())
          .add(
              new Stretch(
                  new Heights(
                      absent,
                      duty.chain(),
                      List.of(
                          new Observation.Part(
                              origin, duty.firstHeight(), duty.lastHeight(), duty.missed())),
                      guess),
                  new TimeSpan(entry.millis(), duty.lastBlockMillis()),
                  duty.firstBlockMillis() > 0,
                  entry));
    }

    private void onHomeEvent(HomeEvent home, Entry entry) {
      Role role =
          home.mayHaveLostEvents() || home instanceof HomeEvent.Recovered
              ? Role.NOTABLE
              : Role.CONTEXT;
      addObservation(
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
        addObservation(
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
        addObservation(
            newObservation(
                "first-start",
                Role.OBSTACLE,
                entry,
                entry.millis(),
                "The node started, and this journal has no earlier run."));
      } else if (last.isPresent() && stop.isEmpty()) {
        addObservation(
            observe(
                Observation.UNCLEAN_STOP,
                "",
                Role.FAULT,
                new TimeSpan(Math.min(lastAliveMillis(), entry.millis()), entry.millis()),
                "Ended without a recorded stop, as after a kill or a power cut. Started again at "
                    + Timeline.formatTime(entry.millis())
                    + "."
                    + repairs,
                List.of(last.get().id(), entry.id()),
                List.of(entry.record().link())));
      }
      closePreviousRunObservations(entry, repairs);
    }

    private void closePreviousRunObservations(Entry entry, String remark) {
      last.ifPresent(this::closeOpenConditionsAt);
      stop.ifPresent(since -> addObservation(since.endingAt(entry.millis(), remark, entry.id())));
      stop = Optional.empty();
    }

    private void openDowntimeObservation(String label, Entry entry) {
      closeOpenConditionsAt(entry);
      stop = Optional.of(newObservation(label, Role.FAULT, entry, TimeSpan.OPEN, entry.sentence()));
    }

    private void onConditionStarted(NodeEvent.ConditionStarted started, Entry entry) {
      Optional<ConditionCode> code = Labeled.of(ConditionCode.class, started.code());
      if (code.equals(Optional.of(ConditionCode.EVIDENCE_FOUND))) {
        addEvidence(started.validators(), entry);
      } else if (code.filter(ROUTINE::contains).isEmpty()) {
        Observation open =
            observe(
                started.code(),
                started.subject(),
                started.currentCode().map(ObservedJournal::classify).orElse(Role.NOTABLE),
                new TimeSpan(
                    code.equals(Optional.of(ConditionCode.CHAIN_STALLED))
                        ? dateStall(started)
                        : entry.millis(),
                    TimeSpan.OPEN),
                entry.sentence(),
                List.of(entry.id()),
                List.of(entry.record().link()));
        boolean isClockWrong =
            Stream.concat(
                    Stream.of(open), conditions.values().stream().map(OpenCondition::observation))
                .anyMatch(one -> one.is(ConditionCode.CLOCK_WRONG.label()));
        conditions.put(
            started.key(),
            new OpenCondition(open, entry.millis(), isClockWrong)
                .naming(toAddresses(started.validators()), entry.sentence()));
      }
    }

    /** The condition lasts for a day, but the offence does not. */
    private void addEvidence(List<PublicKey> offenders, Entry entry) {
      addObservation(
          newObservation(
                  Observation.EVIDENCE, Role.NOTABLE, entry, entry.millis(), entry.sentence())
              .naming(toAddresses(offenders), entry.sentence()));
    }

    /** A chain that is stalled at the same height as before a restart had no block in between. */
    private long dateStall(NodeEvent.ConditionStarted started) {
      return stalls
          .merge(
              started.key(),
              started,
              (first, next) ->
                  first.height().isPresent() && first.height().equals(next.height()) ? first : next)
          .sinceMillis();
    }

    private List<Address> toAddresses(List<PublicKey> keys) {
      return codecs.network().or(() -> validator.map(Address::network)).stream()
          .flatMap(
              network ->
                  keys.stream().map(key -> new Address(network, firstKeys.getOrDefault(key, key))))
          .toList();
    }

    /**
     * The length is the measured one, because the wall clock may have jumped since the start. If
     * the clock was wrong at the start, the length counts back from the end.
     */
    private void onConditionEnded(NodeEvent.ConditionEnded ended, Entry entry) {
      OpenCondition open = conditions.remove(ended.key());
      if (open == null) {
        return;
      }
      long lasted = ended.lastedMillis().orElse(0L);
      if (open.wasClockWrong()) {
        TimeSpan span = new TimeSpan(Math.max(0, entry.millis() - lasted), entry.millis());
        String remark =
            " Dated by its end, because it began at "
                + Timeline.formatTime(open.startedMillis())
                + " by a wrong clock.";
        addObservation(open.observation().lasting(span, remark, entry.id()));
      } else {
        long until = LongMath.saturatedAdd(open.startedMillis(), lasted);
        addObservation(open.observation().endingAt(until, "", entry.id()));
      }
    }

    /** A condition is known to have lasted only until the last record of its run. */
    private void closeOpenConditionsAt(Entry end) {
      for (OpenCondition open : conditions.values()) {
        addObservation(
            open.observation()
                .endingAt(end.record().timeMillis(), " It may have lasted longer.", end.id()));
      }
      conditions.clear();
    }

    private long lastAliveMillis() {
      return last.map(entry -> entry.record().timeMillis()).orElse(0L);
    }

    private Observation newObservation(
        String label, Role role, Entry entry, long untilMillis, String text) {
      return observe(
          label,
          "",
          role,
          new TimeSpan(entry.millis(), untilMillis),
          text,
          List.of(entry.id()),
          List.of(entry.record().link()));
    }

    private void closeUnreadPeriodAsUnrecorded(long millis) {
      unread.ifPresent(
          why ->
              unrecorded.add(
                  unrecordedPeriod(lastAliveMillis(), millis, why.text(), why.events())));
      unread = Optional.empty();
    }

    private void addUnrecordedPeriod(long from, long until, String why, EventId event) {
      unrecorded.add(unrecordedPeriod(from, until, why, List.of(event)));
    }
  }
}
