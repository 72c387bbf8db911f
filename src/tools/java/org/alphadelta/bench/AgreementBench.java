package org.alphadelta.bench;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn bench agreement}: a network of real validators under load, beside its floor. */
@Command(
    name = "agreement",
    description = {
      "Measures real validators on this machine: every transfer is signed by its sender, verified",
      "on every validator and durable before it counts. The floor, which no chain can beat here,",
      "is measured first, in the same run: compare ratios, not seconds."
    },
    mixinStandardHelpOptions = true)
final class AgreementBench extends Benchmark {
  private static final int MOST_WINDOW = 50_000;
  private static final int MOST_ACCOUNTS = 1_000_000;

  @Mixin private final LoadOptions load = new LoadOptions();

  @Option(names = "--window", description = "Transfers outstanding (default: ${DEFAULT-VALUE}).")
  private int window = 50;

  @Option(
      names = "--accounts",
      description = "Accounts, all of which send (default: ${DEFAULT-VALUE}).")
  private int accounts = 1_000;

  @Option(
      names = "--bytes",
      description =
          "Bytes of each transaction of the floor (default: ${DEFAULT-VALUE}). A transfer has one"
              + " form; bytes_per_tx tells the size of both.")
  private int bytes = FloorBench.TRANSACTION_BYTES;

  @Option(
      names = "--via",
      description =
          "How transfers reach the validators: ${COMPLETION-CANDIDATES} (default:"
              + " ${DEFAULT-VALUE}).")
  private Via via = Via.REST;

  @Override
  ObjectNode measure() throws IOException {

    int transactions = Math.min(window, FloorBench.TRANSACTIONS);
    FloorResult floor = Floor.measure(load, transactions, bytes);
    ObjectNode json =
        json(new LoadedNetwork(load, window, accounts, via).measure(), load.validators);
    json.set("floor", floor.json(load.validators, transactions, bytes));
    return json;
  }

  @Override
  Optional<String> mistake() {
    return load.mistake().or(this::ownMistake);
  }

  private Optional<String> ownMistake() {
    if (window < 1 || window > MOST_WINDOW) {
      return LoadOptions.wrong("--window", window, "1 to " + MOST_WINDOW);
    }
    if (accounts < Math.max(2, window) || accounts > MOST_ACCOUNTS) {
      return LoadOptions.wrong(
          "--accounts",
          accounts,
          Math.max(2, window) + " (--window, each transfer has its account) to " + MOST_ACCOUNTS);
    }
    return FloorBench.mistake(bytes);
  }

  private static ObjectNode json(LoadedNetwork.Result result, int validators) {
    Moment from = result.from();
    Moment to = result.to();
    ClosedLoop.Progress progress = result.progress();
    double seconds = to.processor().seconds(from.processor());
    ObjectNode json = new JsonMapper().createObjectNode();
    json.put("tx_per_second", Rounded.to(1, progress.done() / seconds));
    json.put("blocks_per_second", Rounded.to(1, (to.alpha() - from.alpha()) / seconds));
    json.put("p50_ms", Rounded.to(2, progress.p50Millis()));
    json.put("p99_ms", Rounded.to(2, progress.p99Millis()));
    json.put(
        "cpu_us_per_tx",
        Rounded.to(0, to.processor().micros(from.processor()) / Math.max(1, progress.done())));
    json.put("syncs_per_block", Rounded.to(2, to.syncsPerBlock(from, validators)));
    json.put(
        "checks_per_tx",
        Rounded.to(
            2, (to.checks() - from.checks()) / (double) validators / Math.max(1, progress.done())));
    ArrayNode resident = json.putArray("resident_mb");
    result.residentMib().forEach(resident::add);
    to.processor()
        .others(from.processor())
        .ifPresentOrElse(
            share -> json.put("others_busy", Rounded.to(2, share)),
            () -> json.putNull("others_busy"));
    json.put("refused", progress.refused());
    json.put("bytes_per_tx", result.transactionBytes());
    return json;
  }
}
