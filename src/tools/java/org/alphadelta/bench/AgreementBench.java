package org.alphadelta.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.LiveNetwork;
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
  private static final int MOST_OVERLOAD = 10;
  private static final int LATER_WARM_UP = 8;
  private static final int LATER_SECONDS = 15;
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
          "Bytes of each signed transfer, filled by its memo (default: ${DEFAULT-VALUE}).")
  private int bytes = FloorBench.TRANSACTION_BYTES;

  @Option(
      names = "--via",
      description =
          "How transfers reach the validators: ${COMPLETION-CANDIDATES} (default:"
              + " ${DEFAULT-VALUE}).")
  private Via via = Via.REST;

  @Option(
      names = "--then",
      paramLabel = "WINDOW,VIA,BYTES",
      description =
          "Another load on the same warm network, as 1000,p2p,256; may be repeated. Each takes at"
              + " most 8 s to settle and 15 s to measure.")
  private List<String> then = new ArrayList<>();

  @Option(
      names = "--overload",
      paramLabel = "TIMES",
      description =
          "At the end, offer over REST so many times the transfers a second of the last load,"
              + " whatever the validators answer.")
  private int overload;

  @Option(
      names = "--floor-seconds",
      description =
          "The longest warm-up and the longest measurement of a floor; 0 leaves it out (default: as"
              + " the network).")
  private int floorSeconds = LoadOptions.MOST_SECONDS;

  @Override
  ObjectNode measure() throws IOException {
    List<ObjectNode> floors = new ArrayList<>();
    if (floorSeconds > 0) {
      for (Load one : loads()) {
        floors.add(floor(one));
      }
    }
    List<KeyPair> keys = Senders.accounts(accounts);
    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            LiveNetwork.found(
                folder.path(),
                load.validators,
                LoadedNetwork.BLOCK_INTERVAL_MILLIS,
                keys.stream().map(KeyPair::publicKey).toList())) {
      return measure(LoadedNetwork.start(network, keys, load.java()), floors);
    }
  }

  private ObjectNode measure(LoadedNetwork network, List<ObjectNode> floors) throws IOException {
    int warmUp = Math.min(load.warmUp, LATER_WARM_UP);
    int seconds = Math.min(load.seconds, LATER_SECONDS);
    List<Load> loads = loads();
    ObjectNode json = network.closedLoop(loads.getFirst(), load.warmUp, load.seconds);
    List<ObjectNode> all = new ArrayList<>(List.of(json));
    for (Load later : loads.subList(1, loads.size())) {
      all.add(network.closedLoop(later, warmUp, seconds));
      json.withArrayProperty("then").add(all.getLast());
    }
    for (int i = 0; i < floors.size(); i++) {
      all.get(i).set("floor", floors.get(i));
    }
    if (overload > 0) {
      double rate = overload * all.getLast().path("tx_per_second").asDouble();
      json.set("overload", network.openLoop(rate, loads.getLast().bytes(), warmUp, seconds));
    }
    return json;
  }

  private ObjectNode floor(Load one) throws IOException {
    int transactions = Math.min(one.window(), FloorBench.TRANSACTIONS);
    LoadOptions times = load.atMost(floorSeconds);
    return Floor.measure(times, transactions, one.bytes())
        .json(load.validators, transactions, one.bytes())
        .put("warm_up_s", times.warmUp)
        .put("measured_s", times.seconds);
  }

  private List<Load> loads() {
    return Stream.concat(
            Stream.of(new Load(window, via, bytes)),
            then.stream().flatMap(text -> Load.parse(text).stream()))
        .toList();
  }

  @Override
  Optional<String> mistake() {
    return load.mistake().or(this::ownMistake);
  }

  private Optional<String> ownMistake() {
    return then.stream()
        .filter(text -> Load.parse(text).isEmpty())
        .findFirst()
        .flatMap(text -> LoadOptions.wrong("--then", text, "a load like 1000,p2p,256"))
        .or(() -> loads().stream().flatMap(one -> one.mistake().stream()).findFirst())
        .or(() -> outside("--overload", List.of(overload), 0, MOST_OVERLOAD))
        .or(() -> outside("--floor-seconds", List.of(floorSeconds), 0, LoadOptions.MOST_SECONDS))
        .or(this::accountsMistake);
  }

  private Optional<String> accountsMistake() {
    int least = loads().stream().mapToInt(Load::window).reduce(2, Math::max);
    return accounts < least || accounts > MOST_ACCOUNTS
        ? LoadOptions.wrong(
            "--accounts",
            accounts,
            least + " (--window, each transfer has its account) to " + MOST_ACCOUNTS)
        : Optional.empty();
  }
}
