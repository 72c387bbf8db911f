package org.alphadelta.node.health;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.genesis.ApprovedUpgrade;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.genesis.Dispute;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.sync.BlockSync;
import org.alphadelta.protocol.wire.ForeignChain;

/**
 * Everything that the conditions depend on, at one moment.
 *
 * @param nowMillis this machine's clock, in milliseconds since 1970
 * @param self this node's validator; empty on an observer
 * @param search present while the node runs no chain and needs its peers for a genesis
 * @param changes present once the current Alpha is open
 * @param awaited the current chain that lacks its inherited accounts
 * @param offenders the validators against which evidence was found recently
 * @param cluster present on a machine with siblings
 */
public record HealthSnapshot(
    long nowMillis,
    NetworkId network,
    Optional<PublicKey> self,
    Optional<Search> search,
    Joining joining,
    List<Chain> chains,
    Peers peers,
    Upgrades upgrades,
    Optional<Changes> changes,
    Optional<AwaitedAccounts> awaited,
    List<PublicKey> offenders,
    Machine machine,
    Optional<ClusterHealth> cluster) {

  /** Returns a future height of Alpha with its estimated time. */
  String formatHeight(long height) {
    return new HeightForecast(upgrades.height(), nowMillis, upgrades.blockIntervalMillis())
        .format(height);
  }

  /**
   * The search for a genesis.
   *
   * @param have the number of pinned governors that attest the most attested genesis
   * @param progress that count as a sentence, with any disagreement among the governors
   * @param unpinned governors outside the pin file whose attestations peers offer; not verified
   */
  public record Search(Pins pins, long have, String progress, List<PublicKey> unpinned) {}

  /**
   * What keeps this node from joining its chains, or casts doubt on them.
   *
   * @param missing what the node needs from its peers, other than the attestations of {@link
   *     Search}
   * @param contested how a valid certificate differs from the one that this node has followed
   * @param unattested the governors whose attestations the search for a genesis still lacks
   */
  public record Joining(
      Optional<String> missing,
      Optional<Dispute> dispute,
      Optional<Rejection> contested,
      List<PublicKey> unattested) {}

  /**
   * One of the current chains. Chains that the node has left cause no condition.
   *
   * @param name the kind and generation, such as "alpha g0"
   * @param committee the committee of the next height
   * @param signing present if this process holds the key of a member of that committee
   * @param clockAheadMillis this machine's clock minus the clocks that the members announce
   * @param gap the peers that have pruned the next block
   */
  public record Chain(
      String name,
      long height,
      long round,
      Committee committee,
      Liveness liveness,
      Freshness freshness,
      Optional<Signing> signing,
      long clockAheadMillis,
      CatchUp catchUp,
      BlockSync.Gap gap) {}

  /**
   * How far this node is behind on a chain, and how fast it advances.
   *
   * @param blocks the distance to the median of the trusted peers; 0 if there is none
   * @param blocksPerMinute the recent pace; empty until it has been measured
   * @param secondsLeft the time until the distance is gone; empty if it does not shrink
   */
  public record CatchUp(long blocks, Optional<Long> blocksPerMinute, Optional<Long> secondsLeft) {}

  /**
   * This validator's signatures on a chain.
   *
   * @param signedHeight the newest height whose commit certificate has its precommit, or 0
   * @param votedHeight the newest height at which this process or its signer has voted.
   *     Certificates leave out the slowest validators, although they vote.
   * @param joinedHeight the height after which its key joined the committee
   * @param withheldHeight the last height at which a raised watermark forbids signing, or 0
   * @param missingKey its key in the committee, if that key's file is gone
   * @param disabled why it never signs on this chain again, if so
   */
  public record Signing(
      long signedHeight,
      long votedHeight,
      long joinedHeight,
      long withheldHeight,
      Optional<PublicKey> missingKey,
      Optional<DisabledReason> disabled,
      SeenVotes seen) {
    long newestVotedHeight() {
      return Math.max(seen.height(), Math.max(signedHeight, votedHeight));
    }
  }

  /**
   * The votes of its validator that this process has sent, or has received from a sibling.
   *
   * @param height that of the newest, or 0 if there is none
   * @param quietMillis the time since the newest, or else since the chain was opened
   */
  public record SeenVotes(long height, long quietMillis) {}

  /**
   * The connections for the current chains, or for the search for a genesis.
   *
   * @param validators the validator keys that the connected peers have proven
   * @param configured the number of configured peers
   * @param foreign for each configured peer that refuses this node's network, what it runs instead
   * @param detoured the validator keys whose connections depend on a third party
   * @param slow the connections that delay messages
   * @param exhausted the validators that have recently exhausted their share of this node
   * @param fullPeers the number of peers that keep refusing this node a connection slot
   * @param full present if this node has recently had no slot for a peer
   * @param silence present if this validator receives messages from too few others
   */
  public record Peers(
      int connected,
      Set<PublicKey> validators,
      int configured,
      List<ForeignChain> foreign,
      Set<PublicKey> detoured,
      List<SlowLink> slow,
      Sentries sentries,
      List<PublicKey> exhausted,
      int fullPeers,
      Optional<Slots> full,
      Optional<MemberHeights.Silence> silence) {}

  /**
   * Who has the connection slots of this node.
   *
   * @param reserved the connections of validators, their sentries and configured peers
   * @param largestSubnet the most untrusted connections from one subnet
   */
  public record Slots(int reserved, int untrusted, int largestSubnet) {}

  /**
   * A connection that delays messages. It has no address, because conditions are public.
   *
   * @param members the peer's keys that count as members; empty for a sentry or a guarded node
   * @param relay the node key of the relay, if the connection is a tunnel
   * @param unclaimed whether it was dialed at an address that nobody vouches for
   */
  public record SlowLink(
      PublicKey node, List<PublicKey> members, Optional<PublicKey> relay, boolean unclaimed) {}

  /**
   * The sentries of this node that do not work, by node key.
   *
   * @param absent those that are not connected
   * @param unaware those that are connected, but offer this node no route
   */
  public record Sentries(List<PublicKey> absent, List<PublicKey> unaware) {
    public static final Sentries FINE = new Sentries(List.of(), List.of());
  }

  /**
   * The proposals and upgrades of the current chains.
   *
   * @param height the height of Alpha
   * @param activation the Alpha height of an upgrade that is certain
   * @param stale whether only other validators know of that upgrade
   * @param obstacles why this machine could not carry out open proposals
   * @param blocked why an upgrade that this validator voted for cannot continue
   * @param unattested present while too few founders' attestations are stored for a certificate or
   *     a joiner
   * @param pending the next step of an approved upgrade that is not complete on this node
   * @param missed the upgrade that has replaced these chains, unless this node has begun to move
   */
  public record Upgrades(
      long height,
      OptionalLong blockIntervalMillis,
      List<Proposal> open,
      Optional<Long> activation,
      boolean stale,
      List<String> obstacles,
      Optional<Rejection> blocked,
      Optional<Unattested> unattested,
      Optional<Pending> pending,
      Optional<MissedUpgrade> missed) {}

  /**
   * An upgrade that has replaced the current chains, and this node's part in it.
   *
   * @param hasStayed whether this validator is a member of the chains that continue after the split
   * @param hasLeft whether this validator has voted Yes, and so carries the upgrade out
   * @param hasDeclined whether the chain records this validator's No or Abstain on this upgrade
   * @param follows whether {@code adn.genesis.follow} allows the node to move by itself
   * @param isRunnable whether this build runs the new network
   * @param isStuck whether the node has stalled before the activation block
   */
  public record MissedUpgrade(
      ProposalTerms terms,
      boolean hasStayed,
      boolean hasLeft,
      boolean hasDeclined,
      boolean follows,
      boolean isRunnable,
      boolean isStuck) {
    /** {@code governance} is that of the node's newest block of the source Alpha. */
    public static MissedUpgrade of(
        ApprovedUpgrade upgrade, GovernanceState governance, FollowPolicy policy, boolean isStuck) {
      Optional<PublicKey> voter = policy.findOwnKey(upgrade.source(), upgrade.voters());
      boolean hasStayed = policy.findOwnKey(upgrade.source(), upgrade.remaining()).isPresent();
      return new MissedUpgrade(
          upgrade.terms(),
          hasStayed,
          !hasStayed && voter.isPresent(),
          voter
              .flatMap(key -> governance.vote(upgrade.proposal(), key))
              .filter(cast -> cast.ballot() != Ballot.YES)
              .isPresent(),
          policy.rule().follows(),
          policy.rule().runs().test(upgrade.terms().targetNetwork()),
          isStuck);
    }

    /** Returns whether the node goes to the new chains once it has the last old blocks. */
    boolean movesByItself() {
      return hasLeft || (!hasStayed && follows && isRunnable);
    }

    /** Returns the standing of the chains that this upgrade has split. */
    public ChainStanding standing() {
      if (movesByItself()) {
        return isStuck ? ChainStanding.LEFT : ChainStanding.UPGRADING;
      }
      return hasDeclined || !follows ? ChainStanding.STAYING : ChainStanding.LEFT;
    }
  }

  /** An upgrade certificate needs the attestations of {@code needed} more of these founders. */
  public record Unattested(long needed, List<PublicKey> founders) {}

  /** What an approved upgrade waits for. */
  public enum Pending implements Labeled {
    /** The upgrade certificate. */
    CERTIFICATE,
    /** The genesis of the target chains, which the node builds or fetches. */
    GENESIS,
    /** The first blocks of the target Alpha. */
    ALPHA,
    /** The first block of the target Delta. */
    DELTA,
    /** The closing block of the source Delta, before a handover. */
    HANDOVER
  }

  /**
   * The validator changes of the current Alpha at {@code height}.
   *
   * @param committee the committee of the next height
   * @param held the keys that this process can sign with
   * @param missing the members from which this node receives no messages
   * @param upgradesSincePin the upgrades that this node has followed since the pinned generation
   */
  public record Changes(
      long height,
      GovernanceState state,
      Committee committee,
      List<PublicKey> held,
      List<PublicKey> missing,
      long upgradesSincePin) {}

  /**
   * An open proposal.
   *
   * @param meetsRules whether the chain would approve it with the votes so far
   * @param awaitsVote whether this node's validator is in the committee and has not voted
   * @param divergent the Yes voters that computed other genesis hashes than the proposal expects
   * @param dropsBalances whether a new chain would not inherit its accounts
   */
  public record Proposal(
      Hash id,
      long votingEndsHeight,
      long activationHeight,
      boolean canStillPass,
      boolean meetsRules,
      boolean awaitsVote,
      List<PublicKey> divergent,
      boolean dropsBalances) {
    /** The likelier proposal comes first, and then the one that is decided earlier. */
    static final Comparator<Proposal> BY_PROSPECT =
        Comparator.comparing((Proposal one) -> !one.canStillPass())
            .thenComparing(one -> !one.meetsRules())
            .thenComparingLong(Proposal::activationHeight);
  }

  /** The resources of this machine. {@code heap} is in MiB, measured after garbage collection. */
  public record Machine(
      List<Volume> volumes,
      Usage heap,
      Usage descriptors,
      Optional<Signer> signer,
      Optional<Hang> hang,
      boolean hasJustThawed,
      List<Upkeep.Failure> failures,
      List<Expiry> expiries) {
    /**
     * A node that has not read its messages cannot tell who has sent none. Returns why it has not.
     */
    Optional<String> whyMessagesAreUnread() {
      return hasJustThawed ? Optional.of("the process was paused") : hang.map(Hang::sentence);
    }
  }

  /**
   * The signer that this machine uses.
   *
   * @param awaitingApproval a sentence for each request that needs approval
   * @param refusal its reason for refusing votes
   * @param problems those of etcd or of other signers, by the codes of their conditions
   * @param singlePointsOfFailure the parts other than machines of which there is only one
   */
  public record Signer(
      boolean connected,
      List<String> awaitingApproval,
      Optional<Rejection> refusal,
      List<Rejection> problems,
      List<String> singlePointsOfFailure) {}

  /** A volume with the node's data, named by one folder on it, relative to the home. */
  public record Volume(String folder, long freeMib, long warnBelowMib) {}

  /** How much of a resource is in use. A {@code limit} of 0 means that it is unknown. */
  public record Usage(long used, long limit) {
    public static final Usage UNKNOWN = new Usage(0, 0);
  }

  /** Returns a condition of the whole node that holds now. */
  Condition nodeCondition(ConditionCode code, String sentence) {
    return Condition.of(code, Condition.NODE, nowMillis, sentence);
  }
}
