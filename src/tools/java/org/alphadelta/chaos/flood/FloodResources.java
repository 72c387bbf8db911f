package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.ParameterStore;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.PeerMessage;

/**
 * One test network, with the keys and funded accounts that its attackers use. Creates the attack
 * for each flood kind.
 */
final class FloodResources {
  private static final int PARAMETERS_BYTES = 1 << 20;
  private static final int REQUESTS = 64;
  private static final int MOST_BLOCKS = 50;
  private static final long SLOWLY_MILLIS = 100;

  private final LiveNetwork network;
  private final List<KeyPair> accounts;
  private final Cid parameters;
  private final long seed;
  private final FloodTransactions transactions;
  private final FloodStatements statements;
  private final FloodGovernance governance;
  private final SimulatedValidators simulated;

  /**
   * The attacker's copy of the Alpha chain, on which it builds blocks of maximum size. The copy is
   * kept between attacks, so that the chain is downloaded only once.
   */
  private final FullBlocks fullBlocks;

  private FloodResources(
      LiveNetwork network,
      List<KeyPair> accounts,
      Cid parameters,
      long seed,
      SimulatedValidators simulated)
      throws IOException {
    this.network = network;
    this.accounts = accounts;
    this.parameters = parameters;
    this.seed = seed;
    this.transactions = new FloodTransactions(network.pair(), accounts);
    this.statements = new FloodStatements(network.pair(), accounts, seed);
    this.simulated = simulated;
    KeyPair member = fourth().validatorKeys();
    this.governance = new FloodGovernance(network, member, accounts);
    this.fullBlocks = new FullBlocks(network.genesis().alpha(), member, simulated);
  }

  /**
   * Creates the home directories of four validators, and stores a 1 MiB file in each for the
   * attackers to request. Does not start the validators.
   */
  static FloodResources create(FloodPlan plan, Path directory) throws IOException {
    List<KeyPair> accounts = FloodTransactions.keys(plan.seed(), FloodTransactions.ACCOUNTS);
    List<KeyPair> others =
        FloodTransactions.keys(~plan.seed(), plan.committee() - FloodPlan.PROCESSES);
    LiveNetwork network =
        LiveNetwork.found(
            directory,
            FloodPlan.PROCESSES,
            accounts.stream().map(KeyPair::publicKey).toList(),
            genesisOptions(plan, others));
    Bytes content = Bytes.of(new byte[PARAMETERS_BYTES]);
    Cid cid = Cid.ofContent(content);
    for (LiveMember member : network.members()) {
      new ParameterStore(new FileDisk(), new HomeLayout(member.home())).write(content);
    }
    return new FloodResources(
        network,
        accounts,
        cid,
        plan.seed(),
        new SimulatedValidators(network, others, plan.blockIntervalMillis()));
  }

  /** Returns the genesis options. No pause between blocks or proposals slows the attacker down. */
  private static List<String> genesisOptions(FloodPlan plan, List<KeyPair> simulated) {
    List<String> options = new ArrayList<>();
    options.addAll(List.of("--block-interval-ms", String.valueOf(plan.blockIntervalMillis())));
    options.addAll(List.of("--min-block-interval-ms", "0", "--resubmission-pause", "0"));
    options.addAll(List.of("--delta-min-alpha-blocks", String.valueOf(ChainTiming.DELTA_GATE)));
    for (KeyPair key : simulated) {
      options.addAll(
          List.of("--public", new Address(NetworkId.DEVNET, key.publicKey()).toString()));
    }
    return options;
  }

  SimulatedValidators simulated() {
    return simulated;
  }

  /** Starts a real validator, and connects the simulated validators to it. */
  void start(LiveMember node) {
    network.start(node);
    simulated.serve(node);
  }

  LiveNetwork network() {
    return network;
  }

  /** Returns the validator whose key the attacker holds. */
  LiveMember fourth() {
    return network.members().getLast();
  }

  /** Returns the three validators that are attacked. */
  List<LiveMember> victims() {
    return network.members().subList(0, 3);
  }

  GenesisPairId pair() {
    return network.pair();
  }

  /**
   * Creates the attack for a kind of flood. Its messages are signed in advance where possible.
   *
   * @param working gives the height that consensus is currently deciding on each chain
   */
  FloodAttack attack(FloodKind kind, ToLongFunction<ChainKind> working) {
    return switch (kind) {
      case UNFINISHED_FRAMES ->
          FloodConnections.unfinishedFrames(
              FrameKind.CERTIFICATES, FrameKind.ENDPOINTS, FrameKind.PROPOSAL);
      case BLOCKS_REQUESTS -> FloodFrames.requests(blocks(), FrameKind.BLOCKS_RESPONSE, 0);
      case SLOW_READER -> FloodFrames.requests(blocks(), FrameKind.BLOCKS_RESPONSE, SLOWLY_MILLIS);
      case GENESIS_REQUESTS -> FloodFrames.requests(chunks(), FrameKind.GENESIS_CHUNK, 0);
      case PARAMETERS_REQUESTS ->
          FloodFrames.requests(
              requests(i -> new GenesisMessage.ParametersRequest(parameters)),
              FrameKind.PARAMETERS_RESPONSE,
              0);
      case BAD_TRANSACTIONS -> FloodFrames.unsolicited(transactions.badSignatures());
      case ONE_ACCOUNT_QUEUE -> FloodFrames.unsolicited(transactions.oneQueue());
      case MANY_ACCOUNTS -> FloodFrames.unsolicited(transactions.manyAccounts());
      case FUTURE_SEQUENCES -> FloodFrames.unsolicited(transactions.future());
      case UNSIGNED_PROPOSALS ->
          FloodFrames.requests(
              List.of(new PeerMessage.TransactionGossip(List.of(governance.unsigned()))),
              FrameKind.GOODBYE,
              0);
      case UNSIGNED_PROPOSALS_REST -> FloodConnections.forgedBroadcasts(governance.unsigned());
      case MEMBER_PROPOSALS -> new FloodFrames(governance.proposals(), FrameKind.GOODBYE, 0);
      case VOTE_CHANGES -> new FloodFrames(governance.voteChanges(), FrameKind.PONG, 0);
      case ENDPOINTS -> FloodFrames.unsolicited(statements.endpoints());
      case UNTRUSTED_ATTESTATIONS ->
          FloodFrames.unsolicited(statements.attestations(victims().getFirst().key()));
      case PROPOSALS ->
          FloodFrames.unsolicited(statements.proposals(fourth().validatorKeys(), working));
      case FULL_BLOCKS -> new FloodBlocks(fullBlocks);
      case IDLE_PLACES -> FloodConnections.idleConnections();
      case HANDSHAKE_STORM -> FloodConnections.handshakes(accounts.getFirst());
      case BYTE_AT_A_TIME -> FloodConnections.byteAtATime();
      case TINY_RECORDS -> FloodConnections.tinyRecords();
      case REST_REQUESTS -> FloodConnections.requests();
      case RECONNECT_STORM -> FloodConnections.reconnecting();
      case SLOW_REST -> FloodConnections.slowRequests(LiveMember::restPort);
      case SLOW_ADMIN -> FloodConnections.slowRequests(LiveMember::adminPort);
      case MUTATED_FRAMES -> FloodFrames.unsolicited(FloodMutations.of(samples(), seed));
      case FUTURE_HEIGHT, FUTURE_ROUND, GARBAGE, EVIDENCE, ALL ->
          new FloodVotes(kind, pair(), fourth().validatorKeys(), working, seed);
    };
  }

  private static List<PeerMessage> requests(IntFunction<PeerMessage> request) {
    return IntStream.range(0, REQUESTS).mapToObj(request).toList();
  }

  private static List<PeerMessage> blocks() {
    return requests(i -> new PeerMessage.BlocksRequest(chain(i), 1 + i / 2, MOST_BLOCKS));
  }

  private List<PeerMessage> chunks() {
    return requests(i -> new GenesisMessage.GenesisChunkRequest(pair(), chain(i), 0));
  }

  private static ChainKind chain(int request) {
    return ChainKind.values()[request % 2];
  }

  /** Returns one sample frame for most message kinds that an untrusted peer may send. */
  private List<byte[]> samples() {
    Hash hash = Sha256.tagged("adn/flood", Bytes.EMPTY);
    List<PeerMessage> small =
        List.of(
            new PeerMessage.Ping(7),
            new PeerMessage.ChainStatus(ChainKind.ALPHA, 7, hash, 0),
            new PeerMessage.BlocksRequest(ChainKind.DELTA, 7, 7),
            new GenesisMessage.AttestationsRequest(NetworkId.DEVNET, 0),
            new GenesisMessage.GenesisChunkRequest(pair(), ChainKind.ALPHA, 0),
            new GenesisMessage.ParametersRequest(parameters),
            new GenesisMessage.CertificatesRequest(NetworkId.DEVNET, 0));
    FloodSource votes = new FloodSource(pair(), accounts.getFirst(), chain -> 7, seed);
    return Stream.concat(
            small.stream().map(message -> FloodBatch.of(List.of(message)).bytes()),
            Stream.of(votes.vote()))
        .toList();
  }
}
