package org.alphadelta.node.api.routes;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.node.api.json.ChainApi;
import org.alphadelta.node.api.json.ChainApi.KeyJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.ClusterJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.ConditionsJson;
import org.alphadelta.node.api.json.NodeApi.EvidenceJson;
import org.alphadelta.node.api.json.NodeApi.GenesisStatusJson;
import org.alphadelta.node.api.json.NodeApi.IdentityJson;
import org.alphadelta.node.api.json.NodeApi.LivenessJson;
import org.alphadelta.node.api.json.NodeApi.MissingJson;
import org.alphadelta.node.api.json.NodeApi.OffenceJson;
import org.alphadelta.node.api.json.NodeApi.PeerJson;
import org.alphadelta.node.api.json.NodeApi.PeersJson;
import org.alphadelta.node.api.json.NodeApi.ScheduledJson;
import org.alphadelta.node.api.json.NodeApi.SignedJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.NodeApi.UpgradeJson;
import org.alphadelta.node.api.json.NodeApi.UpgradesJson;
import org.alphadelta.node.api.json.NodeApi.VersionJson;
import org.alphadelta.node.bootstrap.GenesisSource;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.health.ClusterHealth;
import org.alphadelta.node.health.Judgement;
import org.alphadelta.node.health.MachineState;
import org.alphadelta.node.health.Verdict;
import org.alphadelta.node.root.NodePort.Offence;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.jspecify.annotations.Nullable;

/** Maps the node's status and its evidence of misbehaviour to JSON records. */
public final class NodeResponses {
  private NodeResponses() {}

  static IdentityJson identity(NodeStatus s) {
    Optional<KeyJson> validator = s.validator().map(key -> KeyJson.of(s.network(), key));
    return new IdentityJson(s.network(), s.generation(), s.nodeKey(), validator);
  }

  static VersionJson version(NodeStatus s) {
    long heapBytes = Runtime.getRuntime().maxMemory();
    return new VersionJson(s.version(), s.build(), Runtime.version().toString(), heapBytes);
  }

  /** Returns the status for the public port, which never shows where a peer is. */
  static StatusJson status(NodeStatus s) {
    return status(s, peer -> formatPeer(s.network(), peer));
  }

  public static StatusJson adminStatus(NodeStatus s) {
    return status(s, NodeStatus.ConnectedPeer::address);
  }

  private static StatusJson status(
      NodeStatus s, Function<NodeStatus.ConnectedPeer, String> peerName) {
    NodeStatus.GenesisProgress g = s.genesis();
    String source = g.source().map(GenesisSource::label).orElse("none");
    return new StatusJson(
        s.network(),
        s.generation(),
        s.build(),
        s.version(),
        RulesVersion.newest(),
        s.nodeKey(),
        identity(s).validator(),
        s.identity().map(ValidatorId::firstKey),
        s.phase().label(),
        s.pair().map(PairJson::of),
        new GenesisStatusJson(g.verified(), g.have(), g.needed(), g.pinned(), g.sentence(), source),
        Json.mapList(s.chains(), NodeResponses::chain),
        s.peers().size(),
        s.peers().stream().filter(peer -> peer.stale()).map(peerName).toList(),
        s.scheduled()
            .map(
                upgrade ->
                    new ScheduledJson(upgrade.activation(), upgrade.stale(), upgrade.activated())),
        s.upgrade().map(NodeResponses::upgrade),
        s.evidence(),
        Json.mapList(s.offenders(), key -> new Address(s.network(), key)),
        conditions(s).conditions(),
        Optional.of(NodeApi.HealthJson.of(s.assessment())),
        cluster(s).health());
  }

  static ConditionsJson conditions(NodeStatus s) {
    return new ConditionsJson(
        Json.mapList(s.conditions(), one -> ConditionJson.of(s.network(), one)));
  }

  static ClusterJson cluster(NodeStatus status) {
    // A validator without a duty signs nothing. Before its chains open, a machine cannot tell.
    Verdict signs =
        status
            .assessment()
            .signs()
            .map(Judgement::verdict)
            .orElse(
                status
                        .cluster()
                        .map(ClusterHealth::ownState)
                        .equals(Optional.of(MachineState.NO_MEMBER))
                    ? Verdict.NO
                    : Verdict.UNKNOWN);
    return new ClusterJson(status.cluster().map(cluster -> clusterHealth(cluster, signs)));
  }

  private static NodeApi.ClusterHealthJson clusterHealth(ClusterHealth cluster, Verdict signs) {
    return new NodeApi.ClusterHealthJson(
        cluster.self(),
        signs,
        cluster.redundant(),
        cluster.sentence(signs),
        Json.mapList(
            cluster.machines(),
            one ->
                new NodeApi.MachineHealthJson(
                    one.name(),
                    one.state().label(),
                    one.name() + " " + one.state().phrase(),
                    one.pair().map(PairJson::of),
                    one.pair().isPresent() ? Optional.of(one.height()) : Optional.empty(),
                    cluster.survivesLossOf(one))),
        cluster.singlePointsOfFailure());
  }

  private static ChainStatusJson chain(NodeStatus.ChainProgress c) {
    return new ChainStatusJson(
        c.pair().network(),
        c.pair().generation(),
        c.kind(),
        c.genesis(),
        c.height(),
        c.headHash(),
        c.role().map(Role::label).orElse("observer"),
        c.activity().label(),
        c.disabled(),
        c.round(),
        c.signedHeight(),
        c.committeeSize(),
        ChainApi.formatTolerance(c.quorumMargin()),
        c.governorBound(),
        c.concluded(),
        liveness(c.pair().network(), c.liveness()),
        c.signs());
  }

  private static LivenessJson liveness(NetworkId network, Liveness l) {
    List<MissingJson> missing =
        Json.mapList(
            l.missing(),
            m ->
                new MissingJson(
                    new Address(network, m.validator()),
                    m.silentMillis().map(millis -> millis / 1000)));
    return new LivenessJson(
        l.stalled(),
        l.idleMillis() / 1000,
        l.countOnline(),
        missing,
        Json.mapList(l.notSigning(), key -> new Address(network, key)));
  }

  static PeersJson peers(NodeStatus s) {
    return new PeersJson(
        Json.mapList(s.peers(), peer -> peer(s.network(), peer, Optional.empty())));
  }

  public static PeersJson peersWithAddresses(NodeStatus s) {
    return new PeersJson(
        Json.mapList(s.peers(), peer -> peer(s.network(), peer, Optional.of(peer.address()))));
  }

  private static String formatPeer(NetworkId network, NodeStatus.ConnectedPeer p) {
    return p.validator().map(key -> new Address(network, key).toString()).orElse(p.nodeKey().hex());
  }

  private static PeerJson peer(
      NetworkId network, NodeStatus.ConnectedPeer p, Optional<String> address) {
    Optional<Address> validator = p.validator().map(key -> new Address(network, key));
    return new PeerJson(
        p.nodeKey(),
        validator,
        address,
        p.inbound(),
        p.scope().toString(),
        p.pairs(),
        p.sinceMillis(),
        p.stale());
  }

  static UpgradesJson upgrades(NodeStatus s) {
    return new UpgradesJson(Json.mapList(s.upgrades(), NodeResponses::upgrade));
  }

  static UpgradeJson upgrade(NodeStatus.UpgradeProgress u) {
    String step = u.blocked().isPresent() ? "blocked" : u.step().label();
    return new UpgradeJson(
        u.proposal(),
        step,
        u.target().map(PairJson::of),
        u.blocked().map(Rejection::sentence),
        u.blocked().map(Rejection::code),
        u.sentence());
  }

  static EvidenceJson evidence(NetworkId network, List<Offence> offences) {
    Stream<PublicKey> offenders = offences.stream().map(Offence::offender).distinct().sorted();
    return new EvidenceJson(
        offences.size(),
        offenders.map(key -> KeyJson.of(network, key)).toList(),
        Json.mapList(
            offences, offence -> offence(KeyJson.of(network, offence.offender()), offence)));
  }

  private static OffenceJson offence(KeyJson offender, Offence offence) {
    return switch (offence) {
      case Offence.OnChain(ChainKind chain, Evidence evidence) ->
          toOffenceJson(offender, chain, evidence);
      case Offence.OnGenesis(DoubleAttestation e) ->
          new OffenceJson(
              Optional.empty(),
              "double-attestation",
              offender,
              Optional.empty(),
              Optional.empty(),
              "attestation",
              toSignedJson(e.first()),
              Optional.of(toSignedJson(e.second())),
              Optional.empty(),
              e.canonical());
    };
  }

  private static OffenceJson toOffenceJson(KeyJson offender, ChainKind chain, Evidence evidence) {
    record Parts(
        String kind,
        String type,
        SignedJson first,
        @Nullable SignedJson second,
        @Nullable Long last) {}
    Parts parts =
        switch (evidence) {
          case Evidence.DoubleVote e ->
              new Parts(
                  "double-vote",
                  voteTypeLabel(e.first()),
                  toSignedJson(e.first()),
                  toSignedJson(e.second()),
                  null);
          case Evidence.DoubleProposal e ->
              new Parts(
                  "double-proposal",
                  "proposal",
                  toSignedJson(e.first()),
                  toSignedJson(e.second()),
                  null);
          case Evidence.DepartedSignature e ->
              new Parts(
                  "departed-signature",
                  voteTypeLabel(e.vote()),
                  toSignedJson(e.vote()),
                  null,
                  e.lastHeight());
          case Evidence.DepartedProposal e ->
              new Parts(
                  "departed-proposal",
                  "proposal",
                  toSignedJson(e.proposal()),
                  null,
                  e.lastHeight());
        };
    return new OffenceJson(
        Optional.of(chain),
        parts.kind(),
        offender,
        Optional.of(evidence.height()),
        Optional.of((long) evidence.round()),
        parts.type(),
        parts.first(),
        Optional.ofNullable(parts.second()),
        Optional.ofNullable(parts.last()),
        evidence.canonical());
  }

  private static String voteTypeLabel(SignedVote signed) {
    return signed.vote().type().name().toLowerCase(Locale.ROOT);
  }

  private static SignedJson toSignedJson(SignedVote signed) {
    Optional<String> value = signed.vote().value().map(Hash::hex);
    return new SignedJson(value, Optional.empty(), signed.signature().bytes());
  }

  private static SignedJson toSignedJson(SignedProposal signed) {
    long validRound = signed.proposal().validRound().orElse(-1);
    String value = signed.proposal().value().hex();
    return new SignedJson(Optional.of(value), Optional.of(validRound), signed.signature().bytes());
  }

  private static SignedJson toSignedJson(SignedAttestation signed) {
    GenesisPairId pair = signed.attestation().pair();
    String value = pair.alpha().hex() + "/" + pair.delta().hex();
    return new SignedJson(Optional.of(value), Optional.empty(), signed.signature().bytes());
  }
}
