package org.alphadelta.node.root;

import com.google.common.collect.Multimaps;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.node.bootstrap.GenesisSource;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.ClusterHealth;
import org.alphadelta.node.health.Verdict;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.wire.Scope;

/**
 * The status that a node reports about itself.
 *
 * @param upgrades the known upgrades, the most relevant first
 * @param evidence the number of journaled offences
 * @param offenders the validators that committed those offences
 * @param divergent the Yes voters on open proposals that computed an unexpected genesis hash
 * @param conditions what the operator should know or do, the most urgent first; none if healthy
 * @param cluster present on a machine with siblings
 */
public record NodeStatus(
    NetworkId network,
    int generation,
    String build,
    String version,
    PublicKey nodeKey,
    Optional<PublicKey> validator,
    Optional<ValidatorId> identity,
    NodePhase phase,
    Optional<GenesisPairId> pair,
    GenesisProgress genesis,
    List<ChainProgress> chains,
    List<ConnectedPeer> peers,
    Optional<ScheduledUpgrade> scheduled,
    List<UpgradeProgress> upgrades,
    ChangeCounts changes,
    int evidence,
    List<PublicKey> offenders,
    List<ValidatorId> divergent,
    long diskFreeBytes,
    List<Condition> conditions,
    Assessment assessment,
    Optional<ClusterHealth> cluster) {
  public NodeStatus {
    chains = List.copyOf(chains);
    peers = List.copyOf(peers);
    offenders = List.copyOf(offenders);
    divergent = List.copyOf(divergent);
    conditions = List.copyOf(conditions);
    upgrades = List.copyOf(upgrades);
  }

  /** Returns the blocked upgrade if there is any, or else the upgrade that advanced last. */
  public Optional<UpgradeProgress> upgrade() {
    return upgrades.stream().findFirst();
  }

  /**
   * The progress of verifying the genesis. Only attestations from trusted governors (those in the
   * operator's pin file) count.
   *
   * @param have the number of attestations from trusted governors
   * @param needed the number of attestations required
   * @param pinned the number of trusted governors
   * @param sentence a summary for the operator
   * @param source where the genesis came from; empty until it is accepted
   */
  public record GenesisProgress(
      long have, long needed, long pinned, String sentence, Optional<GenesisSource> source) {
    public boolean verified() {
      return source.isPresent();
    }
  }

  /**
   * The status of a chain on this node.
   *
   * @param role this validator's role at the next height; empty on an observer
   * @param disabled why this validator never signs on the chain again, if so
   * @param signedHeight the newest height whose stored commit certificate contains this validator's
   *     precommit, or 0
   * @param tolerates the number of Byzantine validators that the committee tolerates
   * @param signs whether this validator signs; empty if it has no duty on the chain
   */
  public record ChainProgress(
      GenesisPairId pair,
      ChainKind kind,
      long height,
      Hash headHash,
      Hash genesis,
      Optional<Role> role,
      Activity activity,
      Optional<DisabledReason> disabled,
      long round,
      long signedHeight,
      int committeeSize,
      int tolerates,
      GovernorBound governorBound,
      boolean concluded,
      Liveness liveness,
      Freshness freshness,
      Optional<Verdict> signs) {
    /** Returns how many more validators may fail, counting only those that sign. */
    public int quorumMargin() {
      return liveness.stalled()
          ? 0
          : Quorum.membersAboveQuorum(committeeSize - liveness.notSigning().size(), committeeSize);
    }
  }

  /**
   * A connected node. If it has several connections, {@code address} and {@code inbound} describe
   * the oldest.
   *
   * @param address its host and port, which only the operator may learn
   * @param scope the widest scope of its connections
   * @param pairs what each of its connections is for: a chain pair, or the search for a genesis
   * @param sinceMillis when it came, in milliseconds since 1970
   * @param stale whether it does not know of the scheduled upgrade
   */
  public record ConnectedPeer(
      PublicKey nodeKey,
      Optional<PublicKey> validator,
      String address,
      boolean inbound,
      Scope scope,
      List<String> pairs,
      long sinceMillis,
      boolean stale) {
    public ConnectedPeer {
      pairs = List.copyOf(pairs);
    }

    /** Returns one entry for each node key. */
    public static List<ConnectedPeer> of(Peers.Connections connections) {
      return Multimaps.asMap(Multimaps.index(connections.all(), PeerConnection::nodeKey))
          .values()
          .stream()
          .map(ofOneNode -> of(ofOneNode, connections))
          .toList();
    }

    private static ConnectedPeer of(List<PeerConnection> own, Peers.Connections all) {
      PeerConnection oldest = own.getFirst();
      return new ConnectedPeer(
          oldest.nodeKey(),
          own.stream().flatMap(c -> c.firstValidatorKey().stream()).findFirst(),
          oldest.address(),
          oldest.inbound(),
          Collections.min(own.stream().map(PeerConnection::scope).toList()),
          own.stream().map(c -> c.wanted().toString()).toList(),
          all.sinceMillis().getOrDefault(oldest.nodeKey(), 0L),
          all.upgrade().filter(u -> own.stream().anyMatch(u::isUnawareOfUpgrade)).isPresent());
    }
  }

  /**
   * An upgrade of the running chain that is certain to be activated.
   *
   * @param activation the Alpha height of the activation
   * @param stale true if other validators announce the upgrade but the local chain state does not
   *     show it yet
   * @param activated true once this node's Alpha has reached that height
   */
  public record ScheduledUpgrade(long activation, boolean stale, boolean activated) {}

  /**
   * The progress of an upgrade. {@code blocked} gives the reason if it is waiting for the operator.
   */
  public record UpgradeProgress(
      Hash proposal,
      UpgradeStep step,
      Optional<GenesisPairId> target,
      Optional<Rejection> blocked,
      String sentence) {}

  /**
   * Counts the governors and validator changes of the current Alpha.
   *
   * @param scheduledHeight the effective height of the scheduled change, or 0
   */
  public record ChangeCounts(int governors, int open, long scheduledHeight, int effective) {
    public static final ChangeCounts NONE = new ChangeCounts(0, 0, 0, 0);

    static ChangeCounts of(ChainHead alpha) {
      ValidatorChanges changes = alpha.state().governance().changes();
      return new ChangeCounts(
          alpha.committee().keys(Role.GOVERNOR).size(),
          changes.openChanges().size(),
          changes.scheduled().flatMap(ChangeProposal::effectiveHeight).orElse(0L),
          changes.effective().size());
    }
  }
}
