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
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.GenesisPair;

/**
 * A network of real node processes on this machine: homes and genesis are made by the operator's
 * commands, processes are started, killed and ended by their ids.
 */
public final class LiveNetwork implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final int MOST_NAMED_ACCOUNTS = 5_000;
  private static final long CREDITS = 1_000_000_000_000L;

  private final Path directory;
  private final List<LiveMember> members;
  private final GenesisPairId pair;
  private final Launch launch;
  private final Map<String, Process> running = new LinkedHashMap<>();
  private final Map<ChainId, Pacemaker> pacemakers = new LinkedHashMap<>();
  private boolean closed;

  private LiveNetwork(Path directory, List<LiveMember> members, GenesisPairId pair) {
    this.directory = directory;
    this.members = members;
    this.pair = pair;
    this.launch = Launch.ofBuiltJar();
  }

  /** Creates homes and genesis in a new directory, without starting a node. */
  public static LiveNetwork found(Path directory, int validators, long blockIntervalMillis)
      throws IOException {
    return found(directory, validators, blockIntervalMillis, List.of());
  }

  /** Like the other, with accounts beside those of the validators. */
  public static LiveNetwork found(
      Path directory, int validators, long blockIntervalMillis, List<PublicKey> accounts)
      throws IOException {
    return found(
        directory,
        validators,
        accounts,
        List.of(
            "--block-interval-ms",
            String.valueOf(blockIntervalMillis),
            "--delta-min-alpha-blocks",
            String.valueOf(ChainTiming.DELTA_GATE)));
  }

  /** {@code numbers}: options of {@code adn genesis create} for the chains' parameters. */
  public static LiveNetwork found(
      Path directory, int validators, List<PublicKey> accounts, List<String> numbers)
      throws IOException {
    return found(directory, NetworkId.DEVNET, validators, accounts, numbers);
  }

  /** Creates a devnet whose chains a {@link Pacemaker} can drive. */
  public static LiveNetwork found(Path directory, int validators, ChainTiming timing)
      throws IOException {
    return found(directory, validators, List.of(), timing.options(NetworkId.DEVNET));
  }

  /** Like the other, of any network. */
  public static LiveNetwork found(
      Path directory,
      NetworkId network,
      int validators,
      List<PublicKey> accounts,
      List<String> numbers)
      throws IOException {
    Files.createDirectories(directory);
    List<Integer> ports =
        Ports.free(2 * validators, (int) (ProcessHandle.current().pid() * 2 * validators));
    List<LiveMember> members = new ArrayList<>();
    for (int i = 0; i < validators; i++) {
      List<Integer> peers = new ArrayList<>(ports.subList(0, validators));
      int p2p = peers.remove(i);
      members.add(
          home(
              directory.resolve("v" + (i + 1)),
              network,
              List.of(p2p, ports.get(validators + i)),
              peers,
              List.of()));
    }
    Path genesis = directory.resolve("genesis");
    List<String> create = new ArrayList<>(numbers);
    for (LiveMember member : members) {
      create.addAll(List.of("--governor", member.address()));
      create.addAll(List.of("--account", member.address() + "=" + CREDITS));
    }
    if (accounts.size() > MOST_NAMED_ACCOUNTS) {
      create.addAll(List.of("--accounts", write(accounts, directory).toString()));
    } else {
      accounts.forEach(account -> create.addAll(List.of("--account", line(account))));
    }
    GenesisPairId pair =
        HomeSetup.QUIET.genesis(genesis, new Generation(network, 0), Optional.empty(), create).id();
    for (LiveMember member : members) {
      HomeSetup.pin(genesis, member.home());
      HomeSetup.QUIET.importGenesis(genesis, member.home());
    }
    return new LiveNetwork(directory, List.copyOf(members), pair);
  }

  /** A file for accounts that are too many for a command line. */
  private static Path write(List<PublicKey> accounts, Path directory) throws IOException {
    Iterable<String> lines = accounts.stream().map(LiveNetwork::line)::iterator;
    return Files.write(directory.resolve("accounts"), lines);
  }

  private static String line(PublicKey account) {
    return new Address(NetworkId.DEVNET, account) + "=" + CREDITS;
  }

  private static LiveMember home(
      Path home, NetworkId network, List<Integer> ports, List<Integer> peers, List<String> more) {
    int p2p = ports.getFirst();
    int rest = ports.getLast();
    String address =
        HomeSetup.QUIET.init(home, network, HomeSetup.loopback(p2p), rest, peers, more);
    return LiveMember.of(String.valueOf(home.getFileName()), home, p2p, rest, address);
  }

  /**
   * The home of a node that knows the pinned governors and the members' addresses, nothing else.
   */
  public LiveMember newcomer(String name) throws IOException {
    return newcomer(name, List.of());
  }

  /** Like the other, with more options of {@code adn init}. */
  public LiveMember newcomer(String name, List<String> more) throws IOException {
    List<Integer> ports = Ports.free(2, members.getLast().restPort());
    LiveMember newcomer =
        home(
            directory.resolve(name),
            pair.network(),
            ports,
            members.stream().map(LiveMember::p2pPort).toList(),
            more);
    HomeSetup.pin(directory.resolve("genesis"), newcomer.home());
    return newcomer;
  }

  /** Returns the member that proposes the block of this height in round 0. */
  public LiveMember proposer(long height) {
    return members.stream()
        .sorted(Comparator.comparing(LiveMember::key))
        .toList()
        .get((int) (height % members.size()));
  }

  /** Returns the pacemaker of a chain that the members run. It stops with the network. */
  public synchronized Pacemaker pacemaker(ChainId chain) {
    return pacemakers.computeIfAbsent(
        chain,
        key ->
            Pacemaker.start(key, members.stream().map(LiveMember::node).toList(), Pacemaker.FAST));
  }

  public List<LiveMember> members() {
    return members;
  }

  /** Returns the committee of the genesis, in which every member is a governor. */
  public Committee committee() {
    return Committee.of(members.stream().map(m -> new Member(m.key(), Role.GOVERNOR)).toList());
  }

  public GenesisPairId pair() {
    return pair;
  }

  /** The genesis that all members have. */
  public GenesisPair genesis() throws IOException {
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

  /** Like {@link #start}, with more variables in its environment. */
  public synchronized void start(LiveMember member, Map<String, String> more) {
    start(member, launch.node(member.home(), member.equals(members.getFirst())), more);
  }

  /** Starts one node by another main class, of the tools. */
  public synchronized void start(LiveMember member, Class<?> main, List<String> options) {
    start(member, launch.node(member.home(), main, options), Map.of());
  }

  /** Starts one node with classes of its own in front of the others. */
  public synchronized void start(LiveMember member, Path classes) {
    start(member, launch.withFirst(classes).node(member.home(), false), Map.of());
  }

  /** Starts a node that leaves a class-data archive when it ends in order, unless one fits. */
  public void startArchivist(LiveMember member) {
    start(member, launch.node(member.home(), true), Map.of());
  }

  /**
   * Starts the first node alone and ends it in order, which leaves the class-data archive that
   * halves the start of all others.
   */
  public void archiveClasses() {
    LiveMember first = members.getFirst();
    startArchivist(first);
    if (!Waiting.until(PATIENCE, () -> first.status().isPresent())) {
      throw new IllegalStateException(
          "found no answer of " + first.name() + " in " + PATIENCE.toSeconds() + " s");
    }
    stop(List.of(first));
  }

  private synchronized void start(
      LiveMember member, List<String> command, Map<String, String> more) {
    if (closed || isAlive(member)) {
      throw new IllegalStateException(member.name() + " cannot be started now");
    }
    Map<String, String> environment = new TreeMap<>(OperatorCommands.environment(System.getenv()));
    environment.putAll(more);
    running.put(member.name(), Launch.start(command, environment, log(member)));
  }

  public Path log(LiveMember member) {
    return directory.resolve(member.name() + ".log");
  }

  /** The end of what a node has said, for a run whose files are deleted. */
  public String lastWords(LiveMember member) throws IOException {
    return String.join(
        "; ", Files.readAllLines(log(member)).reversed().stream().limit(3).toList().reversed());
  }

  public synchronized boolean isAlive(LiveMember member) {
    return process(member).filter(Process::isAlive).isPresent();
  }

  /** The exit code of a started process that has ended. */
  public synchronized Optional<Integer> exitCode(LiveMember member) {
    return process(member).filter(p -> !p.isAlive()).map(Process::exitValue);
  }

  public synchronized long pid(LiveMember member) {
    return process(member).map(Process::pid).orElse(-1L);
  }

  private Optional<Process> process(LiveMember member) {
    return Optional.ofNullable(running.get(member.name()));
  }

  /** Sends SIGKILL; returns when the process is gone. */
  public synchronized void kill(LiveMember member) {
    process(member).ifPresent(p -> p.destroyForcibly());
    process(member).ifPresent(LiveNetwork::await);
  }

  /** Sends SIGTERM to all of them and waits; kills those that remain. */
  public synchronized void stop(List<LiveMember> some) {
    some.forEach(m -> process(m).ifPresent(Process::destroy));
    some.forEach(m -> process(m).ifPresent(LiveNetwork::await));
  }

  private static void await(Process process) {
    try {
      if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    pacemakers.values().forEach(Pacemaker::close);
    stop(members);
    running.values().forEach(Process::destroyForcibly);
  }
}
