package org.alphadelta.chaos.flood;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.WireClient;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.pool.CompactBlock;
import org.alphadelta.wire.CompactMessage;
import org.alphadelta.wire.PeerMessage;

/**
 * The members of a large committee that have no process. They are public validators with real keys,
 * and run inside this process. The nodes verify and log each of their votes, so blocks,
 * certificates and proposals cost a node what they cost in a committee of that size.
 *
 * <p>The connections are not realistic: a node exchanges all these messages over one connection per
 * chain. {@link SimulatedChain} decides what to send.
 */
final class SimulatedValidators implements AutoCloseable {
  private static final long RECONNECT_MILLIS = 250;
  private static final int MAX_BLOCKS = 50;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final LiveNetwork network;
  private final List<KeyPair> keys;
  private final long intervalMillis;

  /** The simulated part of each chain. Guarded by {@code this}, because Delta reads Alpha. */
  private final SimulatedChain alpha;

  private final SimulatedChain delta;
  private final Map<WireClient, ChainKind> links = new ConcurrentHashMap<>();
  private final Set<WireClient> introductions = ConcurrentHashMap.newKeySet();
  private final CountDownLatch introduced = new CountDownLatch(1);
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Handles one message from a node. */
  private interface Listener {
    void on(WireClient link, PeerMessage message) throws IOException;
  }

  SimulatedValidators(LiveNetwork network, List<KeyPair> keys, long intervalMillis)
      throws IOException {
    GenesisPair genesis = network.genesis();
    this.network = network;
    this.keys = List.copyOf(keys);
    this.intervalMillis = intervalMillis;
    this.alpha = new SimulatedChain(genesis.alpha(), keys, Optional.empty());
    this.delta = new SimulatedChain(genesis.delta(), keys, Optional.of(alpha));
  }

  /**
   * Keeps connections to a node. A new node signs nothing until more than a third of the committee
   * has answered it (consensus rule 25), so that many validators connect until {@link #introduced}.
   */
  void serve(LiveMember node) {
    if (keys.isEmpty()) {
      return;
    }
    PublicKey real = node.key();
    for (ChainKind kind : ChainKind.values()) {
      KeyPair key = keys.get(kind.ordinal() % keys.size());
      connect(
          node,
          key,
          closed,
          link -> links.put(link, kind),
          (link, message) -> on(real, kind, link, message));
    }
    keys.reversed().stream()
        .limit((keys.size() + network.members().size()) / 3 + 1)
        .forEach(key -> connect(node, key, introduced, introductions::add, (link, message) -> {}));
  }

  /** Closes the connections that were needed only until the nodes had signed on both chains. */
  void introduced() {
    introduced.countDown();
    introductions.forEach(WireClient::close);
  }

  private void connect(
      LiveMember node,
      KeyPair key,
      CountDownLatch until,
      Consumer<WireClient> opened,
      Listener listener) {
    KeyPair nodeKey = KeyPair.generate(RANDOM);
    Runnable connecting =
        () -> {
          while (!Uninterruptibles.awaitUninterruptibly(
              until, RECONNECT_MILLIS, TimeUnit.MILLISECONDS)) {
            try (WireClient link =
                WireClient.dial(node.p2pPort(), network.pair(), nodeKey, Optional.of(key))) {
              opened.accept(link);
              listen(link, until, listener);
            } catch (IOException disconnected) {
              continue; // the node may not have started yet
            }
          }
        };
    Thread.ofPlatform().daemon().name("simulated-validator").start(connecting);
  }

  private void listen(WireClient link, CountDownLatch until, Listener listener) throws IOException {
    try {
      while (until.getCount() > 0) {
        PeerMessage message = link.next();
        if (message
            instanceof
            PeerMessage.ConsensusFrame(ChainKind kind, ConsensusMessage.HeightQuery(long height))) {
          link.send(
              new PeerMessage.ConsensusFrame(
                  kind,
                  new ConsensusMessage.HeightAnswer(height, List.of(), List.of(), List.of())));
        }
        listener.on(link, message);
      }
    } finally {
      links.remove(link);
    }
  }

  private void on(PublicKey real, ChainKind kind, WireClient link, PeerMessage message)
      throws IOException {
    if (message instanceof PeerMessage.OfChain of && of.chain() != kind) {
      return;
    }
    switch (message) {
      case PeerMessage.ChainStatus status -> fetch(kind, link, status.height());
      case PeerMessage.BlocksResponse answer ->
          BlockBatch.split(answer.decode().orThrow()).forEach(batch -> follow(kind, batch));
      case CompactMessage.CompactBody(var chain, CompactBlock block) ->
          link.send(
              new PeerMessage.ConsensusFrame(
                  chain,
                  new ConsensusMessage.ValueRequest(
                      block.header().height(), block.header().hash())));
      case PeerMessage.ConsensusFrame(var chain, ConsensusMessage.ValueResponse whole) ->
          proposed(chain, whole.value(), whole.body());
      case PeerMessage.TransactionGossip gossip -> gossiped(kind, gossip.transactions());
      case PeerMessage.ConsensusFrame(var chain, ConsensusMessage.ProposalMessage proposed) ->
          proposed
              .body()
              .ifPresent(body -> proposed(chain, proposed.proposal().proposal().value(), body));
      case PeerMessage.ConsensusFrame(var chain, ConsensusMessage.VoteMessage(SignedVote signed))
          when signed.vote().validator().equals(real) ->
          voted(chain, link, signed.vote());
      default -> {}
    }
  }

  /** Answers a node's vote. The node has reached that step, so it need not buffer the answer. */
  private void voted(ChainKind kind, WireClient link, Vote vote) throws IOException {
    fetch(kind, link, vote.height() - 1);
    link.write(answer(kind, vote));
    if (vote.type() == VoteType.PRECOMMIT && vote.value().isEmpty()) {
      propose(kind, vote.height(), vote.round() + 1);
    }
  }

  private void fetch(ChainKind kind, WireClient link, long committed) throws IOException {
    long next = nextHeight(kind);
    if (committed >= next) {
      link.send(new PeerMessage.BlocksRequest(kind, next, MAX_BLOCKS));
    }
  }

  private synchronized void follow(ChainKind kind, BlockBatch batch) {
    if (chain(kind).follow(batch)) {
      CompletableFuture.delayedExecutor(intervalMillis, TimeUnit.MILLISECONDS)
          .execute(() -> propose(kind, batch.height() + 1, 0));
    }
  }

  private void propose(ChainKind kind, long height, int round) {
    proposal(kind, height, round).ifPresent(message -> broadcast(kind, message));
  }

  private void broadcast(ChainKind kind, PeerMessage message) {
    links.forEach(
        (link, of) -> {
          try {
            if (of == kind) {
              link.send(message);
            }
          } catch (IOException disconnected) {
            link.close(); // its own thread reconnects
          }
        });
  }

  private synchronized Optional<PeerMessage> proposal(ChainKind kind, long height, int round) {
    return chain(kind).proposal(height, round);
  }

  private synchronized long nextHeight(ChainKind kind) {
    return chain(kind).nextHeight();
  }

  private synchronized byte[] answer(ChainKind kind, Vote vote) {
    return chain(kind).answer(vote);
  }

  private synchronized void gossiped(ChainKind kind, List<SignedTransaction> transactions) {
    chain(kind).gossiped(transactions);
  }

  /** See {@link SimulatedChain#proposed}. */
  synchronized void proposed(ChainKind kind, Hash id, Bytes body) {
    chain(kind).proposed(id, body);
  }

  /** Hands the first round of an Alpha height to the attacker; see {@link SimulatedChain#lend}. */
  synchronized Optional<Signer> lend(long height) {
    return alpha.lend(height);
  }

  private SimulatedChain chain(ChainKind kind) {
    return kind == ChainKind.ALPHA ? alpha : delta;
  }

  @Override
  public void close() {
    introduced();
    closed.countDown();
    links.keySet().forEach(WireClient::close);
  }
}
