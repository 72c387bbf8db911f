package org.alphadelta.chaos.flood;

import com.google.common.base.Suppliers;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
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
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * The keys, accounts and messages from which each {@link FloodKind} makes its attack. Not
 * thread-safe.
 */
final class FloodSupplies {
  /**
   * What only a network that was built for floods offers. In any other network, the attacker pays
   * for its accounts, requests the genesis parameters, and makes its own proposal.
   *
   * @param accounts funded accounts outside the committee
   * @param parameters a large file that every victim has
   * @param proposer an honest validator that submits the proposal on which the attacker votes
   */
  record Prepared(List<KeyPair> accounts, Cid parameters, Signer proposer) {}

  final FloodTarget target;
  private final Optional<Prepared> prepared;
  final ToLongFunction<ChainKind> working;
  private final List<KeyPair> accounts;
  final Cid parameters;
  final FloodTransactions transactions;
  final FloodStatements statements;

  /** The attacker's copy of the Alpha chain, which is downloaded only once. */
  private final Supplier<FullBlocks> fullBlocks;

  private final Supplier<FloodGovernance> governance;
  private final Supplier<FloodAttack> everyFrame;

  /** {@code working} gives the height that consensus is deciding on each chain. */
  FloodSupplies(
      FloodTarget target, Optional<Prepared> prepared, ToLongFunction<ChainKind> working) {
    this.working = working;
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
    this.governance =
        Suppliers.memoize(
            () -> new FloodGovernance(target, accounts, working.applyAsLong(ChainKind.ALPHA)));
    this.everyFrame =
        Suppliers.memoize(
            () ->
                new FloodEveryFrame(
                    new FrameGenerator(target, working, parameters), fullBlocks.get()));
  }

  KeyPair anyKey() {
    return accounts.getFirst();
  }

  Optional<Signer> proposer() {
    return prepared.map(Prepared::proposer);
  }

  FloodGovernance governance() {
    return governance.get();
  }

  FloodCompact compact() {
    return new FloodCompact(target, working);
  }

  FullBlocks fullBlocks() {
    return fullBlocks.get();
  }

  /** Each burst continues with the kinds of frame that the last one has not reached. */
  FloodAttack everyFrame() {
    return everyFrame.get();
  }

  /** Returns an attack in which the Byzantine validator sends these batches on each connection. */
  FloodAttack votes(Function<FloodSource, FloodBatch> batches) {
    return session -> {
      long seed = target.seed() + session.victim().p2p().getPort();
      FloodSource source = new FloodSource(target.pair(), target.key(), working, seed);
      new FloodFrames(() -> batches.apply(source), FrameKind.PONG, 0).run(session);
    };
  }

  /** Returns one sample frame for most message kinds that an untrusted peer may send. */
  List<byte[]> sampleFrames() {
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
