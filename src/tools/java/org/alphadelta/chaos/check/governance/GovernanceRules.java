package org.alphadelta.chaos.check.governance;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.OperationFacts;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Thresholds;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.TallyServed.Tally;
import org.alphadelta.chaos.history.Event.TallyServed.Votes;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Counts the votes and readiness reports in Alpha's blocks again. It shares no rule with the node's
 * governance code, with which {@code ValidBlocks} executes the blocks.
 */
public final class GovernanceRules extends NamedProperty {
  private static final int MAX_CHANGES = 3;

  /**
   * The operators vote side by side. That may take two blocks, after two for a newcomer's
   * confirmation.
   */
  private static final int VOTING_BLOCKS = 4;

  private static final int GOVERNANCE_PERCENT = 67;

  /** One proposal, with what the blocks say about it. */
  private record Count(
      ChainName chain,
      ProposalTerms terms,
      long created,
      Committee voters,
      Map<PublicKey, List<Ballot>> ballots,
      Map<PublicKey, Boolean> reports) {
    boolean hasYes(PublicKey voter) {
      return ballots.getOrDefault(voter, List.of()).contains(Ballot.YES);
    }

    boolean hasYesAndReadiness(PublicKey key) {
      return hasYes(key) && (!terms.readinessRequired() || reports.getOrDefault(key, false));
    }

    Tally toTally() {
      long committed = terms.successor().keys().stream().filter(this::hasYesAndReadiness).count();
      return new Tally(countVotes(Role.GOVERNOR), countVotes(Role.PUBLIC), (int) committed);
    }

    private Votes countVotes(Role role) {
      Multiset<Ballot> last = HashMultiset.create();
      Maps.filterKeys(ballots, voters.keys(role)::contains)
          .values()
          .forEach(cast -> last.add(cast.getLast()));
      return new Votes(last.count(Ballot.YES), last.count(Ballot.NO), last.count(Ballot.ABSTAIN));
    }
  }

  private final Map<Hash, Count> proposals = new HashMap<>();

  /** The tally of each proposal, by the heights of the blocks that may have changed it. */
  private final Map<Hash, NavigableMap<Long, Tally>> tallies = new HashMap<>();

  private final Set<Event.VoteTyped> typed = new HashSet<>();

  public GovernanceRules() {
    super(
        "governance-rules",
        "No block holds a late vote, a change of a Yes, or a late or second readiness report. Honest validators cast the votes of their operators, and report the proposed genesis. An upgrade activates exactly if it has enough Yes votes and true reports, and no other change came first.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.VoteTyped vote) {
      typed.add(vote);
    } else if (event instanceof Event.OperationEnded ended && ended.failure().isEmpty()) {
      ended
          .proposal()
          .map(proposals::get)
          .ifPresent(count -> checkOutcome(ended, count, run, findings));
    }
  }

  private void checkOutcome(
      Event.OperationEnded ended, Count count, RunFacts run, PropertyFindings findings) {
    findings.checked();
    ObservedChain alpha = run.chain(count.chain());
    long activation = count.terms().activationHeight();
    // A change is approved ten blocks before its committee signs.
    boolean overtaken =
        alpha.changesCommittee(count.created(), activation + 9)
            || count.chain().pair() != run.operations().stage().pair();
    OperationCall operation = run.scenario().operations().get(ended.number() - 1);
    String subject = "The upgrade of operation " + ended.number();
    if (ended.outcome() == OperationOutcome.REJECTED && isApproved(count, count.voters())) {
      findings.violation(
          count.chain(),
          activation,
          subject + " was rejected, although it had enough Yes votes and true reports.");
    } else if (ended.outcome() == OperationOutcome.LAPSED) {
      if (!overtaken) {
        findings.violation(
            count.chain(),
            activation,
            subject + " lapsed, although nothing was approved before it.");
      }
    } else if (shouldHaveUpgradeVotes(operation, ended)) {
      Request.Upgrade upgrade = operation.upgrade().orElseThrow();
      for (String node : listExpectedHonestVoters(upgrade, count, run)) {
        PublicKey key = run.node(node).keyIn(count.voters());
        if (count.ballots().containsKey(key)
            && count.hasYes(key)
                != run.operations().stageBeforeOperation().supporters(upgrade).contains(node)
            && (count.hasYes(key) || !mayHaveOnlyCastNo(node, ended.proposal().orElseThrow()))) {
          findings.violation(node + " has cast another vote than its operator.", node);
        }
      }
    }
  }

  /** An operator who wants a Yes may have typed a No before, which stands if every Yes fails. */
  private boolean mayHaveOnlyCastNo(String node, Hash proposal) {
    return typed.contains(
            new Event.VoteTyped(node, proposal, /* agrees= */ false, /* isCast= */ false))
        && !typed.contains(
            new Event.VoteTyped(node, proposal, /* agrees= */ true, /* isCast= */ true));
  }

  private static boolean shouldHaveUpgradeVotes(
      OperationCall operation, Event.OperationEnded ended) {
    return operation.upgrade().isPresent()
        && ended.outcome() != OperationOutcome.STALLED
        && ended.outcome() != OperationOutcome.LAPSED;
  }

  /** Returns the honest validators whose operators have voted. */
  private static List<String> listExpectedHonestVoters(
      Request.Upgrade upgrade, Count count, RunFacts run) {
    return run.operations().stageBeforeOperation().signing().stream()
        .filter(node -> !run.operations().isFaulty(node) && run.node(node).isIn(count.voters()))
        .filter(node -> !upgrade.absent().contains(node))
        .toList();
  }

  /** Returns the liveness property that reads this one's counts. */
  public Property turnoutProperty() {
    return new NamedProperty(
        Kind.LIVENESS,
        "votes-arrive",
        "Without faults, the blocks hold each honest operator's vote on an upgrade in time, and the readiness report that a Yes entails.") {
      @Override
      public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
        if (event instanceof Event.OperationEnded ended && ended.failure().isEmpty()) {
          OperationCall operation = run.scenario().operations().get(ended.number() - 1);
          if (shouldHaveUpgradeVotes(operation, ended)) {
            ended
                .proposal()
                .map(proposals::get)
                .ifPresent(
                    count ->
                        checkVotesAndReadinessIncluded(
                            operation.upgrade().orElseThrow(), count, run, findings));
          }
        }
      }
    };
  }

  private static void checkVotesAndReadinessIncluded(
      Request.Upgrade upgrade, Count count, RunFacts run, PropertyFindings findings) {
    OperationFacts operations = run.operations();
    ChainParameters periods = run.chain(count.chain()).parameters(count.created());
    Optional<String> excuse =
        operations.hasRunningHonestQuorum(
                operations.stageBeforeOperation().pair(), operations.stageBeforeOperation())
            ? findShortVotingPeriodExcuse(periods)
            : Optional.of("too many validators were faulty or stopped");
    for (String node : listExpectedHonestVoters(upgrade, count, run)) {
      PublicKey key = run.node(node).keyIn(count.voters());
      boolean voted = count.ballots().containsKey(key);
      long deadline =
          voted
              ? count.terms().activationHeight() - periods.freeze()
              : count.created() + periods.votingPeriod();
      if (!operations.hadFaultsNearHeight(deadline)) {
        findings.checked();
        if (!voted || count.hasYes(key) != count.hasYesAndReadiness(key)) {
          findings.reportViolationUnlessExcused(
              excuse,
              "The %s of %s is in no block up to %s"
                  .formatted(
                      voted ? "readiness report" : "vote",
                      node,
                      FindingPhrases.describeHeight(count.chain(), deadline)),
              node);
        }
      }
    }
  }

  static Optional<String> findShortVotingPeriodExcuse(ChainParameters periods) {
    return periods.votingPeriod() < VOTING_BLOCKS
        ? Optional.of("the scenario's voting period is too short for its operators")
        : Optional.empty();
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    if (block.chain().kind() != ChainKind.ALPHA) {
      return;
    }
    Consumer<String> wrong = findings.violationReporterFor(block);
    if (block.header().upgrade().isPresent()) {
      findings.checked();
      Count count = proposals.get(block.header().upgrade().get());
      if (count == null || !isApproved(count, block.committee())) {
        wrong.accept("activates an upgrade without enough Yes votes and true readiness reports");
      } else if (!count.voters().equals(block.committee())) {
        wrong.accept("activates an upgrade that was proposed to an earlier committee");
      }
    }
    for (SignedTransaction signed : block.copy().block().transactions()) {
      Transaction transaction = signed.transaction();
      if (!(transaction.payload() instanceof Payload.TransferPublic)) {
        findings.checked();
        recordAndCheckTransaction(transaction, block, run)
            .ifPresent(
                what -> wrong.accept("holds " + what + " by " + run.nameOf(transaction.sender())));
        recordTallies(block);
      }
    }
  }

  private void recordTallies(FinalBlock block) {
    proposals.forEach(
        (id, count) -> {
          if (count.chain() == block.chain()) {
            tallies
                .computeIfAbsent(id, first -> new TreeMap<>())
                .put(block.height(), count.toTally());
          }
        });
  }

  /** Returns a proposal's tally after the block at a height, or empty if it was not yet made. */
  Optional<Tally> findTally(Hash proposal, long height) {
    return Optional.ofNullable(tallies.get(proposal))
        .map(byHeight -> byHeight.floorEntry(height))
        .map(Map.Entry::getValue);
  }

  /** Records a transaction, and returns what is wrong with it. */
  private Optional<String> recordAndCheckTransaction(
      Transaction transaction, FinalBlock block, RunFacts run) {
    ChainParameters parameters = run.chain(block.chain()).parameters(block.height());
    PublicKey sender = transaction.sender();
    if (transaction.payload() instanceof Payload.SubmitProposal(ProposalTerms terms)) {
      proposals.put(
          terms.id(transaction.chain(), sender, transaction.sequence()),
          new Count(
              block.chain(),
              terms,
              block.height(),
              block.committee(),
              new HashMap<>(),
              new HashMap<>()));
    } else if (transaction.payload() instanceof Payload.WithdrawProposal(Hash id)) {
      proposals.remove(id);
    } else if (transaction.payload() instanceof Payload.CastVote(Hash id, Ballot ballot)) {
      Count count = proposals.get(id);
      return count == null || block.height() - count.created() > parameters.votingPeriod()
          ? Optional.of("a vote outside the voting period")
          : recordAndCheckVote(count, sender, ballot);
    } else if (transaction.payload() instanceof Payload.AttestReadiness report) {
      Count count = proposals.get(report.proposal());
      return count == null
              || block.height() > count.terms().activationHeight() - parameters.freeze()
          ? Optional.of("a late readiness report")
          : recordAndCheckReadiness(count, sender, report, run);
    }
    return Optional.empty();
  }

  private static Optional<String> recordAndCheckVote(Count count, PublicKey voter, Ballot ballot) {
    boolean afterYes = count.hasYes(voter);
    List<Ballot> ballots = count.ballots().computeIfAbsent(voter, first -> new ArrayList<>());
    ballots.add(ballot);
    if (afterYes) {
      return Optional.of("a vote after a Yes");
    }
    return ballot != Ballot.YES && ballots.size() > 1 + MAX_CHANGES
        ? Optional.of("a fourth change of a vote")
        : Optional.empty();
  }

  private static Optional<String> recordAndCheckReadiness(
      Count count, PublicKey voter, Payload.AttestReadiness report, RunFacts run) {
    boolean isTrue =
        report.alpha().equals(count.terms().alphaExpectedHash())
            && report.delta().equals(count.terms().deltaExpectedHash());
    if (count.reports().putIfAbsent(voter, isTrue) != null) {
      return Optional.of("a second readiness report");
    }
    if (!count.hasYes(voter)) {
      return Optional.of("a readiness report without a Yes");
    }
    return !isTrue && run.isHonest(voter)
        ? Optional.of("an honest report of another genesis")
        : Optional.empty();
  }

  private static boolean isApproved(Count count, Committee voters) {
    Committee successor = count.terms().successor();
    ToLongFunction<Role> committed =
        role ->
            voters.keys(role).stream()
                .filter(successor::contains)
                .filter(count::hasYesAndReadiness)
                .count();
    return isGovernorQuorum(voters.keys(Role.GOVERNOR), count::hasYes)
        && committed.applyAsLong(Role.GOVERNOR) >= count.terms().minGovernorValidators()
        && committed.applyAsLong(Role.PUBLIC) >= count.terms().minPublicValidators()
        && isGovernorQuorum(successor.keys(Role.GOVERNOR), count::hasYesAndReadiness)
        && Thresholds.moreThanTwoThirds(
            successor.keys().stream().filter(count::hasYesAndReadiness).count(), successor);
  }

  private static boolean isGovernorQuorum(Set<PublicKey> governors, Predicate<PublicKey> counts) {
    return 100 * governors.stream().filter(counts).count()
        >= (long) GOVERNANCE_PERCENT * governors.size();
  }
}
