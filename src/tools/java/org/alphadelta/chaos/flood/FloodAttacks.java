package org.alphadelta.chaos.flood;

import com.google.common.base.Suppliers;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/** Creates the attack for each kind of flood. Not thread-safe. */
final class FloodAttacks {
  private static final int REQUESTS = 64;
  private static final int MAX_BLOCKS = 50;
  private static final long SLOWLY_MILLIS = 100;

  /** So many records arrive several times faster than the rate limit for untrusted peers allows. */
  private static final int TINY_RECORDS_PER_PAUSE = 50;

  /**
   * What only a network that was built for floods offers. In any other network, the attacker pays
   * for its accounts, requests the genesis parameters, and makes its own proposal.
   *
   * @param accounts funded accounts outside the committee
   * @param parameters a large file that every victim has
   * @param proposer an honest validator that submits the proposal on which the attacker votes
   */
  record Prepared(List<KeyPair> accounts, Cid parameters, Signer proposer) {}

  private final FloodTarget target;
  private final Optional<Prepared> prepared;
  private final List<KeyPair> accounts;
  private final Cid parameters;
  private final FloodTransactions transactions;
  private final FloodStatements statements;

  /** The attacker's copy of the Alpha chain, which is downloaded only once. */
  private final Supplier<FullBlocks> fullBlocks;

  private Optional<FloodAttack> everyFrame = Optional.empty();
  private Optional<FloodGovernance> governance = Optional.empty();

  FloodAttacks(FloodTarget target, Optional<Prepared> prepared) {
    this.target = target;
    this.prepared = prepared;
    this.accounts =
        prepared
            .map(Prepared::accounts)
            .orElseGet(() -> FloodTransactions.deriveKeys(target.seed(), Committee.MAX_MEMBERS));
    Genesis alpha = target.genesis().alpha();
    this.parameters =
        prepared.map(Prepared::parameters).orElseGet(() -> new Cid(alpha.header().parameters()));
    this.transactions = new FloodTransactions(target, accounts, prepared.isPresent());
    this.statements = new FloodStatements(target.pair(), accounts, new Random(target.seed()));
    this.fullBlocks = Suppliers.memoize(() -> new FullBlocks(alpha, target.key()));
  }

  /**
   * Creates the attack for a kind of flood. Its messages are signed in advance where possible.
   *
   * @param working gives the height that consensus is currently deciding on each chain
   */
  FloodAttack of(FloodKind kind, ToLongFunction<ChainKind> working) {
    return switch (kind) {
      case UNFINISHED_FRAMES ->
          FloodConnections.unfinishedFrames(
              FrameKind.CERTIFICATES, FrameKind.ENDPOINTS, FrameKind.PROPOSAL);
      case BLOCKS_REQUESTS -> FloodFrames.requests(blockRequests(), FrameKind.BLOCKS_RESPONSE, 0);
      case SLOW_READER ->
          FloodFrames.requests(blockRequests(), FrameKind.BLOCKS_RESPONSE, SLOWLY_MILLIS);
      case GENESIS_REQUESTS ->
          requestFlood(
              new GenesisMessage.AttestationsRequest(
                  target.pair().network(), target.pair().generation()),
              FrameKind.ATTESTATIONS);
      case PARAMETERS_REQUESTS ->
          requestFlood(
              new GenesisMessage.ParametersRequest(parameters), FrameKind.PARAMETERS_RESPONSE);
      case BAD_TRANSACTIONS -> FloodFrames.unsolicited(transactions.badSignatures());
      case ONE_ACCOUNT_QUEUE -> FloodFrames.unsolicited(transactions.oneAccountQueue());
      case MANY_ACCOUNTS -> FloodFrames.unsolicited(transactions.manyAccounts());
      case FUTURE_SEQUENCES -> FloodFrames.unsolicited(transactions.futureSequences());
      case UNSIGNED_PROPOSALS ->
          FloodFrames.requests(
              List.of(
                  new PeerMessage.TransactionGossip(List.of(governance(working).forgeProposal()))),
              FrameKind.GOODBYE,
              0);
      case UNSIGNED_PROPOSALS_REST ->
          FloodConnections.forgedPosts(
              "broadcast", governance(working).forgeProposal().canonical());
      case FORGED_BATCHES -> FloodConnections.forgedPosts("batch", transactions.forgedBatch());
      case WAITING_POSTS -> FloodConnections.postsAwaitingFinality(transactions.validBatches());
      case UNFUNDED_BATCHES ->
          FloodConnections.refusedPosts(
              "batch", transactions.unfundedBatch(), LedgerRejections.INSUFFICIENT_BALANCE);
      case MEMBER_PROPOSALS ->
          new FloodFrames(governance(working).submitAndWithdrawBatches(), FrameKind.GOODBYE, 0);
      case VOTE_CHANGES ->
          new FloodFrames(
              governance(working).voteChangeBatches(prepared.map(Prepared::proposer)),
              FrameKind.PONG,
              0);
      case TUNNELS ->
          FloodFrames.unsolicited(FloodTunnels.batches(target.genesis().committee().keys()));
      case ENDPOINTS -> FloodFrames.unsolicited(statements.fakeEndpointBatches());
      case UNTRUSTED_ATTESTATIONS ->
          FloodFrames.unsolicited(statements.forgedAttestationBatches(target.impersonated()));
      case PROPOSALS ->
          FloodFrames.unsolicited(statements.largeJunkProposalBatches(target.key(), working));
      case COMPACT_BODIES -> new FloodCompact(target, working).compactBlockFlood();
      case MISSING_REQUESTS -> new FloodCompact(target, working).missingTransactionsRequestFlood();
      case MISSING_RESPONSES -> new FloodCompact(target, working).unsolicitedTransactionsFlood();
      case FULL_BLOCKS -> new FloodBlocks(fullBlocks.get());
      case EVERY_FRAME -> everyFrameFlood(working);
      case FALSE_SIZE -> FloodDeadlines.oversizedFrames();
      case SLOW_LORIS -> FloodDeadlines.endlessFrames();
      case HALF_OPEN -> FloodDeadlines.unfinishedHandshakes(accounts.getFirst());
      case IDLE_PLACES -> FloodConnections.idleConnections();
      case SLOT_GRAB -> new FloodSlots(target);
      case HANDSHAKE_STORM -> FloodConnections.handshakeFlood(accounts.getFirst());
      case BYTE_AT_A_TIME -> FloodConnections.singleByteFlood(1);
      case TINY_RECORDS -> FloodConnections.singleByteFlood(TINY_RECORDS_PER_PAUSE);
      case REST_REQUESTS -> FloodConnections.httpRequestFlood();
      case RECONNECT_STORM -> FloodConnections.reconnectFlood();
      case SLOW_REST -> FloodConnections.slowRequests(Victim::rest);
      case SLOW_ADMIN -> FloodConnections.slowRequests(Victim::admin);
      case MUTATED_FRAMES ->
          FloodFrames.unsolicited(FloodMutations.of(sampleFrames(), target.seed()));
      case FUTURE_HEIGHT, FUTURE_ROUND, GARBAGE, EVIDENCE, ALL ->
          session -> voteFlood(kind, working, session.victim()).run(session);
    };
  }

  /** Returns the attack of one connection on which a committee member sends batches of votes. */
  private FloodAttack voteFlood(FloodKind kind, ToLongFunction<ChainKind> working, Victim victim) {
    long seed = target.seed() + victim.p2p().getPort();
    FloodSource source = new FloodSource(target.pair(), target.key(), working, seed);
    return new FloodFrames(() -> source.nextBatch(kind), FrameKind.PONG, 0);
  }

  /** Each burst continues with the kinds that the last one has not reached. */
  private FloodAttack everyFrameFlood(ToLongFunction<ChainKind> working) {
    if (everyFrame.isEmpty()) {
      everyFrame =
          Optional.of(
              new FloodEveryFrame(
                  new FrameGenerator(target, working, parameters), fullBlocks.get()));
    }
    return everyFrame.get();
  }

  private FloodGovernance governance(ToLongFunction<ChainKind> working) {
    if (governance.isEmpty()) {
      governance =
          Optional.of(new FloodGovernance(target, accounts, working.applyAsLong(ChainKind.ALPHA)));
    }
    return governance.get();
  }

  private static FloodAttack requestFlood(PeerMessage request, FrameKind answer) {
    return FloodFrames.requests(Collections.nCopies(REQUESTS, request), answer, 0);
  }

  private static List<PeerMessage.BlocksRequest> blockRequests() {
    return IntStream.range(0, REQUESTS)
        .mapToObj(
            i -> new PeerMessage.BlocksRequest(ChainKind.values()[i % 2], 1 + i / 2, MAX_BLOCKS))
        .toList();
  }

  /** Returns one sample frame for most message kinds that an untrusted peer may send. */
  private List<byte[]> sampleFrames() {
    Hash hash = Sha256.tagged("adn/flood", Bytes.EMPTY);
    List<PeerMessage> small =
        List.of(
            new PeerMessage.Ping(7),
            new PeerMessage.ChainStatus(ChainKind.ALPHA, 7, hash, 0),
            new PeerMessage.BlocksRequest(ChainKind.DELTA, 7, 7),
            new GenesisMessage.AttestationsRequest(NetworkId.DEVNET, 0),
            new GenesisMessage.ParametersRequest(parameters),
            new GenesisMessage.CertificatesRequest(NetworkId.DEVNET, 0));
    FloodSource votes =
        new FloodSource(target.pair(), accounts.getFirst(), chain -> 7, target.seed());
    return Stream.concat(
            small.stream().map(FloodBatch::encodeFrame), Stream.of(votes.futureRoundVote()))
        .toList();
  }
}
