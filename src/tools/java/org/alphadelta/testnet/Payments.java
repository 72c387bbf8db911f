package org.alphadelta.testnet;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.api.json.StateApi.StateEntryJson;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ChainReader;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Payer;

/**
 * Sends transfers on both chains all through an upgrade, as a wallet would. They go to one Yes
 * voter, the witness. Once the witness has left the source chains, it gets transfers for the target
 * chains, and a validator that stays gets those for the source chains.
 *
 * <p>A transfer triggers a block, and the voting period is counted in blocks, so most blocks get no
 * transfer. Around the activation height, however, transfers follow each other without waiting for
 * a block. Some then make it into the last common blocks, and others still wait when the witness
 * leaves.
 */
final class Payments implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration SURGE_PAUSE = Duration.ofMillis(40);

  /** The surge begins this many Alpha blocks before the activation height. */
  private static final int SURGE_BLOCKS = 3;

  /** Outside the surge, a chain gets one transfer in so many blocks. */
  private static final int ALPHA_GAP = 5;

  private static final int DELTA_GAP = 2;

  private final BootstrappedNetwork network;
  private final Participant witness;
  private final Payer payer;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final List<Thread> threads = new ArrayList<>();
  private final Map<Hash, ChainId> accepted = new ConcurrentHashMap<>();
  private volatile long lastCalmHeight = Long.MAX_VALUE;
  private volatile boolean surging;

  Payments(BootstrappedNetwork network) {
    this.network = network;
    this.witness = network.witness();
    this.payer = new Payer(Address.parse(witness.network(), witness.address()).key());
  }

  void start() {
    for (ChainKind kind : ChainKind.values()) {
      threads.add(Thread.ofPlatform().daemon().name("payments-" + kind).start(() -> run(kind)));
    }
  }

  /** Allows the surge. Call this when the test no longer needs to hold the chain back. */
  void surgeBefore(long activation) {
    lastCalmHeight = activation - SURGE_BLOCKS - 1;
  }

  /** Returns the ids of the transfers that the witness has accepted for a source chain. */
  List<Hash> accepted(ChainKind kind) {
    ChainId source = network.first().id().chain(kind);
    return List.copyOf(Maps.filterValues(accepted, source::equals).keySet());
  }

  private void run(ChainKind kind) {
    ChainId source = network.first().id().chain(kind);
    Sender before = new Sender(witness, source);
    while (!surging && pause(PAUSE)) {
      // A witness that no longer serves the chain has handed over to the mainnet build.
      long height = before.sendIfDue().orElse(Long.MAX_VALUE);
      if (kind == ChainKind.ALPHA && height > lastCalmHeight) {
        surging = true;
      }
    }
    before.surge();
    List<Sender> after = new ArrayList<>();
    after.add(new Sender(witness, network.second().id().chain(kind)));
    network.stayers().stream().limit(1).forEach(stayer -> after.add(new Sender(stayer, source)));
    while (pause(PAUSE)) {
      after.forEach(Sender::sendIfDue);
    }
  }

  /** Waits, and returns whether to go on. */
  private boolean pause(Duration duration) {
    try {
      return !closed.await(duration.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Sends the transfers of one chain to one node. */
  private final class Sender {
    private final Participant node;
    private final ChainId chain;
    private long dueHeight;
    private long sequence;

    Sender(Participant node, ChainId chain) {
      this.node = node;
      this.chain = chain;
    }

    /** Sends a transfer unless a recent block has one. Returns the chain's height, if known. */
    Optional<Long> sendIfDue() {
      Optional<StateEntryJson<AccountJson>> entry = account();
      if (entry.isPresent() && entry.get().height() >= dueHeight) {
        sequence = next(entry);
        if (send()) {
          dueHeight =
              entry.get().height() + (chain.kind() == ChainKind.ALPHA ? ALPHA_GAP : DELTA_GAP);
        }
      }
      return entry.map(StateEntryJson::height);
    }

    /** Sends one transfer after the other, until the node refuses an unused sequence number. */
    void surge() {
      while (pause(SURGE_PAUSE)) {
        if (!send()) {
          long next = next(account());
          if (next <= sequence) {
            return;
          }
          sequence = next;
        }
      }
    }

    private Optional<StateEntryJson<AccountJson>> account() {
      try {
        return Optional.of(new ChainReader(node.node(), chain).account(Payer.key()));
      } catch (OperatorError notServed) {
        return Optional.empty();
      }
    }

    private static long next(Optional<StateEntryJson<AccountJson>> entry) {
      return entry.flatMap(StateEntryJson::value).map(AccountJson::nextSequence).orElse(0L);
    }

    /** Returns whether the node has accepted the next transfer. */
    private boolean send() {
      Optional<Hash> id = payer.send(node.node(), chain, sequence);
      if (id.isPresent()) {
        sequence++;
        if (node.equals(witness)) {
          accepted.put(id.get(), chain);
        }
      }
      return id.isPresent();
    }
  }

  /** Stops sending, and returns when no request is under way. */
  @Override
  public void close() {
    closed.countDown();
    threads.forEach(Uninterruptibles::joinUninterruptibly);
  }
}
