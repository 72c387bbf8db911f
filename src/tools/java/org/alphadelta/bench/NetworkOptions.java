package org.alphadelta.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.SlowLinks;
import org.alphadelta.harness.Terminal;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code adn bench agreement} that shape the network and say where its load goes.
 */
final class NetworkOptions {
  /** The genesis options of a network with default timing. Only Delta starts sooner. */
  static final List<String> DEFAULT_TIMING = List.of("--delta-min-alpha-blocks", "1");

  /** With these periods and the shortest notice, a phase can vote for another block interval. */
  private static final List<String> QUICK_VOTES =
      Terminal.words(
          "--voting-period 2000blocks --freeze 2blocks --horizon 1000000blocks --resubmission-pause 0");

  private static final int MAX_DELAY_MILLIS = 1_000;
  private static final int MAX_KBIT = 1_000_000;

  /** A history is made by accounts that do not send later. There are at least so many. */
  private static final int HISTORY_ACCOUNTS = 1_000;

  private static final int MAX_HISTORY = 100_000_000;

  enum Timing implements Labeled {
    FAST,
    DEFAULT
  }

  enum Entry implements Labeled {
    VALIDATORS,
    OBSERVER
  }

  @Option(
      names = "--timing",
      description =
          "fast makes a block as soon as a transfer waits; default has the block intervals of "
              + "'adn genesis create' (default: fast).")
  private Timing timing = Timing.FAST;

  @Option(
      names = "--chain",
      description = "The chain that gets the transfers: alpha or delta (default: alpha).")
  private ChainKind chain = ChainKind.ALPHA;

  @Option(
      names = "--entry",
      description =
          "Where clients submit: at all running validators, or at one observer (default: "
              + "validators).")
  private Entry entry = Entry.VALIDATORS;

  @Option(
      names = "--stopped",
      description =
          "Number of validators that are killed before the load (default: ${DEFAULT-VALUE}).")
  private int stopped;

  @Option(
      names = "--delay-ms",
      description =
          "One-way delay in milliseconds on every link between two nodes. Clients and "
              + "the baseline have no delay (default: ${DEFAULT-VALUE}).")
  private int delayMillis;

  @Option(
      names = "--uplink-kbit",
      description =
          "Kilobits a second that each node can send to all other nodes together (default: "
              + "no limit).")
  private int uplinkKbit;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description =
          "Keep the new network in this folder, before its load. Later runs start from a copy, which saves time with many accounts.")
  private @Nullable Path keep;

  @Option(
      names = "--history",
      description =
          "Number of transfers that Alpha's stores hold before the load. Needs --keep (default: ${DEFAULT-VALUE}).")
  private int historyTransfers;

  @Option(
      names = "--before-collection",
      description =
          "Keep only 100 states, and add history until the collector of old states is nearly due. Needs --keep and many accounts.")
  private boolean beforeCollection;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "A line to add to each validator's adn.conf. May be repeated.")
  private List<String> settings = new ArrayList<>();

  /** Throws a usage error for the first invalid option, if there is one. */
  void checkOptions(int validators) {
    Benchmark.requireWithin("--delay-ms", delayMillis, 0, MAX_DELAY_MILLIS);
    Benchmark.requireWithin("--uplink-kbit", uplinkKbit, 0, MAX_KBIT);
    Benchmark.requireWithin(
        "--stopped", stopped, 0, validators - (int) Quorum.agreementNeeded(validators));
    Benchmark.requireWithin("--history", historyTransfers, 0, MAX_HISTORY);
    if (keep == null && !history().isEmpty()) {
      throw OperatorError.usage("A history takes long to write. Name a folder for it with --keep.");
    }
    if (keep != null && delayMillis + uplinkKbit > 0) {
      throw OperatorError.usage("--keep does not work with slow links. Leave it out.");
    }
  }

  private StoreHistory history() {
    return new StoreHistory(historyTransfers, beforeCollection);
  }

  /** Creates a network in a new folder, as a copy of the kept one if there is {@code --keep}. */
  LiveNetwork createOrCopyNetwork(
      Path folder, int validators, List<KeyPair> senders, int accounts, List<String> java)
      throws IOException {
    if (keep == null) {
      return createNetwork(folder, validators, Senders.padded(senders, accounts));
    }
    StoreHistory.copyFolder(prepareKeptNetwork(validators, senders, accounts, java), folder);
    return LiveNetwork.open(folder);
  }

  /** Creates the kept network unless it exists, and returns its folder. */
  Path prepareKeptNetwork(int validators, List<KeyPair> senders, int accounts, List<String> java)
      throws IOException {
    if (keep == null) {
      throw OperatorError.usage("--prepare needs --keep.");
    }
    String name = validators + "-" + accounts + "-" + timing.label() + "-" + historyTransfers;
    Path kept = keep.toAbsolutePath().resolve(beforeCollection ? name + "-due" : name);
    if (!Files.exists(kept)) {
      Path draft = Path.of(kept + ".new");
      new FileTree(new FileDisk(), draft).delete();
      int least = history().isEmpty() ? 0 : senders.size() + HISTORY_ACCOUNTS;
      List<PublicKey> all = Senders.padded(senders, Math.max(accounts, least));
      try (LiveNetwork network = createNetwork(draft, validators, all)) {
        LoadedNetwork.start(network, network.members(), java); // The first start writes the state.
        network.stop(network.members());
        if (!history().isEmpty()) {
          history().prefillValidatorStores(network, all.subList(senders.size(), all.size()));
        }
      }
      Files.move(draft, kept);
    }
    return kept;
  }

  private LiveNetwork createNetwork(Path folder, int validators, List<PublicKey> accounts)
      throws IOException {
    return LiveNetwork.found(
        folder,
        NetworkId.DEVNET,
        validators,
        accounts,
        timing == Timing.FAST
            ? Terminal.words(
                "%s %s --notice %s",
                LiveNetwork.withoutPause(LoadedNetwork.BLOCK_INTERVAL_MILLIS),
                QUICK_VOTES,
                (validators + 2) + "blocks")
            : DEFAULT_TIMING,
        new SlowLinks(Duration.ofMillis(delayMillis), uplinkKbit),
        HomeSetup.QUIET);
  }

  /** Starts the nodes, waits until both chains have blocks, and kills the stopped validators. */
  LoadedNetwork start(LiveNetwork network, List<KeyPair> senders, int accounts, List<String> java)
      throws IOException {
    List<LiveMember> all = network.members();
    List<String> lines = new ArrayList<>(settings);
    if (beforeCollection) {
      lines.addFirst("adn.state.keep-heights=" + StoreHistory.FEW_STATES.states());
    }
    for (LiveMember member : all) {
      Files.write(new HomeLayout(member.home()).config(), lines, StandardOpenOption.APPEND);
    }
    List<LiveMember> running = all.subList(0, all.size() - stopped);
    List<LiveMember> entries = entry == Entry.OBSERVER ? List.of(createObserver(network)) : running;
    LoadedNetwork.start(
        network, Stream.concat(all.stream(), entries.stream()).distinct().toList(), java);
    all.stream().skip(running.size()).forEach(network::kill);
    return new LoadedNetwork(
        network,
        running,
        entries,
        new Senders(
            network.pair().chain(chain),
            senders,
            Senders.padded(senders, accounts),
            entries.size()));
  }

  private static LiveMember createObserver(LiveNetwork network) throws IOException {
    LiveMember observer = network.newcomer("observer", List.of("--observer"));
    HomeSetup.QUIET.importGenesis(network.directory().resolve("genesis"), observer.home());
    return observer;
  }
}
