package org.alphadelta.chaos.flood;

import com.google.common.collect.ImmutableSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.Labeled;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * The kinds of flood, for {@code adn chaos flood --kind} and for the behaviour {@code flood}. An
 * attacker is either an untrusted peer with a fresh key, or a Byzantine validator.
 */
@SuppressWarnings("ImmutableEnumChecker") // The loads are records, and the lambdas have no state.
public enum FloodKind implements Labeled {
  UNFINISHED_FRAMES(
      "Sends frames of several megabytes without their last byte.",
      new Load(Network.WHOLE, 16, 1, 1),
      with ->
          FloodConnections.unfinishedFrames(
              FrameKind.CERTIFICATES, FrameKind.ENDPOINTS, FrameKind.PROPOSAL)),
  FALSE_SIZE(
      "Announces frames of 1 GiB on new connections, and starts to send them.",
      new Load(Network.WHOLE, 2, 0, 1),
      with -> FloodDeadlines.oversizedFrames()),
  SLOW_LORIS(
      "Opens 16 connections to each node, and sends a frame that never ends, a byte at a time.",
      new Load(Network.WHOLE, 16, 0, 1),
      with -> FloodDeadlines.endlessFrames()),
  HALF_OPEN(
      "Opens 32 connections to each node, and stops in the middle of the TLS handshake.",
      new Load(Network.WHOLE, 32, 0, 1),
      with -> FloodDeadlines.unfinishedHandshakes(with.anyKey())),
  BLOCKS_REQUESTS(
      "Requests blocks without pause.",
      new Load(Network.WHOLE, 2, 1, 20),
      with -> FloodFrames.blockRequests(0)),
  GENESIS_REQUESTS(
      "Requests the attestations and headers of the genesis without pause.",
      new Load(Network.WHOLE, 2, 1, 20),
      with ->
          FloodFrames.repeated(
              new GenesisMessage.AttestationsRequest(
                  with.target.pair().network(), with.target.pair().generation()),
              FrameKind.ATTESTATIONS)),
  PARAMETERS_REQUESTS(
      "Requests a parameter file without pause.",
      new Load(Network.WHOLE, 2, 1, 2),
      with ->
          FloodFrames.repeated(
              new GenesisMessage.ParametersRequest(with.parameters),
              FrameKind.PARAMETERS_RESPONSE)),
  BAD_TRANSACTIONS(
      "Funds an account, and gossips its transfers with forged signatures.",
      new Load(Network.WHOLE, 2, 1, 100),
      with -> FloodFrames.unsolicited(with.transactions.badSignatures()),
      Trait.NEEDS_VALIDATOR),
  ONE_ACCOUNT_QUEUE(
      "Funds an account, and gossips 2,000 valid transfers from it.",
      new Load(Network.WHOLE, 1, 0, 100),
      with -> FloodFrames.unsolicited(with.transactions.oneAccountQueue()),
      Trait.NEEDS_VALIDATOR),
  MANY_ACCOUNTS(
      "Funds 40 accounts, and gossips 2,000 valid transfers from them.",
      new Load(Network.WHOLE, 1, 0, 100),
      with -> FloodFrames.unsolicited(with.transactions.manyAccounts()),
      Trait.NEEDS_VALIDATOR),
  FUTURE_SEQUENCES(
      "Funds an account, and gossips its transfers with sequence numbers far in the future.",
      new Load(Network.WHOLE, 1, 0, 100),
      with -> FloodFrames.unsolicited(with.transactions.futureSequences()),
      Trait.NEEDS_VALIDATOR),
  UNFUNDED_TRANSFERS(
      "Gossips one correctly signed transfer of an account that does not exist, again and again.",
      new Load(Network.WHOLE, 1, 0, 100),
      with -> FloodFrames.unsolicited(with.transactions.unfundedRepeats())),
  UNSIGNED_PROPOSALS(
      "Gossips upgrade proposals in an honest validator's name.",
      new Load(Network.WITHOUT_FOURTH, 4, 0, 1),
      with ->
          FloodFrames.requests(
              List.of(
                  new PeerMessage.TransactionGossip(List.of(with.governance().forgeProposal()))),
              FrameKind.GOODBYE,
              0)),
  UNSIGNED_PROPOSALS_REST(
      "Posts upgrade proposals in an honest validator's name to the public HTTP port.",
      new Load(Network.WITHOUT_FOURTH, 2, 0, 5),
      with ->
          FloodConnections.forgedPosts("broadcast", with.governance().forgeProposal().canonical()),
      Trait.PUBLIC_PORT),
  FORGED_BATCHES(
      "Posts full batches of forged transfers to the public HTTP port.",
      new Load(Network.WHOLE, 2, 0, 20),
      with -> FloodConnections.forgedPosts("batch", with.transactions.forgedBatch()),
      Trait.NEEDS_VALIDATOR,
      Trait.PUBLIC_PORT),
  WAITING_POSTS(
      "Posts one valid batch from more clients than may wait for its block.",
      new Load(Network.WHOLE, 144, 0, 5),
      with -> FloodConnections.postsAwaitingFinality(with.transactions.validBatches()),
      Trait.PUBLIC_PORT,
      Trait.COMMAND_ONLY),
  /** They occupy the mempool, and no signature check slows them down. */
  UNFUNDED_BATCHES(
      "Posts full batches of unfunded transfers to the public HTTP port.",
      new Load(Network.WHOLE, 8, 0, 100),
      with ->
          FloodConnections.refusedPosts(
              "batch", with.transactions.unfundedBatch(), LedgerRejections.INSUFFICIENT_BALANCE),
      Trait.PUBLIC_PORT),
  ENDPOINTS(
      "Announces the addresses of nodes that do not exist.",
      new Load(Network.WHOLE, 2, 1, 100),
      with -> FloodFrames.unsolicited(with.statements.fakeEndpointBatches())),
  TUNNELS(
      "Announces routes, and opens, fills and closes tunnels to every validator.",
      new Load(Network.WHOLE, 2, 1, 20),
      with ->
          FloodFrames.unsolicited(FloodTunnels.batches(with.target.genesis().committee().keys()))),
  UNTRUSTED_ATTESTATIONS(
      "Gossips genesis attestations with forged signatures.",
      new Load(Network.WHOLE, 2, 0, 100),
      with ->
          FloodFrames.unsolicited(
              with.statements.forgedAttestationBatches(with.target.impersonated()))),
  IDLE_PLACES(
      "Opens 80 idle connections to each node, which is more than it has slots.",
      new Load(Network.WHOLE, 80, 0, 1),
      with -> FloodConnections.idleConnections()),
  HANDSHAKE_STORM(
      "Replays a TLS ClientHello without pause.",
      new Load(Network.WHOLE, 4, 0, 20),
      with -> FloodConnections.handshakeFlood(with.anyKey())),
  BYTE_AT_A_TIME(
      "Sends pings slowly, a byte at a time, on 32 connections to each node.",
      new Load(Network.WHOLE, 32, 0, 1),
      with -> FloodConnections.singleByteFlood(1)),
  RECONNECT_STORM(
      "Completes handshakes and disconnects at once.",
      new Load(Network.WHOLE, 4, 0, 5),
      with -> FloodConnections.reconnectFlood()),
  SLOW_READER(
      "Requests blocks, and reads the responses slowly.",
      new Load(Network.WHOLE, 8, 1, 5),
      with -> FloodFrames.blockRequests(100)),
  SLOW_REST(
      "Sends request headers that never end to the public HTTP port.",
      new Load(Network.WHOLE, 80, 0, 1),
      with -> FloodConnections.slowRequests(Victim::rest),
      Trait.PUBLIC_PORT),
  SLOW_ADMIN(
      "Sends request headers that never end to the admin port, without a token.",
      new Load(Network.WHOLE, 32, 0, 1),
      with -> FloodConnections.slowRequests(Victim::admin),
      Trait.ADMIN_PORT,
      Trait.COMMAND_ONLY),
  REST_REQUESTS(
      "Sends requests to the public HTTP port without pause.",
      new Load(Network.WHOLE, 16, 0, 20),
      with -> FloodConnections.httpRequestFlood(),
      Trait.PUBLIC_PORT),
  /** 50 records between two pauses are several times the rate limit for untrusted peers. */
  TINY_RECORDS(
      "Sends pings in TLS records of one byte each.",
      new Load(Network.WHOLE, 4, 0, 20),
      with -> FloodConnections.singleByteFlood(50)),
  MUTATED_FRAMES(
      "Sends valid frames in which a few random bytes are changed.",
      new Load(Network.WHOLE, 8, 0, 50),
      with -> FloodFrames.unsolicited(FloodMutations.of(with.sampleFrames(), with.target.seed()))),
  PROPOSALS(
      "Sends block proposals with 1 MiB of random content.",
      new Load(Network.WITHOUT_FOURTH, 2, 1, 1),
      with ->
          FloodFrames.unsolicited(
              with.statements.largeJunkProposalBatches(with.target.key(), with.working))),
  COMPACT_BODIES(
      "Sends compact blocks with 10,000 random short ids.",
      new Load(Network.WITHOUT_FOURTH, 1, 1, 1),
      with -> with.compact().compactBlockFlood(),
      Trait.NEEDS_VALIDATOR),
  MISSING_REQUESTS(
      "Requests the transactions of an unknown block without pause.",
      new Load(Network.WITHOUT_FOURTH, 1, 1, 20),
      with -> with.compact().missingTransactionsRequestFlood(),
      Trait.NEEDS_VALIDATOR),
  MISSING_RESPONSES(
      "Supplies a block's transactions that nobody has requested.",
      new Load(Network.WITHOUT_FOURTH, 1, 1, 1),
      with -> with.compact().unsolicitedTransactionsFlood(),
      Trait.NEEDS_VALIDATOR),
  FULL_BLOCKS(
      "Proposes a second, valid block of 10,000 transfers whenever it is its turn.",
      new Load(Network.WITHOUT_FOURTH, 0, 1, 500),
      with -> new FloodBlocks(with.fullBlocks()),
      Trait.NEEDS_VALIDATOR),
  MEMBER_PROPOSALS(
      "Submits and withdraws upgrade proposals without pause, and signs some with an invalid key in them.",
      new Load(Network.WITHOUT_FOURTH, 2, 1, 1),
      with -> new FloodFrames(with.governance().submitAndWithdrawBatches(), FrameKind.GOODBYE, 0),
      Trait.NEEDS_VALIDATOR),
  VOTE_CHANGES(
      "Submits an upgrade proposal, and changes its vote on it without pause.",
      new Load(Network.WITHOUT_FOURTH, 1, 1, 100),
      with ->
          new FloodFrames(with.governance().voteChangeBatches(with.proposer()), FrameKind.PONG, 0),
      Trait.NEEDS_VALIDATOR),
  SLOT_GRAB(
      "Opens 64 idle connections to each node as an untrusted peer, and then names that peer as its sentry.",
      new Load(Network.WITHOUT_FOURTH, 0, 1, 1),
      with -> new FloodSlots(with.target),
      Trait.NEEDS_VALIDATOR,
      Trait.SIMULATED),
  FUTURE_HEIGHT(
      "Sends correctly signed votes for future heights as fast as they are read.",
      new Load(Network.WITHOUT_FOURTH, 0, 1, 100),
      with -> with.votes(FloodSource::futureHeightVotes),
      Trait.NEEDS_VALIDATOR),
  FUTURE_ROUND(
      "Sends correctly signed votes for future rounds as fast as they are read.",
      new Load(Network.WITHOUT_FOURTH, 0, 1, 100),
      with -> with.votes(FloodSource::futureRoundVotes),
      Trait.NEEDS_VALIDATOR),
  GARBAGE(
      "Sends random bytes, and votes with random signatures.",
      new Load(Network.WITHOUT_FOURTH, 0, 1, 1),
      with -> with.votes(FloodSource::garbage)),
  EVIDENCE(
      "Sends conflicting, correctly signed votes as fast as they are read.",
      new Load(Network.WITHOUT_FOURTH, 0, 1, 100),
      with -> with.votes(FloodSource::evidence),
      Trait.NEEDS_VALIDATOR),
  EVERY_FRAME(
      "Sends frames of every kind on 30 connections to each node, and reads on only some.",
      new Load(Network.WITHOUT_FOURTH, 0, 30, 100),
      with -> with.everyFrame(),
      Trait.NEEDS_VALIDATOR),
  /** It needs a new network, because nodes that already hold evidence would have less to do. */
  ALL(
      "Mixes future-height, future-round, garbage and evidence.",
      new Load(Network.NEW_WITHOUT_FOURTH, 0, 1, 100),
      with -> with.votes(FloodSource::mix),
      Trait.NEEDS_VALIDATOR);

  /** What sets a kind apart from the usual flood of the peer port. */
  public enum Trait {
    /**
     * In a scenario, the attacker must be a validator, because it needs that key or its credits.
     */
    NEEDS_VALIDATOR,
    PUBLIC_PORT,
    ADMIN_PORT,
    /** A scenario's attacker lacks what it needs: the admin port, or an account in the genesis. */
    COMMAND_ONLY,
    /** It also works in the simulator. The others attack with load, which costs no time there. */
    SIMULATED
  }

  /**
   * The setup of the four-validator test network that a flood needs. Floods that need the same
   * setup run one after another on the same network.
   */
  enum Network {
    WHOLE,
    /**
     * Only three of the four validators are started. The attacker signs with the fourth validator's
     * key, and the real fourth validator would stop on seeing those signatures.
     */
    WITHOUT_FOURTH,
    NEW_WITHOUT_FOURTH
  }

  /**
   * The size of a flood.
   *
   * @param untrustedConnections the connections that untrusted peers open to each attacked node
   * @param validatorConnections those that the Byzantine validator opens to each attacked node
   * @param minHandledPerSecond how many messages or connections three attacked nodes together must
   *     read, answer or refuse. A lower rate fails the test, because the flood has not reached
   *     them.
   */
  record Load(
      Network network,
      int untrustedConnections,
      int validatorConnections,
      int minHandledPerSecond) {}

  private final String description;
  private final Load load;
  private final Function<FloodSupplies, FloodAttack> attack;
  private final ImmutableSet<Trait> traits;

  FloodKind(
      String description, Load load, Function<FloodSupplies, FloodAttack> attack, Trait... traits) {
    this.description = description;
    this.load = load;
    this.attack = attack;
    this.traits = ImmutableSet.copyOf(traits);
  }

  /** Returns the kind of a rule's flood, or empty if the rule does something else. */
  public static Optional<FloodKind> of(Rule rule) {
    return rule.does().equals(Rule.FLOOD)
        ? rule.arguments().text(Rule.KIND).flatMap(kind -> Labeled.of(FloodKind.class, kind))
        : Optional.empty();
  }

  public String description() {
    return description;
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  Load load() {
    return load;
  }

  /** Creates the attack. Its messages are signed in advance where possible. */
  FloodAttack createAttack(FloodSupplies supplies) {
    return attack.apply(supplies);
  }

  /** Returns whether the attacker's key may sign consensus messages on the flood's connections. */
  public boolean maySignAsValidator() {
    return load.validatorConnections() > 0 && this != GARBAGE;
  }

  /** Returns whether the attacker knows the port that this flood attacks. */
  boolean isTargetPortKnown(Victim victim) {
    return has(Trait.PUBLIC_PORT)
        ? victim.rest().isPresent()
        : !has(Trait.ADMIN_PORT) || victim.admin().isPresent();
  }

  @Override
  public String toString() {
    return label();
  }
}
