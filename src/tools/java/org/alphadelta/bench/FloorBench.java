package org.alphadelta.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn bench floor}: the bare round on this machine, which no chain can beat. */
@Command(
    name = "floor",
    description = {
      "Measures the least that agreement costs on this machine: processes that propose, prevote",
      "and precommit over TLS, with signed votes, one synced write for each vote and block, and",
      "every transaction verified on every node. No ledger, no mempool. Then the limits of its"
          + " parts."
    },
    mixinStandardHelpOptions = true)
final class FloorBench extends Benchmark {
  /** As many as a network of four gets into a block under much load. */
  static final int TRANSACTIONS = 500;

  /** About a signed transfer. */
  static final int TRANSACTION_BYTES = 256;

  private static final int MOST_TRANSACTIONS = 10_000;
  private static final int MOST_BYTES = 36 * 1024;

  @Mixin private final LoadOptions load = new LoadOptions();

  @Option(
      names = "--transactions",
      description = "Transactions in each block (default: ${DEFAULT-VALUE}).")
  private int transactions = TRANSACTIONS;

  @Option(
      names = "--bytes",
      description = "Bytes of each, with key and signature (default: ${DEFAULT-VALUE}).")
  private int bytes = TRANSACTION_BYTES;

  @Override
  ObjectNode measure() throws IOException {

    ObjectNode json =
        Floor.measure(load, transactions, bytes).json(load.validators, transactions, bytes);
    return json.set("part_limits_per_second", new PartLimits(Duration.ofSeconds(1)).measure());
  }

  @Override
  Optional<String> mistake() {
    return load.mistake().or(this::ownMistake);
  }

  private Optional<String> ownMistake() {
    if (transactions < 1 || transactions > MOST_TRANSACTIONS) {
      return LoadOptions.wrong("--transactions", transactions, "1 to " + MOST_TRANSACTIONS);
    }
    return mistake(bytes);
  }

  /** Whether a transaction of the floor cannot have this size. */
  private static Optional<String> mistake(int bytes) {
    return bytes <= FloorBlock.SIGNED_BYTES || bytes > MOST_BYTES
        ? LoadOptions.wrong("--bytes", bytes, FloorBlock.SIGNED_BYTES + 1 + " to " + MOST_BYTES)
        : Optional.empty();
  }
}
