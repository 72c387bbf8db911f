package org.alphadelta.chaos.check.node;

import com.google.common.base.Strings;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Durations;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;

/**
 * Compares what the journals of honest nodes claim with the history. It judges only facts that hold
 * under any fault, and so neither most conditions nor the times of the nodes' clocks. A scripted
 * test states those under {@code expect}.
 */
public final class TrueJournal extends NamedProperty {
  private static final Pattern EXIT = Pattern.compile("^exit code (\\d+)");

  /** Higher exit codes come from signals. */
  private static final int SIGNALLED = 128;

  /** The exit code after SIGTERM. */
  private static final int TERMINATED = 143;

  /** A node notices a freeze of 2 s, by two clocks that each round to a millisecond. */
  private static final long NOTICED_MILLIS = 2_002;

  /** A process may leave conditions out once it has journaled this many of their code. */
  private static final int UNLIMITED_CONDITIONS = 20;

  private static final String TOLD_TO_STOP = "told to stop";
  private static final String RESTORE = "backup restore";

  /** Each event of maintenance or of the admin port, and the commands that lead to it. */
  private static final Map<String, List<String>> COMMANDS =
      Map.of(
          "restored",
          List.of(RESTORE),
          "moved home",
          List.of("backup ticket", RESTORE),
          "moved into-cluster",
          List.of("cluster init"),
          "recovered signing-state",
          List.of("signer recover"),
          "cast-vote",
          List.of("proposal vote"));

  /**
   * A process that has ended, with the claims that it has added to its machine's journal.
   *
   * @param followsRestore whether it is the first process after a restore
   */
  private record Lifetime(
      Event.NodeStopped exit,
      long startMillis,
      long endMillis,
      boolean followsRestore,
      List<Event.NodeThawed> freezes,
      List<Claim> claims) {
    Optional<Claim.Started> findStart() {
      return claims.stream()
          .filter(Claim.Started.class::isInstance)
          .map(Claim.Started.class::cast)
          .findFirst();
    }

    /** Returns the stop of its last node. */
    Optional<Claim.Stopped> findStop() {
      return claims.stream()
          .filter(Claim.Stopped.class::isInstance)
          .map(Claim.Stopped.class::cast)
          .findFirst();
    }

    /** Leaves out the records that a restore has brought from other processes. */
    Stream<Claim> claimsSinceStart() {
      return findStart().isEmpty()
          ? Stream.empty()
          : claims.reversed().stream().takeWhile(one -> !(one instanceof Claim.Started));
    }

    int exitCode() {
      Matcher code = EXIT.matcher(exit.detail());
      return code.find() ? Integer.parseInt(code.group(1)) : ExitCode.FAILURE;
    }
  }

  private record Typed(Event.CommandEnded command, long untilMillis) {}

  /** A validator's vote, as anybody has seen it, or as a machine has stored it in a certificate. */
  private record Vote(String voter, ChainName chain, long height) {}

  private final List<Event.JournalRead> reads = new ArrayList<>();
  private final List<Lifetime> lifetimes = new ArrayList<>();
  private final List<Typed> commands = new ArrayList<>();
  private final Map<String, Long> startMillis = new HashMap<>();
  private final Map<String, Event.NodeStopped> exits = new HashMap<>();

  private final ListMultimap<String, Event.NodeThawed> freezes = ArrayListMultimap.create();
  private final SetMultimap<String, String> firedRules = HashMultimap.create();
  private final Set<String> restored = new HashSet<>();
  private final Set<String> startedAfterRestore = new HashSet<>();

  private final SetMultimap<String, Long> wipeMillis = HashMultimap.create();
  private final SetMultimap<String, ChainName> snapshots = HashMultimap.create();
  private final SetMultimap<ChainName, OwnMessage> misused = HashMultimap.create();
  private final Set<Vote> votes = new HashSet<>();
  private final SetMultimap<String, Vote> certified = HashMultimap.create();

  /** The nodes, chains and heights whose first certificate is in {@link #certified}. */
  private final Set<List<Object>> hasCertificate = new HashSet<>();

  public TrueJournal() {
    super(
        "true-journal",
        "An honest node's journal calls no height missed at which the validator voted, and no kill an orderly stop. It has the true times of blocks, and its restores, stops, pauses and suspensions.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (run.isEngineOnly()) {
      return;
    }
    switch (event) {
      case Event.NodeStarted e -> {
        startMillis.put(e.node(), run.millis());
        freezes.removeAll(e.node());
        if (restored.remove(e.node())) {
          startedAfterRestore.add(e.node());
        }
      }
      case Event.NodeStopped e -> exits.put(e.node(), e);
      case Event.NodeThawed e -> freezes.put(e.node(), e);
      case Event.RuleFired e -> firedRules.put(e.node(), e.rule());
      case Event.NodeRebuilt e -> wipeMillis.put(e.node(), run.millis());
      case Event.SnapshotInstalled e -> snapshots.put(run.scenario().nodeOf(e.node()), e.chain());
      case Event.SignerMisused e -> misused.put(e.chain(), e.message());
      case Event.CommandEnded e -> {
        commands.add(new Typed(e, run.millis()));
        if (e.done() && e.command().equals(RESTORE)) {
          restored.add(e.node());
        }
      }

      case Event.JournalRead e
          when run.isHonest(e.node())
              && listMachines(e.node(), run).noneMatch(run::hadDiskDamage) ->
          recordJournalRead(e, run);
      case Event.BlockStored e -> recordCertifiedVotes(e, run);
      default -> {}
    }
  }

  /** After a restore, a node may fetch another certificate than the one that it has judged by. */
  private void recordCertifiedVotes(Event.BlockStored stored, RunFacts run) {
    for (CommitCertificate commit : stored.block().certificate().stream().toList()) {
      if (hasCertificate.add(List.of(stored.node(), stored.chain(), commit.height()))) {
        commit
            .signatures()
            .forEach(
                one ->
                    certified.put(
                        stored.node(),
                        new Vote(run.nameOf(one.validator()), stored.chain(), commit.height())));
      }
    }
  }

  private void recordJournalRead(Event.JournalRead read, RunFacts run) {
    String node = read.node();
    reads.add(read);

    lifetimes.add(
        new Lifetime(
            Objects.requireNonNull(exits.get(node)),
            startMillis.getOrDefault(node, 0L),
            run.millis(),
            startedAfterRestore.remove(node),
            freezes.removeAll(node),
            read.claims()));
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (!run.isEngineOnly()
        && sighting.valid()
        && sighting.message() instanceof OwnMessage.OfVote vote
        && !misused.containsEntry(sighting.chain(), vote)) {
      votes.add(
          new Vote(
              run.scenario().nodeOf(run.nameOf(vote.author())),
              sighting.chain(),
              sighting.height()));
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (run.endCause().isEmpty()) {
      return;
    }
    for (Event.JournalRead read : reads) {
      for (Claim claim : read.claims()) {
        countCheckAndReportFlaw(read.node(), findFlaw(read.node(), claim, run), findings);
      }
    }
    Map<String, Lifetime> last = new HashMap<>();
    for (Lifetime process : lifetimes) {
      String node = process.exit().node();
      countCheckAndReportFlaw(node, findWrongStopReason(process, run), findings);
      countCheckAndReportFlaw(node, findMissingRestore(process, run), findings);
      // A real machine may pause a process, or hold its writes back, without the run's knowledge.
      if (run.isSimulated()) {
        countCheckAndReportFlaw(node, findMissingStop(process, run), findings);
        countCheckAndReportFlaw(
            node,
            findMisreportedFreezes(
                process, ConditionCode.NODE_PAUSED, Event.NodeThawed::pausedMillis),
            findings);
        countCheckAndReportFlaw(
            node,
            findMisreportedFreezes(
                process, ConditionCode.NODE_SUSPENDED, Event.NodeThawed::suspendedMillis),
            findings);
      }
      if (process.findStart().isPresent()) {
        countCheckAndReportFlaw(
            node,
            findMisreportedPreviousExit(process, Optional.ofNullable(last.put(node, process)), run),
            findings);
      }
    }
  }

  private static void countCheckAndReportFlaw(
      String node, Optional<String> flaw, PropertyFindings findings) {
    findings.checked();
    flaw.ifPresent(
        clause -> findings.violation("The journal of " + node + " " + clause + ".", node));
  }

  private static Optional<String> flawUnless(boolean holds, String clause, Object... values) {
    return holds ? Optional.empty() : Optional.of(Strings.lenientFormat(clause, values));
  }

  private Optional<String> findFlaw(String node, Claim claim, RunFacts run) {
    return switch (claim) {
      case Claim.Missed missed -> findFalseMissedHeights(node, missed, run);
      case Claim.BlockTime time ->
          run.chains().stream()
              .flatMap(chain -> findWrongBlockTime(node, time, chain, run).stream())
              .findFirst();
      case Claim.Maintained done -> findClaimWithoutCommand(node, done.what(), run);
      case Claim.Requested request -> findClaimWithoutCommand(node, request.operation(), run);
      case Claim.ConditionStarted start -> Optional.empty();
      case Claim.ConditionEnded end -> Optional.empty();

      case Claim.Started start -> Optional.empty();
      case Claim.Stopped stop -> Optional.empty();
    };
  }

  /** A sum of several stretches may span heights with votes, but must not count them. */
  private Optional<String> findFalseMissedHeights(String node, Claim.Missed claim, RunFacts run) {
    ObservedChain chain = run.chain(claim.chain());
    if (run.roster().find(claim.validator()).isEmpty()
        || !run.isWithinFaultTolerance(chain.committee(claim.last()))) {
      return Optional.empty();
    }
    String said =
        "says that %s missed %s of the heights %s to %s of %s"
            .formatted(
                run.nameOf(claim.validator()),
                claim.count(),
                claim.first(),
                claim.last(),
                FindingPhrases.describeChain(chain.name()));
    if (claim.last() > chain.highestSeenHeight() + 1) {
      return flawUnless(
          !run.isSimulated() || !run.hasFinishedNormally(),
          "%s, but the chain did not get that far",
          said);
    }
    // An event may name a validator by the first key of the one that it has replaced.
    List<Long> wrong =
        LongStream.rangeClosed(claim.first(), Math.min(claim.last(), chain.height()))
            .filter(
                height ->
                    chain
                        .committee(height)
                        .key(new ValidatorId(claim.validator()))
                        .map(
                            key ->
                                mustNodeKnowVote(
                                    new Vote(run.nameOf(key), chain.name(), height),
                                    node,
                                    claim,
                                    run))
                        .orElse(true))
            .boxed()
            .toList();
    return flawUnless(
        claim.count() <= claim.last() - claim.first() + 1 - wrong.size()
            && !wrong.contains(claim.first())
            && !wrong.contains(claim.last()),
        "%s, but %s",
        said,
        wrong.isEmpty()
            ? "these are fewer"
            : "it voted, or was no member, at height " + wrong.getFirst());
  }

  /**
   * A node knows its own votes. Another validator's may be lost on its way, unless the node has
   * stored it.
   */
  private boolean mustNodeKnowVote(Vote vote, String node, Claim.Missed claim, RunFacts run) {

    return votes.contains(vote)
        && (claim.own()
            || (run.isSimulated()
                && listMachines(node, run)
                    .allMatch(machine -> certified.containsEntry(machine, vote))));
  }

  /** An event gives the time 0 to a block that its node does not have. */
  private Optional<String> findWrongBlockTime(
      String node, Claim.BlockTime claim, ObservedChain chain, RunFacts run) {
    long height = claim.place().height();
    String validator = run.scenario().nodeOf(node);
    boolean mayLackBlock =
        !run.isSimulated()
            || run.scenario().deployment().pruned().contains(validator)
            || snapshots.containsEntry(validator, chain.name());
    return chain
        .block(height)
        .map(block -> block.block().header())
        .filter(
            header ->
                claim.place().matches(run.alphaOf(chain.name()).id().genesis(), header)
                    && run.isWithinFaultTolerance(chain.committee(height)))
        .flatMap(
            header ->
                flawUnless(
                    claim.blockMillis() == header.timeMillis()
                        || (claim.blockMillis() == 0 && mayLackBlock),
                    "gives %s at %s the time %s, but the block has %s",
                    claim.kind(),
                    FindingPhrases.describeHeight(chain.name(), height),
                    claim.blockMillis(),
                    header.timeMillis()));
  }

  /** Only the history of a finished simulation has all commands. */
  private Optional<String> findClaimWithoutCommand(String node, String event, RunFacts run) {
    return COMMANDS.getOrDefault(event, List.of()).stream()
        .filter(
            words ->
                run.isSimulated()
                    && run.hasFinishedNormally()
                    && !wasCommandRun(node, words, 0, Long.MAX_VALUE, run))
        .findFirst()
        .map(words -> "says '%s', but nobody has run 'adn %s'".formatted(event, words));
  }

  private static Optional<String> findWrongStopReason(Lifetime process, RunFacts run) {
    if (process.findStop().isEmpty()) {
      return Optional.empty();
    }
    Claim.Stopped said = process.findStop().get();
    Event.StopCause cause = process.exit().cause();
    int code = process.exitCode();
    boolean hasTrueReason =
        said.reason().startsWith(TOLD_TO_STOP)
            ? cause != Event.StopCause.KILLED && cause != Event.StopCause.POWER_LOSS
            : said.exitCode() != ExitCode.DONE;
    // After a process has journaled its end, a signal may reach it, or a sync may fail.
    boolean isOvertaken =
        code > SIGNALLED || (code == ExitCode.SAFETY_STOP && cause == Event.StopCause.DISK_FAULT);
    return flawUnless(
        hasTrueReason && (!run.isSimulated() || said.exitCode() == code || isOvertaken),
        "explains the stop at %s (%s, exit code %s) with exit code %s and '%s'",
        Durations.formatExact(process.endMillis()),
        cause.label(),
        code,
        said.exitCode(),
        said.reason());
  }

  /** A stop has a time limit, which a freeze or a slow disk may use up. */
  private Optional<String> findMissingStop(Lifetime process, RunFacts run) {
    boolean hasSoundDisk =
        run.scenario().faults().stream()
            .filter(rule -> firedRules.containsEntry(process.exit().node(), rule.id()))
            .flatMap(rule -> HostFault.of(rule).stream())
            .noneMatch(fault -> fault.has(Trait.BREAKS_DISK) || fault.has(Trait.STALLS_DISK));
    boolean isDue =
        (process.exitCode() == ExitCode.DONE || process.exitCode() == TERMINATED)
            && process.findStart().isPresent()
            && hasSoundDisk
            && process.freezes().stream().allMatch(Event.NodeThawed::up);
    return flawUnless(
        !isDue || process.findStop().isPresent(),
        "lacks the stop at %s",
        Durations.formatExact(process.endMillis()));
  }

  /**
   * Each condition needs a freeze of its own. In turn, the conditions must last as long as the
   * freezes, in sum, because two freezes in a row may look like one. A kill or a failure may come
   * before that write, so only a process that was told to stop owes it.
   */
  private static Optional<String> findMisreportedFreezes(
      Lifetime process, ConditionCode code, ToLongFunction<Event.NodeThawed> length) {
    long said =
        process
            .claimsSinceStart()
            .filter(
                one ->
                    one instanceof Claim.ConditionStarted start
                        && start.code().equals(code.label()))
            .count();
    long happened =
        process.freezes().stream().mapToLong(length).filter(millis -> millis > 0).count();
    long saidMillis =
        process
            .claimsSinceStart()
            .mapToLong(
                one ->
                    one instanceof Claim.ConditionEnded end && end.code().equals(code.label())
                        ? end.lastedMillis()
                        : 0)
            .sum();
    long dueMillis =
        process.freezes().stream()
            .filter(Event.NodeThawed::up)
            .mapToLong(length)
            .filter(millis -> millis >= NOTICED_MILLIS)
            .sum();
    boolean isComplete =
        said < UNLIMITED_CONDITIONS
            && process
                .findStop()
                .filter(stop -> stop.reason().startsWith(TOLD_TO_STOP))
                .isPresent();
    String end = Durations.formatExact(process.endMillis());
    return flawUnless(
            said <= happened,
            "has %s more often (%s) than it struck the process that ended at %s (%s)",
            code.label(),
            said,
            end,
            happened)
        .or(
            () ->
                flawUnless(
                    !isComplete || saidMillis >= dueMillis,
                    "has %s for %s before the stop at %s, but that process stood still for %s",
                    code.label(),
                    Durations.formatSeconds(saidMillis),
                    end,
                    Durations.formatSeconds(dueMillis)));
  }

  /** {@code before} is the last process that got far enough to journal its start. */
  private Optional<String> findMisreportedPreviousExit(
      Lifetime process, Optional<Lifetime> before, RunFacts run) {
    Claim.Started start = process.findStart().orElseThrow();
    String said = start.lastEnd();
    String node = process.exit().node();
    long since = before.map(Lifetime::endMillis).orElse(0L);
    Optional<String> known =
        before
            .flatMap(Lifetime::findStop)
            .map(stop -> "exit code " + stop.exitCode() + ", " + stop.reason());
    boolean hasOtherJournal =
        wipeMillis.get(node).stream().anyMatch(at -> at >= since && at <= process.startMillis())
            || wasCommandRun(
                node, RESTORE + "|cluster leave|journal .*", since, process.startMillis(), run)
            // The mainnet build archives the journal, however the previous process has ended.
            || before
                .flatMap(Lifetime::findStart)
                .filter(last -> !last.build().equals(start.build()))
                .isPresent();
    boolean isTrue;
    if (said.startsWith("unknown")) {
      isTrue = known.isEmpty() || hasOtherJournal;
    } else if (said.startsWith("nothing is recorded")) {
      isTrue = before.isEmpty() || hasOtherJournal;

    } else {
      // A long text is cut.
      isTrue = known.filter(end -> end.startsWith(said)).isPresent();
    }
    return flawUnless(
        isTrue,
        "says of the run before %s: '%s', but %s",
        Durations.formatExact(process.startMillis()),
        said,
        known.map(end -> "it ended with " + end).orElse("no such end was journaled"));
  }

  /**
   * A process whose journal reaches from its start to its stop has had the time to write a restore.
   */
  private static Optional<String> findMissingRestore(Lifetime process, RunFacts run) {
    boolean isDue =
        process.followsRestore()
            && process.findStart().isPresent()
            && process.findStop().filter(stop -> stop.exitCode() == ExitCode.DONE).isPresent();
    return flawUnless(
        !isDue
            || process.claims().stream()
                .anyMatch(
                    one ->
                        one instanceof Claim.Maintained done
                            && COMMANDS.getOrDefault(done.what(), List.of()).contains(RESTORE)),
        "lacks the restore before the start at %s",
        Durations.formatExact(process.startMillis()));
  }

  /**
   * Returns whether a command that matches a pattern ran on a validator's machines during a range.
   */
  private boolean wasCommandRun(
      String node, String pattern, long fromMillis, long untilMillis, RunFacts run) {
    return commands.stream()
        .anyMatch(
            one ->
                one.command().sinceMillis() <= untilMillis
                    && one.untilMillis() >= fromMillis
                    && one.command().command().matches(pattern)
                    && listMachines(node, run).anyMatch(one.command().node()::equals));
  }

  private static Stream<String> listMachines(String machine, RunFacts run) {
    Scenario scenario = run.scenario();
    return scenario.deployment().machinesOf(scenario.nodeOf(machine), scenario.network()).stream();
  }
}
