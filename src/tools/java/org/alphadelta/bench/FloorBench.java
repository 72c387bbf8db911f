package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench floor} command. It measures a minimal consensus protocol ({@link Floor}) as
 * a baseline for other benchmarks. It also times signing, hashing, disk syncs and TLS separately.
 */
@Command(
    name = "floor",
    description =
        "Measure a baseline: the minimum cost of consensus on this machine. Processes propose and "
            + "vote over TLS, verify every signature and sync each vote and block, but have no ledger or "
            + "mempool. Also measures signing, hashing, disk syncs and TLS separately.",
    footer = {"  adn bench floor --validators 4 --seconds 10"})
final class FloorBench extends Benchmark {
  /** The number of transactions in a typical block of four validators under heavy load. */
  static final int TRANSACTIONS = 500;

  /** The approximate size of a signed transfer. */
  static final int TRANSACTION_BYTES = 256;

  private static final int MAX_TRANSACTIONS = 10_000;
  private static final int MAX_BYTES = 36 * 1024;

  @Mixin private final LoadOptions load = new LoadOptions();

  @Option(
      names = "--transactions",
      description = "Transactions in each block (default: ${DEFAULT-VALUE}).")
  private int transactions = TRANSACTIONS;

  @Option(
      names = "--bytes",
      description =
          "Size of each transaction in bytes, including key and signature (default: "
              + "${DEFAULT-VALUE}).")
  private int bytes = TRANSACTION_BYTES;

  record Report(@JsonUnwrapped FloorResult.Report floor, PartLimits.Report partLimitsPerSecond) {}

  @Override
  Report measure() throws IOException {
    return new Report(
        Floor.measure(load, transactions, bytes).report(load.validators, transactions, bytes),
        new PartLimits(Duration.ofSeconds(1)).measure());
  }

  @Override
  void checkOptions() {
    load.checkOptions();
    requireWithin("--transactions", transactions, 1, MAX_TRANSACTIONS);
    requireWithin("--bytes", bytes, FloorBlock.SIGNED_BYTES + 1, MAX_BYTES);
  }
}
