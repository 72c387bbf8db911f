package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.LiveNetwork;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code adn bench agreement} command. It measures the throughput and latency of real
 * validators under load. For comparison, it also measures a minimal consensus protocol on the same
 * machine ({@link Floor}).
 */
@Command(
    name = "agreement",
    description =
        "Measure the throughput and latency of real validators on this machine. A transfer counts once it is signed, verified and stored durably. "
            + "A baseline is measured first: a bare Tendermint round without a ledger or mempool. Between machines, compare only the ratios to that baseline.",
    footer = {
      "  adn bench agreement --window 50",
      "  adn bench agreement --window 1000 --via p2p -o json",
      "  adn bench agreement --timing default --delay-ms 50 --uplink-kbit 2000 --rate 100"
    })
final class AgreementBench extends Benchmark {
  private static final int MAX_RATE = 100_000;
  private static final int MAX_WINDOW = 50_000;

  /** The transactions in a typical block of four validators under heavy load. */
  private static final int MAX_FLOOR_TRANSACTIONS = 500;

  private static final int MAX_ACCOUNTS = 1_000_000;

  /** More keys would take long to derive, and a run of minutes would not reach them. */
  private static final int MAX_SENDERS = 200_000;

  @Mixin private final RunOptions run = new RunOptions();
  @Mixin private final NetworkOptions shape = new NetworkOptions();

  @Option(
      names = "--validators",
      description = "Number of validator processes (default: ${DEFAULT-VALUE}).")
  private int validators = 4;

  @Option(
      names = "--window",
      description = "Number of transfers in flight at once (default: ${DEFAULT-VALUE}).")
  private int window = 50;

  @Option(
      names = "--accounts",
      description = "Number of accounts; up to 200,000 of them send (default: ${DEFAULT-VALUE}).")
  private int accounts = 1_000;

  @Option(
      names = "--via",
      description =
          "How transfers reach the validators: ${COMPLETION-CANDIDATES} (default:"
              + " ${DEFAULT-VALUE}).")
  private Via via = Via.REST;

  @Option(
      names = "--rate",
      description =
          "Submit this many transfers a second instead of keeping --window in flight. Each "
              + "account still has at most one in flight.")
  private int rate;

  @Option(
      names = "--floor-seconds",
      description =
          "Maximum seconds for the warm-up and for the measurement of the baseline; 0 skips it (default: as for the validators).")
  private int floorSeconds = RunOptions.MAX_SECONDS;

  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  record Report(
      @JsonUnwrapped LoadedNetwork.Measured measured,
      int window,
      Via via,
      Optional<Floor.Report> floor) {}

  @Override
  void checkOptions() {
    run.checkOptions();
    requireWithin("--validators", validators, 1, MAX_VALIDATORS);
    shape.checkOptions(validators);
    requireWithin("--window", window, 1, MAX_WINDOW);
    requireWithin("--accounts", accounts, Math.max(2, window), MAX_ACCOUNTS);
    requireWithin("--rate", rate, 0, MAX_RATE);
    requireWithin("--floor-seconds", floorSeconds, 0, RunOptions.MAX_SECONDS);
  }

  @Override
  Report measure() throws IOException {
    new Training(this::say).beforeBenchmark();
    Optional<Floor.Report> floor =
        floorSeconds > 0 ? Optional.of(floor().measure(run.java())) : Optional.empty();
    List<KeyPair> keys = Senders.accounts(Math.min(accounts, MAX_SENDERS));
    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            shape.found(folder.path(), validators, Senders.padded(keys, accounts))) {
      LoadedNetwork.Measured measured =
          shape.start(network, keys, run.java()).measure(new Load(window, via), rate, run);
      network.members().forEach(network::kill); // Their homes are not needed again.
      return new Report(measured, window, via, floor);
    }
  }

  private Floor floor() {
    return new Floor(
        validators,
        Math.min(window, MAX_FLOOR_TRANSACTIONS),
        Math.min(run.warmUp, floorSeconds),
        Math.min(run.seconds, floorSeconds));
  }
}
