package org.alphadelta.node.api.json;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_ABSENT;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.node.api.json.Json.Numeric;
import org.alphadelta.node.api.json.StateApi.StateValueJson;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeOutlook;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeSchedule;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.Rationale;
import org.alphadelta.protocol.governance.ValidatorChange;

/**
 * The JSON records for the validators and their changes. Heights are Alpha's, unless a name says
 * otherwise. In a request, a validator is named by its address, its key in hexadecimal, or its
 * name.
 */
public interface ValidatorApi {
  /**
   * The validators of Alpha and Delta. A chain is empty if the node has not started it yet. Delta's
   * committee follows Alpha's a little later.
   *
   * @param scheduled the change that is approved and not yet effective
   * @param open the open changes, oldest first
   */
  record ValidatorsJson(
      Optional<ChainValidatorsJson> alpha,
      Optional<ChainValidatorsJson> delta,
      Optional<ChangeJson> scheduled,
      List<ChangeJson> open) {}

  /**
   * The validators that sign the next block of one chain.
   *
   * @param height the height of that block
   * @param tolerates how many of those that sign may fail, or "none"
   * @param parameters those in force for that block
   */
  record ChainValidatorsJson(
      ChainIdJson chain,
      long height,
      String tolerates,
      GovernorBound governorBound,
      List<CommitteeMemberJson> validators,
      ParametersJson parameters) {}

  /**
   * The names of the validators that this node has seen in a committee, and of their earlier keys.
   */
  record NamesJson(List<NameJson> names) {
    /** The most entries. Earlier keys are the first to be left out. */
    private static final int MAX_NAMES = 2_000;

    public static NamesJson of(NetworkId network, ValidatorNames known) {
      return new NamesJson(
          known.names().entrySet().stream()
              .map(
                  one ->
                      new NameJson(
                          new Address(network, one.getKey()),
                          one.getValue(),
                          known.replaced().contains(one.getKey())))
              .sorted(Comparator.comparing(NameJson::earlierKey))
              .limit(MAX_NAMES)
              .toList());
    }

    public ValidatorNames toNames() {
      SortedMap<PublicKey, DisplayName> all = new TreeMap<>();
      SortedSet<PublicKey> replaced = new TreeSet<>();
      for (NameJson one : names) {
        all.put(one.address().key(), one.name());
        if (one.earlierKey()) {
          replaced.add(one.address().key());
        }
      }
      return new ValidatorNames(all, List.of(), new TreeMap<>(), replaced);
    }
  }

  record NameJson(Address address, DisplayName name, boolean earlierKey) {}

  /**
   * A member of a committee.
   *
   * @param identity the validator's first key, which stays the same when its key changes
   * @param since the first Alpha height that this key could sign; 1 for a founder
   * @param lastSeen the newest height of its chain that this node saw it sign; empty if it has
   *     signed no recent block
   * @param seen whether it counts as running in this node's quorum check
   */
  record CommitteeMemberJson(
      Address address,
      PublicKey key,
      Role role,
      Address identity,
      long since,
      Optional<Long> lastSeen,
      boolean seen,
      Optional<DisplayName> name) {}

  /**
   * One page of the validator changes, newest first. If there are older ones, {@code next_skip} is
   * the value of {@code ?skip=} for the next page.
   */
  record ChangeListJson(long height, List<ChangeJson> changes, Optional<Long> nextSkip) {}

  /**
   * A validator change as stored in Alpha's state.
   *
   * @param kind add, remove, replace, role, parameters, rotate or leave
   * @param summary the change in a few words, such as "remove ADDRESS"
   * @param validator the member concerned; empty for "add" and "parameters"
   * @param newKey the key that joins the committee
   * @param role the role that the validator gets, for "add" and "role"
   * @param name the newcomer's name, for "add"
   * @param parameters the old and the new values, for "parameters"
   * @param rationale the proposer's own words, which may be false
   * @param votingEndsHeight empty for "rotate" and "leave", which need no votes
   * @param noticeEndsHeight the last height of the notice, once new parameters have their votes
   * @param confirmed the validators that have confirmed a new version in the latest roll call
   * @param awaitsConfirmation whether the node with the new key has yet to show that it is in sync
   * @param closedAtHeight the height at which the change ceased to be open
   * @param effectiveHeight the first height of the new committee, once the change is approved
   */
  record ChangeJson(
      Hash changeId,
      String kind,
      String summary,
      ChangeStatus status,
      Address proposer,
      Optional<Address> validator,
      Optional<Address> newKey,
      Optional<Role> role,
      Optional<DisplayName> name,
      Optional<ParameterChangeJson> parameters,
      Optional<Rationale> rationale,
      long createdAtHeight,
      Optional<Long> votingEndsHeight,
      List<ChangeVoteJson> votes,
      Optional<Long> noticeEndsHeight,
      List<Address> confirmed,
      boolean awaitsConfirmation,
      Optional<Long> confirmedAtHeight,
      Optional<Long> closedAtHeight,
      Optional<Long> effectiveHeight)
      implements StateValueJson {
    public static ChangeJson of(NetworkId network, ChangeProposal p) {
      ValidatorChange change = p.change();
      Function<PublicKey, Address> address = key -> new Address(network, key);
      return new ChangeJson(
          p.id(),
          change.kind(),
          change.summary(key -> address.apply(key).toString()),
          p.status(),
          address.apply(p.proposer()),
          change.member().map(address),
          change.incomingApplication().map(Application::key).map(address),
          change.newRole(),
          change.newName(),
          change instanceof ValidatorChange.SetParameters set
              ? Optional.of(ParameterChangeJson.of(set.before(), set.after()))
              : Optional.empty(),
          change.rationale(),
          p.createdAtHeight(),
          change.needsNoVotes() ? Optional.empty() : Optional.of(p.votingEndsHeight()),
          Json.mapList(
              p.votes(), v -> new ChangeVoteJson(address.apply(v.voter()), v.ballot(), v.height())),
          Optional.of(p.noticeEndsHeight()).filter(height -> height > 0),
          Json.mapList(p.confirmed(), address),
          p.status() == ChangeStatus.OPEN && p.awaitsNewcomerSyncProof(),
          Optional.of(p.confirmedAtHeight()).filter(height -> height > 0),
          Optional.of(p.closedAtHeight()).filter(height -> height > 0),
          p.effectiveHeight());
    }
  }

  /**
   * The parameters of both chains after a change. The chain refuses it unless Alpha has the old
   * ones.
   */
  record ParameterChangeJson(
      @JsonProperty("old") ParametersJson before, @JsonProperty("new") ParametersJson after) {
    public static ParameterChangeJson of(ChainParameters before, ChainParameters after) {
      return new ParameterChangeJson(ParametersJson.of(before), ParametersJson.of(after));
    }
  }

  record ChangeVoteJson(Address voter, Ballot ballot, long height) {}

  /**
   * A change with what this node knows about it at {@code height}.
   *
   * @param tally present while the change is open for votes
   * @param outlook present while the change is open or scheduled
   * @param namesakes the former validators whose names resemble a pending newcomer's
   * @param deltaParameters Delta's parameters, if they differ from Alpha's and a pending change
   *     would replace them
   * @param deltaEffectiveHeight the first Delta height of the new committee, once Delta has
   *     followed
   */
  record ChangeDetailJson(
      long height,
      ChangeJson change,
      Optional<ChangeTallyJson> tally,
      Optional<OutlookJson> outlook,
      List<Address> namesakes,
      Optional<ParametersJson> deltaParameters,
      Optional<Long> deltaEffectiveHeight) {}

  /**
   * The governors' votes.
   *
   * @param silent the governors that have not voted
   * @param confirmationsNeeded how many validators must confirm a new version of the rules
   * @param unconfirmed the validators that have not confirmed it in the latest roll call
   */
  record ChangeTallyJson(
      int governors,
      @Numeric long needed,
      @Numeric long yes,
      @Numeric long no,
      List<Address> silent,
      Optional<Integer> confirmationsNeeded,
      List<Address> unconfirmed) {
    public static ChangeTallyJson of(NetworkId network, ChangeProposal p, Committee committee) {
      SortedSet<PublicKey> governors = committee.keys(Role.GOVERNOR);
      Optional<Integer> version = p.change().newRulesVersion();
      return new ChangeTallyJson(
          governors.size(),
          ChangeSchedule.votesNeeded(committee),
          p.count(Ballot.YES),
          p.count(Ballot.NO),
          governors.stream()
              .filter(key -> p.findVote(key).isEmpty())
              .map(key -> new Address(network, key))
              .toList(),
          version.map(number -> ChangeSchedule.confirmationsNeededForNewRules(committee)),
          committee.keys().stream()
              .filter(key -> version.isPresent() && !p.confirmed().contains(key))
              .map(key -> new Address(network, key))
              .toList());
    }
  }

  /**
   * This node's quorum check of the committee that a change would leave.
   *
   * @param tolerates how many of the members that this node has seen could fail, or "none"
   * @param needed the number of its members that a block needs
   * @param seen the number of its members that this node has seen lately
   * @param quorum whether {@code seen} reaches {@code needed}
   * @param lapsingChanges the open changes that lapse if this change is approved
   * @param lapsingUpgrades the open upgrade proposals that lapse if this change is approved
   */
  record OutlookJson(
      int members,
      int governors,
      String tolerates,
      GovernorBound governorBound,
      @Numeric long needed,
      int seen,
      boolean quorum,
      List<Address> unseen,
      List<Hash> lapsingChanges,
      List<Hash> lapsingUpgrades) {
    public static OutlookJson of(NetworkId network, ChangeOutlook outlook) {
      return new OutlookJson(
          outlook.next().size(),
          outlook.next().keys(Role.GOVERNOR).size(),
          ChainApi.formatTolerance(
              Quorum.membersAboveQuorum(outlook.countRecentlySeenMembers(), outlook.next().size())),
          outlook.next().governorBound(),
          outlook.quorumSize(),
          outlook.countRecentlySeenMembers(),
          outlook.hasRecentlySeenQuorum(),
          Json.mapList(outlook.unseen(), key -> new Address(network, key)),
          outlook.lapsingChanges(),
          outlook.lapsingUpgrades());
    }
  }

  /**
   * A key's signed request to join the committee of one chain. It holds no secret, so its operator
   * can mail it to a governor.
   */
  record ApplicationJson(
      ChainIdJson chain,
      Address address,
      @JsonInclude(NON_ABSENT) Optional<DisplayName> name,
      Bytes signature) {
    public static ApplicationJson of(ChainId chain, Application application) {
      return new ApplicationJson(
          ChainIdJson.of(chain),
          new Address(chain.network(), application.key()),
          application.name(),
          application.signature().bytes());
    }

    /**
     * Returns the application, whose signature has not been verified.
     *
     * @throws IllegalArgumentException if the signature has the wrong length
     */
    public Application application() {
      return new Application(address.key(), Optional.empty(), new Signature(signature), name);
    }
  }

  /**
   * Asks a governor's node to propose a change. Proposing is not voting.
   *
   * @param kind add, remove, replace, role or parameters
   * @param validator required for "remove", "replace" and "role"
   * @param application required for "add" and "replace"
   * @param role required for "add" and "role"
   * @param parameters required for "parameters"
   */
  record ChangeRequestJson(
      String kind,
      Optional<String> validator,
      Optional<ApplicationJson> application,
      Optional<Role> role,
      Optional<ParameterChangeJson> parameters,
      Optional<Rationale> rationale) {}

  /** Asks a governor's node to vote yes or no. {@code force} overrides the quorum check. */
  record ChangeVoteRequestJson(Ballot ballot, Optional<Boolean> force) {}

  /** Asks a validator to leave the committee. {@code force} overrides the quorum check. */
  record DepartureRequestJson(Optional<Boolean> force) {}

  /**
   * The response to a proposal, vote or request that is journaled.
   *
   * @param transaction absent for a vote that waits, or that a block already holds
   * @param waitsFor what a vote waits for. The node resends a Yes until a block holds it.
   * @param needsApproval whether that is the operator of a remote signer
   * @param summary the change in a few words
   * @param outlook the quorum check; empty after a No
   */
  record SubmittedChangeJson(
      Hash changeId,
      Optional<Hash> transaction,
      Optional<String> waitsFor,
      Optional<Boolean> needsApproval,
      Address sender,
      String summary,
      Optional<OutlookJson> outlook) {}

  /** The key to save before a rotation. It is the same until the chain has named it. */
  record NextKeyJson(PublicKey key) {}

  /** The keys of this node's validator, oldest first. */
  record OwnKeysJson(List<OwnKeyJson> keys) {}

  /**
   * One key of this node's validator.
   *
   * @param neededFor why the private key must be kept; empty if it is safe to destroy
   */
  record OwnKeyJson(PublicKey key, List<KeyNeedJson> neededFor) {}

  /**
   * One reason to keep a private key.
   *
   * @param code committee, unused, delta, proposal, attestation, credits, last-key, key-list or
   *     behind
   * @param sentence the reason, and what to do. In a command, HOME_DIR stands for the node's home.
   */
  record KeyNeedJson(String code, String sentence) {
    /** The placeholder for a path that only the client knows. */
    public static final String HOME_DIR = "HOME_DIR";
  }
}
