package org.alphadelta.node.root;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.health.CatchUpMeter;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.node.health.MachineGauges;
import org.alphadelta.node.health.VoteMeter;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.p2p.tunnel.Neighbor;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.Tally;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.signer.SignerChannels;

/**
 * Extracts the {@link HealthSnapshot} for the conditions from the actors' notifications and the
 * machine.
 */
final class NodeFacts {
  private final NodeSetup setup;
  private final Map<ChainId, CatchUpMeter> meters = new HashMap<>();
  private final Map<ChainId, VoteMeter> voteMeters = new HashMap<>();
  private final Optional<ValidatorKeys> keys;
  private HealthSnapshot.Usage heap = HealthSnapshot.Usage.UNKNOWN;
  private HealthSnapshot.Usage descriptors = HealthSnapshot.Usage.UNKNOWN;

  NodeFacts(NodeSetup setup) {
    this.setup = setup;
    this.keys = setup.environment().keys();
  }

  /** Returns the validator's current key, or empty on an observer. */
  private Optional<Signer> signer() {
    return keys.map(ValidatorKeys::current);
  }

  /** Takes the measurements that are too costly to repeat for each status request. */
  void measureResourceUsage() {
    heap = MachineGauges.measureHeap();
    descriptors = MachineGauges.measureDescriptors();
  }

  long nowMillis() {
    return setup.journaling().clock().millis();
  }

  Optional<HealthSnapshot.Signer> signerHealth() {
    if (!(signer().orElse(null) instanceof RemoteSigner remote)) {
      return Optional.empty();
    }
    RemoteSigner.Status status = remote.status();
    return Optional.of(
        new HealthSnapshot.Signer(
            status.isConnected(),
            status.awaitingApproval(),
            SignerChannels.of(keys).flatMap(SignerChannels::refusal),
            status.problems(),
            status.singlePointsOfFailure()));
  }

  HealthSnapshot.Machine machineHealth() {
    return new HealthSnapshot.Machine(
        setup.volumes().get(),
        heap,
        descriptors,
        signerHealth(),
        setup.watchdog().worstHang(),
        setup.watchdog().detectRecentProcessPause(),
        setup.environment().upkeep().failures(),
        setup.environment().upkeep().expiries());
  }

  HealthSnapshot.Peers peerHealth(Peers.Connections connections, Optional<GenesisPairId> current) {
    List<PeerConnection> useful =
        connections.all().stream()
            .filter(peer -> current.isEmpty() || peer.pair().equals(current))
            .toList();
    return new HealthSnapshot.Peers(
        (int) useful.stream().map(PeerConnection::nodeKey).distinct().count(),
        useful.stream().flatMap(peer -> peer.keys().stream()).collect(Collectors.toSet()),
        setup.peers().peers().size(),
        connections.foreign(),
        useful.stream()
            .filter(PeerConnection::usesThirdPartyRelay)
            .flatMap(peer -> peer.keys().stream())
            .collect(Collectors.toSet()),
        useful.stream()
            .filter(peer -> peer.standing().roundTrip().isSlow())
            .map(
                peer ->
                    new HealthSnapshot.SlowLink(
                        peer.nodeKey(),
                        peer.memberKeys(),
                        peer.relay().map(Neighbor::nodeKey),
                        peer.usesUnclaimedAddress()))
            .toList(),
        isArchiveNode() ? HealthSnapshot.Sentries.FINE : sentryHealth(connections.all()),
        connections.exhausted(),
        connections.fullPeers(),
        connections
            .full()
            .map(
                usage ->
                    new HealthSnapshot.Slots(
                        usage.reserved(), usage.untrusted(), usage.largestSubnet())),
        keys.flatMap(setup.chains().heights()::findSilenceThatBreaksQuorum));
  }

  private HealthSnapshot.Sentries sentryHealth(List<PeerConnection> connections) {
    List<PublicKey> absent = new ArrayList<>();
    List<PublicKey> unaware = new ArrayList<>();
    for (PublicKey sentry : new TreeSet<>(setup.peers().sentries().sentries())) {
      List<PeerConnection> links =
          connections.stream().filter(peer -> peer.nodeKey().equals(sentry)).toList();
      if (links.isEmpty() || links.stream().anyMatch(PeerConnection::isProbablyDead)) {
        absent.add(sentry);
      } else if (links.stream().allMatch(peer -> peer.routes().near().isEmpty())) {
        unaware.add(sentry);
      }
    }
    return new HealthSnapshot.Sentries(absent, unaware);
  }

  HealthSnapshot.Chain chainHealth(ChainPair.Advanced chain) {
    Committee next = chain.view().head().committee();
    return new HealthSnapshot.Chain(
        nameOf(chain),
        chain.view().height(),
        chain.round(),
        next,
        chain.liveness(),
        freshness(chain),
        signingKeyIn(next)
            .filter(self -> chain.liveness().committee() > 0 || chain.activity() == Activity.BARRED)
            .map(self -> signingHealth(chain, self)),
        chain.clockAheadMillis(),
        measureCatchUp(chain.view().head(), chain.lag().blocks()),
        chain.lag().gap());
  }

  private long remoteSignerWatermarkHeight(ChainPair.Advanced chain) {
    return SignerChannels.of(keys).stream()
        .flatMap(signer -> signer.states().stream())
        .filter(
            state ->
                state.chain().equals(chain.view().head().chain())
                    && !state.isWatermarkRaisedByOperator())
        .mapToLong(state -> state.watermark().height())
        .max()
        .orElse(0);
  }

  private HealthSnapshot.Signing signingHealth(ChainPair.Advanced chain, PublicKey self) {
    long joined = chain.view().head().committees().heightBeforeJoining(self);
    return new HealthSnapshot.Signing(
        chain.view().signedHeight(),
        Math.max(chain.votedHeight(), remoteSignerWatermarkHeight(chain)),
        joined,
        chain.withheldHeight(),
        keys.flatMap(own -> own.get(self))
            .filter(MissingKey.class::isInstance)
            .map(Signer::publicKey),
        chain.disabled(),
        measureVotes(chain.view().head().chain()));
  }

  private HealthSnapshot.SeenVotes measureVotes(ChainId chain) {
    long now = setup.peers().ticks().millis();
    return voteMeters
        .computeIfAbsent(chain, first -> new VoteMeter(now))
        .recordSample(
            setup.environment().metrics().chains().recentVotes().newestOwn(chain),
            SignerChannels.of(keys)
                .map(signer -> signer.firstWatermark(chain))
                .orElse(Position.NONE),
            now);
  }

  static String nameOf(ChainPair.Advanced chain) {
    return chain.kind() + " g" + chain.pair().generation();
  }

  /** Returns the key with which this process can sign in a committee, if any. */
  Optional<PublicKey> signingKeyIn(Committee committee) {
    return keys.flatMap(own -> own.findSignerIn(committee)).map(Signer::publicKey);
  }

  /** Returns the current key of this node's validator. */
  Optional<PublicKey> currentValidatorKey() {
    return signer().map(Signer::publicKey);
  }

  private HealthSnapshot.CatchUp measureCatchUp(ChainHead head, long lag) {
    return meters
        .computeIfAbsent(head.chain(), first -> new CatchUpMeter())
        .recordSample(setup.peers().ticks().millis(), head.height(), lag);
  }

  /**
   * An archive has its validator's configuration, but a node key that no sentry knows. A sentry
   * that stays on the old chains is no archive.
   */
  private boolean isArchiveNode() {
    return setup.follow().validator().isEmpty()
        && !setup.follow().follows()
        && setup.peers().sentries().privatePeers().isEmpty();
  }

  Freshness freshness(ChainPair.Advanced chain) {
    return isArchiveNode() ? chain.freshness().forArchiveNode() : chain.freshness();
  }

  HealthSnapshot.Changes validatorChanges(ChainPair.Advanced alpha) {
    ChainHead head = alpha.view().head();
    return new HealthSnapshot.Changes(
        head.height(),
        head.state().governance(),
        head.committee(),
        keys.stream().flatMap(keys -> keys.all().stream()).map(Signer::publicKey).toList(),
        alpha.liveness().missing().stream().map(Liveness.Missing::validator).toList(),
        setup.environment().trust().get().countFollowedUpgrades());
  }

  List<HealthSnapshot.Proposal> openProposals(ChainHead alpha) {
    return alpha.state().governance().openProposals().stream()
        .map(one -> proposalHealth(alpha, one))
        .toList();
  }

  private HealthSnapshot.Proposal proposalHealth(ChainHead alpha, Proposal proposal) {
    GovernanceState state = alpha.state().governance();
    return new HealthSnapshot.Proposal(
        proposal.id(),
        proposal.votingEndsHeight(),
        proposal.terms().activationHeight(),
        Tally.canStillPass(
            proposal,
            state,
            alpha.committeeBeforeSplit(),
            alpha.parameters().freeze(),
            alpha.height()),
        Approval.evaluate(proposal, state, alpha.committeeBeforeSplit()).approved(),
        currentValidatorKey()
            .filter(alpha.committee()::contains)
            .filter(self -> state.vote(proposal.id(), self).isEmpty())
            .isPresent(),
        List.copyOf(Approval.votersReportingOtherGenesis(proposal, state)),
        !proposal.terms().alphaHeader().inheritsAccounts());
  }
}
