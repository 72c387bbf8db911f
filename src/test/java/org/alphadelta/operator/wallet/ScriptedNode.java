package org.alphadelta.operator.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.AdminServer;
import org.alphadelta.node.api.FakeNode;
import org.alphadelta.node.api.RestServer;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.TransactionWatch;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.pool.TransactionPool;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;

/**
 * The real HTTP ports in front of in-memory Alpha chains. A test makes the node lag, prune, restart
 * or lie.
 */
final class ScriptedNode implements AutoCloseable {
  /** The fee is 10, plus 2 for each byte of a memo, plus 100 for a new account. */
  private static final ChainParameters PRICES =
      new ChainParameters(400, 5, 8, 2, 100, 3, 10, 0, 2, 100);

  private static final Committee COMMITTEE = Actors.committee(4, 0);
  private static final Bytes SEED = Sha256.plain(Bytes.utf8("a wallet")).bytes();
  private static final NodePort OTHERWISE = new org.alphadelta.node.api.FakeNode();
  static final KeyPair KEY = KeyPair.ofSeed(SEED);
  static final Address TO = new Address(NetworkId.TESTNET, Actors.v(9));
  static final GenesisPair FIRST = genesis(0, Optional.empty(), false);

  record Generation(GenesisPair pair, TestChains chains) {}

  final Path key;
  final Path pins;
  final List<SignedTransaction> offered = new CopyOnWriteArrayList<>();
  final List<Generation> stored = new CopyOnWriteArrayList<>();
  final List<UpgradeCertificate> certificates = new CopyOnWriteArrayList<>();
  final Map<Long, CertifiedBlock> forged = new ConcurrentHashMap<>();
  final Map<Long, ChainState> forgedStates = new ConcurrentHashMap<>();

  /** The height under which each ancestor proof was requested. */
  final List<Long> provenUnder = new CopyOnWriteArrayList<>();

  /** The heights whose certificates the node lacks. */
  final Set<Long> uncertified = ConcurrentHashMap.newKeySet();

  /** Whether ancestor proofs are made from the {@link #forged} blocks too. */
  volatile boolean forgesProofs;

  /** A pending transaction, whose block is made only when a client waits for it. */
  volatile Optional<SignedTransaction> held = Optional.empty();

  volatile boolean isLosing;
  volatile long shownHeight = Long.MAX_VALUE;
  volatile long oldestState;
  volatile long oldestBlock;
  volatile boolean hasIndex = true;
  volatile Optional<ChainKind> indexing = Optional.empty();
  volatile Optional<Account> available = Optional.empty();

  final Path home;
  final Path state;
  volatile boolean hasRemoteSigner;
  volatile boolean isDeltaOpen = true;
  volatile boolean hasKeys = true;
  private final Queue<Function<SignedTransaction, CommandResult>> script =
      new ConcurrentLinkedQueue<>();
  private final NodePort port =
      (NodePort)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {NodePort.class},
              (self, method, arguments) -> answer(method, arguments));
  private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
  private volatile String url;
  private volatile Optional<HomeLock> lock = Optional.empty();

  /** Starts at height 4. The sender has 1,000 credits. */
  ScriptedNode(Path directory) throws IOException {
    key = directory.resolve("plain.key");
    home = directory.resolve("home");
    state = directory.resolve("state");
    byte[] pkcs8 = Bytes.ofHex("302e020100300506032b657004220420" + SEED.hex()).toArray();
    String label = "PRIVATE KEY-----\n";
    HomeFiles.createFile(
        key,
        "-----BEGIN " + label + Base64.getEncoder().encodeToString(pkcs8) + "\n-----END " + label,
        true);
    pins = Files.writeString(directory.resolve("pins.json"), PinFile.format(Pins.of(FIRST)));
    Files.createDirectories(home.resolve("run"));
    Path config = new HomeLayout(home).config();
    Files.createDirectories(config.getParent());
    Files.writeString(config, "adn.network = testnet\n");
    stored.add(new Generation(FIRST, Pairs.chains(FIRST)));
    restart();
  }

  static GenesisPair genesis(int generation, Optional<Hash> predecessor, boolean inherits) {
    List<GenesisAccount> accounts =
        inherits ? List.of() : List.of(new GenesisAccount(KEY.publicKey(), 1000));
    Function<ChainKind, GenesisParameters> of =
        kind -> {
          var listing =
              GenesisParameters.of(
                  NetworkId.TESTNET,
                  generation,
                  kind,
                  PRICES,
                  3,
                  generation == 0 ? COMMITTEE : Actors.committee(3, 0),
                  accounts);
          return inherits ? listing.withInheritedAccounts() : listing;
        };
    return GenesisGenerator.generatePair(
        of.apply(ChainKind.ALPHA), of.apply(ChainKind.DELTA), predecessor);
  }

  /** Comes back on other ports, with another token. */
  void restart() throws IOException {
    close();
    lock = Optional.of(((HomeLock.Taken) HomeLock.tryAcquire(new HomeLayout(home))).lock());
    String token = Sha256.plain(Bytes.utf8("after " + url)).hex();
    HttpServer open =
        new RestServer(port, NodeEvents.codecs(), List.of(), RestSettings.STANDARD)
            .bind("127.0.0.1", 0);
    HttpServer admin =
        new AdminServer(port, FakeNode.access(token, hasRemoteSigner)).bind(HttpServer::listen, 0);
    servers.addAll(List.of(open, admin));
    url = "http://" + open;
    AdminFile.write(
        home.resolve("run/admin.json"),
        URI.create("http://" + admin).getPort(),
        token,
        URI.create(url),
        Optional.empty());
  }

  Cli user() {
    return new Cli().with("XDG_STATE_HOME", state.toString());
  }

  String url() {
    return url;
  }

  /** Runs a command against the public port. */
  Cli.Outcome type(String line, Object... values) {
    return user().type(line + " --node " + url, values);
  }

  /** Pays {@link #TO} on Alpha. {@code signer} is {@code key} or {@code home}. */
  Cli.Outcome pay(String signer, String options) {
    String line = "tx transfer -o json --chain alpha --to " + TO + " " + options;
    return signer.equals("key")
        ? type(line + " --key %s", key)
        : user().type(line + " --home %s --from %s", home, KEY.publicKey().hex());
  }

  /** Accepts the next transaction, and does this in place of including it. */
  void onOffer(Consumer<SignedTransaction> action) {
    script.add(
        signed -> {
          action.accept(signed);
          return new CommandResult.Accepted(signed.id());
        });
  }

  /** Refuses the next transaction with this code, after doing this with it. */
  void refuse(String code, Consumer<SignedTransaction> action) {
    script.add(
        signed -> {
          action.accept(signed);
          return new CommandResult.Refused(Rejection.of(code, "No."));
        });
  }

  TestChains chains() {
    return stored.getLast().chains();
  }

  long received() {
    return chains().alpha.state().account(TO.key()).balance();
  }

  List<Long> offeredNumbers() {
    return offered.stream().distinct().map(one -> one.transaction().sequence()).toList();
  }

  /**
   * Splits the chain 20 blocks from now. Validator 4 stays. Returns the new chains, which the node
   * does not run yet.
   */
  Generation split(boolean inherits) {
    GenesisPair next = genesis(1, Optional.of(FIRST.alpha().hash()), inherits);
    TestChains old = chains();
    int before = old.alphaBlocks.size();
    Hash id =
        old.upgrade(
            Records.with(Pairs.terms(FIRST, next, before + 20), "readinessRequired", false),
            List.of(1, 2, 3));
    CertifiedBlock last = old.alphaBlocks.getLast();
    certificates.add(
        UpgradeCertificates.assemble(
            FIRST.alpha().header(),
            COMMITTEE,
            List.of(),
            Pairs.attestations(FIRST, 1, 4),
            old.alpha.state().governance().proposal(id).orElseThrow(),
            old.alphaBlocks.get(before + 1).block().transactions(),
            last.block().header(),
            last.certificate()));
    TestChains heir =
        inherits
            ? new TestChains(
                List.of(
                    GenesisGenerator.origin(next.alpha(), old.alpha.state().trees().getFirst()),
                    GenesisGenerator.origin(next.delta(), old.delta.state().trees().getFirst())))
            : Pairs.chains(next);
    heir.alphaBlock();
    return new Generation(next, heir);
  }

  /** Changes the transfer fee by a vote, and makes blocks until it is in force. */
  void voteFee(long credits) {
    TestChains chains = chains();
    ChainParameters before = chains.alpha.parameters();
    var change =
        new ValidatorChange.SetParameters(
            before, Records.with(before, "transferFee", credits), Optional.empty());
    SignedTransaction proposal =
        TestChains.sign(chains.alpha, Actors.pair(1), new Payload.ProposeChange(change));
    chains.alphaBlock(proposal);
    Hash id = change.id(chains.alpha.chain(), Actors.v(1), proposal.transaction().sequence());
    for (int voter : List.of(1, 2, 3)) {
      chains.alphaBlock(
          TestChains.sign(
              chains.alpha, Actors.pair(voter), new Payload.VoteOnChange(id, Ballot.YES)));
    }
    chains.alphaTo(chains.alpha.height() + 25);
    chains.deltaBlock(); // A payment would otherwise wait for Delta to make the change too.
    assertThat(chains.alpha.parameters().transferFee()).isEqualTo(credits);
  }

  void upgrade(boolean inherits) {
    stored.add(split(inherits));
  }

  private synchronized Object answer(Method method, Object[] arguments)
      throws ReflectiveOperationException {
    return switch (method.getName()) {
      case "view" ->
          CompletableFuture.completedFuture(
              view((PairSelector) arguments[0], (ChainKind) arguments[1]));
      case "genesis" ->
          CompletableFuture.completedFuture(
              Optional.of(new ServedGenesis(stored.getLast().pair(), List.of(), certificates)));
      case "pairs" ->
          CompletableFuture.completedFuture(
              stored.reversed().stream().map(one -> one.pair().id()).toList());
      case "findTransactionFate" ->
          CompletableFuture.completedFuture(
              held.map(one -> new TransactionFate.Pending(one.id(), one, 1_000)));
      case "watch" -> {
        chains().alphaBlock(held.orElseThrow());
        held = Optional.empty();
        ((TransactionWatch) arguments[0]).endWait();
        yield null;
      }
      case "keys" -> hasKeys ? Optional.of(ValidatorKeys.of(KEY)) : Optional.empty();
      case "accountAfterPending" -> CompletableFuture.completedFuture(available);
      case "broadcast" -> CompletableFuture.completedFuture(take((SignedTransaction) arguments[0]));
      case "signAndSubmit" -> CompletableFuture.completedFuture(sign((Draft) arguments[1]));
      default -> method.invoke(OTHERWISE, arguments);
    };
  }

  private CommandResult sign(Draft draft) {
    assertThat(draft.genesis()).contains(chains().alpha.chain().genesis());
    return take(
        TestChains.sign(
            chains().alpha.chain(), KEY, draft.sequence().orElseThrow(), draft.payload()));
  }

  private CommandResult take(SignedTransaction signed) {
    offered.add(signed);
    if (!script.isEmpty()) {
      return script.remove().apply(signed);
    }
    if (isLosing) {
      return new CommandResult.Accepted(signed.id());
    }
    ChainHead head = chains().alpha;
    var pool =
        new TransactionPool(
            10, head.state(), head.nextBlockContext(Optional.empty()), (dropped, why) -> {});
    if (pool.check(signed, Source.LOCAL) instanceof TransactionPool.Check.Refused(Rejection why)) {
      return new CommandResult.Refused(why);
    }
    chains().alphaBlock(signed);
    return new CommandResult.Accepted(signed.id());
  }

  private Optional<LedgerView> view(PairSelector name, ChainKind kind) {
    if (kind == ChainKind.DELTA && !isDeltaOpen) {
      return Optional.empty();
    }
    int wanted = name.generation().orElse(stored.getLast().pair().id().generation());
    return stored.stream()
        .filter(one -> one.pair().id().generation() == wanted)
        .findFirst()
        .map(
            one ->
                kind == ChainKind.ALPHA
                    ? new View(
                        this,
                        one.pair().alpha(),
                        one.chains().alphaHeads.stream()
                            .filter(head -> head.height() <= shownHeight)
                            .toList(),
                        one.chains().alphaBlocks.stream().limit(shownHeight).toList())
                    : new View(
                        this,
                        one.pair().delta(),
                        List.of(one.chains().delta),
                        List.copyOf(one.chains().deltaBlocks)));
  }

  private record View(
      ScriptedNode node, Genesis genesis, List<ChainHead> heads, List<CertifiedBlock> blocks)
      implements LedgerView {
    private Optional<ChainHead> head(long height) {
      return heads.stream().filter(one -> one.height() == height).findFirst();
    }

    private Stream<CertifiedBlock> shown() {
      return blocks.stream().map(one -> node.forged.getOrDefault(one.block().height(), one));
    }

    private CommittedBlock served(CertifiedBlock one) {
      return node.uncertified.contains(one.block().height())
          ? CommittedBlock.withoutCertificate(one.block())
          : CommittedBlock.of(one);
    }

    @Override
    public long height() {
      return blocks.size();
    }

    @Override
    public Hash headHash() {
      return heads.getLast().hash();
    }

    @Override
    public ChainState state() {
      return heads.getLast().state();
    }

    @Override
    public Optional<ChainState> state(long height) {
      return head(height)
          .filter(any -> height >= node.oldestState || height == height())
          .map(head -> node.forgedStates.getOrDefault(height, head.state()));
    }

    @Override
    public Optional<Hash> hash(long height) {
      return head(height).map(ChainHead::hash);
    }

    @Override
    public Committee nextCommittee() {
      return heads.getLast().committee();
    }

    @Override
    public List<CommitteeChange> committeeChanges(long from, int most) {
      return blocks.stream()
          .flatMap(
              one ->
                  head(one.block().height())
                      .flatMap(after -> CommitteeChange.of(one, after.committee()))
                      .stream())
          .skip(from)
          .limit(most)
          .toList();
    }

    @Override
    public int countValidatorChangesUpTo(long height) {
      return committees().successors().headMap(height, true).size();
    }

    @Override
    public Optional<SplitProof> splitProof() {
      return blocks.stream()
          .flatMap(
              one ->
                  head(one.block().height())
                      .flatMap(after -> SplitProof.of(one, after.committee(), after.state()))
                      .stream())
          .findFirst();
    }

    @Override
    public Optional<CommittedBlock> block(long height) {
      return shown()
          .filter(one -> one.block().height() == height && height >= node.oldestBlock)
          .findFirst()
          .map(this::served);
    }

    @Override
    public Optional<CommittedBlock> block(Hash hash) {
      return shown().filter(one -> one.block().hash().equals(hash)).findFirst().map(this::served);
    }

    @Override
    public Optional<AncestorProof> proveAncestor(long height, long under) {
      node.provenUnder.add(under);
      return block(height)
          .map(
              kept ->
                  TestChains.prove(node.forgesProofs ? shown().toList() : blocks, height, under));
    }

    @Override
    public List<Hash> findHashesByPrefix(Bytes prefix, int limit) {
      return shown()
          .flatMap(one -> one.block().transactions().stream())
          .map(SignedTransaction::id)
          .toList();
    }

    @Override
    public Optional<Long> heightOf(Hash id) {
      if (node.indexing.equals(Optional.of(chain().kind()))) {
        throw IndexUnavailable.building(1, 2);
      }
      return shown()
          .map(CertifiedBlock::block)
          .filter(
              block ->
                  node.hasIndex
                      && block.transactions().stream().anyMatch(one -> one.id().equals(id)))
          .map(Block::height)
          .findFirst();
    }

    @Override
    public Optional<Committee> committee(Hash hash) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    servers.forEach(HttpServer::close);
    servers.clear();
    lock.ifPresent(HomeLock::close);
    lock = Optional.empty();
  }
}
