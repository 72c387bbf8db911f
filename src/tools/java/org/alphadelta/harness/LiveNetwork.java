package org.alphadelta.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.simulator.SimulatedProcess;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * A network of real node processes on this machine. This class creates the nodes' home directories
 * and genesis with {@code adn} commands, and starts, stops and kills the processes. No node
 * outlives this process, unless it is {@linkplain #leaveRunning left running}.
 */
public final class LiveNetwork implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final int MAX_NAMED_ACCOUNTS = 5_000;

  /** The genesis balance of each validator and each funded account. */
  public static final long CREDITS = 1_000_000_000_000L;

  private final Path directory;
  private final List<LiveMember> members;
  private final GenesisPairId pair;
  private final Launch launch;
  private final Processes processes;
  private final Thread atExit = new Thread(this::stopAll, "stop-nodes");
  private final Map<ChainId, BlockTrigger> triggers = new LinkedHashMap<>();
  private final SlowLinks links;

  private LiveNetwork(
      Path directory,
      List<LiveMember> members,
      GenesisPairId pair,
      SlowLinks links,
      Processes processes) {
    this.processes = processes;
    this.links = links;
    this.directory = directory;
    this.members = members;
    this.pair = pair;
    this.launch = Launch.ofBuiltJar();
  }

  /**
   * Creates a devnet's genesis and its validators' home directories in a new directory. Does not
   * start any node.
   */
  public static LiveNetwork found(Path directory, int validators, long blockIntervalMillis)
      throws IOException {
    return found(directory, validators, blockIntervalMillis, List.of());
  }

  /**
   * Creates a devnet whose genesis funds the given accounts as well as the validators. It has no
   * minimum block interval, so a transaction makes a block at once. Does not start any node.
   */
  public static LiveNetwork found(
      Path directory, int validators, long blockIntervalMillis, List<PublicKey> accounts)
      throws IOException {
    return found(directory, validators, accounts, withoutPause(blockIntervalMillis));
  }

  /**
   * Returns the options of {@code adn genesis create} for chains with no minimum block interval.
   */
  public static List<String> withoutPause(long blockIntervalMillis) {
    return Terminal.words(
        "--block-interval-ms %s --min-block-interval-ms 0 --delta-min-alpha-blocks %s",
        blockIntervalMillis, ChainTiming.DELTA_GATE);
  }

  /**
   * Creates a devnet. {@code numbers} are the chain parameters, as options of {@code adn genesis
   * create}.
   */
  public static LiveNetwork found(
      Path directory, int validators, List<PublicKey> accounts, List<String> numbers)
      throws IOException {
    return found(directory, NetworkId.DEVNET, validators, accounts, numbers);
  }

  /**
   * Creates a devnet with this timing. Its genesis funds the account with which a {@link
   * BlockTrigger} triggers blocks.
   */
  public static LiveNetwork found(Path directory, int validators, ChainTiming timing)
      throws IOException {
    return found(directory, validators, List.of(), timing.options(NetworkId.DEVNET));
  }

  /**
   * Creates the genesis and the validators' home directories for the given kind of network. Does
   * not start any node.
   */
  public static LiveNetwork found(
      Path directory,
      NetworkId network,
      int validators,
      List<PublicKey> accounts,
      List<String> numbers)
      throws IOException {
    return found(
        directory, network, validators, accounts, numbers, SlowLinks.none(), HomeSetup.QUIET);
  }

  /**
   * Creates any network. {@code build} runs the commands that only a build for that network
   * accepts. Only nodes use the {@code links}: a {@link LiveMember#p2pPort} itself is not slow.
   */
  public static LiveNetwork found(
      Path directory,
      NetworkId network,
      int validators,
      List<PublicKey> accounts,
      List<String> numbers,
      SlowLinks links,
      HomeSetup build)
      throws IOException {
    List<LiveMember> members =
        createHomes(directory, network, reservePorts(validators), links, links.initOptions());
    Path genesis = directory.resolve("genesis");
    List<String> create = new ArrayList<>(numbers);
    for (LiveMember member : members) {
      create.addAll(List.of("--governor", member.name() + "=" + member.address()));
      create.addAll(List.of("--account", member.address() + "=" + CREDITS));
    }
    if (accounts.size() > MAX_NAMED_ACCOUNTS) {
      create.addAll(
          List.of("--accounts", writeAccountsFile(network, accounts, directory).toString()));
    } else {
      accounts.forEach(
          account -> create.addAll(List.of("--account", formatAccount(network, account))));
    }
    GenesisPairId pair =
        HomeSetup.QUIET.createGenesis(
            genesis, new Generation(network, 0), Optional.empty(), create);
    installGenesis(genesis, members, build);
    return new LiveNetwork(directory, members, pair, links, new Processes()).registerShutdownHook();
  }

  /**
   * Returns free ports for {@link #createHomes}: a peer port for each validator, then a public port
   * for each.
   */
  public static List<Integer> reservePorts(int validators) {
    return Ports.free(2 * validators, (int) (ProcessHandle.current().pid() * 2 * validators));
  }

  /**
   * Creates the homes v1, v2 and so on, without a genesis. {@code more} are options of {@code adn
   * init}.
   */
  public static List<LiveMember> createHomes(
      Path directory, NetworkId network, List<Integer> ports, SlowLinks links, List<String> more)
      throws IOException {
    Files.createDirectories(directory);
    int validators = ports.size() / 2;
    List<Integer> direct = ports.subList(0, validators);
    List<LiveMember> members = new ArrayList<>();
    for (int i = 0; i < validators; i++) {
      members.add(
          createHome(
              directory.resolve("v" + (i + 1)),
              network,
              List.of(direct.get(i), ports.get(validators + i)),
              links.openLinksFrom(direct.get(i), direct),
              more));
    }
    return List.copyOf(members);
  }

  /** Gives each home the pin file and the genesis from a directory. */
  public static void installGenesis(Path genesis, List<LiveMember> members, HomeSetup build) {
    for (LiveMember member : members) {
      HomeSetup.copyPins(genesis, member.home());
      build.importGenesis(genesis, member.home());
    }
  }

  /**
   * Returns the network of all homes in a directory, whose first genesis is in {@code genesis/}.
   * The nodes that it starts are recorded in {@code processes.json}. Fails with exit code 2 if v1
   * is gone.
   */
  public static LiveNetwork open(Path directory) throws IOException {
    HomeFiles.requireHome(directory.resolve("v1"));
    GenesisPairId pair = genesis(directory).id();
    List<LiveMember> members;
    try (Stream<Path> entries = Files.list(directory.toAbsolutePath())) {
      members =
          entries
              .filter(entry -> new HomeLayout(entry).exists())
              .map(LiveMember::in)
              .sorted(
                  Comparator.comparing((LiveMember one) -> !one.name().equals("v1"))
                      .thenComparingInt(one -> one.name().length())
                      .thenComparing(LiveMember::name))
              .toList();
    }
    Path file = directory.resolve("processes.json");
    Processes processes =
        new Processes(
            file,
            OperatorCommands.withoutNodeVariables(System.getenv()),
            StartedProcess.read(file));
    return new LiveNetwork(directory, members, pair, SlowLinks.none(), processes)
        .registerShutdownHook();
  }

  private LiveNetwork registerShutdownHook() {
    Runtime.getRuntime().addShutdownHook(atExit);
    return this;
  }

  /** Lets the nodes outlive {@link #close} and this process. */
  public synchronized void leaveRunning() {
    processes.leaveRunning();
  }

  /** Writes the accounts to a file, because they are too many for a command line. */
  private static Path writeAccountsFile(NetworkId network, List<PublicKey> accounts, Path directory)
      throws IOException {
    Iterable<String> lines = accounts.stream().map(key -> formatAccount(network, key))::iterator;
    return Files.write(directory.resolve("accounts"), lines);
  }

  private static String formatAccount(NetworkId network, PublicKey account) {
    return new Address(network, account) + "=" + CREDITS;
  }

  private static LiveMember createHome(
      Path home, NetworkId network, List<Integer> ports, List<Integer> peers, List<String> more) {
    int p2p = ports.getFirst();
    int rest = ports.getLast();
    String address =
        HomeSetup.QUIET.createHome(home, network, HomeSetup.loopback(p2p), rest, peers, more);
    return LiveMember.of(String.valueOf(home.getFileName()), home, p2p, rest, address);
  }

  /**
   * Creates the home directory of a new node that has no genesis yet. The node knows only the
   * validators' addresses and which keys to trust, and downloads the genesis when it starts.
   */
  public LiveMember createNewcomer(String name) throws IOException {
    return newcomer(name, List.of());
  }

  /**
   * Creates the home directory of a new node that has no genesis yet. {@code more} holds additional
   * options for {@code adn init}.
   */
  public LiveMember newcomer(String name, List<String> more) throws IOException {
    List<Integer> ports = Ports.free(2, members.getLast().restPort());
    LiveMember newcomer =
        createHome(
            directory.resolve(name),
            pair.network(),
            ports,
            links.openLinksFrom(
                ports.getFirst(), members.stream().map(LiveMember::p2pPort).toList()),
            Stream.concat(more.stream(), links.initOptions().stream()).toList());
    HomeSetup.copyPins(directory.resolve("genesis"), newcomer.home());
    return newcomer;
  }

  /**
   * Creates the home directory of an observer that has the genesis and listens on a validator's
   * ports. The other validators therefore dial it. That validator must not be started.
   */
  public LiveMember createObserverOnPortsOf(LiveMember validator) {
    LiveMember observer =
        createHome(
            directory.resolve(validator.name() + "-observer"),
            pair.network(),
            List.of(validator.p2pPort(), validator.restPort()),
            List.of(),
            List.of("--observer"));
    HomeSetup.copyPins(directory.resolve("genesis"), observer.home());
    HomeSetup.QUIET.importGenesis(directory.resolve("genesis"), observer.home());
    return observer;
  }

  /** Returns the validator that proposes the block of this height in round 0. */
  public LiveMember proposer(long height) {
    return members.stream()
        .sorted(Comparator.comparing(LiveMember::key))
        .toList()
        .get((int) (height % members.size()));
  }

  /**
   * Returns the {@link BlockTrigger} that makes this chain produce blocks on demand. The trigger
   * stops when the network is closed.
   */
  public synchronized BlockTrigger trigger(ChainId chain) {
    return triggers.computeIfAbsent(
        chain,
        key ->
            BlockTrigger.start(
                key, members.stream().map(LiveMember::node).toList(), BlockTrigger.FAST));
  }

  public List<LiveMember> members() {
    return members;
  }

  /**
   * Returns the committee of the genesis. Every member is a governor, which means that its vote
   * counts towards approving an upgrade.
   */
  public Committee committee() {
    return Committee.of(
        members.stream()
            .map(m -> new Member(m.key(), Role.GOVERNOR).withName(DisplayName.parse(m.name())))
            .toList());
  }

  public GenesisPairId pair() {
    return pair;
  }

  /** Reads the Alpha and Delta genesis blocks of this network. */
  public GenesisPair genesis() throws IOException {
    return genesis(directory);
  }

  private static GenesisPair genesis(Path directory) throws IOException {
    Path file = directory.resolve("genesis").resolve("genesis.pair");
    return GenesisPair.CODEC.decode(Bytes.of(Files.readAllBytes(file))).orThrow();
  }

  public Path directory() {
    return directory;
  }

  /** Starts one node; its output is appended to its log. */
  public synchronized void start(LiveMember member) {
    start(member, Map.of());
  }

  /** Starts a node that goes on through a handover, unless the operator has chosen the build. */
  public synchronized void startLikeLauncher(LiveMember member) {
    String chosen = "-D" + Launcher.CHOSEN + "=" + Launcher.ofProcessIfItChose().isPresent();
    Launch following = launch.withOptions(List.of(chosen));
    start(member, following.node(member.home(), member.equals(members.getFirst())), Map.of());
  }

  /** Starts a node with additional environment variables. */
  public synchronized void start(LiveMember member, Map<String, String> more) {
    start(member, launch.node(member.home(), member.equals(members.getFirst())), more);
  }

  /**
   * Starts a node with {@code main} in place of its normal main class, and with {@code options} as
   * additional JVM options.
   */
  public synchronized void start(LiveMember member, Class<?> main, List<String> options) {
    start(member, main, options, Map.of());
  }

  /** Starts such a node with additional environment variables. */
  public synchronized void start(
      LiveMember member, Class<?> main, List<String> options, Map<String, String> more) {
    start(member, launch.nodeCommand(member.home(), main, options), more);
  }

  /** Starts a node with the heap and the collector that the launcher gives it by default. */
  public void startWithDefaultHeap(LiveMember member) {
    start(member, Main.class, JvmOptionsFile.options("node"));
  }

  /** Starts a node with these classes first on its class path. */
  public synchronized void start(LiveMember member, Path classes) {
    start(member, launch.withClassPathPrefix(classes).node(member.home(), false), Map.of());
  }

  /**
   * Starts a node that creates the JVM's class-data archive when it exits gracefully, unless a
   * valid archive exists. The archive speeds up later node starts.
   */
  public void startWritingClassDataArchive(LiveMember member) {
    start(member, launch.node(member.home(), true), Map.of());
  }

  /**
   * Starts and stops the first node to create the class-data archive, which halves later start
   * times.
   */
  public void createClassDataArchive() {
    LiveMember first = members.getFirst();
    startWritingClassDataArchive(first);
    if (!Waiting.until(PATIENCE, () -> first.status().isPresent())) {
      throw new IllegalStateException(
          "no response from " + first.name() + " within " + PATIENCE.toSeconds() + " s");
    }
    stop(List.of(first));
  }

  private synchronized void start(
      LiveMember member, List<String> command, Map<String, String> more) {
    processes.setVariables(member.name(), more);
    start(member.name(), command);
  }

  /**
   * Sets environment variables for the starts under a name that {@link #start(String, List)} makes.
   */
  public void setVariables(String name, Map<String, String> variables) {
    processes.setVariables(name, variables);
  }

  /** Starts any process, such as a signer. It ends with the network. */
  public synchronized void start(String name, List<String> command) {
    processes.start(name, command, directory.resolve(name + ".log"));
  }

  public Path log(LiveMember member) {
    return directory.resolve(member.name() + ".log");
  }

  /**
   * Returns the last three lines of a node's log. Error messages quote these lines when the log
   * file is about to be deleted.
   */
  public String logTail(LiveMember member) throws IOException {
    return String.join(
        "; ", Files.readAllLines(log(member)).reversed().stream().limit(3).toList().reversed());
  }

  /**
   * Returns a sentence with the exit code of a node that has exited, and the reason from its log.
   */
  public String describeExit(LiveMember member) {
    return "%s exited with code %s: %s"
        .formatted(
            member.name(), exitCode(member).orElseThrow(), Processes.readExitReason(log(member)));
  }

  public synchronized boolean isAlive(LiveMember member) {
    return process(member).filter(Process::isAlive).isPresent();
  }

  /** Returns the exit code, or empty if the process is running or was never started. */
  public synchronized Optional<Integer> exitCode(LiveMember member) {
    return process(member).filter(p -> !p.isAlive()).map(Process::exitValue);
  }

  public synchronized long pid(LiveMember member) {
    return process(member).map(Process::pid).orElse(-1L);
  }

  /** Returns the newest process of a node, which must run in the simulator. */
  public SimulatedProcess simulated(LiveMember member) {
    return (SimulatedProcess) process(member).orElseThrow();
  }

  private Optional<Process> process(LiveMember member) {
    return processes.newest(member.name());
  }

  /** Sends SIGKILL; returns when the process is gone. */
  public synchronized void kill(LiveMember member) {
    processes.kill(member.name());
  }

  /** Sends SIGTERM to these nodes and waits. Kills those that do not exit in time. */
  public synchronized void stop(List<LiveMember> some) {
    processes.stop(some.stream().map(LiveMember::name).toList());
  }

  @Override
  public void close() {
    stopAll();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      // The hook finds nothing left to do.
    }
  }

  private synchronized void stopAll() {
    triggers.values().forEach(BlockTrigger::close);
    stop(members);
    processes.names().forEach(processes::kill);
    processes.close();
    links.close();
  }
}
