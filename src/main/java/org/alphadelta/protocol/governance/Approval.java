package org.alphadelta.protocol.governance;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * Evaluates the approval rules for an upgrade proposal from chain state alone ({@code
 * docs/reference/governance.md}). The voters are the validators that run the chain before the
 * upgrade.
 *
 * @param rules each rule, with the number needed and the number reached
 * @param yes the validators that voted Yes
 * @param committed the Yes voters that will run the new chains and, if the proposal requires it,
 *     have reported that they are ready
 */
public record Approval(List<Rule> rules, SortedSet<PublicKey> yes, SortedSet<PublicKey> committed) {
  private static final Map<String, String> RULES =
      Map.of(
          "governors_yes", "governors that voted yes",
          "committed_governors", "committed governors",
          "committed_public", "committed public validators",
          "committed_of_new_committee", "committed members of the new committee",
          "committed_governors_of_new_committee", "committed governors of the new committee");

  public Approval {
    rules = List.copyOf(rules);
    yes = Collections.unmodifiableSortedSet(new TreeSet<>(yes));
    committed = Collections.unmodifiableSortedSet(new TreeSet<>(committed));
  }

  /**
   * One condition for approving an upgrade, such as Yes votes from 67 % of the governors. {@code
   * need} is the number of validators that it requires, and {@code have} is the number that
   * qualify.
   */
  public record Rule(String name, long need, long have) implements Canonical {
    /**
     * The codec of an approval rule. It also writes an {@code ok} field, so that readers need not
     * compare {@code need} with {@code have}.
     */
    public static final Codec<Rule> CODEC =
        Codec.of(Fields.class, "rule", Codec.SMALL_BYTES)
            .as(
                read -> of(read.name, read.need, read.have, read.ok),
                rule -> new Fields(rule.name, rule.need, rule.have, rule.ok()));

    private record Fields(
        @Field(1) String name, @Field(2) long need, @Field(3) long have, @Field(4) boolean ok) {}

    private static Rule of(String name, long need, long have, boolean ok) {
      Rule rule = new Rule(name, need, have);
      checkArgument(rule.ok() == ok, "%s: %s of %s contradicts ok=%s", name, have, need, ok);
      return rule;
    }

    public boolean ok() {
      return have >= need;
    }
  }

  /** Says what the rule with this name counts. An unknown name is returned unchanged. */
  public static String describe(String rule) {
    return RULES.getOrDefault(rule, rule);
  }

  public boolean approved() {
    return rules.stream().allMatch(Rule::ok);
  }

  /**
   * Evaluates the approval rules for an upgrade proposal, using the votes and readiness reports in
   * {@code state}.
   */
  public static Approval evaluate(Proposal proposal, GovernanceState state, Committee committee) {
    SortedSet<PublicKey> yes = state.yesVoters(proposal.id());
    return of(proposal.terms(), committee, yes, readyYesVotersInNewCommittee(proposal, state, yes));
  }

  /**
   * Evaluates the approval rules for an upgrade's best case, in which every member of the current
   * committee votes Yes and reports that it is ready.
   */
  static Approval evaluateBestCase(ProposalTerms terms, Committee committee) {
    SortedSet<PublicKey> all = new TreeSet<>(committee.keys());
    SortedSet<PublicKey> joining = new TreeSet<>(all);
    joining.retainAll(terms.successor().keys());
    return of(terms, committee, all, joining);
  }

  /**
   * Evaluates the approval rules of an upgrade proposal for the given voters.
   *
   * @param yes the validators that voted Yes
   * @param committed the Yes voters that will run the new chains and, if the proposal requires it,
   *     have reported that they are ready
   */
  public static Approval of(
      ProposalTerms terms,
      Committee committee,
      SortedSet<PublicKey> yes,
      SortedSet<PublicKey> committed) {
    Committee successor = terms.successor();
    long governors = committee.keys(Role.GOVERNOR).size();
    long successorGovernors = successor.keys(Role.GOVERNOR).size();
    return new Approval(
        List.of(
            new Rule(
                "governors_yes",
                votesNeeded(governors),
                countWithRole(committee, Role.GOVERNOR, yes)),
            new Rule(
                "committed_governors",
                Math.max(1, terms.minGovernorValidators()),
                countWithRole(committee, Role.GOVERNOR, committed)),
            new Rule(
                "committed_public",
                terms.minPublicValidators(),
                countWithRole(committee, Role.PUBLIC, committed)),
            new Rule(
                "committed_of_new_committee",
                Quorum.agreementNeeded(successor.size()),
                committed.size()),
            new Rule(
                "committed_governors_of_new_committee",
                votesNeeded(successorGovernors),
                countWithRole(successor, Role.GOVERNOR, committed))),
        yes,
        committed);
  }

  /**
   * Returns the Yes voters that will run the new chains, as members of the proposal's new
   * committee. If the proposal requires readiness, a voter counts only if it has reported the
   * expected genesis hashes.
   */
  private static SortedSet<PublicKey> readyYesVotersInNewCommittee(
      Proposal proposal, GovernanceState state, SortedSet<PublicKey> yes) {
    SortedSet<PublicKey> committed = new TreeSet<>(yes);
    committed.retainAll(proposal.terms().successor().keys());
    if (proposal.terms().readinessRequired()) {
      committed.removeIf(key -> !isReady(proposal, state, key));
    }
    return committed;
  }

  static boolean isReady(Proposal proposal, GovernanceState state, PublicKey key) {
    return state
        .readiness(proposal.id(), key)
        .filter(r -> reportsExpectedGenesis(proposal.terms(), r))
        .isPresent();
  }

  /**
   * Returns the Yes voters that computed and reported genesis hashes different from those in the
   * upgrade proposal.
   */
  public static SortedSet<PublicKey> votersReportingOtherGenesis(
      Proposal proposal, GovernanceState state) {
    SortedSet<PublicKey> divergent = new TreeSet<>();
    for (PublicKey key : state.yesVoters(proposal.id())) {
      state
          .readiness(proposal.id(), key)
          .filter(attested -> !reportsExpectedGenesis(proposal.terms(), attested))
          .ifPresent(attested -> divergent.add(key));
    }
    return divergent;
  }

  /**
   * Returns whether the genesis hashes that a validator computed and reported are those that the
   * upgrade proposal expects.
   */
  public static boolean reportsExpectedGenesis(ProposalTerms terms, Readiness attested) {
    Hash alpha = terms.alphaExpectedHash();
    return attested.alpha().equals(alpha) && attested.delta().equals(terms.deltaExpectedHash());
  }

  /**
   * Returns the number of votes needed for 67 %. It is at least one, so that an empty electorate
   * approves nothing.
   */
  private static long votesNeeded(long total) {
    return Math.max(1, Quorum.governanceThreshold(total));
  }

  private static long countWithRole(Committee committee, Role role, SortedSet<PublicKey> keys) {
    return committee.members().stream()
        .filter(m -> m.role() == role && keys.contains(m.key()))
        .count();
  }
}
