package org.alphadelta.journal.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.inspect.explain.UpgradeRecord.Entry;
import org.alphadelta.journal.inspect.explain.UpgradeRecord.Stage;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/** Divides an upgrade into the steps of its timeline. */
public final class UpgradeSteps {
  public enum StepState implements Labeled {
    DONE,
    /** The step is under way. */
    ACTIVE,
    PENDING,
    FAILED,
    /** This journal has no record of the step, and expects none. */
    UNSEEN;

    @Override
    public String toString() {
      return label();
    }
  }

  /**
   * One step.
   *
   * @param name a stable name, such as {@code alpha-started}
   * @param note a few words beside the title
   * @param events the events behind it, oldest first
   */
  public record Step(
      String name, StepState state, String title, String note, String text, List<Entry> events) {
    private Step as(StepState other, String otherNote, List<Entry> otherEvents) {
      return new Step(name, other, title, otherNote, text, otherEvents);
    }
  }

  /** A step of the swap is done by an event of the last of its {@code types}. */
  private record SwapStep(String name, String title, String text, List<Class<?>> types) {
    SwapStep(String name, String title, String text, Class<?>... types) {
      this(name, title, text, List.of(types));
    }
  }

  private static final SwapStep CLOSING =
      new SwapStep(
          "source-closed",
          "Closing block",
          "The last block of the old Delta that the departing validators sign.",
          ChainSwapEvent.SourceClosed.class);

  private static final List<SwapStep> SWAP =
      List.of(
          new SwapStep(
              "alpha-started",
              "Start",
              "The node checks the new Alpha's genesis and starts that chain.",
              ChainSwapEvent.AlphaGenesisVerified.class,
              ChainSwapEvent.AlphaStarted.class),
          new SwapStep(
              "alpha-stable",
              "Stable",
              "The new Alpha has enough final blocks for Delta to start.",
              ChainSwapEvent.AlphaStable.class),
          new SwapStep(
              "delta-started",
              "Start",
              "The node checks the new Delta's genesis and starts that chain.",
              ChainSwapEvent.DeltaGenesisVerified.class,
              ChainSwapEvent.DeltaStarted.class),
          new SwapStep(
              "completed",
              "Complete",
              "The new Delta executes its first block, which completes the swap.",
              ChainSwapEvent.Completed.class));

  private static final SwapStep HANDOVER =
      new SwapStep(
          "handed-over",
          "Handover",
          "The node writes the files of mainnet, and the mainnet build takes over.",
          ChainSwapEvent.AlphaGenesisVerified.class,
          ChainSwapEvent.HandedOver.class);

  private final UpgradeRecord upgrade;
  private final long height;
  private final boolean isOpen;

  private UpgradeSteps(UpgradeRecord upgrade, long height) {
    this.upgrade = upgrade;
    this.isOpen = upgrade.outcome() == ProposalStatus.OPEN;
    this.height = upgrade.last(RatifierEvent.class).map(RatifierEvent::height).orElse(height);
  }

  /** Returns the steps in order. {@code height} is that of the source Alpha, or 0 if unknown. */
  public static List<Step> of(UpgradeRecord upgrade, long height) {
    UpgradeSteps of = new UpgradeSteps(upgrade, height);
    List<Step> steps =
        Lists.newArrayList(
            of.proposed(), of.checked(), of.votes(), of.ready(), of.votingEnds(), of.decided());
    if (!upgrade.stage().isFailure()) {
      steps.addAll(of.swap());
    }
    return steps;
  }

  /** A long height has no room for the word. */
  private static String noteOf(Optional<Long> height) {
    return height
        .map(at -> (at < 100_000 ? "height " : "#") + Quantities.formatNumber(at))
        .orElse("");
  }

  /** Returns the state of a step that can happen for as long as the proposal is open. */
  private StepState stateOf(boolean hasHappened) {
    return hasHappened ? StepState.DONE : isOpen ? StepState.PENDING : StepState.UNSEEN;
  }

  private boolean isVoting() {
    return isOpen && upgrade.proposal().filter(one -> height < one.votingEndsHeight()).isPresent();
  }

  private Step proposed() {
    return new Step(
        "proposed",
        upgrade.proposal().isPresent() ? StepState.DONE : StepState.UNSEEN,
        "Proposed",
        noteOf(upgrade.proposal().map(Proposal::createdAtHeight)),
        lenientFormat(
            "A validator proposed to move from %s to %s.",
            upgrade.sourceName(), upgrade.targetName()),
        upgrade.entriesOf(GovernorEvent.ProposalRecorded.class));
  }

  private Step checked() {
    List<Entry> events =
        upgrade.entriesOf(GovernorEvent.GenesisRebuilt.class, ChainSwapEvent.Preflighted.class);
    Step step;
    if (events.isEmpty()) {
      String text =
          "This journal has no record that the node rebuilt the new genesis before the vote.";
      step = new Step("checked", stateOf(false), "Genesis", "", text, events);
    } else {
      boolean differs =
          events.getLast().event() instanceof GovernorEvent.GenesisRebuilt rebuilt
              && !rebuilt.matches();
      step =
          new Step(
              "checked",
              differs ? StepState.FAILED : StepState.DONE,
              "Genesis",
              differs ? "differs" : "matches",
              "This node rebuilt the two new genesis blocks. They "
                  + (differs ? "differ from the proposal." : "match the proposal."),
              events);
    }
    return isOpen ? withObstacles(step) : step;
  }

  private Step votes() {
    List<Entry> events =
        upgrade.entriesOf(
            GovernorEvent.VoteCast.class,
            GovernorEvent.VoteAbandoned.class,
            GovernorEvent.VoteRecorded.class,
            GovernorEvent.TallyRecorded.class);
    Optional<List<BallotCount>> counts =
        upgrade
            .last(RatifierEvent.class)
            .map(one -> List.of(one.governors(), one.publics()))
            .or(
                () ->
                    upgrade
                        .last(GovernorEvent.TallyRecorded.class)
                        .filter(any -> isOpen)
                        .map(one -> List.of(one.governors(), one.publics())));
    String own =
        upgrade
            .ownVotes()
            .describe(upgrade.id())
            .map(did -> " This validator " + did + ".")
            .orElse("");
    if (counts.isEmpty() && !isOpen) {
      int yes = upgrade.certificate().orElseThrow().yesVotes().size();
      String text =
          "The upgrade certificate holds " + Quantities.formatCount(yes, "Yes vote") + ".";
      return new Step("votes", StepState.DONE, "Votes", yes + " yes", text + own, events);
    }
    ToIntFunction<ToIntFunction<BallotCount>> sum =
        ballot -> counts.orElse(List.of()).stream().mapToInt(ballot).sum();
    int yes = sum.applyAsInt(BallotCount::yes);
    int no = sum.applyAsInt(BallotCount::no);
    return new Step(
        "votes",
        isVoting() ? StepState.ACTIVE : StepState.DONE,
        "Votes",
        yes + " yes, " + no + " no",
        lenientFormat(
            "Votes on the chain: %s Yes, %s No, %s Abstain.%s",
            yes, no, sum.applyAsInt(BallotCount::abstain), own),
        events);
  }

  private Step ready() {
    List<Entry> events =
        upgrade.entriesOf(
            GovernorEvent.ReadinessAttested.class, GovernorEvent.ReadinessRecorded.class);
    Map<PublicKey, Boolean> matches = new HashMap<>();
    for (Entry one : events) {
      if (one.event() instanceof GovernorEvent.ReadinessRecorded report) {
        matches.put(
            report.voter(),
            Approval.reportsExpectedGenesis(upgrade.terms().orElseThrow(), report.readiness()));
      }
    }
    String validators =
        Quantities.formatCount(Collections.frequency(matches.values(), true), "validator");
    return new Step(
        "ready",
        isVoting() ? StepState.ACTIVE : stateOf(!matches.isEmpty()),
        "Ready",
        matches.isEmpty() ? "" : validators,
        matches.isEmpty()
            ? "This journal has no report that a validator is ready."
            : validators + " reported the same genesis hashes as the proposal.",
        events);
  }

  private Step votingEnds() {
    Optional<Long> end = upgrade.proposal().map(Proposal::votingEndsHeight);
    boolean hasEnded = end.filter(at -> height >= at).isPresent();
    return new Step(
        "voting-ends",
        stateOf(hasEnded),
        "Deadline",
        noteOf(end),
        hasEnded ? "Voting has ended." : "Voting ends with this block.",
        List.of());
  }

  private Step decided() {
    List<Entry> events =
        upgrade.entriesOf(
            GovernorEvent.StatusRecorded.class, RatifierEvent.class, ChainSwapEvent.Dropped.class);
    String note =
        noteOf(
            upgrade
                .last(RatifierEvent.class)
                .map(RatifierEvent::height)
                .or(() -> upgrade.terms().map(ProposalTerms::activationHeight)));
    return switch (upgrade.outcome()) {
      case OPEN ->
          new Step(
              "decided",
              StepState.PENDING,
              "Decision",
              note,
              "The chain decides from the votes and the readiness reports.",
              events);
      case APPROVED ->
          new Step(
              "decided",
              StepState.DONE,
              "Approved",
              note,
              "The chain approved the upgrade.",
              events);
      case REJECTED ->
          new Step(
              "decided",
              StepState.FAILED,
              "Rejected",
              note,
              "The chain rejected the proposal." + describeUnmetRules(),
              events);
      case WITHDRAWN ->
          new Step(
              "decided", StepState.FAILED, "Withdrawn", note, "Its proposer withdrew it.", events);
      case LAPSED ->
          new Step(
              "decided",
              StepState.FAILED,
              "Lapsed",
              note,
              "Another upgrade or a validator change was approved first.",
              events);
    };
  }

  private String describeUnmetRules() {
    return upgrade
        .last(RatifierEvent.ProposalClosed.class)
        .flatMap(RatifierEvent.ProposalClosed::decision)
        .stream()
        .flatMap(decision -> decision.rules().stream())
        .filter(rule -> !rule.ok())
        .map(rule -> " " + ProposalStory.describe(rule))
        .collect(joining());
  }

  /** The old Delta closes in its own time, while the other steps follow each other. */
  private List<Step> swap() {
    List<Entry> activated = upgrade.entriesOf(ChainSwapEvent.Activated.class);
    Step activation =
        new Step(
            "activated",
            isOpen ? StepState.PENDING : StepState.DONE,
            "Activation",
            noteOf(upgrade.terms().map(ProposalTerms::activationHeight)),
            "The last block of the old Alpha that the departing validators sign.",
            activated.isEmpty()
                ? upgrade.entriesOf(RatifierEvent.ProposalApproved.class)
                : activated);
    List<Step> steps = Lists.newArrayList(activation, toStep(CLOSING, true));
    boolean isNext = true;
    boolean isFinal = Progression.isNeverUpgraded(upgrade.terms().orElseThrow().targetNetwork());
    for (SwapStep one : isFinal ? List.of(HANDOVER) : SWAP) {
      Step step = toStep(one, isNext);
      // Only the steps before the new chains start can be blocked.
      steps.add(steps.size() == 2 && !isOpen ? withObstacles(step) : step);
      isNext = step.state() == StepState.DONE;
    }
    return steps;
  }

  private Step toStep(SwapStep one, boolean isNext) {
    Optional<Entry> done = upgrade.lastEntryOf(one.types().getLast());
    StepState missing =
        switch (upgrade.stage()) {
          case BLOCKED, SWAPPING -> isNext && !isOpen ? StepState.ACTIVE : StepState.PENDING;
          case OPEN -> StepState.PENDING;
          case COMPLETED, HANDED_OVER, STAYED, JOINED, APPROVED, REJECTED, WITHDRAWN, LAPSED ->
              StepState.UNSEEN;
        };
    return new Step(
        one.name(),
        done.isPresent() ? StepState.DONE : missing,
        one.title(),
        noteOf(
            done.map(
                entry -> entry.event() instanceof FromBlock block ? block.place().height() : null)),
        one.text(),
        upgrade.entriesOf(one.types().toArray(Class<?>[]::new)));
  }

  /** Adds the events of the obstacles that have held a step up. */
  private Step withObstacles(Step step) {
    List<Entry> events = new ArrayList<>(step.events());
    events.addAll(upgrade.entriesOf(ChainSwapEvent.Blocked.class, ChainSwapEvent.Resumed.class));
    events.sort(Comparator.comparingLong(Entry::millis));
    return upgrade.stage() == Stage.BLOCKED
        ? step.as(StepState.FAILED, "blocked", events)
        : step.as(step.state(), step.note(), events);
  }
}
