package org.alphadelta.chaos.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.engine.VerificationCache;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Window;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerMessage;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history by hand. The validators v1 to v4 are in proposer order, so v2 proposes height 1
 * in round 0. The node j is a joiner. In an upgrade, v1 to v3 move to the new chains.
 */
public final class HandMadeRun {
  public static final List<KeyPair> KEYS =
      IntStream.range(0, 5)
          .mapToObj(i -> KeyPair.ofSeed(Sha256.tagged("hand-made/" + i).bytes()))
          .sorted(Comparator.comparing(KeyPair::publicKey))
          .toList();
  public static final Hash A = Sha256.tagged("a");
  public static final Hash B = Sha256.tagged("b");
  public static final List<String> NAMES = List.of("v1", "v2", "v3", "v4", "j");
  public static final Committee ALL = committee("v1", "v2", "v3", "v4");
  static final Committee DEPARTING = committee("v1", "v2", "v3");
  static final long GATE = 2;
  static final long ACTIVATION = 3;
  static final long INTERVAL_MILLIS = 100;
  public static final GenesisPair SOURCE = pair(0, ALL, Optional.empty(), INTERVAL_MILLIS);
  public static final GenesisPair TARGET =
      pair(1, DEPARTING, Optional.of(SOURCE.alpha().hash()), INTERVAL_MILLIS);

  private final VerificationCache cache = new VerificationCache(true);
  private final List<Entry> entries = new ArrayList<>();
  private final List<Rule> rules = new ArrayList<>();
  private final Map<ChainName, ChainReplay> chains = new EnumMap<>(ChainName.class);
  private Scenario.Expectations expect = Scenario.Expectations.NONE;
  private final GenesisPair source;
  private GenesisPair target = TARGET;
  private List<OperationCall> operations = List.of();
  Deployment deployment = Deployment.DEFAULT;
  public List<String> clustered = List.of();
  private boolean relays = true;
  private long millis;

  public HandMadeRun(Mode mode, String... byzantine) {
    this(mode, SOURCE, byzantine);
  }

  private HandMadeRun(Mode mode, GenesisPair source, String... byzantine) {
    this.source = source;
    List<Roster.Node> nodes = new ArrayList<>();
    for (String name : NAMES) {
      Roster.Part part = name.equals("j") ? Roster.Part.JOINER : Roster.Part.GOVERNOR;
      nodes.add(new Roster.Node(name, part, key(name), List.of(byzantine).contains(name)));
    }
    add(new Event.RunStarted(mode, new Roster(nodes)));
    add(new Event.GenesisCreated(PairName.SOURCE, source));
    add(new Event.GenesisCreated(PairName.TARGET, TARGET));
    for (String name : NAMES.subList(0, 4)) {
      add(new Event.NodeStarted(name));
      add(new Event.ChainOpened(name, ChainName.ALPHA, 0, Optional.empty()));
    }
    for (ChainName chain : EnumSet.range(ChainName.ALPHA, ChainName.NEW_DELTA)) {
      chains.put(chain, new ChainReplay(chain, genesis(chain), cache));
    }
  }

  /** Returns a run whose first chains have another block interval, and cannot be upgraded. */
  static HandMadeRun withBlockInterval(Mode mode, long intervalMillis) {
    return new HandMadeRun(mode, pair(0, ALL, Optional.empty(), intervalMillis));
  }

  public static PublicKey key(String node) {
    return KEYS.get(NAMES.indexOf(node)).publicKey();
  }

  static Committee committee(String... names) {
    return Committee.of(
        Stream.of(names).map(name -> new Member(key(name), Role.GOVERNOR)).toList());
  }

  private static GenesisPair pair(
      int generation, Committee members, Optional<Hash> predecessor, long intervalMillis) {
    var chain = new ChainParameters(intervalMillis, 8, 5, 1, 10_000, 1, 1, INTERVAL_MILLIS, 2, 3);
    List<GenesisAccount> accounts =
        members.keys().stream().map(k -> new GenesisAccount(k, 1_000)).toList();
    Function<ChainKind, GenesisParameters> of =
        kind ->
            GenesisParameters.of(
                NetworkId.DEVNET, generation, kind, chain, GATE, members, accounts);
    return GenesisGenerator.generatePair(
        of.apply(ChainKind.ALPHA), of.apply(ChainKind.DELTA), predecessor);
  }

  Genesis genesis(ChainName chain) {
    return (chain.pair() == PairName.SOURCE ? source : target).of(chain.kind());
  }

  Signature sign(String node, Bytes message) {
    return cache.cachingSigner(KEYS.get(NAMES.indexOf(node))).sign(message);
  }

  public void add(Event event) {
    entries.add(new Entry(entries.size(), millis, event));
  }

  public void pass(long moreMillis) {
    millis += moreMillis;
  }

  public void withOperations(OperationCall... operations) {
    this.operations = List.of(operations);
  }

  public void withRelays(boolean present) {
    relays = present;
  }

  /**
   * Creates the genesis of a restart from Alpha's block at one height, with the accounts of
   * another.
   */
  public void restart(long height, long accountsHeight) {
    Function<ChainKind, GenesisParameters> of =
        kind -> {
          ChainName old = ChainName.of(PairName.SOURCE, kind);
          boolean isAlpha = kind == ChainKind.ALPHA;
          long last = isAlpha ? height : chains.get(old).height();
          BlockId block = new BlockId(last, chains.get(old).at(last).orElseThrow().hash());
          Hash root =
              chains
                  .get(old)
                  .stateAfter(isAlpha ? accountsHeight : last)
                  .orElseThrow()
                  .accountsRoot();
          return genesis(old)
              .parameters()
              .with(
                  new AccountsRoot(
                      root,
                      4,
                      Optional.of(
                          new AccountsRoot.Restart(genesis(old).header().chain(), block, 0))));
        };
    target =
        GenesisGenerator.generatePair(
            of.apply(ChainKind.ALPHA), of.apply(ChainKind.DELTA), Optional.empty());
    entries.set(2, new Entry(2, 0, entries.get(1).event()));
    add(new Event.GenesisCreated(PairName.TARGET, target));
  }

  /** Lets the new chains inherit their accounts, and returns their genesis. */
  GenesisPair inheriting() {
    target =
        GenesisGenerator.generatePair(
            TARGET.alpha().parameters().withInheritedAccounts(),
            TARGET.delta().parameters().withInheritedAccounts(),
            Optional.of(SOURCE.alpha().hash()));
    entries.set(2, new Entry(2, 0, new Event.GenesisCreated(PairName.TARGET, target)));
    Stream.of(ChainName.NEW_ALPHA, ChainName.NEW_DELTA)
        .forEach(chain -> chains.put(chain, new ChainReplay(chain, genesis(chain), cache)));
    return target;
  }

  public void expecting(Scenario.Expectations expectations) {
    expect = expectations;
  }

  /** Adds a fault on a node to the scenario. Its id is its kind. */
  public void withFault(String does, String node) {
    withFault(does, node, Arguments.NONE);
  }

  void withFault(String does, String node, Arguments more) {
    Arguments arguments = more.with("node", new Arguments.Text(node));
    rules.add(
        new Rule(
            does,
            does,
            Optional.empty(),
            Window.EVERYWHERE,
            Optional.empty(),
            Optional.empty(),
            1,
            arguments));
  }

  void withBehaviour(String does, String node) {
    withBehaviour(does, node, Arguments.NONE);
  }

  void withBehaviour(String does, String node, Arguments arguments) {
    rules.add(
        new Rule(
            does,
            does,
            Optional.of(node),
            Window.EVERYWHERE,
            Optional.empty(),
            Optional.empty(),
            1,
            arguments));
  }

  public SignedVote vote(String node, ChainName chain, Position at, @Nullable Hash value) {
    VoteType type = at.step() == SigningStep.PREVOTE ? VoteType.PREVOTE : VoteType.PRECOMMIT;
    Vote vote = new Vote(type, at.height(), at.round(), Optional.ofNullable(value), key(node));
    return new SignedVote(vote, sign(node, vote.signingBytes(genesis(chain).header().chain())));
  }

  public static Position prevote(long height, int round) {
    return new Position(height, round, SigningStep.PREVOTE);
  }

  static Position precommit(long height, int round) {
    return new Position(height, round, SigningStep.PRECOMMIT);
  }

  /** Sends a vote from each of the nodes. A null value stands for nil. */
  public void votes(ChainName chain, Position at, @Nullable Hash value, String... nodes) {
    for (String node : nodes) {
      send(node, chain, new ConsensusMessage.VoteMessage(vote(node, chain, at, value)));
    }
  }

  public void proposes(String node, ChainName chain, int round, Block block) {
    BlockProposal proposal =
        new BlockProposal(block.height(), round, block.hash(), Optional.empty(), key(node));
    Signature signature = sign(node, proposal.signingBytes(genesis(chain).header().chain()));
    send(
        node,
        chain,
        new ConsensusMessage.ProposalMessage(
            new SignedProposal(proposal, signature, Optional.empty()),
            Optional.of(block.canonical())));
  }

  public void send(String from, ChainName chain, ConsensusMessage message) {
    send(from, chain.pair(), new PeerMessage.ConsensusFrame(chain.kind(), message));
  }

  public void send(String from, PairName pair, PeerMessage message) {
    Event.MessageSent sent =
        new Event.MessageSent(entries.size(), new Transmission(from, "j", pair, message));
    add(sent);
    add(new Event.MessageDelivered(sent));
  }

  public SignedTransaction transaction(String sender, long sequence, Payload payload) {
    return TestChains.sign(
        source.alpha().header().chain(), KEYS.get(NAMES.indexOf(sender)), sequence, payload);
  }

  /** Returns a valid next block. */
  public Block next(ChainName chain, SignedTransaction... transactions) {
    return nextBy("v1", chain, transactions);
  }

  Block nextBy(String proposer, ChainName chain, SignedTransaction... transactions) {
    chain.previous().map(chains::get).ifPresent(chains.get(chain)::inheritAccountsIfAwaited);
    BuiltBlock built =
        BlockBuilder.build(
            chains.get(chain).head().orElseThrow(),
            alphaOf(chain),
            key(proposer),
            millis,
            List.of(transactions),
            cache);
    return ((BuiltBlock.Built) built).block();
  }

  private ChainReplay alphaOf(ChainName chain) {
    return chains.get(ChainName.of(chain.pair(), ChainKind.ALPHA));
  }

  /** Returns a block that is valid only in its height, anchor and committee. */
  public Block sketch(
      ChainName chain, long height, long anchor, SignedTransaction... transactions) {
    Hash committee = genesis(chain).header().committee();
    Optional<BlockId> to =
        chain.kind() == ChainKind.DELTA ? Optional.of(new BlockId(anchor, A)) : Optional.empty();
    Hash root = Block.transactionRoot(List.of(transactions));
    return new Block(
        new Header(
            genesis(chain).header().chain(),
            height,
            height,
            A,
            root,
            A,
            committee,
            committee,
            key("v1"),
            Optional.empty(),
            to,
            Optional.empty(),
            0,
            A),
        List.of(transactions));
  }

  public static Block with(Block block, String field, Object value) {
    return new Block(Records.with(block.header(), field, value), block.transactions());
  }

  public CertifiedBlock certify(ChainName chain, Block block, int round, String... signers) {
    List<VoteSignature> signatures =
        Stream.of(signers)
            .map(
                node ->
                    new VoteSignature(
                        key(node),
                        vote(node, chain, precommit(block.height(), round), block.hash())
                            .signature()))
            .toList();
    return new CertifiedBlock(
        block, CommitCertificate.of(block.height(), round, block.hash(), signatures));
  }

  /** Lets v1 to v3 sign a block after the block interval, and lets v1 store it. */
  public CertifiedBlock decide(ChainName chain, Block block) {
    pass(INTERVAL_MILLIS);
    CertifiedBlock certified = certify(chain, block, 0, "v1", "v2", "v3");
    store(chain, certified, "v1");
    return certified;
  }

  void store(ChainName chain, CertifiedBlock block, String... nodes) {
    Stream.of(nodes).forEach(node -> add(new Event.BlockStored(node, chain, block)));
    chains.get(chain).queueBlockForExecution("v1", CommittedBlock.of(block));
    chains.get(chain).executeReadyBlocks(alphaOf(chain), executed -> {});
  }

  public void grow(ChainName chain, int blocks) {
    for (int i = 0; i < blocks; i++) {
      decide(chain, next(chain));
    }
  }

  public List<Entry> entries() {
    return List.copyOf(entries);
  }

  Scenario scenario() {
    return new Scenario(
        "hand-made",
        "",
        1,
        new Scenario.Network(
            NAMES.subList(0, 4),
            List.of(),
            clustered,
            Duration.ofMillis(INTERVAL_MILLIS),
            Duration.ofMillis(INTERVAL_MILLIS),
            OptionalLong.of(GATE),
            Scenario.Signers.NONE),
        0,
        Defaults.WORKLOAD,
        rules,
        List.of(),
        Optional.empty(),
        new Scenario.End(10, Duration.ofMinutes(2)),
        expect,
        Records.with(deployment, "relays", relays),
        operations);
  }

  public Checker checker(Property... more) {
    return new Checker(scenario(), cache, List.of(more));
  }

  Readings readings() {
    Checker checker = checker();
    entries.forEach(checker);
    return checker.readings();
  }

  /** Checks the history so far, as if the run ended now for this reason. */
  public Result result(Event.EndCause cause, Property... more) {
    Checker checker = checker(more);
    entries.forEach(checker);
    checker.accept(new Entry(entries.size(), millis, new Event.RunEnded(cause)));
    return checker.result();
  }

  public Result result() {
    return result(Event.EndCause.FINISHED);
  }

  public List<String> violated() {
    return result().violatedProperties().stream().map(Result.PropertyResult::name).toList();
  }

  public static Result.PropertyResult property(Result result, String name) {
    return result.properties().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  public Verdict verdict(String property) {
    return property(result(), property).verdict();
  }

  /** Returns the heights at which a property is violated. */
  public List<Long> violatedAt(String name) {
    Result.PropertyResult property = property(result(), name);
    return property.findings().stream().map(finding -> finding.height().orElseThrow()).toList();
  }
}
