package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.JournalTruth.LAG_MILLIS;

import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.JournalTruth.Written;
import org.alphadelta.chaos.check.Strikes.Part;
import org.alphadelta.chaos.check.Strikes.Strike;
import org.alphadelta.chaos.history.Claim;
import org.alphadelta.chaos.history.Diagnosis;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.journal.MissCause;

/** The rules of {@link TrueJournal} for missed heights and absent validators. */
record MissRules(RunFacts run, JournalTruth truth, PropertyFindings findings) {
  /** A node may miss heights for this long after a fault, while it reconnects and catches up. */
  private static final long AFTERMATH_MILLIS = 20_000;

  /** A node cannot overlook a fault that lasts this long. */
  private static final long PLAIN_MILLIS = 8_000;

  /** A node may sign the heights around a disconnection without anybody seeing it. */
  private static final int UNSEEN_HEIGHTS = 2;

  /** After this many events, a node may keep a sum in memory, which a kill loses. */
  private static final int MISS_BURST = 20;

  private static final int ABSENCE_BURST = 4;

  /** An absence that reaches both limits is long by any measure. */
  private static final int ABSENT_HEIGHTS = 15;

  private static final long ABSENT_MILLIS = 15_000;

  /** For this long after its start, a node must not blame a member that it has not heard yet. */
  private static final long CONNECT_MILLIS = 10_000;

  /** Returns whether all honest nodes must have the same block at a height. */
  static boolean isUnique(RunFacts run, ObservedChain chain, long height) {
    return run.isSound(chain.committee(height));
  }

  void check() {
    truth.claims(Claim.Missed.class).forEach(this::check);
    if (run.isSimulated()) {
      for (String node : truth.fullyRead()) {
        for (ObservedChain chain : run.chains()) {
          gaps(chain, node).forEach(gap -> requireMiss(chain, node, gap));
          run.scenario().validators().stream()
              .filter(other -> !other.equals(node))
              .forEach(
                  other ->
                      gaps(chain, other).forEach(gap -> requireAbsence(chain, node, other, gap)));
        }
      }
    }
  }

  private void check(Written<Claim.Missed> written) {
    Claim.Missed claim = written.claim();
    ObservedChain chain = run.chain(claim.chain());
    Optional<Roster.Node> subject = run.roster().find(claim.validator());
    if (subject.isEmpty() || !isUnique(run, chain, claim.last())) {
      return;
    }
    findings.checked();
    String name = subject.get().name();
    heightFlaw(written, chain, subject.get())
        .or(
            () ->
                claim
                    .cause()
                    .filter(any -> run.isSimulated())
                    .flatMap(cause -> causeFlaw(written, chain, cause)))
        .ifPresent(
            flaw ->
                findings.blame(
                    written.node(),
                    chain.name(),
                    claim.first(),
                    "journaled that %s missed heights %s to %s of %s (%s), but %s"
                        .formatted(
                            name,
                            claim.first(),
                            claim.last(),
                            FindingPhrases.of(chain.name()),
                            claim.cause().orElse("absent"),
                            flaw)));
  }

  private Optional<String> heightFlaw(
      Written<Claim.Missed> written, ObservedChain chain, Roster.Node subject) {
    Claim.Missed claim = written.claim();
    if (claim.last() > chain.frontier() + 1) {
      return Optional.of("the chain did not get that far")
          .filter(any -> run.isSimulated() && run.isFinished());
    }
    // An event may name a validator by the first key of the one that it has replaced.
    LongFunction<Optional<String>> member =
        height -> chain.committee(height).key(new ValidatorId(claim.validator())).map(run::nameOf);
    LongPredicate isWrong =
        height ->
            height <= chain.height()
                && member
                    .apply(height)
                    .map(name -> isKnownVote(written, chain, name, height))
                    .orElse(true);
    long[] wrong = LongStream.rangeClosed(claim.first(), claim.last()).filter(isWrong).toArray();
    if (claim.count() > claim.last() - claim.first() + 1 - wrong.length
        || isWrong.test(claim.first())
        || isWrong.test(claim.last())) {
      return Optional.of(
          wrong.length == 0
              ? "it counts " + claim.count()
              : subject.name() + " voted, or was no member, at height " + wrong[0]);
    }
    return Optional.empty();
  }

  /**
   * The vote of another validator may be lost on its way, unless it is in the stored certificate.
   */
  private boolean isKnownVote(
      Written<Claim.Missed> written, ObservedChain chain, String voter, long height) {
    Long millis = truth.voted(chain.name(), voter).get(height);
    if (millis == null || written.claim().cause().isPresent()) {
      return millis != null;
    }
    return run.isSimulated()
        && truth
            .machines(written.node())
            .allMatch(machine -> truth.certified(machine, chain.name(), voter).contains(height));
  }

  private Optional<String> causeFlaw(
      Written<Claim.Missed> written, ObservedChain chain, String label) {
    String node = truth.validator(written.node());
    Claim.Missed claim = written.claim();
    MissCause cause = Labeled.of(MissCause.class, label).orElse(MissCause.UNKNOWN);
    long from = decided(chain, claim.first() - 1);
    long until = decided(chain, claim.last());
    if (!isPossible(cause, node, chain, claim, from - AFTERMATH_MILLIS, until + LAG_MILLIS)) {
      return Optional.of(
          "nothing of that kind struck it between "
              + Diagnosis.moment(from)
              + " and "
              + Diagnosis.moment(until));
    }
    List<Strike> own =
        run.strikes()
            .between(from - AFTERMATH_MILLIS, until + LAG_MILLIS, Part.values())
            .filter(one -> truth.validator(one.machine()).equals(node))
            .toList();
    if (own.stream().map(Strike::source).distinct().count() != 1
        || (claim.first() == 1 && truth.followsHandover(node, claim))
        || (cause == MissCause.UNKNOWN && isInherited(written, chain))
        || claim.count() <= UNSEEN_HEIGHTS + 1
        || claim.count() <= claim.last() - claim.first()) {
      return Optional.empty();
    }
    return own.stream()
        .filter(
            one ->
                one.fromMillis() <= decided(chain, claim.first())
                    && isPlain(one, cause, from, until))
        .findFirst()
        .map(one -> "it must have known the cause: " + one.source());
  }

  /** Returns whether an earlier process lived to the end of a stretch, and took its cause along. */
  private boolean isInherited(Written<Claim.Missed> written, ObservedChain chain) {
    long end = decided(chain, written.claim().last() - 1);
    return truth
        .lifetimes(written.node())
        .anyMatch(
            one ->
                one.machine().equals(written.node())
                    && one.untilMillis() >= end
                    && one.untilMillis() <= written.fromMillis());
  }

  /** Returns whether the only strike of a stretch rules a cause out. */
  private boolean isPlain(Strike strike, MissCause cause, long from, long until) {
    long lasted = Math.min(until, strike.untilMillis()) - Math.max(from, strike.fromMillis());
    if (2 * lasted < until - from) {
      return false;
    }
    boolean isVague =
        cause == MissCause.UNKNOWN || cause == MissCause.LATE || cause == MissCause.BEHIND;
    boolean isAlone = !run.scenario().isInCluster(strike.machine());
    if (strike.part() == Part.PROCESS) {
      return isAlone
          && lasted >= 2 * LAG_MILLIS
          && (isVague || (cause == MissCause.PEERS && until - from - lasted < LAG_MILLIS));
    }
    // The next process does not know what this one has seen.
    return isVague
        && lasted >= PLAIN_MILLIS
        && !run.strikes().onValidator(strike.machine(), until, strike.untilMillis(), Part.PROCESS)
        && run.scenario().faults().stream()
            .filter(rule -> rule.id().equals(strike.source()))
            .anyMatch(
                rule ->
                    rule.does().matches("signer-kill|database-kill")
                        || (isAlone
                            && (rule.does().matches("pause|hung-disk")
                                || isolates(rule, strike.machine()))));
  }

  private static boolean isolates(Rule rule, String node) {
    return rule.does().equals("partition")
        && rule.chance() == 1
        && rule.window().equals(Window.EVERYWHERE)
        && Set.of("sides", Rule.DURING).containsAll(rule.arguments().values().keySet())
        && rule.arguments().sides("sides").equals(List.of(List.of(node)));
  }

  private boolean isPossible(
      MissCause cause,
      String node,
      ObservedChain chain,
      Claim.Missed claim,
      long from,
      long until) {
    Strikes strikes = run.strikes();
    boolean hasStarted =
        strikes.onValidator(node, from, until, Part.PROCESS)
            || truth
                .lifetimes(node)
                .allMatch(one -> one.fromMillis() > 0 && one.fromMillis() >= from)
            || (claim.first() <= UNSEEN_HEIGHTS && from < 0);
    boolean lackedSeat =
        run.scenario().isInCluster(node)
            && (strikes.onValidator(node, from, until, Part.DATABASE)
                || truth.tenures(node).stream()
                    .noneMatch(one -> couldVote(one, from, decided(chain, claim.last()))));
    // New chains and committees need new connections, and an operator may have to approve them.
    boolean isNew =
        truth.voted(chain.name(), node).lowerKey(claim.first()) == null
            || chain.changesCommittee(Math.max(1, claim.first() - UNSEEN_HEIGHTS), claim.last());
    return switch (cause) {
      case DOWN -> hasStarted;
      case PAUSED -> strikes.onValidator(node, from, until, Part.PAUSE);
      case NO_SEAT -> lackedSeat;
      case DATABASE ->
          strikes.onValidator(node, from, until, Part.DATABASE)
              || truth.wasPaused(node, from, until);
      case DISK -> strikes.onValidator(node, from, until, Part.DISK);
      case SIGNER ->
          strikes.onValidator(node, from, until, Part.SIGNER)
              || ((isNew || hasStarted || lackedSeat)
                  && (run.scenario().firstStage().hasSigner(node)
                      || run.node(node).keys().size() > 1));
      case PEERS ->
          isNew
              || strikes
                  .between(from, until, Part.values())
                  .anyMatch(
                      one ->
                          one.part() == Part.NETWORK
                              || !truth.validator(one.machine()).equals(node));
      case WATERMARK ->
          truth.typed(node, "signer recover", 0, until)
              || truth.wasPaused(node, 0, until)
              || strikes.onValidator(node, from, until, Part.STATE);
      case BEHIND, LATE, UNKNOWN -> true;
    };
  }

  /** The seat goes on naming a holder that is dead, frozen or idle, until a standby takes it. */
  private boolean couldVote(JournalTruth.Tenure holder, long from, long until) {
    String machine = holder.machine();
    return holder.fromMillis() <= from
        && holder.untilMillis() >= until + LAG_MILLIS / 2
        && !run.strikes().onMachine(machine, from, until + LAG_MILLIS / 2, Part.PROCESS, Part.PAUSE)
        // JournalRules judges whether such a complaint is true.
        && truth
            .claims(truth.validator(machine), Claim.Seat.class)
            .map(Written::claim)
            .noneMatch(
                next ->
                    next.taken()
                        && next.reason().startsWith(machine + " ")
                        && next.millis() >= until
                        && next.millis() <= until + AFTERMATH_MILLIS);
  }

  private long decided(ObservedChain chain, long height) {
    return chain.firstStoredMillis(Math.max(1, height)).orElse(run.millis());
  }

  /** Returns the ranges of heights before and between a validator's votes. */
  private Stream<Span> gaps(ObservedChain chain, String node) {
    NavigableSet<Long> voted = truth.voted(chain.name(), node).navigableKeySet();
    return voted.stream()
        .filter(
            next ->
                next > 1
                    && next <= chain.height()
                    && !voted.contains(next - 1)
                    && isUnique(run, chain, next))
        .map(next -> new Span(Objects.requireNonNullElse(voted.lower(next), 0L) + 1, next - 1));
  }

  /** Without relays, only a node that was down has certainly not voted. */
  private boolean isMissed(ObservedChain chain, String node, long height) {
    long from = decided(chain, height - 1) - LAG_MILLIS;
    long until = decided(chain, height);
    // The relays see nothing of a tunnel that is cut.
    boolean isVisible =
        run.hasMessages()
            && !(run.scenario().deployment().sentries().containsKey(node)
                && run.strikes()
                    .between(from, until, Part.NETWORK, Part.LIE)
                    .findAny()
                    .isPresent());
    return run.node(node).isIn(chain.committee(height))
        && (isVisible
            || truth
                .lifetimes(node)
                .noneMatch(one -> one.fromMillis() <= until && one.untilMillis() >= from));
  }

  private void requireMiss(ObservedChain chain, String node, Span gap) {
    List<Claim.Missed> own =
        truth
            .claims(node, Claim.Missed.class)
            .map(Written::claim)
            .filter(one -> one.chain() == chain.name() && one.cause().isPresent())
            .toList();
    if (gap.last() - gap.first() < UNSEEN_HEIGHTS || mayNotKnow(chain, node, gap, own.size())) {
      return;
    }
    findings.checked();
    int silent = 0;
    // The signing state keeps only the last signature, even if that was an intruder's.
    long hidden = truth.misusedHeight(chain.name(), node, gap.last() + 1);
    for (long height = Math.max(gap.first(), hidden + 1); height <= gap.last(); height++) {
      long at = height;
      silent =
          own.stream().noneMatch(one -> one.first() <= at && at <= one.last())
                  && isMissed(chain, node, at)
              ? silent + 1
              : 0;
      if (silent > UNSEEN_HEIGHTS) {
        findings.blame(
            node,
            chain.name(),
            at,
            "signed no vote at heights %s to %s of %s, but its journal does not say so of height %s"
                .formatted(gap.first(), gap.last(), FindingPhrases.of(chain.name()), at));
        return;
      }
    }
  }

  /**
   * A gap is known from the signing state, and the next vote erases it there before it is
   * journaled.
   */
  private boolean mayNotKnow(ObservedChain chain, String node, Span gap, int events) {
    NavigableMap<Long, Long> voted = truth.voted(chain.name(), node);
    long opened = voted.getOrDefault(gap.first() - 1, 0L);
    long closed = Math.max(opened, voted.getOrDefault(gap.last() + 1, 0L)) + LAG_MILLIS;
    // The history may lack the vote that has closed the gap, unless it is in a file or was relayed.
    boolean isExact =
        run.hasMessages()
            && !run.scenario().isInCluster(node)
            && !run.scenario().firstStage().hasSigner(node);
    long from =
        isExact
            ? decided(chain, gap.last()) - LAG_MILLIS
            : decided(chain, gap.first() + UNSEEN_HEIGHTS);
    long until = events < MISS_BURST ? closed : Strikes.ON;
    return truth.typed(node, "signer recover", opened, closed)
        || truth.wasPaused(node, opened, closed)
        || truth
            .lifetimes(node)
            .anyMatch(
                one ->
                    one.cause() != Event.StopCause.PLANNED
                        && one.untilMillis() >= Math.max(from, decided(chain, gap.first()))
                        && one.untilMillis() <= until)
        || run.strikes()
            .onValidator(node, closed - LAG_MILLIS, until, Part.DISK, Part.DATABASE, Part.PAUSE);
  }

  /** An undisturbed validator that voted throughout another one's long gap must mention it. */
  private void requireAbsence(ObservedChain chain, String node, String other, Span gap) {
    long from = decided(chain, gap.first());
    long until = decided(chain, gap.last());
    long due = until + AFTERMATH_MILLIS;
    long heard = truth.voted(chain.name(), other).getOrDefault(gap.first() - 1, 0L);
    long judgedFrom =
        truth
            .lifetimes(node)
            .filter(one -> one.fromMillis() > heard && one.fromMillis() <= from)
            .mapToLong(one -> one.fromMillis() + CONNECT_MILLIS)
            .reduce(from, Math::max);
    if (gap.last() - gap.first() < ABSENT_HEIGHTS
        || until - judgedFrom < ABSENT_MILLIS
        || !truth.fullyRead().contains(other)
        || run.strikes().onValidator(node, from, due, Part.values())
        || truth.tenures(node).stream()
            .anyMatch(one -> one.untilMillis() >= from && one.untilMillis() <= due)
        || !LongStream.rangeClosed(gap.first(), gap.last())
            .allMatch(
                at ->
                    truth.voted(chain.name(), node).containsKey(at)
                        && isMissed(chain, other, at))) {
      return;
    }
    findings.checked();
    Committee committee = chain.committee(gap.last());
    PublicKey id = committee.id(run.node(other).keyIn(committee)).firstKey();
    List<Claim.Missed> said =
        truth
            .claims(node, Claim.Missed.class)
            .map(Written::claim)
            .filter(one -> one.chain() == chain.name() && one.validator().equals(id))
            .toList();
    if (said.size() < ABSENCE_BURST
        && said.stream().noneMatch(one -> one.first() <= gap.last() && one.last() >= gap.first())) {
      findings.blame(
          node,
          chain.name(),
          gap.first(),
          "did not journal the absence of %s at heights %s to %s of %s"
              .formatted(other, gap.first(), gap.last(), FindingPhrases.of(chain.name())));
    }
  }
}
