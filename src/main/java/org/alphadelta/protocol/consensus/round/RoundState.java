package org.alphadelta.protocol.consensus.round;

import static org.alphadelta.protocol.consensus.message.Step.DECIDED;
import static org.alphadelta.protocol.consensus.message.Step.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.Step.PREVOTE;
import static org.alphadelta.protocol.consensus.message.Step.PROPOSE;
import static org.alphadelta.protocol.consensus.message.Step.UNSTARTED;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Step;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * The Tendermint state machine for one height (arXiv 1807.04938, Algorithm 1), as a pure function
 * of state and input. Votes are counted and signatures are verified elsewhere. "L22" means line 22
 * of the algorithm.
 *
 * <p>These are the legal transitions:
 *
 * <ul>
 *   <li>UNSTARTED to PROPOSE: a round starts (L11).
 *   <li>PROPOSE to PREVOTE: a proposal arrives (L22, L28), or the propose timer expires (L57).
 *   <li>PREVOTE to PRECOMMIT: there is a polka for a value (L36) or for nil (L44), or the prevote
 *       timer expires (L61).
 *   <li>Any step to UNSTARTED: over a third are in a later round (L55), or the precommit timer
 *       expires (L65).
 *   <li>Any step to DECIDED: a quorum has precommitted a valid proposal (L49). This step is final.
 * </ul>
 *
 * <p>Inputs after the decision (consensus rule 12) and stale timers (consensus rule 11) change
 * nothing. An input that matches no rule is {@link Impossible}.
 *
 * @param round the round entered last, or empty before the first round
 * @param prevoteArmed whether the prevote timer was started in this round (L34)
 * @param precommitArmed whether the precommit timer was started in this round (L47)
 */
public record RoundState(
    long height,
    Optional<Integer> round,
    Step step,
    Optional<RoundValue> locked,
    Optional<RoundValue> valid,
    boolean prevoteArmed,
    boolean precommitArmed) {

  /**
   * The result of applying an input to the Tendermint state machine: a transition, or a report that
   * the input is illegal.
   */
  public sealed interface Applied {}

  /** The next state, and the outputs to perform in order. */
  public record Transition(RoundState state, List<RoundOutput> outputs) implements Applied {}

  /**
   * Reports that the input is illegal in this state of the Tendermint state machine, which means
   * that the calling code has a bug.
   */
  public record Impossible(RoundState state, RoundInput input) implements Applied {}

  private record Arm(Step step, RoundInput input) {}

  public RoundState {
    if (round.filter(r -> r < 0).isPresent()) {
      throw new IllegalArgumentException("a round must not be negative, found " + round);
    }
  }

  /** Returns the state before the first round (paper lines 1 to 9). */
  public static RoundState initial(long height) {
    return new RoundState(
        height, Optional.empty(), UNSTARTED, Optional.empty(), Optional.empty(), false, false);
  }

  public Applied apply(RoundInput input) {
    return switch (new Arm(step, input)) {
      case Arm(Step s, RoundInput in) when s == DECIDED -> unchanged(); // consensus rule 12

      case Arm(Step s, RoundInput.NewRound in) when s == UNSTARTED && isFutureRound(in.round()) ->
          in.proposer() ? enterAsProposer(in.round()) : enterRound(in.round()); // L11, L14, L20
      case Arm(Step s, RoundInput.ProposeValue in) when s == PROPOSE -> propose(in.value()); // L18

      case Arm(Step s, RoundInput.Proposed in) when s == PROPOSE -> // L22
          prevote(in.value(), locked.isEmpty()); // L23
      case Arm(Step s, RoundInput.ProposedInvalid in) when s == PROPOSE -> prevoteNil(); // L26
      case Arm(Step s, RoundInput.ProposalAndPolkaPrevious in)
          when s == PROPOSE && isPastRound(in.validRound()) -> // L28
          prevote(in.value(), isUnlockedBy(in.validRound())); // L29
      case Arm(Step s, RoundInput.InvalidProposalAndPolkaPrevious in)
          when s == PROPOSE && isPastRound(in.validRound()) -> // L28
          prevoteNil(); // L32
      case Arm(Step s, RoundInput.Elapsed(Timeout t))
          when s == PROPOSE && isCurrentTimeout(t, TimeoutKind.PROPOSE) -> // L57
          prevoteNil(); // L59

      case Arm(Step s, RoundInput.PolkaAny in) when s == PREVOTE && !prevoteArmed ->
          startPrevoteTimer(); // L34
      case Arm(Step s, RoundInput.ProposalAndPolkaCurrent in) when s == PREVOTE -> // L36, L37
          lockAndPrecommit(in.value());
      case Arm(Step s, RoundInput.ProposalAndPolkaCurrent in) when s == PRECOMMIT -> // L36, L42
          transitionTo(withValid(valueInCurrentRound(in.value())));
      case Arm(Step s, RoundInput.PolkaNil in) when s == PREVOTE -> precommitNil(); // L44
      case Arm(Step s, RoundInput.Elapsed(Timeout t))
          when s == PREVOTE && isCurrentTimeout(t, TimeoutKind.PREVOTE) -> // L61
          precommitNil();

      case Arm(Step s, RoundInput.PrecommitAny in) when !precommitArmed && round.isPresent() ->
          startPrecommitTimer(); // L47
      case Arm(Step s, RoundInput.ProposalAndPrecommitQuorum in) -> // L49
          transitionTo(withStep(DECIDED), new RoundOutput.Decide(in.round(), in.value()));
      case Arm(Step s, RoundInput.Skip in) when isFutureRound(in.round()) ->
          skipToRound(in.round()); // L55
      case Arm(Step s, RoundInput.Elapsed(Timeout t))
          when isCurrentTimeout(t, TimeoutKind.PRECOMMIT) && t.round() < Integer.MAX_VALUE -> // L65
          skipToRound(t.round() + 1);

      case Arm(Step s, RoundInput.LatePolka in)
          when isPastRound(in.round()) && isAboveValidRound(in) -> // addition (b)
          transitionTo(withValid(new RoundValue(in.round(), in.value())));

      case Arm(Step s, RoundInput.Elapsed in) -> unchanged(); // consensus rule 11
      case Arm(Step s, RoundInput in) -> new Impossible(this, in);
    };
  }

  /**
   * Returns the state with the round, step and lock that this validator must have had when it
   * signed the given vote. This recovers the state if a crash lost the inputs that led to the vote
   * (consensus rule 24).
   */
  RoundState restoreFromOwnMessage(Vote own) {
    RoundState there = isFutureRound(own.round()) ? withNewRound(own.round()) : this;
    if (there.round.filter(r -> own.round() < r).isPresent()) {
      // A remote signer may report a lock after the node has left its round.
      return own.value()
          .filter(v -> own.type() == VoteType.PRECOMMIT)
          .map(v -> withLock(new RoundValue(own.round(), v)))
          .orElse(this);
    }
    return switch (own.type()) {
      case PREVOTE -> there.step.compareTo(PREVOTE) < 0 ? there.withStep(PREVOTE) : there;
      case PRECOMMIT -> {
        RoundState after = there.step.compareTo(PRECOMMIT) < 0 ? there.withStep(PRECOMMIT) : there;
        yield own.value().map(v -> after.withLock(new RoundValue(own.round(), v))).orElse(after);
      }
    };
  }

  /**
   * Returns the state advanced to the round of a proposal that this validator signed. This recovers
   * the round if a crash lost the inputs that led to the proposal.
   */
  RoundState restoreFromOwnMessage(BlockProposal own) {
    return isFutureRound(own.round()) ? withNewRound(own.round()) : this;
  }

  /**
   * Returns whether {@code candidate} is the current round, meaning the round that was entered
   * last.
   */
  public boolean isCurrent(int candidate) {
    return round.filter(r -> r == candidate).isPresent();
  }

  /**
   * Returns whether {@code candidate} is after the current round. Always returns true before the
   * first round has started.
   */
  public boolean isFutureRound(int candidate) {
    return round.filter(r -> candidate <= r).isEmpty();
  }

  private boolean isPastRound(int candidate) {
    return round.filter(r -> candidate < r).isPresent();
  }

  private boolean isAboveValidRound(RoundInput.LatePolka polka) {
    return valid.filter(v -> polka.round() <= v.round()).isEmpty();
  }

  /**
   * Returns whether a polka in {@code validRound} lets this validator prevote for a re-proposed
   * block. It does if the validator is not locked, or locked in that round or earlier (paper line
   * 29, consensus rule 6).
   */
  private boolean isUnlockedBy(int validRound) {
    return locked.filter(l -> l.round() > validRound).isEmpty();
  }

  /**
   * Returns whether the timer is of this kind and belongs to the current height and round
   * (consensus rule 11).
   */
  private boolean isCurrentTimeout(Timeout timeout, TimeoutKind kind) {
    return timeout.kind() == kind && timeout.height() == height && isCurrent(timeout.round());
  }

  private Transition enterAsProposer(int next) {
    RoundState there = withNewRound(next);
    return valid
        .map(
            v ->
                transitionTo(
                    there, new RoundOutput.Propose(next, v.value(), Optional.of(v.round())))) // L16
        .orElseGet(
            () ->
                transitionTo(
                    there,
                    new RoundOutput.GetValue(next), // L18
                    new RoundOutput.Arm(TimeoutKind.PROPOSE, next)));
  }

  private Transition enterRound(int next) {
    return transitionTo(withNewRound(next), new RoundOutput.Arm(TimeoutKind.PROPOSE, next)); // L21
  }

  private Transition propose(Hash value) {
    return transitionTo(
        this, new RoundOutput.Propose(currentRound(), value, Optional.empty())); // L19
  }

  /**
   * Prevotes for the block, or for nil if this validator's lock on another block forbids that
   * (paper lines 23 and 29).
   */
  private Transition prevote(Hash value, boolean unlocked) {
    return unlocked || locked.filter(l -> l.value().equals(value)).isPresent()
        ? prevote(Optional.of(value))
        : prevoteNil();
  }

  private Transition prevoteNil() {
    return prevote(Optional.empty());
  }

  private Transition prevote(Optional<Hash> value) {
    return transitionTo(
        withStep(PREVOTE), new RoundOutput.Cast(VoteType.PREVOTE, currentRound(), value)); // L24
  }

  private Transition lockAndPrecommit(Hash value) {
    return transitionTo(
        withLock(valueInCurrentRound(value)).withStep(PRECOMMIT), // L38, L39, L41 to L43
        new RoundOutput.Cast(VoteType.PRECOMMIT, currentRound(), Optional.of(value))); // L40
  }

  private Transition precommitNil() {
    return transitionTo(
        withStep(PRECOMMIT),
        new RoundOutput.Cast(VoteType.PRECOMMIT, currentRound(), Optional.empty())); // L45, L63
  }

  private Transition startPrevoteTimer() {
    return transitionTo(
        new RoundState(height, round, step, locked, valid, true, precommitArmed),
        new RoundOutput.Arm(TimeoutKind.PREVOTE, currentRound())); // L35
  }

  private Transition startPrecommitTimer() {
    return transitionTo(
        new RoundState(height, round, step, locked, valid, prevoteArmed, true),
        new RoundOutput.Arm(TimeoutKind.PRECOMMIT, currentRound())); // L48
  }

  private Transition skipToRound(int next) {
    return transitionTo(withStep(UNSTARTED), new RoundOutput.EnterRound(next));
  }

  private int currentRound() {
    return round.orElseThrow();
  }

  private RoundValue valueInCurrentRound(Hash value) {
    return new RoundValue(currentRound(), value);
  }

  private RoundState withNewRound(int next) {
    return new RoundState(height, Optional.of(next), PROPOSE, locked, valid, false, false);
  }

  private RoundState withStep(Step next) {
    return new RoundState(height, round, next, locked, valid, prevoteArmed, precommitArmed);
  }

  private RoundState withValid(RoundValue value) {
    return new RoundState(
        height, round, step, locked, Optional.of(value), prevoteArmed, precommitArmed);
  }

  /**
   * Sets Tendermint's locked value and valid value to the given block and round. Either is left
   * unchanged if it is already from a later round.
   */
  private RoundState withLock(RoundValue value) {
    boolean laterValid = valid.filter(v -> v.round() > value.round()).isPresent();
    boolean laterLock = locked.filter(l -> l.round() > value.round()).isPresent();
    return new RoundState(
        height,
        round,
        step,
        laterLock ? locked : Optional.of(value),
        laterValid ? valid : Optional.of(value),
        prevoteArmed,
        precommitArmed);
  }

  private Transition unchanged() {
    return transitionTo(this);
  }

  private static Transition transitionTo(RoundState next, RoundOutput... outputs) {
    return new Transition(next, List.of(outputs));
  }
}
