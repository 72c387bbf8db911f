package org.alphadelta.chaos.check;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.Strikes.Part;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.core.ExitCode;

/** The processes, seats, commands and votes of a run, and what the journals have claimed. */
final class JournalTruth {
  /** The history shows a block, a seat or an exit at most this late. */
  static final long LAG_MILLIS = 1_000;

  private static final Pattern EXIT = Pattern.compile("^exit code (\\d+)");

  /**
   * A process that has ended, with the claims that it has added to its machine's journal.
   *
   * @param readyMillis when it had opened a chain, or {@link Strikes#ON}
   */
  record Lifetime(
      String machine,
      long fromMillis,
      long readyMillis,
      long untilMillis,
      Event.StopCause cause,
      int exitCode,
      List<Claim> claims) {
    /** Returns whether it ran 0.2.0, which restarts its node inside the process for a takeover. */
    boolean isRelease020() {
      return first(Claim.Started.class)
          .filter(start -> start.version().equals("0.2.0"))
          .isPresent();
    }

    /** Returns the stop of its last node. */
    Optional<Claim.Stopped> stop() {
      return isRelease020()
          ? claims.reversed().stream()
              .takeWhile(one -> !(one instanceof Claim.Started))
              .filter(Claim.Stopped.class::isInstance)
              .map(Claim.Stopped.class::cast)
              .findFirst()
          : first(Claim.Stopped.class);
    }

    <T> Optional<T> first(Class<T> type) {
      return claims.stream().filter(type::isInstance).map(type::cast).findFirst();
    }
  }

  /** All reads of the seat in this range have found this holder. */
  record Tenure(String machine, long fromMillis, long untilMillis) {}

  /** A claim in a journal of {@code node}, which was written within this range. */
  record Written<T>(String node, boolean shared, long fromMillis, long untilMillis, T claim) {}

  record Command(String node, String words, long fromMillis, long untilMillis, boolean done) {}

  final RunFacts run;
  final List<Lifetime> lifetimes = new ArrayList<>();
  private final List<Written<Claim>> claims = new ArrayList<>();
  private final List<Command> commands = new ArrayList<>();
  private final Map<String, Long> startMillis = new HashMap<>();
  private final Map<String, Long> readyMillis = new HashMap<>();
  private final Map<String, Event.NodeStopped> stops = new HashMap<>();
  private final Map<String, Event.SeatRead> seats = new HashMap<>();
  private final Map<String, Long> sharedReadMillis = new HashMap<>();
  private final Set<String> unread = new HashSet<>();
  private final ListMultimap<String, Tenure> tenures = ArrayListMultimap.create();
  private final TreeMultimap<String, Long> pauses = TreeMultimap.create();
  private final TreeMultimap<String, Long> wipes = TreeMultimap.create();
  private final TreeMultimap<String, Long> voteMillis = TreeMultimap.create();
  private final Map<List<Object>, NavigableSet<Long>> certificates = new HashMap<>();
  private final Map<List<Object>, NavigableMap<Long, Long>> votes = new HashMap<>();
  private final SetMultimap<String, ChainName> snapshots = HashMultimap.create();
  private final SetMultimap<ChainName, OwnMessage> misused = HashMultimap.create();

  JournalTruth(RunFacts run) {
    this.run = run;
  }

  void follow(Event event) {
    switch (event) {
      case Event.NodeStarted e -> {
        startMillis.put(e.node(), run.millis());
        readyMillis.remove(e.node());
        unread.add(e.node());
      }
      case Event.ChainOpened e -> readyMillis.putIfAbsent(e.node(), run.millis());
      case Event.NodeStopped e -> stops.put(e.node(), e);
      case Event.NodeRebuilt e -> wipes.put(e.node(), run.millis());
      case Event.SnapshotInstalled e -> snapshots.put(validator(e.node()), e.chain());
      case Event.SignerMisused e -> misused.put(e.chain(), e.message());
      case Event.CommandEnded e ->
          commands.add(new Command(e.node(), e.command(), e.sinceMillis(), run.millis(), e.done()));
      case Event.SeatRead e -> seat(e);
      case Event.JournalRead e
          when run.isHonest(e.node()) && machines(e.node()).noneMatch(run::isDamaged) ->
          read(e);
      case Event.BlockStored e ->
          e.block()
              .certificate()
              .ifPresent(
                  commit ->
                      commit
                          .signatures()
                          .forEach(
                              one ->
                                  certified(e.node(), e.chain(), run.nameOf(one.validator()))
                                      .add(commit.height())));
      default -> {}
    }
  }

  void see(Sighting sighting) {
    if (sighting.valid()
        && sighting.message() instanceof OwnMessage.OfVote vote
        && !misused.containsEntry(sighting.chain(), vote)) {
      String node = validator(run.nameOf(vote.author()));
      NavigableMap<Long, Long> own = voted(sighting.chain(), node);
      if (own.putIfAbsent(sighting.height(), run.millis()) == null
          && own.lastKey() == sighting.height()) {
        voteMillis.put(node, run.millis());
      }
    }
  }

  private void seat(Event.SeatRead read) {
    Optional<Event.SeatRead> before = Optional.ofNullable(seats.put(read.node(), read));
    if (read.paused() || before.filter(last -> last.recovery() != read.recovery()).isPresent()) {
      pauses.put(read.node(), run.millis());
    }
    read.holder()
        .ifPresent(
            holder -> {
              List<Tenure> own = tenures.get(read.node());
              boolean goesOn = before.flatMap(Event.SeatRead::holder).equals(read.holder());
              own.add(
                  new Tenure(
                      holder, goesOn ? own.removeLast().fromMillis() : run.millis(), run.millis()));
            });
  }

  private void read(Event.JournalRead read) {
    String node = read.node();
    long fromMillis = (read.shared() ? sharedReadMillis : startMillis).getOrDefault(node, 0L);
    read.claims()
        .forEach(
            claim ->
                claims.add(new Written<>(node, read.shared(), fromMillis, run.millis(), claim)));
    if (read.shared()) {
      sharedReadMillis.put(node, run.millis());
      return;
    }
    unread.remove(node);
    Event.NodeStopped stop = Objects.requireNonNull(stops.get(node));
    Matcher exit = EXIT.matcher(stop.detail());
    lifetimes.add(
        new Lifetime(
            node,
            fromMillis,
            readyMillis.getOrDefault(node, Strikes.ON),
            run.millis(),
            stop.cause(),
            exit.find() ? Integer.parseInt(exit.group(1)) : ExitCode.FAILURE,
            read.claims()));
  }

  String validator(String machine) {
    return run.scenario().nodeOf(machine);
  }

  Stream<String> machines(String node) {
    return run.strikes().machinesBeside(node).stream();
  }

  /** Returns the nodes of which the history has every record, so that it shows what is missing. */
  List<String> fullyRead() {
    return lifetimes.stream()
        .map(one -> validator(one.machine()))
        .distinct()
        .filter(node -> machines(node).noneMatch(unread::contains))
        .filter(
            node ->
                !run.scenario().isInCluster(node)
                    || sharedReadMillis.getOrDefault(node, -1L) == run.millis())
        .toList();
  }

  <T> Stream<Written<T>> claims(Class<T> type) {
    return claims.stream()
        .filter(one -> type.isInstance(one.claim()))
        .map(
            one ->
                new Written<>(
                    one.node(),
                    one.shared(),
                    one.fromMillis(),
                    one.untilMillis(),
                    type.cast(one.claim())));
  }

  /** Returns the claims of all journals of a validator. */
  <T> Stream<Written<T>> claims(String node, Class<T> type) {
    return claims(type).filter(one -> validator(one.node()).equals(node));
  }

  Stream<Lifetime> lifetimes(String node) {
    return lifetimes.stream().filter(one -> validator(one.machine()).equals(validator(node)));
  }

  /** Returns the commands on a validator's machines that match a pattern and overlap a range. */
  Stream<Command> commands(String node, String pattern, long fromMillis, long untilMillis) {
    return commands.stream()
        .filter(
            one ->
                one.fromMillis() <= untilMillis
                    && one.untilMillis() >= fromMillis
                    && validator(one.node()).equals(validator(node))
                    && one.words().matches(pattern));
  }

  boolean typed(String node, String pattern, long fromMillis, long untilMillis) {
    return commands(node, pattern, fromMillis, untilMillis).findAny().isPresent();
  }

  List<Tenure> tenures(String node) {
    return tenures.get(validator(node));
  }

  /** Returns whether a cluster's signing has waited for a recovery. */
  boolean wasPaused(String node, long fromMillis, long untilMillis) {
    return within(pauses.get(validator(node)), fromMillis, untilMillis);
  }

  /** Returns the last height, up to a limit, at which an intruder got a node's signature, or 0. */
  long misusedHeight(ChainName chain, String node, long limit) {
    return misused.get(chain).stream()
        .filter(one -> validator(run.nameOf(one.author())).equals(node))
        .mapToLong(one -> one.position().height())
        .filter(height -> height <= limit)
        .max()
        .orElse(0);
  }

  /** Returns whether a claim is from the first run after a handover, which has a new journal. */
  boolean followsHandover(String node, Claim claim) {
    Optional<String> before = Optional.empty();
    for (Lifetime one : lifetimes(node).toList()) {
      Optional<String> build = one.first(Claim.Started.class).map(Claim.Started::build);
      if (one.claims().contains(claim)) {
        return before.isPresent() && !before.equals(build);
      }
      before = build.isPresent() ? build : before;
    }
    return false;
  }

  boolean beganWithSnapshot(String node, ChainName chain) {
    return snapshots.containsEntry(validator(node), chain);
  }

  boolean wasWiped(String machine, long fromMillis, long untilMillis) {
    return within(wipes.get(machine), fromMillis, untilMillis);
  }

  boolean hasVoted(String node, long fromMillis, long untilMillis) {
    return within(voteMillis.get(validator(node)), fromMillis, untilMillis);
  }

  /** Returns when a validator last voted at a new height before this time, or 0. */
  long lastVoteMillis(String node, long beforeMillis) {
    return Objects.requireNonNullElse(voteMillis.get(validator(node)).lower(beforeMillis), 0L);
  }

  /** Returns the end of the first period in which a validator has voted and was then left alone. */
  Optional<Long> settledMillis(String node, long sinceMillis, long forMillis) {
    List<Strikes.Strike> strikes =
        run.strikes()
            .between(sinceMillis, Strikes.ON, Part.values())
            .filter(one -> validator(one.machine()).equals(node))
            .toList();
    return voteMillis.get(node).tailSet(sinceMillis + LAG_MILLIS).stream()
        .filter(
            vote ->
                strikes.stream()
                    .noneMatch(
                        one ->
                            one.fromMillis() <= vote + forMillis
                                // Another machine of the cluster may stay down.
                                && (one.part() == Part.PROCESS
                                        ? one.fromMillis()
                                        : one.untilMillis())
                                    >= vote - LAG_MILLIS))
        .map(vote -> vote + forMillis)
        .filter(end -> hasVoted(node, end, Strikes.ON))
        .findFirst();
  }

  /** Returns the heights at which a validator has voted, and when the history first showed that. */
  NavigableMap<Long, Long> voted(ChainName chain, String node) {
    return votes.computeIfAbsent(List.of(chain, node), first -> new TreeMap<>());
  }

  /** Returns the heights at which a machine has stored a certificate with a validator's vote. */
  NavigableSet<Long> certified(String machine, ChainName chain, String node) {
    return certificates.computeIfAbsent(List.of(machine, chain, node), first -> new TreeSet<>());
  }

  private static boolean within(NavigableSet<Long> times, long fromMillis, long untilMillis) {
    Long next = times.ceiling(fromMillis);
    return next != null && next <= untilMillis;
  }
}
