package org.alphadelta.node.api.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisHeaderJson;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.node.api.json.StateApi.StateValueJson;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.DecisionOrder;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.Rationale;
import org.alphadelta.protocol.governance.Readiness;
import org.alphadelta.protocol.governance.Tally;

/** The JSON records for upgrade proposals and their votes and tallies. */
public interface GovernanceApi {
  /**
   * One page of the upgrade proposals in the state of the Alpha chain at {@code height}, sorted by
   * id. The first page has the open proposals, the approved one and the most recently closed ones.
   * If there are older ones, {@code next_skip} is the value of {@code ?skip=} for the next page.
   */
  record ProposalsJson(long height, List<ProposalJson> proposals, Optional<Long> nextSkip) {}

  /**
   * An upgrade proposal with its vote counts. The fields of the proposal's terms appear directly in
   * the same JSON object, not in a nested object.
   */
  record ProposalJson(
      Hash proposalId,
      ProposalStatus status,
      Address proposer,
      long sequence,
      long createdAtHeight,
      long votingEndsHeight,
      int governorYes,
      int governorNo,
      int governorAbstain,
      int publicYes,
      int publicNo,
      int publicAbstain,
      @JsonUnwrapped TermsJson terms)
      implements StateValueJson {
    public static ProposalJson of(Proposal p) {
      return new ProposalJson(
          p.id(),
          p.status(),
          new Address(p.terms().sourceNetwork(), p.proposer()),
          p.sequence(),
          p.createdAtHeight(),
          p.votingEndsHeight(),
          p.governors().yes(),
          p.governors().no(),
          p.governors().abstain(),
          p.publics().yes(),
          p.publics().no(),
          p.publics().abstain(),
          TermsJson.of(p.terms()));
    }

    public DecisionOrder decisionOrder() {
      return new DecisionOrder(terms.activationHeight(), createdAtHeight, proposalId);
    }
  }

  /**
   * The terms of an upgrade proposal. Despite their names, the two {@code params_hash} JSON keys
   * hold IPFS content ids, which identify the genesis parameter files of the new chains.
   */
  record TermsJson(
      NetworkId sourceNetwork,
      NetworkId targetNetwork,
      int targetGeneration,
      long activationHeight,
      Hash alphaExpectedHash,
      String alphaParamsHash,
      Hash deltaExpectedHash,
      String deltaParamsHash,
      long deltaMinAlphaBlocks,
      int minGovernorValidators,
      int minPublicValidators,
      boolean readinessRequired,
      GenesisHeaderJson alphaHeader,
      GenesisHeaderJson deltaHeader,
      CommitteeJson successor,
      Optional<Rationale> rationale) {
    public static TermsJson of(ProposalTerms t) {
      return new TermsJson(
          t.sourceNetwork(),
          t.targetNetwork(),
          t.targetGeneration(),
          t.activationHeight(),
          t.alphaExpectedHash(),
          t.alphaParams().toString(),
          t.deltaExpectedHash(),
          t.deltaParams().toString(),
          t.deltaMinAlphaBlocks(),
          t.minGovernorValidators(),
          t.minPublicValidators(),
          t.readinessRequired(),
          GenesisHeaderJson.of(t.alphaHeader()),
          GenesisHeaderJson.of(t.deltaHeader()),
          CommitteeJson.of(t.targetNetwork(), t.successor()),
          t.rationale());
    }
  }

  /**
   * The source chains of a proposal against its target chains. The proposal itself has the target
   * committee.
   *
   * @param inheritsAccounts false if the upgrade drops all balances
   * @param oldCommittee the validators that may vote
   * @param consequences what follows from an approval, in sentences whose wording may change
   */
  record ChangesJson(
      Hash proposalId,
      boolean inheritsAccounts,
      CommitteeJson oldCommittee,
      long oldDeltaMinAlphaBlocks,
      ChainChangesJson alpha,
      ChainChangesJson delta,
      List<String> consequences) {}

  /**
   * The parameters of one chain before and after an upgrade.
   *
   * @param source empty while the node has not opened the source chain
   * @param file "stored", "missing", or "unusable" if the parameter file is malformed or
   *     contradicts the proposal
   * @param target empty unless the file is "stored"
   */
  record ChainChangesJson(
      @JsonProperty("old") Optional<ParametersJson> source,
      String file,
      @JsonProperty("new") Optional<TargetChainJson> target) {}

  /**
   * The content of a proposal's parameter file, without the list of accounts.
   *
   * @param accounts the number of genesis accounts; empty if they are inherited
   * @param supply the sum of their balances in credits; empty unless the file lists them
   */
  record TargetChainJson(
      ParametersJson parameters, @Numeric Optional<Long> accounts, Optional<Long> supply) {}

  /** All votes on a proposal at {@code height}. */
  record VotesJson(Hash proposalId, long height, List<VoteJson> votes) {}

  /**
   * A validator's vote on an upgrade proposal, with the validator's role. {@code readiness} is
   * present if the validator has reported on chain which genesis hashes it computed for the new
   * chains.
   */
  record VoteJson(
      @JsonUnwrapped BallotJson cast, Optional<Role> role, Optional<ReadinessJson> readiness) {}

  /**
   * A validator's ballot, with the height and id of the transaction that cast it. {@code changes}
   * counts the validator's earlier votes on the proposal.
   */
  record BallotJson(Address voter, Ballot ballot, long height, Hash transaction, int changes)
      implements StateValueJson {
    public static BallotJson of(Address voter, CastBallot cast) {
      return new BallotJson(
          voter, cast.ballot(), cast.height(), cast.transaction(), cast.changes());
    }
  }

  /**
   * The genesis hashes that a voter computed for the new chains of an upgrade. {@code matches} is
   * true if they equal the hashes in the upgrade proposal.
   */
  record ReadinessJson(Hash alpha, Hash delta, long height, boolean matches) {
    public static ReadinessJson of(ProposalTerms terms, Readiness r) {
      boolean matches =
          r.alpha().equals(terms.alphaExpectedHash())
              && r.delta().equals(terms.deltaExpectedHash());
      return new ReadinessJson(r.alpha(), r.delta(), r.height(), matches);
    }
  }

  /**
   * The current vote count of an upgrade proposal, and how the validators would split if it were
   * approved.
   *
   * @param divergent the voters whose computed genesis hashes differ from those in the proposal
   * @param stayers the validators that would remain on the old (source) chain
   * @param rivals the other open proposals that can still pass
   */
  record TallyJson(
      Hash proposalId,
      ProposalStatus status,
      long height,
      long votingEndsHeight,
      long freezeHeight,
      long activationHeight,
      ElectorateJson governors,
      @JsonProperty("public") ElectorateJson publics,
      @Numeric long needed,
      @Numeric long missing,
      boolean canStillPass,
      List<RuleJson> rules,
      List<Address> committed,
      List<Address> divergent,
      List<ValidatorJson> stayers,
      ToleranceJson tolerates,
      List<RivalJson> rivals) {
    /**
     * Converts a tally to JSON. {@code lastSeen} maps each validator to the last height that it
     * signed.
     */
    public static TallyJson of(
        Proposal proposal,
        Tally t,
        long freezeHeight,
        Map<PublicKey, Long> lastSeen,
        List<RivalJson> rivals) {
      NetworkId source = proposal.terms().sourceNetwork();
      return new TallyJson(
          t.proposal(),
          t.status(),
          t.height(),
          proposal.votingEndsHeight(),
          freezeHeight,
          proposal.terms().activationHeight(),
          ElectorateJson.of(t.governors()),
          ElectorateJson.of(t.publics()),
          t.needed(),
          t.missing(),
          t.canStillPass(),
          Json.mapList(t.rules(), r -> new RuleJson(r.name(), r.need(), r.have(), r.ok())),
          Json.mapList(t.committed(), key -> new Address(source, key)),
          Json.mapList(t.divergent(), key -> new Address(source, key)),
          ValidatorJson.ofCommittee(source, t.stayers(), lastSeen),
          new ToleranceJson(
              ChainApi.formatTolerance(t.oldChain().faults()),
              t.oldChain().members(),
              ChainApi.formatTolerance(t.newChain().faults()),
              t.newChain().members(),
              t.newChain().governors()),
          rivals);
    }
  }

  /**
   * How one group of validators voted on an upgrade proposal. The group is either the governors or
   * all other validators, which are called public. {@code silent} counts those that have not voted.
   */
  record ElectorateJson(int yes, int no, int abstain, int silent, int total) {
    static ElectorateJson of(Tally.Electorate e) {
      BallotCount votes = e.votes();
      return new ElectorateJson(
          votes.yes(), votes.no(), votes.abstain(), e.countNotVoted(), e.total());
    }
  }

  /**
   * One condition for approving an upgrade proposal, with the required count ({@code need}) and the
   * current count ({@code have}).
   */
  record RuleJson(String name, @Numeric long need, @Numeric long have, boolean ok) {}

  /**
   * The two committees that an upgrade would leave: the one that stays on the old chains, and the
   * one of the new chains. For each, gives its size and how many members may fail. That counts only
   * remaining validators that have signed recently, and new members that are committed. Only the
   * new chains have a governors' bound, because the old chains accept no more changes.
   */
  record ToleranceJson(
      String staying,
      int stayingMembers,
      @JsonProperty("new") String target,
      int newMembers,
      GovernorBound newGovernorBound) {}

  /**
   * A validator. {@code lastSeen} is the height of the newest block that this node saw the
   * validator sign. It is empty if the validator has signed no recent block.
   */
  record ValidatorJson(Address address, PublicKey key, Role role, Optional<Long> lastSeen) {
    public static List<ValidatorJson> ofCommittee(
        NetworkId network, Committee committee, Map<PublicKey, Long> lastSeen) {
      return Json.mapList(
          committee.members(),
          m ->
              new ValidatorJson(
                  new Address(network, m.key()),
                  m.key(),
                  m.role(),
                  Optional.ofNullable(lastSeen.get(m.key()))));
    }
  }
}
