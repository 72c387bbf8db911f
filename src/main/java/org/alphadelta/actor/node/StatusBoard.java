package org.alphadelta.actor.node;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.actor.UpgradeProtocol;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.actor.chain.Activity;
import org.alphadelta.actor.chain.ChainPair;
import org.alphadelta.actor.chain.EvidenceKeeper;
import org.alphadelta.actor.genesis.GenesisFetcher;
import org.alphadelta.actor.node.NodePort.Offence;
import org.alphadelta.actor.node.NodeStatus.ChainProgress;
import org.alphadelta.actor.node.NodeStatus.ConnectedPeer;
import org.alphadelta.actor.node.NodeStatus.GenesisProgress;
import org.alphadelta.actor.node.NodeStatus.ScheduledUpgrade;
import org.alphadelta.actor.node.NodeStatus.UpgradeProgress;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.actor.peer.Peers;
import org.alphadelta.actor.peer.UpgradeAnnouncements;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.DoubleAttestations;
import org.alphadelta.governance.Approval;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.Tally;
import org.alphadelta.ledger.ChainHead;

/** Collects the actors' latest notifications and builds the node's status from them. */
final class StatusBoard {
  private final NodeSetup setup;
  private final Map<String, ChainPair.Advanced> chains = new LinkedHashMap<>();
  private final Map<GenesisPairId, List<String>> foreseen = new LinkedHashMap<>();
  private GenesisProgress genesis;
  private List<String> aboutProposals = List.of();
  private NodePhase phase = NodePhase.UNKNOWN;
  private List<UpgradeProgress> upgrades = List.of();
  private final Map<ChainKind, List<Evidence>> evidence = new EnumMap<>(ChainKind.class);
  private DoubleAttestations contradictions = DoubleAttestations.NONE;

  StatusBoard(NodeSetup setup) {
    this.setup = setup;
    long needed = setup.environment().pins().needed();
    this.genesis =
        new GenesisProgress(
            0,
            needed,
            setup.environment().pins().governors().size(),
            "0 of " + needed + " needed",
            Optional.empty());
  }

  void genesis(GenesisFetcher.Progress progress) {
    genesis =
        new GenesisProgress(
            progress.have(),
            progress.needed(),
            setup.environment().pins().governors().size(),
            progress.sentence(),
            Optional.empty());
    phase = progress.agreed() ? NodePhase.FETCHING : NodePhase.UNKNOWN;
  }

  void verified(GenesisFetcher.Verified verified) {
    genesis =
        new GenesisProgress(
            verified.attestations().size(),
            setup.environment().pins().needed(),
            setup.environment().pins().governors().size(),
            "verified (" + verified.source() + ")",
            Optional.of(verified.source()));
    phase = NodePhase.VERIFIED;
  }

  void advanced(ChainPair.Advanced advanced) {
    chains.put(advanced.pair() + " " + advanced.kind(), advanced);
  }

  void upgrade(UpgradeProtocol.Progress progress) {
    upgrades =
        Stream.concat(Stream.of(progress), progress.others().stream())
            .map(
                one ->
                    new UpgradeProgress(
                        one.proposal(), one.step(), one.target(), one.blocked(), one.sentence()))
            .toList();
  }

  void foreseen(UpgradeProtocol.Foreseen now) {
    foreseen.put(now.source(), now.obstacles());
  }

  void proposals(List<String> warnings) {
    aboutProposals = warnings;
  }

  void noUpgrade() {
    upgrades = List.of();
  }

  private Optional<UpgradeProgress> shown() {
    return upgrades.stream().findFirst();
  }

  /** Returns the proposal id of the upgrade that the status shows first. */
  Optional<Hash> upgrade() {
    return shown().map(UpgradeProgress::proposal);
  }

  void kept(EvidenceKeeper.Notification notification) {
    evidence.put(notification.kind(), notification.evidence());
  }

  void contradicted(DoubleAttestations found) {
    contradictions = found;
  }

  List<Offence> offences() {
    List<Offence> offences = new ArrayList<>();
    evidence.forEach(
        (kind, kept) -> kept.forEach(found -> offences.add(new Offence.OnChain(kind, found))));
    contradictions.all().forEach(found -> offences.add(new Offence.OnGenesis(found)));
    return offences;
  }

  NodeStatus status(Peers.Connections connections, Optional<GenesisPairId> current) {
    Optional<PublicKey> self = setup.environment().validator().map(Signer::publicKey);
    return new NodeStatus(
        current.map(GenesisPairId::network).orElse(setup.environment().pins().network()),
        current.map(GenesisPairId::generation).orElse(setup.environment().pins().generation()),
        setup.build(),
        setup.version(),
        setup.peers().nodeKey(),
        self,
        phase(current),
        current,
        genesis,
        chains.values().stream().map(c -> progress(c, self)).toList(),
        connections.all().stream().map(c -> peer(c, connections.upgrade())).toList(),
        connections
            .upgrade()
            .flatMap(u -> u.activation().map(height -> new ScheduledUpgrade(height, u.isStale()))),
        upgrades,
        offences().size(),
        offences().stream().map(Offence::offender).distinct().sorted().toList(),
        divergences(current).values().stream().flatMap(Set::stream).distinct().toList(),
        setup.room().freeBytes(),
        warnings(current),
        setup.start().seat().status().get());
  }

  private NodePhase phase(Optional<GenesisPairId> current) {
    if (current.isEmpty()) {
      return phase;
    }
    return shown()
        .filter(u -> u.step().isActivated() && u.step() != UpgradeStep.COMPLETED)
        .map(u -> u.blocked().isPresent() ? NodePhase.BLOCKED : NodePhase.SWITCHING)
        .orElse(NodePhase.RUNNING);
  }

  private ChainProgress progress(ChainPair.Advanced chain, Optional<PublicKey> self) {
    Committee next = chain.view().head().committee();
    return new ChainProgress(
        chain.pair(),
        chain.kind(),
        chain.view().height(),
        chain.view().headHash(),
        chain.view().head().chain().genesis(),
        self.flatMap(next::role),
        chain.activity(),
        chain.round(),
        chain.view().signedHeight(),
        next.size(),
        next.tolerates(),
        chain.view().head().concluded(),
        chain.liveness(),
        self.isEmpty() && !setup.follow().follows()
            ? chain.freshness().inArchive()
            : chain.freshness());
  }

  private static ConnectedPeer peer(
      PeerConnection connection, Optional<UpgradeAnnouncements> upgrade) {
    return new ConnectedPeer(
        connection.nodeKey(),
        connection.validator(),
        connection.address(),
        connection.inbound(),
        connection.scope(),
        connection.wanted().toString(),
        upgrade.filter(u -> u.isStale(connection)).isPresent());
  }

  /**
   * Returns, for each open upgrade proposal, the Yes voters that computed other genesis hashes than
   * the proposal expects.
   */
  private Map<Proposal, Set<PublicKey>> divergences(Optional<GenesisPairId> current) {
    Map<Proposal, Set<PublicKey>> found = new LinkedHashMap<>();
    for (ChainPair.Advanced chain : chains.values()) {
      if (current.filter(chain.pair()::equals).isPresent()) {
        GovernanceState governance = chain.view().head().state().governance();
        governance
            .open()
            .forEach(proposal -> found.put(proposal, Approval.divergent(proposal, governance)));
      }
    }
    return found;
  }

  /** Returns a warning for each open proposal that can no longer get enough votes. */
  private List<String> hopeless(GenesisPairId current) {
    return chains.values().stream()
        .filter(chain -> chain.pair().equals(current) && chain.kind() == ChainKind.ALPHA)
        .map(chain -> chain.view().head())
        .flatMap(
            head ->
                head.state().governance().open().stream()
                    .filter(proposal -> !canStillPass(head, proposal)))
        .map(proposal -> "proposal " + proposal.id().brief() + " cannot be approved any more")
        .toList();
  }

  private static boolean canStillPass(ChainHead head, Proposal proposal) {
    return Tally.canStillPass(
        proposal,
        head.state().governance(),
        head.origin().founders(),
        head.parameters().freeze(),
        head.height());
  }

  private static String divergent(Proposal proposal, PublicKey voter) {
    return new Address(proposal.terms().sourceNetwork(), voter)
        + " computed a different genesis for proposal "
        + proposal.id().brief()
        + " and is not counted as ready";
  }

  private List<String> warnings(Optional<GenesisPairId> current) {
    List<String> warnings = new ArrayList<>(setup.room().warning().stream().toList());
    shown()
        .flatMap(UpgradeProgress::blocked)
        .ifPresent(why -> warnings.add("upgrade blocked: " + why));
    divergences(current)
        .forEach(
            (proposal, voters) ->
                voters.forEach(voter -> warnings.add(divergent(proposal, voter))));
    warnings.addAll(aboutProposals);
    current.map(foreseen::get).ifPresent(warnings::addAll);
    current.map(this::hopeless).ifPresent(warnings::addAll);
    for (ChainPair.Advanced chain : chains.values()) {
      if (chain.activity() == Activity.BELOW_WATERMARK) {
        warnings.add(
            "this validator signs nothing on "
                + chain.kind()
                + " until the other validators have made block "
                + chain.withheldHeight()
                + ", because its watermark was raised; see docs/damage.md");
      }
      if (chain.liveness().stalled()) {
        warnings.add(chain.liveness().warning(chain.pair(), chain.kind(), chain.view().height()));
      }
      Committee next = chain.view().head().committee();
      boolean ours = current.filter(chain.pair()::equals).isPresent();
      if (ours && !next.isEmpty() && next.tolerates() == 0) {
        warnings.add(
            chain.kind() + " is run by " + next.size() + " validators and tolerates no fault");
      }
    }
    return warnings;
  }
}
