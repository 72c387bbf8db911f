package org.alphadelta.bench;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Memory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code adn bench genesis}: how long nodes need until they have a genesis with many accounts. */
@Command(
    name = "genesis",
    description = {
      "Measures, by the number of accounts in a genesis, the first start of validators that",
      "have it, a joiner that fetches it from them, and the joiner's next start."
    },
    mixinStandardHelpOptions = true)
final class GenesisBench extends Benchmark {
  private static final int MOST_VALIDATORS = 16;
  private static final int MOST_ACCOUNTS = 5_000_000;

  /** Slow, because the validators share the processors with the joiner. */
  private static final long BLOCK_INTERVAL_MILLIS = 1_000;

  private static final int PATIENCE_SECONDS = 600;
  private static final long LOOK_AGAIN_MILLIS = 20;

  /** As {@code adn start}; test networks leave out the second compiler. */
  private static final List<String> JAVA = List.of("-XX:TieredStopAtLevel=4");

  @Option(names = "--accounts", split = ",", description = "Each number (default: 1000,1000000).")
  private List<Integer> accounts = List.of(1_000, 1_000_000);

  @Option(
      names = "--validators",
      description = "Those that have the genesis (default: ${DEFAULT-VALUE}).")
  private int validators = 4;

  private final MonotonicClock clock = MonotonicClock.system();

  @Override
  Optional<String> mistake() {
    return outside("--accounts", accounts, 1, MOST_ACCOUNTS)
        .or(() -> outside("--validators", List.of(validators), 1, MOST_VALIDATORS));
  }

  @Override
  ObjectNode measure() throws IOException {

    ObjectNode json = new JsonMapper().createObjectNode();
    ArrayNode all = json.putArray("genesis");
    for (int count : accounts) {
      ObjectNode one = all.addObject().put("accounts", count);
      measure(count, one);
    }
    return json;
  }

  private void measure(int count, ObjectNode json) throws IOException {
    List<PublicKey> keys = IntStream.range(0, count).mapToObj(BenchChain::key).toList();
    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            LiveNetwork.found(folder.path(), validators, BLOCK_INTERVAL_MILLIS, keys)) {
      Runtime.getRuntime().addShutdownHook(new Thread(network::close, "stop-nodes"));
      List<LiveMember> members = network.members();
      members.forEach(member -> network.start(member, Main.class, JAVA));
      json.put(
          "first_start_s",
          seconds(network, members, () -> members.stream().allMatch(GenesisBench::hasBlocks)));
      json.put("first_start_cpu_s", processor(network, members) / validators);
      LiveMember joiner = network.newcomer("joiner");
      network.start(joiner, Main.class, JAVA);
      json.put("join_s", seconds(network, List.of(joiner), () -> hasBlocks(joiner)));
      json.put("join_cpu_s", processor(network, List.of(joiner)));
      json.put("fetched_mb", Rounded.to(1, bytes(joiner.home().resolve("state")) / 1e6));
      network.stop(List.of(joiner));
      network.start(joiner, Main.class, JAVA);
      json.put("restart_s", seconds(network, List.of(joiner), () -> hasBlocks(joiner)));
      json.put("resident_mb", Memory.of(network.pid(joiner)).nowMib());
    }
  }

  private static boolean hasBlocks(LiveMember member) {
    return Stream.of(ChainKind.values()).allMatch(kind -> member.height(kind) >= 1);
  }

  private double seconds(LiveNetwork network, List<LiveMember> started, BooleanSupplier ready)
      throws IOException {
    long begun = clock.millis();
    while (!ready.getAsBoolean()) {
      for (LiveMember member : started) {
        if (network.exitCode(member).isPresent()
            || clock.millis() - begun > PATIENCE_SECONDS * 1_000L) {
          throw new IOException(member.name() + " has no blocks: " + network.lastWords(member));
        }
      }
      try {
        Thread.sleep(LOOK_AGAIN_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted", e);
      }
    }
    return (clock.millis() - begun) / 1e3;
  }

  /** Seconds of processor time since the start of these processes. */
  private static double processor(LiveNetwork network, List<LiveMember> members)
      throws IOException {
    return ProcessorTime.of(members.stream().map(network::pid).toList()).measured() / 1e9;
  }

  private static long bytes(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return 0;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }
}
