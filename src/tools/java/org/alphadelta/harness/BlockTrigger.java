package org.alphadelta.harness;

import static com.google.common.util.concurrent.Uninterruptibles.awaitUninterruptibly;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.node.api.routes.LeftBehind;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import tools.jackson.databind.JsonNode;

/**
 * Drives a test chain to a given height by sending one transfer per block. A proposer builds a
 * block as soon as a transaction is waiting, without waiting for the block interval.
 *
 * <p>With a very long block interval, the chain advances only on demand. A test can then hold the
 * chain while validators vote on an upgrade, and reach the activation height quickly afterwards.
 * The genesis must fund {@link #fundingArgument}.
 */
public final class BlockTrigger implements AutoCloseable {
  /**
   * The key that signs the trigger's transfers. Anybody can derive it, so it must own funds only on
   * local test networks.
   */
  private static final KeyPair KEY = KeyPair.ofSeed(Sha256.plain(Bytes.utf8("pacemaker")).bytes());

  /** The pause between two transfers that drives a chain about as fast as it can go. */
  public static final Duration FAST = Duration.ofMillis(15);

  private static final Duration IDLE = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final ChainId chain;
  private final List<NodeHttpClient> nodes;
  private final Duration pause;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile long limit;

  /** The greatest height that a node has reported. */
  private final AtomicLong reached = new AtomicLong();

  private BlockTrigger(ChainId chain, List<NodeHttpClient> nodes, Duration pause) {
    this.chain = chain;
    this.nodes = List.copyOf(nodes);
    this.pause = pause;
  }

  /**
   * Starts a trigger, which triggers blocks by sending transfers. It sends nothing until {@link
   * #runTo} or {@link #advanceAndAwaitHeight} is called. It sends to the nodes round-robin and
   * skips nodes that are down.
   */
  public static BlockTrigger start(ChainId chain, List<NodeHttpClient> nodes, Duration pause) {
    BlockTrigger trigger = new BlockTrigger(chain, nodes, pause);
    Thread.ofPlatform().daemon().name("pacemaker").start(trigger::run);
    return trigger;
  }

  /**
   * Returns the value for {@code adn genesis create --account} that funds the trigger's account.
   */
  public static String fundingArgument(NetworkId network) {
    return new Address(network, KEY.publicKey()) + "=1000000";
  }

  /** Returns the key of the account that sends the transfers, each to itself. */
  public static PublicKey sender() {
    return KEY.publicKey();
  }

  /**
   * Makes the chain advance to this height by sending transfers in the background. A height of 0
   * stops the transfers.
   */
  public void runTo(long height) {
    limit = height;
  }

  /** Drives the chain up to this height and returns when a node has reached it. */
  public void advanceAndAwaitHeight(long height) {
    runTo(height);
    if (!Waiting.until(PATIENCE, FAST, () -> reached.get() >= height)) {
      throw new MissionFailed(chain + " stalled at height " + reached + " on its way to " + height);
    }
    runTo(0);
  }

  private void run() {
    boolean sent = false;
    for (int turn = 0; !awaitUninterruptibly(closed, sent ? pause : IDLE); turn++) {
      sent = false;
      for (int i = 0; i < nodes.size() && limit > 0 && !sent; i++) {
        sent = trySendTransfer(nodes.get((turn + i) % nodes.size()));
      }
    }
  }

  /**
   * Sends one transfer to trigger a block, unless the chain has reached the requested height.
   * Returns whether the node accepted the transfer.
   *
   * <p>The chain never overshoots the requested height, even if this node lags behind. The height
   * and the sender's sequence number are read from a single response. A lagging node therefore
   * reports a sequence number that is already used, and a transfer with that number cannot trigger
   * another block.
   */
  private boolean trySendTransfer(NodeHttpClient node) {
    try {
      JsonNode json =
          node.get(
              "/%s/program/%s/mapping/account/%s?generation=%s"
                  .formatted(
                      chain.network().label(),
                      Mappings.program(chain.kind()),
                      new Address(chain.network(), KEY.publicKey()),
                      chain.generation()));
      var account = Json.readEntry(json.toString(), AccountJson.class);
      long height = account.height();
      reached.accumulateAndGet(height, Math::max);
      if (height >= limit) {
        return false;
      }
      Transaction transfer =
          new Transaction(
              chain,
              KEY.publicKey(),
              account.value().map(AccountJson::nextSequence).orElse(0L),
              new Payload.TransferPublic(KEY.publicKey(), 1));
      broadcast(node, SignedTransaction.sign(transfer, KEY).canonical());
      return true;
    } catch (OperatorError refused) {
      // The node is down, has left the chain, or has just included this transfer.
      return false;
    }
  }

  /** A test may drive the old chains after an upgrade, through a node that was left behind. */
  private static void broadcast(NodeHttpClient node, Bytes transfer) {
    String path = "/network/transaction/broadcast";
    try {
      node.post(path, "application/octet-stream", transfer);
    } catch (OperatorError refused) {
      if (!refused.hasCode(LeftBehind.CODE)) {
        throw refused;
      }
      node.post(path + "?after_split=true", "application/octet-stream", transfer);
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
