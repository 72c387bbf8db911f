package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * The home directories and the genesis of a real run, created with the commands that operators use.
 * With relays, each node knows its peers only by the addresses of their relays, and advertises its
 * own relay.
 */
public final class Homes {

  /** A header goes only with its state, so a node that keeps few states also prunes headers. */
  private static final List<String> PRUNING =
      Stream.concat(
              Stream.of("adn.ledger.keep-blocks=" + Deployment.KEPT_BLOCKS),
              Deployment.FEW_STATES.stream())
          .toList();

  static final int SNAPSHOT_HEIGHTS = 25;
  private static final List<String> SNAPSHOTS =
      List.of("adn.state.snapshot-heights=" + SNAPSHOT_HEIGHTS);

  /** A genesis that the operators have created after the first. */
  private record Draft(GenesisPair genesis, Path folder) {}

  private final Scenario scenario;
  private final Path directory;
  private final Relays relays;
  private final Terminal terminal;
  private final List<String> names;
  private final List<Integer> ports;
  private final Map<String, NodeHome> nodes = new ConcurrentHashMap<>();
  private final Map<PairName, GenesisPair> pairs = new ConcurrentSkipListMap<>();
  private final Set<String> rebuilt = ConcurrentHashMap.newKeySet();
  private final Set<String> dialingSentries = ConcurrentHashMap.newKeySet();
  private final Map<Hash, Draft> drafts = new ConcurrentHashMap<>();
  private final ScenarioGenesisFiles genesis;
  private final List<KeyPair> clients;
  private volatile Roster roster;

  /** Creates all homes in a directory, except those that a {@link Cluster} adds. */
  public Homes(Scenario scenario, Path directory, Relays relays, Terminal terminal) {
    this.scenario = scenario;
    this.directory = directory;
    this.relays = relays;
    this.terminal = terminal;
    this.names = names(scenario);
    this.ports = Ports.free(2 * names.size(), (int) (ProcessHandle.current().pid() * 16));
    List<String> own = names.stream().filter(name -> scenario.nodeOf(name).equals(name)).toList();
    own.parallelStream().forEach(this::createHome);
    names.stream()
        .filter(name -> !own.contains(name))
        .forEach(name -> registerNode(name, node(scenario.nodeOf(name)).node().key()));
    this.roster = new Roster(nodes().stream().map(NodeHome::node).toList());
    this.genesis = new ScenarioGenesisFiles(scenario, directory, nodes(), terminal);
    this.clients = genesis.deriveClientKeys();
    pairs.put(PairName.SOURCE, genesis.create(scenario.deployment().startsAs()));
    own.parallelStream()
        .filter(name -> findArrivalOperation(name).isEmpty() || startsWithFounders(name))
        .map(this::node)
        .forEach(this::installPinsAndGenesis);
  }

  /**
   * Returns the names of all nodes of a scenario: members, their machines, sentries, outsiders,
   * twins and joiners.
   */
  public static List<String> names(Scenario scenario) {
    return Stream.of(
            scenario.validators().stream()
                .flatMap(
                    node -> scenario.deployment().machinesOf(node, scenario.network()).stream()),
            scenario.deployment().allSentries().stream(),
            scenario.byzantine().stream(),
            scenario.rules().stream()
                .filter(rule -> rule.does().equals(Adversary.TWIN))
                .flatMap(rule -> rule.actor().stream())
                .map(actor -> actor + Adversary.TWIN_SUFFIX),
            scenario.joiners().stream().map(Scenario.Joiner::name),
            scenario.operations().stream()
                .filter(one -> one.hasRequest(Request.Join.class))
                .map(OperationCall::node))
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /** Returns the node of which this one is the twin, or else the node itself. */
  public static String withoutTwinSuffix(String name) {
    return name.endsWith(Adversary.TWIN_SUFFIX)
        ? name.substring(0, name.length() - Adversary.TWIN_SUFFIX.length())
        : name;
  }

  private Roster.Part roleInScenario(String name) {
    String node = scenario.nodeOf(withoutTwinSuffix(name));
    if (scenario.network().members().contains(node)) {
      return scenario.network().governors().contains(node)
          ? Roster.Part.GOVERNOR
          : Roster.Part.VALIDATOR;
    }
    if (scenario.validators().contains(node)) {
      return Roster.Part.NEWCOMER;
    }
    return scenario.byzantine().contains(node) ? Roster.Part.OUTSIDER : Roster.Part.JOINER;
  }

  /** Returns the operation of the scenario that first starts a node. */
  private Optional<OperationCall> findArrivalOperation(String name) {
    return scenario.operations().stream()
        .filter(one -> one.newlyStartedNodes().contains(name))
        .findFirst();
  }

  /** Returns whether a node starts with the run. */
  public boolean startsWithRun(String name) {
    return hasGenesis(name)
        && scenario.nodeOf(name).equals(name)
        && (roleInScenario(name) != Roster.Part.NEWCOMER || startsWithFounders(name));
  }

  private boolean hasGenesis(String name) {
    return roleInScenario(name) != Roster.Part.JOINER
        || scenario.deployment().allSentries().contains(name);
  }

  private boolean startsWithFounders(String name) {
    return findArrivalOperation(name).filter(add -> add.arguments().flag("early")).isPresent();
  }

  /** Prepares a new node's home for the network as it is now. */
  public void configureNewcomer(String name, NetworkId network, Stage now) {
    if (network != scenario.deployment().startsAs()) {
      terminal.configure(node(name).path(), List.of("adn.network=" + network.label()));
    }
    if (!now.signing().isEmpty()
        && now.deployment().sentries().keySet().containsAll(now.signing())) {
      dialingSentries.add(name);
      terminal.configure(node(name).path(), List.of("adn.p2p.peers=" + Json.toTree(peers(name))));
    }
  }

  /**
   * A scenario that the simulator can run too has the simulator's keys, and so the same proposers.
   */
  private void createHome(String name) {
    runAdnInit(name, scenario.deployment().startsAs(), List.of());
    HomeLayout home = new HomeLayout(directory.resolve(name));
    KeyPair derived = Roster.deriveKeys(withoutTwinSuffix(name));
    if (roleInScenario(name) != Roster.Part.JOINER
        && (!scenario.hasOperations() || scenario.byzantine().contains(withoutTwinSuffix(name)))) {
      replaceValidatorKey(home, derived);
    }
    registerNode(name, KeyFile.readPublicKey(home.validatorKey()).orElse(derived.publicKey()));
  }

  private void registerNode(String name, PublicKey key) {
    Address address = new Address(scenario.deployment().startsAs(), key);
    nodes.put(
        name,
        new NodeHome(
            new Roster.Node(
                name,
                roleInScenario(name),
                key,
                scenario.byzantine().contains(withoutTwinSuffix(name))),
            LiveMember.of(
                name, directory.resolve(name), p2pPort(name), restPort(name), address.toString())));
  }

  private int p2pPort(String name) {
    return ports.get(2 * names.indexOf(name));
  }

  private int restPort(String name) {
    return ports.get(2 * names.indexOf(name) + 1);
  }

  /** Runs {@code adn init} for a node, with {@code more} options. */
  public void runAdnInit(String name, NetworkId network, List<String> more) {
    List<String> options = new ArrayList<>(more);
    if (roleInScenario(name) == Roster.Part.JOINER) {
      options.add("--observer");
    }
    Stream.concat(advertisedSettings(name).stream(), settings(name).stream())
        .forEach(one -> options.addAll(List.of("--set", one)));
    peers(name).forEach(peer -> options.addAll(List.of("--peer", peer)));
    terminal
        .homeSetup()
        .createHome(
            directory.resolve(name),
            network,
            HomeSetup.loopback(p2pPort(name)),
            restPort(name),
            List.of(),
            options);
  }

  public List<String> peers(String name) {
    return names.stream()
        .filter(other -> dials(name, other))
        .map(other -> address(other).toString())
        .toList();
  }

  /** Lets a machine dial these addresses and its siblings. */
  public void configurePeers(NodeHome machine, List<String> addresses) {
    Stream<String> siblings =
        scenario.siblingsOf(machine.name()).stream()
            .map(one -> node(one).readNodeKey().hex() + "@" + address(one));
    terminal.configure(
        machine.path(),
        List.of(
            "adn.p2p.peers=" + Json.toTree(Stream.concat(addresses.stream(), siblings).toList())));
  }

  public Relays relays() {
    return relays;
  }

  /** Returns the address at which peers dial a node. */
  public ListenAddress address(String name) {
    return relays
        .addresses()
        .getOrDefault(name, ListenAddress.of(HomeSetup.loopback(p2pPort(name))));
  }

  /** Returns the settings with which a node advertises its relay, if it has one. */
  List<String> advertisedSettings(String name) {
    return scenario.deployment().relays()
        ? List.of(
            "adn.p2p.advertised-host=" + address(name).host(),
            "adn.p2p.advertised-port=" + address(name).port())
        : List.of();
  }

  /** Notes that a node has a new home, and tells its relay the new node key. */
  public void markRebuilt(NodeHome node) {
    rebuilt.add(node.name());
    if (scenario.deployment().relays()) {
      relays.registerBackend(node.toRelayBackend());
    }
  }

  /**
   * Everybody dials the members, or their sentries if all are private. Only a joiner also dials
   * outsiders, and nobody dials a joiner.
   */
  private boolean dials(String from, String to) {
    if (scenario.siblingsOf(from).contains(to)) {
      return false; // They list each other with their node keys.
    }
    if (Stream.of(from, to)
        .map(scenario::nodeOf)
        .anyMatch(scenario.deployment().sentries()::containsKey)) {
      return false;
    }
    if (scenario.deployment().sentries().keySet().containsAll(scenario.network().members())
        && !arrivesWithRelaunch(to)) {
      return !from.equals(to) && scenario.deployment().allSentries().contains(to);
    }
    List<String> given =
        findArrivalOperation(from).map(one -> one.arguments().list("peers")).orElse(List.of());
    if (!given.isEmpty()) {
      return given.contains(to);
    }
    if (findArrivalOperation(to)
        .filter(join -> !join.arguments().list("peers").isEmpty())
        .isPresent()) {
      return false; // It must find the others through those peers.
    }
    return switch (roleInScenario(to)) {
      case GOVERNOR, VALIDATOR, NEWCOMER -> !withoutTwinSuffix(from).equals(withoutTwinSuffix(to));
      case OUTSIDER -> roleInScenario(from) == Roster.Part.JOINER;
      case JOINER ->
          scenario.deployment().allSentries().contains(to) && dialingSentries.contains(from);
    };
  }

  /** Returns whether a node arrives in a restart or after one. */
  private boolean arrivesWithRelaunch(String name) {
    return scenario.operations().stream()
        .dropWhile(one -> !one.hasRequest(Request.Restart.class))
        .anyMatch(one -> one.newlyStartedNodes().contains(name));
  }

  private List<String> settings(String name) {
    List<String> settings = new ArrayList<>();
    if (scenario.rules().stream().anyMatch(rule -> rule.does().equals(Attacks.FORGED_SNAPSHOT))) {
      // With operations, a snapshot of every second block is gone before a joiner has chosen it.
      String often =
          scenario.hasOperations() ? SNAPSHOTS.getFirst() : "adn.state.snapshot-heights=2";
      settings.add(
          roleInScenario(name) == Roster.Part.JOINER && !isPruned(name)
              ? "adn.ledger.keep-blocks=1000000"
              : often);
    } else if (!scenario.deployment().pruned().isEmpty()) {
      settings.addAll(SNAPSHOTS);
    }
    if (isPruned(name)) {
      settings.addAll(PRUNING);
    }
    if (findArrivalOperation(name).filter(join -> join.arguments().flag("stays")).isPresent()) {
      settings.add("adn.genesis.follow=chain");
    }
    if (scenario.hasPayments()) {
      settings.add("adn.ledger.account-index=true");
    }
    settings.addAll(scenario.deployment().settings());
    return settings;
  }

  /**
   * Returns whether a node's home has always held its signing state, which a signer may hold
   * instead.
   */
  boolean ownsSigningState(String name) {
    return scenario.firstStage().signsByItself(scenario.nodeOf(name));
  }

  public boolean isPruned(String name) {
    return scenario.deployment().pruned().contains(scenario.nodeOf(name));
  }

  /**
   * Returns whether a node that keeps all blocks may still begin with a snapshot. A validator with
   * a new home does so if the peers that it trusts have pruned the first blocks. No scenario has
   * the 10,000 blocks after which it would do so by choice.
   */
  boolean mayBeginWithSnapshot(String name) {
    return roleInScenario(name) == Roster.Part.JOINER
        || (!scenario.deployment().pruned().isEmpty()
            && (roleInScenario(name) == Roster.Part.NEWCOMER
                || rebuilt.contains(name)
                || !scenario.nodeOf(name).equals(name)));
  }

  private static void replaceValidatorKey(HomeLayout home, KeyPair keys) {
    try {
      Passphrase passphrase = Passphrase.read(home.validatorKey().resolveSibling("passphrase"));
      Files.delete(home.validatorKey());
      KeyFile.write(home.validatorKey(), keys, passphrase, new SecureRandom());
      new SigningOrigin(new FileDisk(), home, new ValidatorId(keys.publicKey()))
          .declareNeverSigned();
    } catch (IOException | KeyFileException e) {
      throw new IllegalStateException("cannot write " + home.validatorKey(), e);
    }
  }

  private void installPinsAndGenesis(NodeHome node) {
    copyPins(node, pinFile(PairName.SOURCE));
    if (hasGenesis(node.name())) {
      terminal
          .withBuildFor(node.requiredBuildNetwork())
          .homeSetup()
          .importGenesis(genesis.folder(PairName.SOURCE), node.path());
    }
  }

  public void copyPins(NodeHome node, Path pins) {
    terminal.shell("cp %s %s", pins, node.layout().pins());
  }

  public Path pinFile(PairName pair) {
    return Optional.ofNullable(drafts.get(pair(pair).alpha()))
        .map(Draft::folder)
        .orElse(genesis.folder(pair))
        .resolve("pins.json");
  }

  /** Reads a new genesis, and remembers its folder. */
  public GenesisPair loadDraftGenesis(Path folder) {
    GenesisPair read = ScenarioGenesisFiles.read(folder);
    drafts.put(read.alpha().hash(), new Draft(read, folder));
    return read;
  }

  public Optional<GenesisPair> findDraftGenesis(Hash alpha) {
    return Optional.ofNullable(drafts.get(alpha)).map(Draft::genesis);
  }

  /** Learns the keys and the chains that appear during the run. */
  @SuppressWarnings("NonAtomicVolatileUpdate")
  public // Only the loop's thread writes.
  void onEvent(Event event) {
    roster = roster.afterEvent(event);
    if (event instanceof Event.GenesisCreated(PairName pair, GenesisPair created)) {
      pairs.put(pair, created);
    }
  }

  public Path directory() {
    return directory;
  }

  Terminal terminal() {
    return terminal;
  }

  public ScenarioGenesisFiles genesis() {
    return genesis;
  }

  /** Returns the keys of the accounts that send transfers. */
  public List<KeyPair> clients() {
    return clients;
  }

  public Map<PairName, GenesisPair> pairs() {
    return Collections.unmodifiableMap(pairs);
  }

  public Roster roster() {
    return roster;
  }

  public List<NodeHome> nodes() {
    return names.stream().map(this::node).toList();
  }

  public NodeHome node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  /** Returns the id of a chain. The run must have that chain. */
  public ChainId id(ChainName chain) {
    return pair(chain.pair()).chain(chain.kind());
  }

  public GenesisPairId pair(PairName pair) {
    return Optional.ofNullable(pairs.get(pair)).orElseThrow().id();
  }

  /** Returns the chain with this genesis hash, or empty if it is not a chain of the run. */
  public Optional<ChainName> findChain(Hash genesis) {
    return Stream.of(ChainName.values())
        .filter(chain -> pairs.containsKey(chain.pair()))
        .filter(chain -> pair(chain.pair()).hash(chain.kind()).equals(genesis))
        .findFirst();
  }

  /** Returns a folder for the run's temporary copies of a node's files. */
  public Path scratchDirectory(String purpose) {
    return directory.resolve(".scratch").resolve(purpose);
  }
}
