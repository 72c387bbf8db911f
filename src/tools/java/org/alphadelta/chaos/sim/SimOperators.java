package org.alphadelta.chaos.sim;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.fault.ChangePlan;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * The proposals and votes of the scenario's changes and upgrade. Every proposer has them without
 * gossip. Only a newcomer's confirmation needs its node, which must have the block to confirm.
 */
final class SimOperators {
  private final World world;
  private final ChangePlan plan;
  private final Map<Transaction, SignedTransaction> signed = new HashMap<>();
  private List<ChangePlan.Step> steps = List.of();

  SimOperators(World world) {
    this.world = world;
    this.plan =
        new ChangePlan(
            world.scenario, world.roster, world.genesis.origin(ChainName.ALPHA), world.history);
  }

  /** Follows a new block of the source Alpha. */
  void advance(ChainHead head) {
    plan.advance(head);
    signed.clear();
    steps = new ArrayList<>(plan.steps());
    world.scenario.upgrade().ifPresent(upgrade -> addSteps(upgrade, head));
  }

  /** Returns the height of the newest Alpha block up to this height that changes the committee. */
  long lastChangeUpTo(long height) {
    Long change = plan.head().committees().successors().floorKey(height);
    return change == null ? 0 : change;
  }

  /** Returns the transactions that are due in the block after {@code head}. */
  List<SignedTransaction> due(ChainHead head) {
    if (steps.isEmpty() || !head.hash().equals(plan.head().hash())) {
      return List.of();
    }
    List<SignedTransaction> due = new ArrayList<>();
    Map<PublicKey, Long> sent = new HashMap<>();
    for (ChangePlan.Step step : steps) {
      if (isAble(step)) {
        PublicKey key = step.key().publicKey();
        long sequence =
            head.state().account(key).nextSequence() + sent.merge(key, 1L, Long::sum) - 1;
        due.add(
            signed.computeIfAbsent(
                new Transaction(head.chain(), key, sequence, step.payload()),
                unsigned -> SignedTransaction.sign(unsigned, step.key())));
      }
    }
    return due;
  }

  private boolean isAble(ChangePlan.Step step) {
    return !(step.payload() instanceof Payload.ConfirmSync confirmation)
        || world
            .node(step.node())
            .chain(ChainName.ALPHA)
            .filter(alpha -> alpha.head().height() >= confirmation.block().height())
            .isPresent();
  }

  /** Adds the upgrade's proposal, again if it has lapsed, and the votes that it lacks. */
  private void addSteps(Scenario.Upgrade upgrade, ChainHead head) {
    long first = Defaults.proposalHeight(world.scenario);
    long height = head.nextHeight();
    long period = head.parameters().votingPeriod();
    long votingEnds = upgrade.activationHeight() - head.parameters().notice();
    if (height < first || height > votingEnds || !plan.isDecidedBelow(first)) {
      return;
    }
    GovernanceState state = head.state().governance();
    ProposalTerms terms = world.genesis.terms();
    Optional<Hash> id =
        state.open().stream()
            .filter(open -> open.terms().equals(terms))
            .map(Proposal::id)
            .findFirst();
    if (id.isEmpty()
        && height <= votingEnds - period
        && height >= state.changes().lastEffectiveHeight()) {
      String proposer = upgrade.yes().getFirst();
      KeyPair key = plan.keyOf(proposer);
      steps.addFirst(new ChangePlan.Step(proposer, key, new Payload.SubmitProposal(terms)));
      id =
          Optional.of(
              terms.id(
                  head.chain(),
                  key.publicKey(),
                  head.state().account(key.publicKey()).nextSequence()));
    }
    Draws draws = new Draws(world.scenario.seed()).of("votes");
    for (String voter : Iterables.concat(upgrade.yes(), upgrade.no())) {
      KeyPair key = plan.keyOf(voter);
      Ballot ballot = upgrade.yes().contains(voter) ? Ballot.YES : Ballot.NO;
      id.filter(any -> height >= first + draws.of(voter).below((int) Math.min(4, 1 + period / 4)))
          .filter(open -> state.vote(open, key.publicKey()).isEmpty())
          .ifPresent(
              open ->
                  steps.add(new ChangePlan.Step(voter, key, new Payload.CastVote(open, ballot))));
    }
  }
}
