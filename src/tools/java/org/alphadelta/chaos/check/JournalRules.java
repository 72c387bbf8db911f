package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.JournalTruth.LAG_MILLIS;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Range;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.chaos.check.JournalTruth.Command;
import org.alphadelta.chaos.check.JournalTruth.Lifetime;
import org.alphadelta.chaos.check.JournalTruth.Tenure;
import org.alphadelta.chaos.check.JournalTruth.Written;
import org.alphadelta.chaos.check.Strikes.Part;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Diagnosis;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.FromBlock;

/** The rules of {@link TrueJournal} for starts, stops, seats, commands and block times. */
record JournalRules(RunFacts run, JournalTruth truth, PropertyFindings findings) {
  /** A node may need this long to notice a fault, or to get over it. */
  private static final long AFTERMATH_MILLIS = 30_000;

  /**
   * The time within which a working node journals what it knows. It polls some facts every 10 s.
   */
  private static final long WRITE_MILLIS = 12_000;

  /** For this long, a node only counts a request that has twice got the same answer. */
  private static final long REPEAT_MILLIS = 60_000;

  /** Higher exit codes come from signals. */
  private static final int SIGNALLED = 128;

  private static final int TERMINATED = SIGNALLED + 15;
  private static final String TOLD = "told to stop";

  /**
   * Words of a stop or a takeover, and the parts of which one must have suffered. The pattern's
   * group names the machine, and otherwise any machine of the validator counts.
   */
  private record Reason(Pattern words, List<Part> parts) {
    Reason(String words, Part... parts) {
      this(Pattern.compile(words), List.of(parts));
    }
  }

  private static final List<Reason> REASONS =
      List.of(
          new Reason(
              "^the session of (\\S+) had ended",
              Part.PROCESS,
              Part.PAUSE,
              Part.DATABASE,
              Part.DISK,
              Part.STATE),
          new Reason("^(\\S+) was silent", Part.PROCESS, Part.PAUSE, Part.DATABASE, Part.DISK),
          new Reason("^(\\S+) was stuck", Part.DISK, Part.PAUSE),
          new Reason("had a wrong clock", Part.CLOCK),
          new Reason("database had restarted|two database servers", Part.DATABASE),
          new Reason("^" + TOLD, Part.PROCESS),
          new Reason("(?i)no space|input/output|disk is full", Part.DISK));

  /** Each event, and the commands that lead to it. */
  private static final Map<String, String> COMMANDS =
      ImmutableMap.of(
          "restored", "backup restore",
          "moved home", "backup restore",
          "moved into-cluster", "cluster init",
          "recovered signing-state", "signer recover");

  void check() {
    Map<String, Lifetime> last = new HashMap<>();
    for (Lifetime process : truth.lifetimes) {
      checkStop(process);
      process
          .first(Claim.Started.class)
          .ifPresent(
              start ->
                  checkStart(
                      process, start, Optional.ofNullable(last.put(process.machine(), process))));
    }
    truth.claims(Claim.BlockTime.class).forEach(one -> checkTime(one.node(), one.claim()));
    if (run.isSimulated()) {
      truth.claims(Claim.Seat.class).forEach(this::checkSeat);
      truth.claims(Claim.Maintained.class).forEach(this::checkMaintenance);
      truth.claims(Claim.Requested.class).forEach(this::checkRequest);
      for (String node : truth.fullyRead()) {
        truth
            .commands(node, "proposal (vote|submit)", 0, Strikes.ON)
            .filter(Command::done)
            .forEach(one -> requireRequest(node, one));
        truth.tenures(node).forEach(tenure -> requireSeat(node, tenure));
        truth
            .commands(node, ".*", 0, Strikes.ON)
            .filter(Command::done)
            .forEach(one -> requireCommand(node, one));
      }
    }
  }

  private void expect(boolean holds, String node, String clause, Object... values) {
    findings.checked();
    if (!holds) {
      findings.violation(
          "The journal of " + node + " " + Strings.lenientFormat(clause, values) + ".", node);
    }
  }

  private void checkStop(Lifetime process) {
    String node = process.machine();
    long end = process.untilMillis();
    int code = process.exitCode();
    Optional<Claim.Stopped> stop = process.stop();
    stop.ifPresent(
        said -> {
          // A signal may reach a process that has journaled another end.
          boolean isTrue =
              said.reason().equals(TOLD)
                  ? process.cause() != Event.StopCause.KILLED
                      && process.cause() != Event.StopCause.POWER_LOSS
                  : said.exitCode() != ExitCode.DONE
                      || (process.isRelease020()
                          && said.reason().startsWith("restarting to take the seat"));
          expect(
              isTrue
                  && (!run.isSimulated()
                      || ((said.exitCode() == code || code > SIGNALLED)
                          && isPossible(said.reason(), node, process.fromMillis(), end))),
              node,
              "explains the stop at %s (%s, exit code %s) with exit code %s and '%s'",
              Diagnosis.moment(end),
              process.cause().label(),
              code,
              said.exitCode(),
              said.reason());
        });
    if (run.isSimulated() && process.readyMillis() < end - LAG_MILLIS) {
      expect(
          process.first(Claim.Started.class).isPresent()
              || cannotWrite(node, process.fromMillis(), process.readyMillis() + LAG_MILLIS),
          node,
          "lacks the start at %s",
          Diagnosis.moment(process.fromMillis()));
      boolean isOrderly =
          process.cause() == Event.StopCause.PLANNED && (code < SIGNALLED || code == TERMINATED);
      expect(
          stop.isPresent() || !isOrderly || cannotWrite(node, end - WRITE_MILLIS, end),
          node,
          "lacks the stop at %s",
          Diagnosis.moment(end));
    }
  }

  private boolean cannotWrite(String machine, long fromMillis, long untilMillis) {
    return run.strikes().onMachine(machine, fromMillis, untilMillis, Part.DISK, Part.PAUSE);
  }

  /** {@code before} is the last process that got far enough to journal its start. */
  private void checkStart(Lifetime process, Claim.Started start, Optional<Lifetime> before) {
    String said = start.lastEnd();
    String node = process.machine();
    long since = before.map(Lifetime::untilMillis).orElse(0L);
    Optional<String> known =
        before
            .flatMap(Lifetime::stop)
            .map(stop -> "exit code " + stop.exitCode() + ", " + stop.reason());
    boolean hasOtherJournal =
        truth.wasWiped(node, since, process.fromMillis())
            || truth.typed(
                node, "backup restore|cluster leave|journal .*", since, process.fromMillis())
            // The mainnet build archives the journal, however the previous process has ended.
            || before
                .flatMap(one -> one.first(Claim.Started.class))
                .filter(last -> !last.build().equals(start.build()))
                .isPresent();
    boolean isTrue;
    if (said.startsWith("unknown")
        || (process.isRelease020() && said.startsWith("no end is recorded"))) {
      isTrue = known.isEmpty() || hasOtherJournal;
    } else if (said.startsWith("nothing is recorded")) {
      isTrue = before.isEmpty() || hasOtherJournal;
    } else if (said.contains("left the seat")) {
      isTrue = run.scenario().isInCluster(node) && hasOtherJournal;
    } else {
      // A long text is cut.
      isTrue = known.filter(end -> end.startsWith(said)).isPresent();
    }
    expect(
        isTrue,
        node,
        "says of the run before %s: '%s', but %s",
        Diagnosis.moment(process.fromMillis()),
        said,
        known.map(end -> "it ended with " + end).orElse("no such end was journaled"));
  }

  private void checkTime(String node, Claim.BlockTime claim) {
    FromBlock.Place place = claim.place();
    for (ObservedChain chain : run.chains()) {
      Hash alpha = run.alphaOf(chain.name()).id().genesis();
      chain
          .block(place.height())
          .map(block -> block.block().header())
          .filter(
              header ->
                  place.matches(alpha, header) && MissRules.isUnique(run, chain, place.height()))
          .ifPresent(
              header ->
                  expect(
                      claim.blockMillis() == header.timeMillis()
                          || (claim.blockMillis() == 0 && mayLackBlock(node, chain)),
                      node,
                      "gives %s at %s the time %s, but the block has %s",
                      claim.kind(),
                      FindingPhrases.at(chain.name(), place.height()),
                      claim.blockMillis(),
                      header.timeMillis()));
    }
  }

  private boolean mayLackBlock(String node, ObservedChain chain) {
    return !run.isSimulated()
        || run.scenario().deployment().pruned().contains(truth.validator(node))
        || truth.beganWithSnapshot(node, chain.name());
  }

  /** Returns when a claim was written. A wrong clock leaves only the times of the reads. */
  private Range<Long> when(Written<?> written, long millis) {
    return run.strikes()
            .onValidator(written.node(), written.fromMillis(), written.untilMillis(), Part.CLOCK)
        ? Range.closed(written.fromMillis(), written.untilMillis())
        : Range.closed(millis - LAG_MILLIS, millis + LAG_MILLIS);
  }

  private void checkSeat(Written<Claim.Seat> written) {
    Claim.Seat seat = written.claim();
    Range<Long> at = when(written, seat.millis());
    // The cause may be as old as the validator's silence, or as the fault that has delayed the
    // record.
    long from =
        run.strikes()
                .between(
                    at.lowerEndpoint() - AFTERMATH_MILLIS,
                    at.upperEndpoint(),
                    Part.PAUSE,
                    Part.DISK)
                .filter(one -> one.machine().equals(seat.machine()))
                .map(Strikes.Strike::fromMillis)
                .reduce(truth.lastVoteMillis(seat.machine(), at.lowerEndpoint()), Math::min)
            - AFTERMATH_MILLIS;
    long until = at.upperEndpoint() + (seat.taken() ? 0 : AFTERMATH_MILLIS);
    String deed =
        seat.machine()
            + (seat.taken() ? " took" : " left")
            + " the seat at "
            + Diagnosis.moment(seat.millis());
    expect(
        !seat.taken()
            || truth.tenures(seat.machine()).stream()
                .noneMatch(
                    one ->
                        !one.machine().equals(seat.machine())
                            && Range.closed(one.fromMillis(), one.untilMillis()).encloses(at))
            || run.strikes().onValidator(seat.machine(), from, until, Part.DATABASE),
        written.node(),
        "says that %s, when another machine held it",
        deed);
    expect(
        isPossible(seat.reason(), seat.machine(), from, until),
        written.node(),
        "says that %s because '%s', which nothing had caused",
        deed,
        seat.reason());
  }

  private boolean isPossible(String reason, String node, long from, long until) {
    Strikes strikes = run.strikes();
    if (reason.contains("may have lost writes")) {
      return mayHavePaused(node, from, until);
    } else if (reason.matches("it was moved here|handing the seat .*")) {
      // A holder also hands the seat over when it stops, or lacks its signer or a new key.
      return truth.typed(node, "cluster seat", from, until)
          || strikes.onValidator(node, from, until, Part.SEAT, Part.SIGNER)
          || run.scenario().firstStage().hasSigner(truth.validator(node))
          || run.node(node).keys().size() > 1
          || truth
              .lifetimes(node)
              .anyMatch(
                  one ->
                      one.cause() == Event.StopCause.PLANNED
                          && one.untilMillis() >= from
                          && one.untilMillis() <= until + 5 * LAG_MILLIS);
    } else if (reason.matches(
        "\\S+ (was connected to too few|did not vote while|sent no new vote) .*")) {
      // Other validators can cause these, and so can chains that they have left.
      return strikes.between(from, until, Part.values()).findAny().isPresent()
          || run.life().stage().pair() != PairName.SOURCE;
    }
    for (Reason known : REASONS) {
      Matcher words = known.words().matcher(reason);
      Part[] parts = known.parts().toArray(Part[]::new);
      if (words.find()) {
        return words.groupCount() > 0
            ? strikes.onMachine(words.group(1), from, until, parts)
            : strikes.onValidator(node, from, until, parts);
      }
    }
    return true;
  }

  private boolean mayHavePaused(String node, long from, long until) {
    return truth.wasPaused(node, from, until)
        || truth.typed(node, "(cluster|signer) recover", from, until)
        || run.strikes().onValidator(node, from, until, Part.DATABASE);
  }

  /** A machine may take the seat and give it up before its term begins. A vote proves the term. */
  private void requireSeat(String node, Tenure tenure) {
    String machine = tenure.machine();
    long until = tenure.untilMillis();
    if (!truth.hasVoted(node, tenure.fromMillis() + 2 * LAG_MILLIS, until) || !run.hasMessages()) {
      return;
    }
    Range<Long> held = Range.closed(tenure.fromMillis(), until);
    List<Written<Claim.Seat>> own =
        truth
            .claims(node, Claim.Seat.class)
            .filter(one -> one.claim().machine().equals(machine))
            .toList();
    expect(
        own.stream()
            .anyMatch(
                one -> one.claim().taken() && when(one, one.claim().millis()).isConnected(held)),
        node,
        "lacks the takeover by %s at %s",
        machine,
        Diagnosis.moment(tenure.fromMillis()));
    expect(
        own.stream()
                .anyMatch(
                    one ->
                        !one.claim().taken()
                            && when(one, one.claim().millis()).upperEndpoint()
                                >= tenure.fromMillis())
            || run.strikes()
                .onMachine(
                    machine,
                    tenure.fromMillis(),
                    until + AFTERMATH_MILLIS,
                    Part.PROCESS,
                    Part.PAUSE,
                    Part.DISK),
        machine,
        "lacks the loss of the seat at %s",
        Diagnosis.moment(until));
  }

  /** A request may wait in a socket or a row for any time, but somebody must have made it. */
  private void checkRequest(Written<Claim.Requested> written) {
    String node = written.node();
    Claim.Requested claim = written.claim();
    long until = when(written, claim.millis()).upperEndpoint();
    boolean isTrue =
        switch (claim.operation()) {
          case "cast-vote" -> truth.typed(node, "proposal vote", 0, until);
          case "move-seat", "release-seat" ->
              truth.typed(node, "cluster seat", 0, until)
                  || run.strikes().onValidator(node, 0, until, Part.SEAT);
          default -> true;
        };
    expect(
        isTrue,
        node,
        "has the request %s at %s, which nobody has made",
        claim.operation(),
        Diagnosis.moment(claim.millis()));
  }

  private void requireRequest(String node, Command command) {
    Range<Long> typed = Range.closed(command.fromMillis(), command.untilMillis());
    expect(
        truth
                .claims(node, Claim.Requested.class)
                .anyMatch(one -> when(one, one.claim().millis()).isConnected(typed))
            || truth
                    .commands(
                        node,
                        command.words(),
                        command.fromMillis() - REPEAT_MILLIS,
                        command.untilMillis())
                    .count()
                > 2,
        command.node(),
        "lacks the request of 'adn %s' at %s",
        command.words(),
        Diagnosis.moment(command.fromMillis()));
  }

  private void checkMaintenance(Written<Claim.Maintained> written) {
    String node = written.node();
    Claim.Maintained claim = written.claim();
    long from = claim.millis() - LAG_MILLIS;
    long until = claim.millis() + LAG_MILLIS;
    boolean isTrue =
        switch (claim.what()) {
          // Its time may come from the clock of the database.
          case "recovered database" -> mayHavePaused(node, 0, written.untilMillis());
          case "moved out-of-cluster" -> run.scenario().isInCluster(node);
          case "moved home" ->
              truth.typed(node, "backup restore", from, until)
                  && truth.typed(
                      node, "backup ticket", truth.lastVoteMillis(node, from) - LAG_MILLIS, until);
          default -> truth.typed(node, COMMANDS.getOrDefault(claim.what(), ".*"), from, until);
        };
    expect(
        isTrue,
        node,
        "says '%s' at %s, which did not happen",
        claim.what(),
        Diagnosis.moment(claim.millis()));
  }

  /**
   * The next start journals a restore, and the next term the rest, unless its trace is lost first.
   */
  private void requireCommand(String node, Command command) {
    if (!COMMANDS.containsValue(command.words())) {
      return;
    }
    long since = command.untilMillis();
    Optional<Long> due =
        command.words().equals("backup restore")
            ? truth
                .lifetimes(node)
                .filter(
                    one ->
                        one.machine().equals(command.node())
                            && one.fromMillis() >= since
                            && one.first(Claim.Started.class).isPresent())
                .map(Lifetime::fromMillis)
                .findFirst()
            : truth.settledMillis(node, since, WRITE_MILLIS);
    if (due.isEmpty()
        || truth.commands(node, command.words(), since, due.get()).count() > 1
        || run.strikes()
            .between(since, due.get(), Part.STATE)
            .anyMatch(
                one ->
                    one.machine().equals(command.node())
                        && (one.fromMillis() >= since
                            || (run.scenario().isInCluster(node)
                                && !command.words().equals("backup restore"))))) {
      return;
    }
    expect(
        truth
            .claims(node, Claim.Maintained.class)
            .map(Written::claim)
            .anyMatch(
                one ->
                    command.words().equals(COMMANDS.get(one.what()))
                        && one.millis() >= command.fromMillis() - LAG_MILLIS
                        && one.millis() <= since + LAG_MILLIS),
        command.node(),
        "lacks the 'adn %s' at %s",
        command.words(),
        Diagnosis.moment(since));
  }
}
