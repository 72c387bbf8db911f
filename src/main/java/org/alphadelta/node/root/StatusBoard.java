package org.alphadelta.node.root;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.bootstrap.GenesisStore;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.chain.pair.EvidenceKeeper;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.AwaitedAccounts;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.node.health.MachineReport;
import org.alphadelta.node.health.Verdict;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.p2p.mesh.UpgradeAnnouncements;
import org.alphadelta.node.root.NodePort.Offence;
import org.alphadelta.node.root.NodeStatus.ChainProgress;
import org.alphadelta.node.root.NodeStatus.ConnectedPeer;
import org.alphadelta.node.root.NodeStatus.GenesisProgress;
import org.alphadelta.node.root.NodeStatus.ScheduledUpgrade;
import org.alphadelta.node.root.NodeStatus.UpgradeProgress;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.genesis.DoubleAttestations;
import org.alphadelta.protocol.genesis.PairStatus;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.ledger.ChainHead;

/** Collects the actors' latest notifications. It builds the node's status and facts from them. */
final class StatusBoard {
  private final NodeSetup setup;
  private final Standings standings;
  private NetworkId network;
  private Pins sought;
  private final Map<ChainId, ChainPair.Advanced> chains = new LinkedHashMap<>();
  private final Map<GenesisPairId, List<String>> foreseen = new LinkedHashMap<>();
  private final Map<GenesisPairId, AwaitedAccounts> awaited = new LinkedHashMap<>();
  private final NodeFacts facts;
  private final RecentOffenders offenders;

  private GenesisProgress genesis;
  private Peers.Connections connections =
      new Peers.Connections(
          List.of(), Map.of(), Optional.empty(), List.of(), List.of(), 0, Optional.empty());
  private Optional<GenesisFetcher.Verified> accepted = Optional.empty();
  private Map<GenesisPairId, ServedGenesis> served = Map.of();
  private boolean searching;
  private Optional<String> missing = Optional.empty();
  private Optional<Rejection> contested = Optional.empty();
  private List<PublicKey> unpinned = List.of();
  private List<PublicKey> unattested = List.of();
  private List<String> aboutProposals = List.of();
  private NodePhase phase = NodePhase.UNKNOWN;
  private List<UpgradeProgress> upgrades = List.of();
  private final Map<ChainKind, List<Evidence>> evidence = new EnumMap<>(ChainKind.class);
  private DoubleAttestations contradictions = DoubleAttestations.NONE;

  StatusBoard(NodeSetup setup, Standings standings) {
    this.setup = setup;
    this.standings = standings;
    this.sought = setup.environment().pins();
    this.network = sought.network();

    this.facts = new NodeFacts(setup);
    this.offenders = new RecentOffenders(setup.peers().ticks());
    long needed = setup.environment().pins().attestationsNeeded();
    this.genesis =
        new GenesisProgress(
            0,
            needed,
            setup.environment().pins().governors().size(),
            "0 of " + needed + " needed",
            Optional.empty());
  }

  void setSoughtPins(Pins generation) {
    sought = generation;
  }

  void onGenesisProgress(GenesisFetcher.Progress progress) {
    genesis =
        new GenesisProgress(
            progress.have(),
            progress.needed(),
            setup.environment().pins().governors().size(),
            progress.sentence(),
            Optional.empty());
    unpinned = progress.unpinned();
    unattested = progress.unattested();
    searching = true;
    phase = progress.agreed() ? NodePhase.FETCHING : NodePhase.UNKNOWN;
  }

  void onGenesisVerified(GenesisFetcher.Verified verified) {
    genesis =
        new GenesisProgress(
            verified.attestations().size(),
            setup.environment().pins().attestationsNeeded(),
            setup.environment().pins().governors().size(),
            "verified (" + verified.source() + ")",
            Optional.of(verified.source()));
    if (chains.isEmpty()) {
      network = verified.pair().id().network();
      setup
          .names()
          .updateAndGet(names -> names.withCommittees(List.of(verified.pair().committee())));
    }
    accepted = Optional.of(verified);
    searching = false;
    phase = NodePhase.VERIFIED;
  }

  /** A search for a snapshot has ended. The genesis that was verified before it is still valid. */
  void onSnapshotSearchEnded() {
    accepted.ifPresent(this::onGenesisVerified);
  }

  void onChainAdvanced(ChainPair.Advanced advanced) {
    ChainPair.Advanced before = chains.put(advanced.pair().chain(advanced.kind()), advanced);
    if (advanced.liveness().stalled() != (before != null && before.liveness().stalled())) {
      standings.setStalled(
          chains.values().stream()
              .filter(chain -> chain.liveness().stalled())
              .map(ChainPair.Advanced::pair)
              .max(GenesisPairId.BY_SUCCESSION));
    }
    ChainHead head = advanced.view().head();
    if (advanced.kind() == ChainKind.ALPHA
        && (before == null || !before.view().head().committee().equals(head.committee()))) {
      long known = before == null ? 0 : before.view().height();
      ChainHead newest = newestAlpha();
      network = newest.chain().network();
      setup
          .names()
          .updateAndGet(
              names ->
                  names
                      .withCommittees(head.committees().committeesFrom(known))
                      .withCommittees(List.of(newest.committee())));
    }
  }

  /** An upgrade may rename a validator, and an archived chain may report after its successor. */
  private ChainHead newestAlpha() {
    return chains.values().stream()
        .filter(one -> one.kind() == ChainKind.ALPHA)
        .map(one -> one.view().head())
        .max(
            Comparator.comparingInt((ChainHead head) -> -head.chain().network().number())
                .thenComparingInt(head -> head.chain().generation()))
        .orElseThrow();
  }

  /** Returns the network of the newest chains. */
  NetworkId network() {
    return network;
  }

  /** Returns the validators' names, with all keys that Alpha has named. */
  ValidatorNames names() {
    return setup.currentNames();
  }

  void onUpgradeProgress(UpgradeProtocol.Progress progress) {
    upgrades =
        Stream.concat(Stream.of(progress), progress.others().stream())
            .map(
                one ->
                    new UpgradeProgress(
                        one.proposal(), one.step(), one.target(), one.blocked(), one.sentence()))
            .toList();
    standings.setBegunTarget(
        upgrades.stream()
            .filter(one -> one.step().isActivated())
            .flatMap(one -> one.target().stream())
            .max(GenesisPairId.BY_SUCCESSION));
  }

  void setUpgradeObstacles(UpgradeProtocol.Foreseen now) {
    foreseen.put(now.source(), now.obstacles());
  }

  void setAwaitedAccounts(GenesisPairId pair, Optional<AwaitedAccounts> chain) {
    chain.ifPresentOrElse(one -> awaited.put(pair, one), () -> awaited.remove(pair));
  }

  void setProposalWarnings(List<String> warnings) {
    aboutProposals = warnings;
  }

  void setServedGenesis(GenesisStore.Serving now) {
    served = now.pairs();
  }

  Map<GenesisPairId, ServedGenesis> servedGenesis() {
    return served;
  }

  void clearUpgrades() {
    upgrades = List.of();
    standings.setBegunTarget(Optional.empty());
  }

  Standings standings() {
    return standings;
  }

  private Optional<UpgradeProgress> shownUpgrade() {
    return upgrades.stream().findFirst();
  }

  /** Returns the proposal id of the upgrade that the status shows first. */
  Optional<Hash> shownUpgradeId() {
    return shownUpgrade().map(UpgradeProgress::proposal);
  }

  void onEvidence(EvidenceKeeper.Notification notification) {
    evidence.put(notification.kind(), notification.evidence());
    offenders.recordOffences(
        Streams.evidence(notification.kind()),
        notification.evidence().stream()
            .map(one -> new Offence.OnChain(notification.kind(), one))
            .toList());
  }

  void onDoubleAttestations(DoubleAttestations found) {
    contradictions = found;
    offenders.recordOffences(
        Streams.GENESIS, found.all().stream().map(Offence.OnGenesis::new).toList());
  }

  List<Offence> offences() {
    List<Offence> offences = new ArrayList<>();
    evidence.forEach(
        (kind, kept) -> kept.forEach(found -> offences.add(new Offence.OnChain(kind, found))));
    contradictions.all().forEach(found -> offences.add(new Offence.OnGenesis(found)));
    return offences;
  }

  void setConnections(Peers.Connections now) {
    connections = now;
  }

  void measureResourceUsage() {
    facts.measureResourceUsage();
  }

  HealthSnapshot buildHealthSnapshot(Optional<GenesisPairId> current) {
    Pins pins = setup.environment().pins();
    return new HealthSnapshot(
        facts.nowMillis(),
        current.map(GenesisPairId::network).orElse(pins.network()),
        facts.currentValidatorKey(),
        current.isEmpty() && searching
            ? Optional.of(
                new HealthSnapshot.Search(sought, genesis.have(), genesis.sentence(), unpinned))
            : Optional.empty(),
        joiningHealth(current),
        chains.values().stream()
            .filter(chain -> PairStatus.of(chain.pair(), current) == PairStatus.CURRENT)
            .map(facts::chainHealth)
            .toList(),
        facts.peerHealth(connections, current),
        upgradeHealth(connections.upgrade(), current),
        current.map(pair -> chains.get(pair.chain(ChainKind.ALPHA))).map(facts::validatorChanges),
        current.map(awaited::get),
        offenders.expireAndList(),
        facts.machineHealth(),
        setup.machines().map(reports -> reports.health(facts.signerHealth())));
  }

  /** Leaves this machine's state where its siblings get it from, if it has any. */
  void reportToSiblings(HealthSnapshot health, Optional<GenesisPairId> current) {
    setup.machines().ifPresent(reports -> reports.recordOwn(MachineReport.of(health, current)));
  }

  void setJoinObstacle(Optional<String> what) {
    missing = what;
  }

  void onGenesisContested(Rejection difference) {
    contested = Optional.of(difference);
  }

  private HealthSnapshot.Joining joiningHealth(Optional<GenesisPairId> current) {
    Optional<String> ofGenesis =
        phase == NodePhase.FETCHING
            ? Optional.of("a peer that serves the attested genesis")
            : current.map(
                pair -> "attestations of the genesis after the upgrade: " + genesis.sentence());
    return new HealthSnapshot.Joining(
        missing.or(() -> searching ? ofGenesis : Optional.empty()),
        setup.environment().trust().get().findDispute(),
        contested,
        searching && missing.isEmpty() ? unattested : List.of());
  }

  private HealthSnapshot.Upgrades upgradeHealth(
      Optional<UpgradeAnnouncements> announced, Optional<GenesisPairId> current) {
    List<String> obstacles = new ArrayList<>(aboutProposals);
    current.map(foreseen::get).ifPresent(obstacles::addAll);
    return new HealthSnapshot.Upgrades(
        alphaHead(current).map(ChainHead::height).orElse(0L),
        alphaHead(current).stream()
            .mapToLong(head -> head.parameters().blockIntervalMillis())
            .findFirst(),
        alphaHead(current).map(facts::openProposals).orElse(List.of()),
        announced.flatMap(UpgradeAnnouncements::activationHeight),
        announced.filter(UpgradeAnnouncements::isThisNodeUnawareOfUpgrade).isPresent(),
        obstacles,
        shownUpgrade().flatMap(UpgradeProgress::blocked),
        current.map(served::get).flatMap(UpgradeFacts::findMissingAttestations),
        shownUpgrade()
            .flatMap(UpgradeFacts::pendingStepOfRunningUpgrade)
            .or(() -> pendingStepOfApprovedUpgrade(current)),
        findMissedUpgrade(current));
  }

  private Optional<HealthSnapshot.MissedUpgrade> findMissedUpgrade(
      Optional<GenesisPairId> current) {
    return current.isEmpty() && searching
        ? standings.findMissedUpgrade(sought::matchesGeneration)
        : current.flatMap(standings::findMissedUpgrade);
  }

  private Optional<HealthSnapshot.Pending> pendingStepOfApprovedUpgrade(
      Optional<GenesisPairId> current) {
    return alphaHead(current)
        .filter(head -> head.split().isPresent())
        .flatMap(head -> current.map(served::get))
        .flatMap(source -> UpgradeFacts.pendingStepOfApprovedUpgrade(source, searching));
  }

  private Optional<ChainHead> alphaHead(Optional<GenesisPairId> current) {
    return current
        .map(pair -> chains.get(pair.chain(ChainKind.ALPHA)))
        .map(chain -> chain.view().head());
  }

  NodeStatus buildStatus(
      Optional<GenesisPairId> current, HealthSnapshot health, List<Condition> conditions) {
    Assessment assessment = Assessment.of(health, conditions, describeActivity(current));
    Optional<PublicKey> self = facts.currentValidatorKey();
    boolean hasSplit = alphaHead(current).filter(head -> head.split().isPresent()).isPresent();
    return new NodeStatus(
        current.map(GenesisPairId::network).orElse(setup.environment().pins().network()),
        current.map(GenesisPairId::generation).orElse(setup.environment().pins().generation()),
        setup.build(),
        setup.version(),
        setup.peers().nodeKey(),
        self,
        facts.currentValidatorKey().map(key -> identity(key, current)),
        phase(current),
        current,
        genesis,
        chains.values().stream()
            .map(
                chain ->
                    progress(
                        chain,
                        current.equals(Optional.of(chain.pair()))
                            ? Optional.ofNullable(assessment.signsOn().get(NodeFacts.nameOf(chain)))
                            : Optional.empty()))
            .toList(),
        ConnectedPeer.of(connections),
        connections
            .upgrade()
            .flatMap(
                u ->
                    u.activationHeight()
                        .map(
                            height ->
                                new ScheduledUpgrade(
                                    height, u.isThisNodeUnawareOfUpgrade(), hasSplit))),
        upgrades,
        alphaHead(current).map(NodeStatus.ChangeCounts::of).orElse(NodeStatus.ChangeCounts.NONE),
        offences().size(),
        offences().stream().map(Offence::offender).distinct().sorted().toList(),
        divergentVoters(current),
        setup.volumes().get().stream().mapToLong(HealthSnapshot.Volume::freeMib).min().orElse(0)
            << 20,
        conditions,
        assessment,
        health.cluster());
  }

  /** Says what the node does, unless it simply runs its chains. */
  private Optional<String> describeActivity(Optional<GenesisPairId> current) {
    return switch (phase(current)) {
      case UNKNOWN -> Optional.of("this node waits for its genesis: " + genesis.sentence());
      case FETCHING -> Optional.of("this node downloads its genesis");
      case VERIFIED -> Optional.of("this node has verified its genesis, and opens the chains");
      case SWITCHING, BLOCKED ->
          shownUpgrade().map(one -> "this node is upgrading: " + one.sentence());
      case RUNNING ->
          Stream.of(ChainKind.values())
              .filter(kind -> !chains.containsKey(current.orElseThrow().chain(kind)))
              .findFirst()
              .map(kind -> "this node opens " + (kind == ChainKind.ALPHA ? "Alpha" : "Delta"));
    };
  }

  private ValidatorId identity(PublicKey key, Optional<GenesisPairId> current) {
    return alphaHead(current)
        .flatMap(head -> head.committee().member(key))
        .map(Member::id)
        .orElseGet(() -> names().id(key));
  }

  private NodePhase phase(Optional<GenesisPairId> current) {
    if (current.isEmpty()) {
      return phase;
    }
    return shownUpgrade()
        .filter(u -> u.step().isActivated() && u.step() != UpgradeStep.COMPLETED)
        .map(u -> u.blocked().isPresent() ? NodePhase.BLOCKED : NodePhase.SWITCHING)
        .orElse(NodePhase.RUNNING);
  }

  private ChainProgress progress(ChainPair.Advanced chain, Optional<Verdict> signs) {
    Committee next = chain.view().head().committee();
    return new ChainProgress(
        chain.pair(),
        chain.kind(),
        chain.view().height(),
        chain.view().headHash(),
        chain.view().head().chain().genesis(),
        facts.signingKeyIn(next).flatMap(next::role),
        chain
            .activity()
            .orStalledOrSyncing(
                chain.liveness().stalled(), chain.freshness().isBehind(chain.clockAheadMillis()))
            .orNotSigning(signs.equals(Optional.of(Verdict.NO))),
        chain.disabled(),
        chain.round(),
        chain.view().signedHeight(),
        next.size(),
        next.toleratedFaults(),
        next.governorBound(),
        chain.view().head().hasEnded(),
        chain.liveness(),
        facts.freshness(chain),
        signs);
  }

  /** Returns the Yes voters that computed other genesis hashes than an open proposal expects. */
  private List<ValidatorId> divergentVoters(Optional<GenesisPairId> current) {
    return alphaHead(current).map(head -> head.state().governance()).stream()
        .flatMap(
            state ->
                state.openProposals().stream()
                    .flatMap(one -> Approval.votersReportingOtherGenesis(one, state).stream()))
        .map(key -> identity(key, current))
        .distinct()
        .toList();
  }
}
