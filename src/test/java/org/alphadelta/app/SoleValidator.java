package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.harness.BlockTrigger;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.PreparedHomes;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.proposal.ParameterFiles;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A devnet whose only validator is a process, real or simulated. Its home is a copy of a prepared
 * one, so all tests share the keys and the genesis.
 */
public final class SoleValidator implements AutoCloseable {
  public static final NetworkId NETWORK = NetworkId.DEVNET;
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  /**
   * The least number of blocks in the first run of a {@link #used} validator, whose second run adds
   * at least half as many. Their witnesses fill two sectors of a LevelDB table, and blocks 1 to 32
   * are in a segment. Tests must not rely on an exact height.
   */
  private static final int TABLE_BLOCKS = 30;

  /** An activation height that no test reaches. */
  public static final long FAR = 900_000;

  private static final JsonMapper JSON = new JsonMapper();
  private static final ChainTiming RUNNING = ChainTiming.running(100);

  private final Path directory;
  private final Path home;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private Optional<Adn.RunningNode> node = Optional.empty();
  private Optional<BlockTrigger> trigger = Optional.empty();

  private SoleValidator(Path directory, Path home) {
    this.directory = directory;
    this.home = home;
  }

  /** An HTTP response from the public or the admin port. */
  public record Answer(int status, String contentType, JsonNode body) {}

  /** Returns a validator that has never run. Its chain runs by itself, and voting never ends. */
  public static SoleValidator found(Path directory) {
    return prepared("running", at -> create(at).close(), directory);
  }

  /**
   * Returns a validator that has never run. Its chain moves only for transactions and for {@link
   * #runTo}, so that votes cannot be late.
   */
  public static SoleValidator onDemand(Path directory) {
    return prepared(
        "on demand",
        at -> create(at, NETWORK, ChainTiming.ON_DEMAND.options(NETWORK)).close(),
        directory);
  }

  /**
   * Returns a stopped validator that has run twice. In its second run it proposed an upgrade and
   * voted No. {@link #older} is its home after the first run.
   */
  public static SoleValidator used(Path directory) {
    return prepared("used", SoleValidator::use, directory);
  }

  private static void use(Path directory) {
    try (SoleValidator sole = found(directory)) {
      sole.start();
      sole.awaitAlphaBlocks(TABLE_BLOCKS);
      sole.stop();
      Directories.copy(sole.home(), sole.older());
      sole.start();
      sole.vote(sole.propose(sole.draft("terms", FAR)).path("proposal_id").asString(), "no");
      sole.until(
          "/v1/journal/streams/governor/events",
          a -> a.body().toString().contains("governor.tally-recorded"));
      sole.awaitAlphaBlocks(TABLE_BLOCKS / 2);
    }
  }

  private static SoleValidator prepared(String name, Consumer<Path> prepare, Path directory) {
    PreparedHomes.copy(name, prepare, directory);
    return new SoleValidator(directory, directory.resolve("v1"));
  }

  /** Like {@link #found}, but with new keys. */
  public static SoleValidator create(Path directory) {
    return create(directory, NETWORK, RUNNING.options(NETWORK));
  }

  /** Creates keys, a genesis with these options, and the parameter files of its successor. */
  public static SoleValidator create(Path directory, NetworkId network, List<String> options) {
    NetworkId next = network == NetworkId.TESTNET ? NetworkId.MAINNET : network;
    return create(
        directory, network, options, address -> governedBy(address, RUNNING.options(next)));
  }

  /** Like {@link #create}, for an on-demand chain whose successor inherits its accounts. */
  public static SoleValidator inheriting(Path directory, NetworkId network) {
    return create(
        directory,
        network,
        ChainTiming.ON_DEMAND.options(network),
        address ->
            Stream.concat(
                    RUNNING.inheritingOptions().stream(), Stream.of("--governor", "v1=" + address))
                .toList());
  }

  private static SoleValidator create(
      Path directory,
      NetworkId network,
      List<String> options,
      Function<String, List<String>> successorOptions) {
    SoleValidator sole = new SoleValidator(directory, directory.resolve("v1"));
    String address = initialize(sole.home, network);
    GenesisPairId first =
        HomeSetup.QUIET.createGenesis(
            sole.genesis(0),
            new Generation(network, 0),
            Optional.empty(),
            governedBy(address, options));
    Generation next = ProposedUpgrade.successor(first);
    Address successor = new Address(next.network(), Address.parse(network, address).key());
    HomeSetup.QUIET.createGenesis(
        sole.genesis(1), next, Optional.of(first), successorOptions.apply(successor.toString()));
    HomeSetup.copyPins(sole.genesis(0), sole.home);
    Adn.Outcome imported =
        OtherBuild.run(
            BuildInfo.Kind.NETWORK_UPGRADES,
            Typed.words("genesis import %s --home %s", sole.pair(), sole.home));
    assertThat(imported.exitCode()).as(imported.err()).isZero();
    return sole;
  }

  private static List<String> governedBy(String address, List<String> options) {
    return Stream.concat(
            options.stream(),
            Stream.of("--governor", "v1=" + address, "--account", address + "=1000000"))
        .toList();
  }

  /** Returns a client for the nodes of a copied home. */
  public static SoleValidator of(Path home) {
    return new SoleValidator(home, home);
  }

  /** Creates a home whose node takes any free ports, and returns its validator's address. */
  public static String initialize(Path home, NetworkId network, String... more) {
    return HomeSetup.QUIET.createHome(
        home, network, HomeSetup.loopback(0), 0, List.of(), List.of(more));
  }

  /** Creates the files of a first generation with this sole governor. */
  public static void genesis(Path out, NetworkId network, String governor) {
    HomeSetup.QUIET.createGenesis(
        out,
        new Generation(network, 0),
        Optional.empty(),
        governedBy(governor, RUNNING.options(network)));
  }

  /** Returns the backup of a {@link #used} validator's home. */
  public Path older() {
    return directory.resolve("older");
  }

  /**
   * Runs a command in this process and returns the JSON that it prints. The command must succeed.
   */
  public static JsonNode command(String... arguments) {
    return OperatorCommands.json(List.of(arguments));
  }

  public Path home() {
    return home;
  }

  public Path genesis(int generation) {
    return directory.resolve("genesis" + generation);
  }

  /** Returns the file that holds this network's Alpha and Delta genesis blocks. */
  public Path pair() {
    return genesis(0).resolve("genesis.pair");
  }

  public String address() {
    return new Address(
            NETWORK,
            KeyFile.readPublicKey(home.resolve("keys").resolve("validator.key")).orElseThrow())
        .toString();
  }

  /** Switches on the index by account, which a validator lacks by default. */
  public void indexAccounts() throws IOException {
    Files.writeString(
        new HomeLayout(home).config(),
        "\nadn.ledger.account-index = true\n",
        StandardOpenOption.APPEND);
  }

  /** Starts the node and returns when both chains are open. */
  public Adn.RunningNode start() {
    return started(Adn.RunningNode.start(home, directory.resolve("v1.log")));
  }

  /** Starts the node like {@link #start()}, with additional JVM options. */
  public Adn.RunningNode start(List<String> options) {
    return started(
        Adn.RunningNode.start(Main.class.getName(), options, home, directory.resolve("v1.log")));
  }

  /** Starts the node like {@link #start()}, on this engine. */
  public Adn.RunningNode startOn(LevelEngine engine) {
    return engine == LevelEngine.NATIVE
        ? start()
        : start(List.of("-D" + LevelEngine.PROPERTY + "=off"));
  }

  /** Adopts a node that was started on this home, and waits until both chains are open. */
  public Adn.RunningNode started(Adn.RunningNode started) {
    node = Optional.of(started);
    until("/network/delta/height/latest", answer -> answer.status() == 200);
    return started;
  }

  public Adn.RunningNode node() {
    return node.orElseThrow(() -> new IllegalStateException("the node was not started"));
  }

  public void stop() {
    trigger.ifPresent(BlockTrigger::close);
    trigger = Optional.empty();
    node.ifPresent(Adn.RunningNode::close);
    node = Optional.empty();
  }

  @Override
  public void close() {
    stop();
    http.close();
  }

  /** Sends a GET request to the public port. */
  public Answer get(String path) {
    return get(node(), path);
  }

  public Answer get(Adn.RunningNode asked, String path) {
    return send(HttpRequest.newBuilder(URI.create(asked.rest() + path)).GET());
  }

  public Answer until(String path, Predicate<Answer> condition) {
    return until(node(), path, condition);
  }

  /**
   * Repeats a GET request until the response satisfies the condition, and returns that response.
   */
  public Answer until(Adn.RunningNode asked, String path, Predicate<Answer> condition) {
    return await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(100))
        .failFast("the node ended", () -> !asked.isAlive())
        .until(() -> get(asked, path), condition);
  }

  /**
   * Waits until each chain has grown by {@code more} blocks. An idle Delta is slower than Alpha.
   */
  public void awaitBlocks(int more) {
    awaitAlphaBlocks(more);
    awaitBlocks("delta", more);
  }

  public void awaitAlphaBlocks(int more) {
    awaitBlocks("alpha", more);
  }

  private void awaitBlocks(String chain, int more) {
    String latest = "/network/" + chain + "/height/latest";
    long goal = get(latest).body().path("height").asLong() + more;
    until(latest, answer -> answer.body().path("height").asLong() >= goal);
  }

  /** Posts a signed transaction to the public port. */
  public Answer broadcast(SignedTransaction transaction) {
    return send(
        HttpRequest.newBuilder(URI.create(node().rest() + "/network/transaction/broadcast"))
            .header("Content-Type", "application/octet-stream")
            .POST(BodyPublishers.ofByteArray(transaction.canonical().toArray())));
  }

  /** Posts a signed transaction to a node, which responds once it is final. */
  Answer broadcastAndWait(Adn.RunningNode to, SignedTransaction transaction) {
    return send(
        HttpRequest.newBuilder(URI.create(to.rest() + "/network/transaction/broadcast"))
            .header("Content-Type", "application/octet-stream")
            .header("Prefer", "wait=30")
            .POST(BodyPublishers.ofByteArray(transaction.canonical().toArray())));
  }

  /** Sends a POST request to the admin port. */
  public Answer postAsAdmin(String path, String contentType, BodyPublisher body) {
    return send(
        HttpRequest.newBuilder(admin().resolve(path))
            .header("Authorization", "Bearer " + token())
            .header("Content-Type", contentType)
            .POST(body));
  }

  public Answer vote(String proposal, String ballot) {
    return postAsAdmin(
        "/v1/admin/votes",
        "application/json",
        BodyPublishers.ofString(
            "{\"proposal\":\"" + proposal + "\",\"ballot\":\"" + ballot + "\"}"));
  }

  URI admin() {
    return URI.create("http://127.0.0.1:" + adminFile().path("port").asInt());
  }

  String token() {
    return adminFile().path("token").asString();
  }

  private JsonNode adminFile() {
    try {
      return json(Files.readString(home.resolve("run").resolve("admin.json")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String metrics() throws IOException, InterruptedException {
    return metrics(node());
  }

  public String metrics(Adn.RunningNode of) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(of.rest() + "/metrics")).build();
    return http.send(request, BodyHandlers.ofString()).body();
  }

  private Answer send(HttpRequest.Builder request) {
    try {
      HttpResponse<String> answer =
          http.send(request.timeout(PATIENCE).build(), BodyHandlers.ofString());
      return new Answer(
          answer.statusCode(),
          answer.headers().firstValue("Content-Type").orElse(""),
          json(answer.body()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /**
   * Drafts the terms of an upgrade to generation 1 and returns their file. The activation height is
   * not checked against the chain.
   */
  public Path draft(String name, long activationHeight) {
    Path terms = directory.resolve(name);
    try {
      GenesisPair source = InputFile.readValidGenesis(pair());
      GenesisPair target =
          GenesisGenerator.generatePair(
              ParameterFiles.read(genesis(1).resolve("alpha.params")),
              ParameterFiles.read(genesis(1).resolve("delta.params")),
              Optional.of(source.id().alpha()));
      return Files.write(
          terms, Pairs.terms(source, target, activationHeight).canonical().toArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Submits the terms, waits until the proposal is in the chain state, and returns it. */
  JsonNode propose(Path terms) {
    startDelta();
    int before = get("/v1/proposals").body().path("proposals").size();
    command(Typed.words("proposal submit %s --yes --home %s --params %s", terms, home, genesis(1)));
    return newestProposal(before);
  }

  /**
   * Proposes an upgrade on a new {@link #onDemand} chain, votes Yes, and returns the proposal once
   * the readiness attestation is in a block.
   */
  public JsonNode approve() {
    JsonNode proposal =
        propose(draft("terms", ChainTiming.ON_DEMAND.activationHeight(ChainTiming.DELTA_GATE + 1)));
    String id = proposal.path("proposal_id").asString();
    command("proposal", "vote", id, "yes", "--home", home.toString(), "--yes");
    until("/v1/proposals/" + id + "/tally", tally -> !tally.body().path("committed").isEmpty());
    return proposal;
  }

  /** Drives Alpha far enough for Delta to start and for proposals to be accepted. */
  public void startDelta() {
    trigger().advanceAndAwaitHeight(ChainTiming.DELTA_GATE + 1);
    until("/network/delta/block/1", answer -> answer.status() == 200);
  }

  /** Drives Alpha to this height in the background. */
  public void runTo(long height) {
    trigger().runTo(height);
  }

  private BlockTrigger trigger() {
    if (trigger.isEmpty()) {
      trigger =
          Optional.of(
              BlockTrigger.start(
                  alpha(),
                  List.of(NodeHttpClient.at(URI.create(node().rest()))),
                  BlockTrigger.FAST));
    }
    return trigger.get();
  }

  /** Waits until the chain has more than {@code before} proposals, and returns the newest. */
  public JsonNode newestProposal(int before) {
    JsonNode proposals =
        until("/v1/proposals", answer -> answer.body().path("proposals").size() > before)
            .body()
            .path("proposals");
    return StreamSupport.stream(proposals.spliterator(), false)
        .max(Comparator.comparingLong(p -> p.path("created_at_height").asLong()))
        .orElseThrow();
  }

  /** Waits for the block that holds a transaction. */
  public void included(String transaction) {
    until("/network/alpha/transaction/" + transaction, answer -> answer.body().has("height"));
  }

  /** Returns the chain id of this network's Alpha. */
  public ChainId alpha() {
    JsonNode hash = get("/network/genesis/hash?chain=alpha").body();
    return new ChainId(
        Labeled.of(NetworkId.class, hash.path("network").asString()).orElseThrow(),
        0,
        ChainKind.ALPHA,
        Hash.ofHex(hash.path("genesis_hash").asString()));
  }

  public KeyPair key() {
    try {
      Path keys = home.resolve("keys");
      return KeyFile.read(
          keys.resolve("validator.key"), Passphrase.read(keys.resolve("passphrase")));
    } catch (KeyFileException e) {
      throw new IllegalStateException("the keys of " + home, e);
    }
  }

  /** Returns the sequence number for this validator's next Alpha transaction. */
  long nextSequence() {
    return get("/network/program/credits.alpha/mapping/account/" + address())
        .body()
        .path("value")
        .path("next_sequence")
        .asLong();
  }

  /** Returns a transfer of one credit, signed by this validator with its next sequence number. */
  public SignedTransaction transfer(ChainId chain) {
    KeyPair key = key();
    long next = nextSequence();
    PublicKey somebody = KeyPair.ofSeed(Bytes.of(new byte[KeyPair.SEED_LENGTH])).publicKey();
    return SignedTransaction.sign(
        new Transaction(chain, key.publicKey(), next, new Payload.TransferPublic(somebody, 1)),
        key);
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (JacksonException e) {
      throw new IllegalStateException("no JSON: " + text, e);
    }
  }
}
