package org.alphadelta.protocol.consensus.round;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.Step;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * Derives the next input of the {@link RoundState} from the stored proposals, votes and validation
 * results. The first matching row of the table wins. {@link DriverStep} repeats the evaluation
 * after every change until no row matches (consensus rule 10). In the table, "here" is the current
 * round, v a value, vr a valid round, and "line" refers to the paper.
 *
 * <pre>
 * step      | votes                             | proposal               | input                           | new step  | line     | output
 * ----------+-----------------------------------+------------------------+---------------------------------+-----------+----------+------------------------
 * any       | precommit quorum (r, v), any r    | (r, v), valid          | ProposalAndPrecommitQuorum      | DECIDED   | L49      | decide v
 * any       | over a third in a later round     | *                      | Skip                            | UNSTARTED | L55      | enter that round
 * PROPOSE   | *                                 | first here, valid      | Proposed                        | PREVOTE   | L22      | prevote v, or nil (L23)
 * PROPOSE   | *                                 | first here, invalid    | ProposedInvalid                 | PREVOTE   | L22, L26 | prevote nil
 * PROPOSE   | polka (vr, v), vr earlier         | first here with vr     | ProposalAndPolkaPrevious        | PREVOTE   | L28      | prevote v, or nil (L29)
 * PROPOSE   | polka (vr, v), vr earlier         | first here, invalid    | InvalidProposalAndPolkaPrevious | PREVOTE   | L28, L32 | prevote nil
 * PREVOTE   | prevote quorum for anything, if   | *                      | PolkaAny                        | PREVOTE   | L34      | arm the prevote timer
 *           | new, or without the next two rows |                        |                                 |           |          |
 * PREVOTE   | polka (here, v)                   | any here, valid        | ProposalAndPolkaCurrent         | PRECOMMIT | L36, L37 | precommit v; lock
 * PREVOTE   | polka for nil                     | *                      | PolkaNil                        | PRECOMMIT | L44      | precommit nil
 * PRECOMMIT | polka (here, v)                   | any here, valid        | ProposalAndPolkaCurrent         | PRECOMMIT | L36, L42 | none; valid value
 * any       | precommit quorum for anything     | *                      | PrecommitAny                    | unchanged | L47      | arm the precommit timer
 * any       | polka (r, v) above the valid      | *, v is valid          | LatePolka                       | unchanged | (b)      | none; valid value
 *           | round, r earlier                  |                        |                                 |           |          |
 * </pre>
 *
 * While the node only listens, and between two rounds, only the first row applies. A timer is armed
 * once per round (consensus rule 8). A polka is known from its votes or from a certificate. A
 * forgotten round is decided without its proposal.
 */
public final class Multiplexer {
  /**
   * The result of evaluating the Tendermint rules once. {@code input} is the next input for the
   * {@link RoundState}, or empty if no rule matches. {@code invalid} reports precommit quorums for
   * blocks that this node finds invalid.
   */
  record Result(Optional<RoundInput> input, List<DriverOutput> invalid) {
    Result {
      invalid = List.copyOf(invalid);
    }
  }

  private final Driver driver;
  private final RoundState state;
  private final VoteKeeper votes;
  private final ProposalKeeper proposals;
  private final boolean polkaIsNew;

  /**
   * Prepares one evaluation of the Tendermint rules against the driver's current votes and
   * proposals.
   *
   * @param polkaIsNew whether a polka of the current round became known since the last evaluation
   */
  Multiplexer(Driver driver, boolean polkaIsNew) {
    this.driver = driver;
    this.state = driver.round;
    this.votes = driver.votes;
    this.proposals = driver.proposals;
    this.polkaIsNew = polkaIsNew;
  }

  Result evaluate() {
    if (state.step() == Step.DECIDED) {
      return new Result(Optional.empty(), List.of());
    }
    Result committed = matchPrecommitQuorum(); // L49
    return committed.input().isPresent()
            || !driver.participation.acting()
            || state.step() == Step.UNSTARTED
        ? committed
        : new Result(matchRoundRules(state.round().orElseThrow()), committed.invalid());
  }

  private Result matchPrecommitQuorum() {
    List<DriverOutput> invalid = new ArrayList<>();
    for (RoundValue quorum : votes.quorums(VoteType.PRECOMMIT)) {
      if (driver.validity.get(quorum.value()) instanceof Validity.Invalid(Rejection reason)) {
        invalid.add(new DriverOutput.QuorumForInvalid(quorum.round(), quorum.value(), reason));
      } else if (driver.isValid(quorum.value())
          && (quorum.round() < votes.firstUnprunedRound()
              || proposals.hasProposalFor(quorum.round(), quorum.value()))) {
        return new Result(
            Optional.of(new RoundInput.ProposalAndPrecommitQuorum(quorum.round(), quorum.value())),
            invalid);
      }
    }
    return new Result(Optional.empty(), invalid);
  }

  private Optional<RoundInput> matchRoundRules(int here) {
    return matchRoundSkip()
        .or(
            () ->
                switch (state.step()) {
                  case PROPOSE -> matchProposal(here);
                  case PREVOTE -> matchPrevoteStep(here);
                  case PRECOMMIT -> matchPolka(here).filter(p -> !hasValidValueSince(here));
                  case UNSTARTED, DECIDED -> Optional.empty();
                })
        .or(() -> matchPrecommitAny(here))
        .or(() -> matchLatePolka(here));
  }

  private Optional<RoundInput> matchRoundSkip() {
    return votes.findSkipRound(state.round()).map(RoundInput.Skip::new);
  }

  /**
   * Returns the input that makes this validator prevote on the current round's proposal, once the
   * block has been validated (paper lines 22 and 28). Only the first proposal of the round counts,
   * because an honest proposer sends only one.
   */
  private Optional<RoundInput> matchProposal(int here) {
    return proposals.inRound(here).stream()
        .findFirst()
        .map(SignedProposal::proposal)
        .filter(proposal -> driver.hasValidationResult(proposal.value()))
        .flatMap(
            proposal ->
                proposal
                    .validRound()
                    .map(validRound -> matchReproposal(here, validRound, proposal.value()))
                    .orElseGet(() -> Optional.of(newProposalInput(proposal.value()))));
  }

  private RoundInput newProposalInput(Hash value) {
    return driver.isValid(value)
        ? new RoundInput.Proposed(value)
        : new RoundInput.ProposedInvalid();
  }

  /**
   * Returns the input for a proposal that repeats a block from an earlier round. Returns empty
   * until the block's polka in {@code validRound} is known (consensus rule 5).
   */
  private Optional<RoundInput> matchReproposal(int here, int validRound, Hash value) {
    if (!driver.knowsPolka(validRound, value) || validRound >= here) {
      return Optional.empty();
    }
    return Optional.of(
        driver.isValid(value)
            ? new RoundInput.ProposalAndPolkaPrevious(value, validRound)
            : new RoundInput.InvalidProposalAndPolkaPrevious(validRound));
  }

  private Optional<RoundInput> matchPrevoteStep(int here) {
    Optional<RoundInput> polka = matchPolka(here).or(() -> matchPolkaNil(here));
    boolean arms =
        !state.prevoteArmed()
            && (polkaIsNew || polka.isEmpty() && votes.hasQuorumForAny(VoteType.PREVOTE, here));
    return arms ? Optional.of(new RoundInput.PolkaAny()) : polka;
  }

  private Optional<RoundInput> matchPolka(int here) {
    for (SignedProposal signed : proposals.inRound(here)) {
      Hash value = signed.proposal().value();
      if (driver.isValid(value) && driver.knowsPolka(here, value)) {
        return Optional.of(new RoundInput.ProposalAndPolkaCurrent(value));
      }
    }
    return Optional.empty();
  }

  private Optional<RoundInput> matchPolkaNil(int here) {
    return votes.hasQuorumFor(VoteType.PREVOTE, here, Optional.empty())
        ? Optional.of(new RoundInput.PolkaNil())
        : Optional.empty();
  }

  private Optional<RoundInput> matchPrecommitAny(int here) {
    return !state.precommitArmed() && votes.hasQuorumForAny(VoteType.PRECOMMIT, here)
        ? Optional.of(new RoundInput.PrecommitAny())
        : Optional.empty();
  }

  /**
   * Handles a polka that became known only after its round ended. Looks for polkas for valid blocks
   * in the rounds after Tendermint's valid round and before the current round, {@code here}.
   * Returns the input that makes the block of the latest such polka the valid value, or empty if
   * there is none.
   */
  private Optional<RoundInput> matchLatePolka(int here) {
    int first = state.valid().map(v -> v.round() + 1).orElse(0);
    if (first >= here) {
      return Optional.empty();
    }
    return driver.polkas.subMap(first, here).values().stream()
        .flatMap(List::stream)
        .filter(certificate -> driver.isValid(certificate.value()))
        .<RoundInput>map(c -> new RoundInput.LatePolka(c.value(), c.round()))
        .reduce((earlier, later) -> later);
  }

  private boolean hasValidValueSince(int here) {
    return state.valid().filter(v -> v.round() >= here).isPresent();
  }
}
