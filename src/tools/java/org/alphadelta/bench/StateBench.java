package org.alphadelta.bench;

import static com.google.common.base.Preconditions.checkState;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.alphadelta.bench.load.BenchChain;
import org.alphadelta.bench.load.TemporaryFolder;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.alphadelta.storage.chain.LevelBlockStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench state} command. It measures how block time, proof time, startup time and
 * heap use grow with the number of accounts, on a real disk. Signatures are not verified, because
 * their cost does not depend on the state.
 */
@Command(
    name = "state",
    hidden = true,
    description =
        "Measure block execution, state proofs, startup time and heap use for "
            + "different numbers of accounts.",
    footer = {"  adn bench state --accounts 1000,100000"})
final class StateBench extends Benchmark {
  private static final List<Integer> TRANSFERS = List.of(1, 100, 1_000);
  private static final int MAX_ACCOUNTS = 5_000_000;
  private static final int WARM_UP = 5;
  private static final int BLOCKS = 20;
  private static final int PROOFS = 1_000;
  private static final double MILLI = 1e6;

  @Option(
      names = "--accounts",
      split = ",",
      description = "Account counts to measure, separated by commas (default: 1000,100000).")
  private List<Integer> accounts = List.of(1_000, 100_000);

  private final MonotonicClock clock = MonotonicClock.system();
  private final Random random = new Random(1);

  @Override
  void checkOptions() {
    accounts.forEach(count -> requireWithin("--accounts", count, 1, MAX_ACCOUNTS));
  }

  /**
   * The measurements for a state with {@code accounts} accounts. {@code blockMs} maps the number of
   * transfers in a block to the milliseconds needed to build, execute and store the block.
   */
  record Report(
      int accounts,
      Map<Integer, BigDecimal> blockMs,
      BigDecimal proofUs,
      BigDecimal startMs,
      BigDecimal heapMb) {}

  @Override
  Map<String, List<Report>> measure() throws IOException {
    List<Report> reports = new ArrayList<>();
    for (int count : accounts) {
      try (TemporaryFolder folder = TemporaryFolder.create()) {
        reports.add(measure(count, folder.path()));
      }
    }
    return Map.of("states", reports);
  }

  private Report measure(int count, Path home) {
    Map<Integer, BigDecimal> blocks = new TreeMap<>();
    ChainOrigin origin = BenchChain.genesisWithFundedAccounts(count);
    try (LevelBlockStore store = LevelBlockStore.open(home)) {
      origin = store.initialize(origin);
      ChainHead head = ChainHead.genesis(origin);

      for (int transfers : TRANSFERS) {
        long nanos = 0;
        for (int i = -WARM_UP; i < BLOCKS; i++) {
          List<SignedTransaction> signed =
              BenchChain.randomTransfers(head, transfers, count, random);
          long begin = clock.nanos();
          head = BenchChain.appendBlock(head, store, signed);
          nanos += i < 0 ? 0 : clock.nanos() - begin;
        }
        blocks.put(transfers, Rounded.to(2, nanos / MILLI / BLOCKS));
      }
    }
    long begin = clock.nanos();
    try (LevelBlockStore store = LevelBlockStore.open(home)) {
      ChainHead head = ChainHead.restore(origin, store);
      double start = (clock.nanos() - begin) / MILLI;
      BigDecimal proof = Rounded.to(1, measureProofMicros(head.state(), count));
      System.gc();
      long heap = Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
      return new Report(count, blocks, proof, Rounded.to(1, start), Rounded.to(1, heap / 1e6));
    }
  }

  /**
   * Returns the mean microseconds needed to create and verify the Merkle proof of a random account.
   */
  private double measureProofMicros(ChainState state, int count) {
    long begin = clock.nanos();
    for (int i = 0; i < PROOFS; i++) {
      PublicKey owner = BenchChain.accountKey(random.nextInt(count));
      String address = new Address(state.network(), owner).toString();
      StateKey key = new StateKey(Mappings.program(state.kind()), Mappings.ACCOUNT, address);
      boolean verifies = state.prove(key).orElseThrow().verify(state.root());
      checkState(verifies, "the state proof does not verify for account %s", owner);
    }
    return (clock.nanos() - begin) / 1e3 / PROOFS;
  }
}
