package org.alphadelta.testnet;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainReader;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Payer;

/** Sends transfers to one node, on whichever two chains it runs, until it is closed. */
final class SteadyPayments implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Participant node;
  private final Payer payer;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  SteadyPayments(Participant node) {
    this.node = node;
    this.payer = new Payer(Address.parse(node.network(), node.address()).key());
    this.thread = Thread.ofPlatform().daemon().name("payments").start(this::run);
  }

  private void run() {
    while (!Uninterruptibles.awaitUninterruptibly(closed, PAUSE)) {
      for (ChainKind kind : ChainKind.values()) {
        try {
          node.ask("/network/genesis/hash", PairJson.class)
              .ifPresent(pair -> pay(pair.id().chain(kind)));
        } catch (OperatorError notServed) {
          // The chain has not started yet, or an upgrade has just replaced it.
        }
      }
    }
  }

  private void pay(ChainId chain) {
    long sequence =
        new ChainReader(node.node(), chain)
            .account(Payer.key())
            .value()
            .map(AccountJson::nextSequence)
            .orElse(0L);
    payer.send(node.node(), chain, sequence);
  }

  /** Stops sending, and returns when no request is under way. */
  @Override
  public void close() {
    closed.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
