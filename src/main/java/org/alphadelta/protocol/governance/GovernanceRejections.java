package org.alphadelta.protocol.governance;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Joiner;
import java.util.List;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;

/**
 * Creates the rejections of governance: violations of the chain's rules, and this node's own
 * refusals to sign. The codes that callers test for are constants.
 */
public final class GovernanceRejections {
  public static final String UPGRADE_APPROVED = "upgrade-approved";
  public static final String NOT_OPEN = "proposal-not-open";
  public static final String TOO_EARLY = "too-early";
  public static final String PROPOSAL_EXISTS = "proposal-exists";
  public static final String OPEN_PROPOSAL = "open-proposal";
  public static final String PAUSING = "resubmission-pause";
  public static final String VOTING_OVER = "voting-over";
  public static final String YES_IS_FINAL = "yes-is-final";
  public static final String SAME_BALLOT = "same-ballot";
  public static final String TOO_MANY_CHANGES = "too-many-vote-changes";
  public static final String READINESS_WITHOUT_YES = "readiness-without-yes";
  public static final String FROZEN = "readiness-frozen";
  public static final String ALREADY_ATTESTED = "already-attested";
  public static final String PARAMETERS_NOT_PINNED = "parameters-not-pinned";
  public static final String ACCOUNTS_MISSING = "accounts-missing";
  public static final String ATTESTATIONS_MISSING = "attestations-missing";
  public static final String OVER_BUDGET = "proposal-over-budget";
  public static final String UNUSABLE = "proposal-unusable";
  public static final String GENESIS_NOT_REBUILT = "genesis-not-rebuilt";
  public static final String ALREADY_DECIDED = "already-decided";

  /** The accounts of a proposal are being downloaded, so waiting helps. */
  public record AccountsMissing(String found) implements Rejection {
    @Override
    public String code() {
      return ACCOUNTS_MISSING;
    }
  }

  /** The files that the journal records yield no genesis, so they may have been lost. */
  public record GenesisNotRebuilt(String found) implements Rejection {
    @Override
    public String code() {
      return GENESIS_NOT_REBUILT;
    }
  }

  private GovernanceRejections() {}

  // Rejections of any governance transaction.

  static Rejection notAMember(PublicKey key) {
    return Rejection.of(
        "not-a-member",
        "Key "
            + key.hex()
            + " is not in the committee. Only committee members can take part in governance.");
  }

  public static Rejection upgradeApproved(Hash approved) {
    return Rejection.of(
        UPGRADE_APPROVED,
        "This chain has already approved upgrade "
            + approved
            + " and cannot approve another. Submit the proposal on the target chain.");
  }

  public static Rejection notAlpha(ChainKind kind) {
    return Rejection.of(
        "not-alpha", "Chain " + kind + " has no governance. Send the transaction to chain alpha.");
  }

  public static Rejection unknownProposal(Hash id) {
    return Rejection.of(
        "unknown-proposal",
        "This chain has no proposal " + id + ". Run `adn proposal list` to see its proposals.");
  }

  static Rejection notOpen(Hash id, ProposalStatus status) {
    return Rejection.of(
        NOT_OPEN,
        "Proposal "
            + id
            + " is no longer open; its status is "
            + status
            + ". Run `adn proposal list` to see the open proposals.");
  }

  // Rejections of a new proposal.

  static Rejection tooEarly(long height, long deltaMinAlphaBlocks) {
    return Rejection.of(
        TOO_EARLY,
        lenientFormat(
            "The chain is at height %s and accepts proposals only above height %s"
                + " (delta_min_alpha_blocks). Try again then.",
            height, deltaMinAlphaBlocks));
  }

  static Rejection wrongSource(NetworkId source, NetworkId chain) {
    return Rejection.of("wrong-source", "source_network " + source, "source_network " + chain);
  }

  static Rejection forbiddenTarget(
      NetworkId source, int generation, NetworkId target, int targetGeneration) {
    return Rejection.of(
        "forbidden-target",
        lenientFormat(
            "An upgrade from %s g%s to %s g%s is not allowed. Allowed targets: %s.",
            source,
            generation,
            target,
            targetGeneration,
            Progression.describeAllowedTargets(source, generation)));
  }

  /**
   * Rejects an upgrade proposal because a height or period is out of range. {@code what} names that
   * height or period.
   */
  static Rejection impossibleHeights(String what, long found, String expected) {
    return Rejection.of("impossible-heights", what + " " + found, expected);
  }

  static Rejection tooLarge(String what, long size, long limit) {
    return Rejection.of("too-large", what + " of " + size, "at most " + limit);
  }

  /**
   * Rejects an upgrade proposal that contains a genesis header inconsistent with the rest of the
   * proposal. {@code field} is the first header field that differs.
   */
  static Rejection headerDiffers(ChainKind kind, String field, String value, String wanted) {
    return Rejection.of("header-differs", kind + " " + field + " " + value, wanted);
  }

  static Rejection governorMinimumBelowOne(int minimum) {
    return Rejection.of("no-governor-required", "min_governor_validators " + minimum, "at least 1");
  }

  static Rejection invalidKey(PublicKey key) {
    return Rejection.of(
        "invalid-key",
        "Key " + key.hex() + " in the target committee is not a valid Ed25519 public key.");
  }

  /**
   * Rejects an upgrade proposal that would fail the given approval rule even if every committee
   * member voted Yes and was ready.
   */
  static Rejection canNeverPass(Approval.Rule rule) {
    return Rejection.of(
        "can-never-pass",
        lenientFormat(
            "The proposal cannot pass even if every member votes Yes: it reaches %s %s but needs"
                + " %s. Change the target committee or the minimums.",
            rule.name(), rule.have(), rule.need()));
  }

  static Rejection wrongIdentity(Member member) {
    return Rejection.of(
        "wrong-identity",
        lenientFormat(
            "The new genesis lists validator %s with the key %s, which is not its present key."
                + " Create the genesis again with 'adn genesis create --from'.",
            member.id().brief(), member.key().brief()));
  }

  static Rejection proposalExists(Hash id, ProposalStatus status) {
    return Rejection.of(
        PROPOSAL_EXISTS,
        "Proposal " + id + " has already been submitted; its status is " + status + ".");
  }

  public static Rejection proposerHasOpenProposal(Address proposer, Hash open) {
    return Rejection.of(
        OPEN_PROPOSAL,
        lenientFormat(
            "Proposer %s already has the open proposal %s. It can withdraw that until voting ends, and another validator can propose at any time.",
            proposer, open));
  }

  /** Rejects a proposal that comes too soon after the proposer's previous proposal closed. */
  static Rejection resubmittedTooSoon(long height, long notBefore) {
    return Rejection.of(
        PAUSING,
        lenientFormat(
            "The proposer's previous proposal closed too recently. Submit again at height %s or"
                + " later; the chain is at height %s.",
            notBefore, height));
  }

  // Rejections of a vote, a readiness attestation or a withdrawal on an open proposal.

  static Rejection votingOver(long height, long votingEnds) {
    return Rejection.of(
        VOTING_OVER,
        lenientFormat(
            "Voting ended at height %s, and the chain is now at height %s.", votingEnds, height));
  }

  public static Rejection yesIsFinal(Ballot ballot) {
    return Rejection.of(
        YES_IS_FINAL,
        "This validator has already voted yes. That vote is final, so it cannot vote "
            + ballot
            + " now.");
  }

  static Rejection sameBallot(Ballot ballot) {
    return Rejection.of(
        SAME_BALLOT,
        "This validator's vote is already " + ballot + ". There is nothing to change.");
  }

  static Rejection tooManyChanges(CastBallot last) {
    return Rejection.of(
        TOO_MANY_CHANGES,
        lenientFormat(
            "This validator has changed its vote %s times, which is the limit. Its vote stays %s"
                + " unless it votes yes.",
            last.changes(), last.ballot()));
  }

  static Rejection notTheProposer(PublicKey key, Proposal proposal) {
    NetworkId network = proposal.terms().sourceNetwork();
    return Rejection.of(
        "not-the-proposer",
        lenientFormat(
            "Only the proposer %s can withdraw this proposal, but the sender is %s.",
            new Address(network, proposal.proposer()), new Address(network, key)));
  }

  static Rejection readinessWithoutYes(PublicKey key) {
    return Rejection.of(
        READINESS_WITHOUT_YES,
        "Validator " + key.brief() + " must vote yes before it can attest readiness.");
  }

  static Rejection readinessDeadlinePassed(long height, long freeze) {
    return Rejection.of(
        FROZEN,
        lenientFormat(
            "It is too late to report readiness for this upgrade. The deadline was height %s,"
                + " and the chain is at height %s.",
            freeze, height));
  }

  static Rejection alreadyAttested(PublicKey key, long height) {
    return Rejection.of(
        ALREADY_ATTESTED,
        lenientFormat(
            "Validator %s already attested readiness for this proposal at height %s.",
            key.brief(), height));
  }

  // Reasons why this node refuses to sign a transaction that the chain would accept.

  public static Rejection parameterFileMissing(ChainKind kind, Cid cid) {
    return Rejection.of(
        PARAMETERS_NOT_PINNED,
        lenientFormat(
            "This node has no copy of the %s parameter file %s. It requests the file from its"
                + " peers, and then from the IPFS gateways in adn.ipfs.gateways; vote again once it has"
                + " arrived. A file above 2 MiB never arrives.",
            kind, cid));
  }

  /** Returns the refusal of a Yes while the proposal's {@code accounts} are being downloaded. */
  public static Rejection accountsMissing(String accounts) {
    return new AccountsMissing(
        lenientFormat(
            "This node has the parameter files, but not yet the %s that they name. It requests"
                + " the accounts from its peers; vote again once they have arrived.",
            accounts));
  }

  /**
   * Returns the refusal of a Yes while {@code needed} of these founders' attestations are missing.
   */
  public static Rejection attestationsMissing(long needed, List<Address> founders) {
    return Rejection.of(
        ATTESTATIONS_MISSING,
        lenientFormat(
            "This node lacks the genesis attestations of %s more of the founders %s, so an approved"
                + " upgrade would get no certificate and halt the network. Have these founders start"
                + " their nodes, or connect to a node that has the attestations; then vote again.",
            needed, Joiner.on(", ").join(founders)));
  }

  /** Returns the refusal of a Yes on a proposal whose files can never yield a genesis. */
  public static Rejection proposalYieldsNoGenesis(String why) {
    return Rejection.of(
        UNUSABLE,
        "No genesis can be built from the proposal. " + why + ". Its proposer should withdraw it.");
  }

  public static Rejection genesisNotRebuilt(Hash proposal) {
    return new GenesisNotRebuilt(
        "This node has not rebuilt the genesis blocks of proposal "
            + proposal
            + ". Check its parameter files with `adn proposal show ID --verify`, then try again.");
  }

  public static Rejection genesisDiffers(
      Hash alpha, Hash delta, Hash alphaExpected, Hash deltaExpected) {
    return Rejection.of(
        "genesis-differs",
        "alpha " + alpha + ", delta " + delta,
        "alpha " + alphaExpected + ", delta " + deltaExpected);
  }

  /**
   * Rejects a repeated request to report readiness. This validator has already recorded the first
   * request in its journal and sent the transaction.
   */
  public static Rejection readinessAlreadySent(Hash proposal) {
    return Rejection.of(
        ALREADY_DECIDED,
        lenientFormat(
            "This validator has already sent its readiness report on proposal %s. Wait for a block to"
                + " include it.",
            proposal));
  }
}
