package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.wire.PeerMessage;
import org.jspecify.annotations.Nullable;

/** What the history has shown so far. All properties share these facts. */
public final class RunFacts {
  /** The signatures and blocks that one entry has revealed. */
  public record News(List<Sighting> sightings, List<FinalBlock> blocks) {}

  private final Scenario scenario;
  private final SignatureVerifier verifier;
  private final OperationFacts operations;
  private final ActiveFaults faults;
  private final Liveness liveness = new Liveness(this);
  private final PaymentFacts payments = new PaymentFacts();
  private final FindingEvidence evidence = new FindingEvidence(this);
  private final Map<ChainName, ObservedChain> chains = new EnumMap<>(ChainName.class);
  private final TransferFacts transfers = new TransferFacts(this);
  private final Custody custody = new Custody(this);
  private final Map<ObservedChain, Books> books = new HashMap<>();
  private final Map<String, PublicKey> honest = new LinkedHashMap<>();
  private final Set<PublicKey> honestKeys = new HashSet<>();
  private final Set<PublicKey> laterKeys = new HashSet<>();
  private final Set<String> down = new HashSet<>();
  private final Set<String> started = new HashSet<>();
  private final Set<String> starting = new HashSet<>();
  private final Map<String, Long> readySinceMillis = new HashMap<>();
  private final Set<String> damaged = new HashSet<>();

  /** An honest node resends these signatures, but has not chosen them. None may conflict. */
  private final Set<OwnMessage> misused = new HashSet<>();

  private final Map<String, Long> fired = new HashMap<>();
  private final Map<PairName, Long> activations = new EnumMap<>(PairName.class);
  private Roster roster = new Roster(List.of());
  private Mode mode = Mode.REAL;
  private OptionalLong calmSinceMillis = OptionalLong.empty();
  private Optional<Event.EndCause> stopCause = Optional.empty();
  private Optional<Event.EndCause> end = Optional.empty();
  private @Nullable Transmission lastSent;
  private long entry = -1;
  private long millis;
  private long lastSentMillis;
  private long lastReadyMillis;

  public RunFacts(Scenario scenario, SignatureVerifier verifier) {
    this.scenario = scenario;
    this.verifier = verifier;
    this.operations = new OperationFacts(this, scenario);
    this.faults = new ActiveFaults(scenario);
  }

  public Scenario scenario() {
    return scenario;
  }

  public OperationFacts operations() {
    return operations;
  }

  public ActiveFaults faults() {
    return faults;
  }

  public Liveness liveness() {
    return liveness;
  }

  public PaymentFacts payments() {
    return payments;
  }

  public FindingEvidence evidence() {
    return evidence;
  }

  public TransferFacts transfers() {
    return transfers;
  }

  public Custody custody() {
    return custody;
  }

  /** Returns the checker's own accounts of a chain, once those of its genesis are known. */
  public Optional<Books> books(ChainName name) {
    return Optional.ofNullable(chains.get(name))
        .filter(chain -> books.containsKey(chain) || chain.state().isPresent())
        .map(this::booksOf);
  }

  private Books booksOf(ObservedChain chain) {
    Books known = books.get(chain);
    if (known == null) {
      known = new Books(chain, this);
      books.put(chain, known);
    }
    return known;
  }

  /** Returns whether the books reach a height, and all honest nodes must agree with them there. */
  public boolean canCheckAccountsAt(ChainName name, long height) {
    return books(name).filter(own -> own.height() >= height).isPresent()
        && !operations.lacksHonestQuorumAfterUpgrade(name, height);
  }

  public Roster roster() {
    return roster;
  }

  /**
   * Returns whether only consensus engines run. Only then does the history have every signature,
   * and every event at its true time. Whole nodes report their blocks and steps late.
   */
  public boolean isEngineOnly() {
    return mode == Mode.ENGINE;
  }

  public boolean isSimulated() {
    return mode != Mode.REAL;
  }

  /** Returns whether the history has the messages between the nodes, which only relays see. */
  public boolean recordsPeerMessages() {
    return scenario.deployment().relays();
  }

  /** Returns the activation height of a pair's upgrade, or the greatest number if it has none. */
  public long activationHeight(PairName pair) {
    return activations.getOrDefault(pair, Long.MAX_VALUE);
  }

  /** Returns whether the history shows for certain that no approved upgrade leads to a pair. */
  public boolean provablyLacksApprovedUpgrade(PairName target) {
    if (target.previous().isEmpty() || operations.isRelaunch(target)) {
      return false;
    }
    ObservedChain alpha = chain(ChainName.of(target.previous().get(), ChainKind.ALPHA));
    long activation = activationHeight(alpha.name().pair());
    return alpha
        .block(activation)
        .map(block -> block.block().header().upgrade().isEmpty())
        .orElse(
            alpha.highestSeenHeight() < activation
                && alpha.replay().firstUnexecutedBlock().isEmpty()
                && (hasFinishedNormally()
                    || (recordsPeerMessages() && alpha.committeeBeforeUpgrade().size() > 1)));
  }

  /** Returns the block of a chain from which a restart has begun, if one has. */
  public Optional<BlockId> findRelaunchBlock(ChainName old) {
    return old.pair()
        .next()
        .map(next -> chains.get(ChainName.of(next, old.kind())))
        .flatMap(next -> next.genesis().parameters().relaunchSourceBlock())
        .map(AccountsRoot.Restart::block);
  }

  /** Returns the index of the current entry. */
  public long entryIndex() {
    return entry;
  }

  /** Returns the time of the current entry, in milliseconds since the run began. */
  public long millis() {
    return millis;
  }

  /**
   * Returns for how long the network has been working since a given time. On a loaded machine, a
   * real process may need a long time to start or to stop. So the count begins again when an honest
   * node that was starting sends its first message or the machine is overloaded, and it ends with
   * the last message.
   */
  public long workingMillisSince(long sinceMillis) {
    if (isEngineOnly()) {
      return millis - sinceMillis;
    }
    return starting.isEmpty() ? lastSentMillis - Math.max(sinceMillis, lastReadyMillis) : 0;
  }

  /** Returns whether the history has shown the genesis of a chain. */
  public boolean has(ChainName chain) {
    return chains.containsKey(chain);
  }

  /**
   * Returns the facts about a chain.
   *
   * @throws IllegalStateException if the history has not shown its genesis
   */
  public ObservedChain chain(ChainName name) {
    ObservedChain chain = chains.get(name);
    if (chain == null) {
      throw new IllegalStateException(
          "the history lacks the genesis of " + FindingPhrases.describeChain(name));
    }
    return chain;
  }

  public Collection<ObservedChain> chains() {
    return Collections.unmodifiableCollection(chains.values());
  }

  /** Returns the Alpha chain of the same pair. */
  public ObservedChain alphaOf(ChainName chain) {
    return chain(ChainName.of(chain.pair(), ChainKind.ALPHA));
  }

  /** Returns the names of the honest nodes, with their first keys, in the order of the roster. */
  public Map<String, PublicKey> honestNodes() {
    return Collections.unmodifiableMap(honest);
  }

  public boolean isHonest(String node) {
    return honest.containsKey(node);
  }

  public boolean isHonest(PublicKey key) {
    return honestKeys.contains(key);
  }

  public String nameOf(PublicKey key) {
    return roster.nameOf(key);
  }

  /** Returns a node that the roster must have. */
  public Roster.Node node(String name) {
    return roster.find(name).orElseThrow();
  }

  /** Returns the first key of the node that has this key. An unknown key stands for itself. */
  public PublicKey firstKeyOfOwner(PublicKey key) {
    return laterKeys.contains(key) ? roster.find(key).orElseThrow().key() : key;
  }

  /** Returns whether an upgrade has taken a node off a source chain. */
  public boolean wasRemovedByUpgrade(String node, ObservedChain chain) {
    return node(node).keys().stream().anyMatch(chain::wasRemovedByUpgrade);
  }

  public boolean isRunning(String node) {
    return started.contains(node) && !down.contains(node);
  }

  /** Returns for how long an honest node has run since its start ended, or 0 if it is down. */
  public long millisSinceReady(String node) {
    return millis - readySinceMillis.getOrDefault(node, millis);
  }

  /** Returns whether a fault has ever rolled back or damaged a node's disk. */
  public boolean hadDiskDamage(String node) {
    return damaged.contains(node);
  }

  /** Returns the members that are Byzantine or have had a damaged disk. */
  public List<String> faultyMembers(Committee committee) {
    return committee.keys().stream()
        .filter(key -> !isHonest(key) || hadDiskDamage(nameOf(key)))
        .map(this::nameOf)
        .sorted()
        .toList();
  }

  /** Returns whether a committee tolerates its {@link #faultyMembers} members. */
  public boolean isWithinFaultTolerance(Committee committee) {
    return faultyMembers(committee).size() <= Thresholds.maxFaulty(committee);
  }

  /** Returns whether the scenario has a fault of this kind on a node. */
  public boolean hasFaultRule(String node, String fault) {
    return scenario.faults().stream()
        .anyMatch(rule -> rule.does().equals(fault) && rule.node().equals(Optional.of(node)));
  }

  /** Returns how often a rule has acted. */
  public long countFirings(Rule rule) {
    return fired.getOrDefault(rule.id(), 0L);
  }

  public OptionalLong calmSinceMillis() {
    return calmSinceMillis;
  }

  /** Returns why the run has ended, or empty if the history does not say. */
  public Optional<Event.EndCause> endCause() {
    return end;
  }

  /** Returns why the scenario is over. Whole nodes are then still read and stopped. */
  public Optional<Event.EndCause> stopCause() {
    return stopCause;
  }

  /** Returns whether an interruption or a violation has ended the scenario. */
  public boolean isCutShort() {
    return stopCause.isPresent()
        && (stopCause.get() == Event.EndCause.INTERRUPTED
            || stopCause.get() == Event.EndCause.VIOLATION);
  }

  /** Returns whether every honest node has reached its last height. */
  public boolean hasFinishedNormally() {
    return end.equals(Optional.of(Event.EndCause.FINISHED));
  }

  /** Returns whether the run has finished, or has used all its time. */
  public boolean hasFinishedOrTimedOut() {
    return hasFinishedNormally() || end.equals(Optional.of(Event.EndCause.TIME_LIMIT));
  }

  public SignatureVerifier verifier() {
    return verifier;
  }

  public News onEntry(Entry next) {
    entry = next.index();
    millis = next.millis();
    operations.onEvent(next.event());
    faults.onEvent(next.event(), millis);
    payments.onEvent(next.event(), this);
    transfers.onEvent(next.event());
    custody.onEvent(next.event());
    News news = new News(new ArrayList<>(), new ArrayList<>());
    switch (next.event()) {
      case Event.MessageSent e -> onMessageSent(e.transmission(), news);

      case Event.BlockStored e when has(e.chain()) -> onBlockStored(e, news);
      case Event.ChainOpened e when has(e.chain()) -> onChainOpened(e, news);
      case Event.SnapshotInstalled e when has(e.chain()) ->
          chain(e.chain()).recordNodeHeight(e.node(), e.height());
      case Event.EvidenceRecorded e when has(e.chain()) ->
          recordSignatures(e.chain(), Signatures.containedIn(e.evidence()), Optional.empty(), news);
      case Event.SignerSigned e when has(e.chain()) ->
          recordSignatures(e.chain(), List.of(e.message()), Optional.of(e.node()), news);
      case Event.SignerMisused e when has(e.chain()) -> {
        misused.add(e.message());
        recordSignatures(e.chain(), List.of(e.message()), Optional.empty(), news);
      }
      case Event.BlockShown e -> e.body().ifPresent(body -> onBlockShown(e, body, news));
      case Event.RuleFired e -> fired.merge(e.rule(), 1L, Long::sum);
      case Event.NodeStarted e -> onNodeStarted(e.node());
      case Event.NodeStopped e -> onNodeStopped(e);
      case Event.DiskDamaged e -> damaged.add(e.node());
      case Event.Overloaded e -> lastReadyMillis = millis;
      case Event.CalmStarted e -> calmSinceMillis = OptionalLong.of(millis);
      case Event.RunStarted e -> onRunStarted(e);
      case Event.KeyAdded e -> updateRoster(roster.afterEvent(e));
      case Event.NodeRebuilt e when !isEngineOnly() ->
          chains().forEach(one -> one.forgetNode(e.node()));
      case Event.HealthReported e when !recordsPeerMessages() -> recordActivity(e.node());
      case Event.GenesisCreated e -> onGenesisCreated(e);
      case Event.ShutdownStarted e -> stopCause = stopCause.or(() -> Optional.of(e.cause()));
      case Event.Interrupted e -> {
        stopCause = Optional.of(Event.EndCause.INTERRUPTED);
        end = stopCause;
      }
      case Event.RunEnded e -> {
        stopCause = stopCause.or(() -> Optional.of(e.cause()));
        end = end.or(() -> Optional.of(e.cause()));
      }
      default -> {}
    }
    liveness.onEntry(news.sightings());
    return news;
  }

  private void onRunStarted(Event.RunStarted run) {
    mode = run.mode();
    updateRoster(run.roster());
  }

  private void updateRoster(Roster next) {
    roster = next;
    for (Roster.Node node : roster.nodes()) {
      if (roster.nodes().stream().noneMatch(n -> n.byzantine() && n.key().equals(node.key()))) {
        honest.put(node.name(), node.key());
        honestKeys.addAll(node.keys());
      }
      laterKeys.addAll(
          node.keys().subList(node.part() == Roster.Part.NEWCOMER ? 0 : 1, node.keys().size()));
    }
  }

  private void onGenesisCreated(Event.GenesisCreated created) {
    for (ChainKind kind : ChainKind.values()) {
      ChainName name = ChainName.of(created.pair(), kind);
      if (!has(name) || chain(name).height() == 0) {
        chains.put(name, new ObservedChain(name, created.genesis().of(kind), verifier, laterKeys));
      }
    }
    payments.discountTransfersLostInRelaunch(this);
  }

  private void onNodeStarted(String node) {
    started.add(node);
    down.remove(node);
    if (isHonest(node)) {
      starting.add(node);
    }
  }

  /** A planned stop does not count, because a run may stop all nodes just before it ends. */
  private void onNodeStopped(Event.NodeStopped stop) {
    starting.remove(stop.node());
    readySinceMillis.remove(stop.node());
    if (stop.cause() != Event.StopCause.PLANNED) {
      down.add(stop.node());
    }
  }

  private void recordActivity(String node) {
    lastSentMillis = millis;
    if (starting.remove(node)) {
      readySinceMillis.put(node, millis);
      lastReadyMillis = millis;
    }
  }

  private void onMessageSent(Transmission sent, News news) {
    recordActivity(sent.from());
    if (!(sent.message() instanceof PeerMessage.ConsensusFrame frame)) {
      return;
    }
    boolean sameBroadcast =
        lastSent != null
            && lastSent.from().equals(sent.from())
            && lastSent.pair() == sent.pair()
            && lastSent.message().equals(frame);
    lastSent = sent;
    ChainName chain = ChainName.of(sent.pair(), frame.chain());
    if (!sameBroadcast && has(chain)) {
      // An answer also passes on what its sender has received, which may be a thief's work with its
      // key.
      boolean isAnswer = frame.message() instanceof ConsensusMessage.HeightAnswer;
      recordSignatures(
          chain,
          Signatures.primarySignaturesOf(frame.message()).stream()
              .filter(one -> !isAnswer || !isSignedWithStolenKey(one))
              .toList(),
          Optional.of(sent.from()),
          news);
      recordSignatures(
          chain, Signatures.attachedPolkaPrevotes(frame.message()), Optional.empty(), news);
    }
  }

  private void onChainOpened(Event.ChainOpened opened, News news) {
    lastSent = null;
    ObservedChain chain = chain(opened.chain());
    // A real node's later blocks may be reported before the height at which it started.
    boolean exact = isEngineOnly() || hadDiskDamage(opened.node());
    chain.recordNodeHeight(
        opened.node(),
        exact ? opened.height() : Math.max(opened.height(), chain.stored(opened.node())));
    recordSignatures(
        opened.chain(), opened.lastSigned().stream().toList(), Optional.of(opened.node()), news);
  }

  private void onBlockStored(Event.BlockStored stored, News news) {
    ObservedChain chain = chain(stored.chain());
    chain.recordNodeHeight(stored.node(), stored.block().block().height());
    stored
        .block()
        .certificate()
        .ifPresent(
            own ->
                recordSignatures(
                    stored.chain(), Signatures.containedIn(own), Optional.empty(), news));
    if (isHonest(stored.node())) {
      chain.onHonestBlockStored(stored, millis);
      executeReadyBlocks(news);
    }
  }

  private void onBlockShown(Event.BlockShown shown, Block body, News news) {
    chain(shown.chain())
        .replay()
        .queueBlockForExecution(shown.node(), CommittedBlock.withoutCertificate(body));
    executeReadyBlocks(news);
  }

  private void executeReadyBlocks(News news) {
    for (ObservedChain one : chains.values()) {
      one.name()
          .previous()
          .map(chains::get)
          .ifPresent(old -> one.replay().inheritAccountsIfAwaited(old.replay()));
      one.replay().executeReadyBlocks(alphaOf(one.name()).replay(), news.blocks()::add);
    }
    news.blocks().stream()
        .filter(block -> block.change().isPresent())
        .forEach(block -> booksOf(chain(block.chain())).execute(block.copy().block()));
    if (scenario.hasOperations()) {
      news.blocks().forEach(this::updatePhaseAndActivation);
      news.blocks().forEach(block -> payments.onBlock(block, this));
    }
  }

  /** The operators of a scenario choose an activation height when they propose the next genesis. */
  private void updatePhaseAndActivation(FinalBlock block) {
    operations.onBlock(block);
    operations
        .stage()
        .proposed()
        .ifPresent(
            next -> activations.put(operations.stage().pair(), next.terms().activationHeight()));
  }

  /** Returns whether the scenario's thief has made a signature. No block has its mark as a hash. */
  public boolean isSignedWithStolenKey(OwnMessage signature) {
    return Signatures.signedBlockHash(signature).filter(Forger.THIEF_MARK::equals).isPresent()
        && scenario.rules().stream().anyMatch(rule -> rule.does().equals(Rule.RETIRED_KEYS));
  }

  private void recordSignatures(
      ChainName name, List<OwnMessage> signatures, Optional<String> node, News news) {
    ObservedChain chain = chain(name);
    for (OwnMessage signature : signatures) {
      Optional<String> author =
          node.filter(by -> isHonest(by) && node(by).keys().contains(signature.author()))
              .filter(by -> !misused.contains(signature));
      if (author.isPresent() || !isSignedWithStolenKey(signature)) {
        chain.recordSignature(signature, author, entry).ifPresent(news.sightings()::add);
      }
    }
  }
}
