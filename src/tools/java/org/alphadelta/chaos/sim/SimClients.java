package org.alphadelta.chaos.sim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.Receipt;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * The clients of a simulated network. Each has one account and sends one transfer at a time to an
 * honest validator. A client that gets no answer sends the same transfer to another validator.
 *
 * <p>Some clients send idempotent transfers. They also slip a repeated and an expired transfer past
 * the validator's mempool, which execution must then refuse.
 */
final class SimClients {
  private static final int PATIENCE_MILLIS = 5_000;

  /** One in this many clients uses Delta, once that has started. */
  private static final int DELTA_EVERY = 4;

  private static final int IDEMPOTENT_EVERY = 7;

  private record Account(ChainName chain, int client) {}

  private record Open(SignedTransaction transaction, long sentMillis) {}

  private final World world;
  private final List<SimNode> honest;
  private final Map<Account, Long> sequences = new HashMap<>();
  private final Map<Account, Open> open = new HashMap<>();
  private long requests;

  SimClients(World world) {
    this.world = world;
    this.honest =
        world.nodes().stream()
            .filter(n -> !n.isByzantine() && n.isMember(PairName.SOURCE))
            .toList();
  }

  void start() {
    if (world.scenario.transfersPerSecond() > 0 && !honest.isEmpty()) {
      schedule(1);
    }
  }

  private void schedule(long turn) {
    long due = turn * 1_000 / world.scenario.transfersPerSecond();
    world.time.after(
        due - world.time.now(),
        () -> {
          SimNode node = world.draws.of("clients").of(turn).among(honest);
          if (!node.process().isFrozen()) {
            node.process().execute(() -> send((int) (turn % SimGenesis.CLIENTS), node));
          }
          schedule(turn + 1);
        });
  }

  private void send(int client, SimNode node) {
    PairName pair = node.upgrade().hasLeft(ChainName.ALPHA) ? PairName.TARGET : PairName.SOURCE;
    node.chain(ChainName.of(pair, ChainKind.DELTA))
        .filter(delta -> client % DELTA_EVERY == 0 && delta.head().height() > 0)
        .or(() -> node.chain(ChainName.of(pair, ChainKind.ALPHA)))
        .ifPresent(chain -> send(new Account(chain.name(), client), node, chain));
  }

  private void send(Account account, SimNode node, SimChain chain) {
    Open before = open.get(account);
    if (before != null && world.time.now() - before.sentMillis() < PATIENCE_MILLIS) {
      return;
    }
    SignedTransaction transfer = before == null ? next(account, chain) : before.transaction();
    open.put(account, new Open(transfer, world.time.now()));
    long id = requests++;
    world.record(new Event.ClientRequested(id, node.name(), account.chain(), transfer));
    chain
        .pool()
        .submit(
            transfer,
            height -> {
              open.computeIfPresent(
                  account, (any, now) -> now.transaction().equals(transfer) ? null : now);
              world.record(new Event.ClientAnswered(id, OptionalLong.of(height), "final"));
            });
  }

  private SignedTransaction next(Account account, SimChain chain) {
    long sequence = sequences.merge(account, 1L, Long::sum) - 1;
    if (account.client() % IDEMPOTENT_EVERY != 0) {
      return transfer(account, sequence, Bytes.EMPTY, 0);
    }
    if (sequence > 0 && chain.head().height() > 0) {
      chain.pool().add(transfer(account, sequence, Receipt.nonceOf("payment 0"), 0));
      chain.pool().add(transfer(account, sequence, Bytes.EMPTY, chain.head().height()));
    }
    return transfer(account, sequence, Receipt.nonceOf("payment " + sequence), 0);
  }

  private SignedTransaction transfer(
      Account account, long sequence, Bytes nonce, long lastValidHeight) {
    Signer sender = world.cache.signer(world.genesis.client(account.client()));
    PublicKey recipient =
        world.genesis.client((account.client() + 1) % SimGenesis.CLIENTS).publicKey();
    var payload =
        new Payload.TransferPublic(
            recipient, 1, Bytes.EMPTY, nonce, lastValidHeight, !nonce.isEmpty());
    ChainId chain = world.genesis.origin(account.chain()).chain();
    return SignedTransaction.sign(
        new Transaction(chain, sender.publicKey(), sequence, payload), sender);
  }
}
