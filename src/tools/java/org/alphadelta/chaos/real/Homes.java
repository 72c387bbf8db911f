package org.alphadelta.chaos.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.behavior.Adversary;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.Passphrase;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Ports;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.SigningOrigin;
import org.alphadelta.wire.ListenAddress;

/**
 * The home directories and the genesis of a real run, created with the commands that operators use.
 * Each node knows its peers only by the addresses of their relays, and advertises its own relay.
 *
 * @param clients the keys of the accounts that send transfers
 */
record Homes(
    Path directory, List<NodeHome> nodes, Map<PairName, GenesisPair> pairs, List<KeyPair> clients) {
  private static final NetworkId NETWORK = NetworkId.DEVNET;

  /** Returns the names of all nodes of a scenario: members, outsiders, twins and joiners. */
  static List<String> names(Scenario scenario) {
    return Stream.of(
            scenario.validators().stream(),
            scenario.byzantine().stream(),
            scenario.rules().stream()
                .filter(rule -> rule.does().equals(Adversary.TWIN))
                .flatMap(rule -> rule.actor().stream())
                .map(actor -> actor + Adversary.TWIN_SUFFIX),
            scenario.joiners().stream().map(Scenario.Joiner::name))
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /** Creates all homes in a directory. {@code relays} has the address of each node's relay. */
  static Homes create(Scenario scenario, Path directory, Map<String, ListenAddress> relays) {
    List<String> names = names(scenario);
    List<Integer> ports = Ports.free(2 * names.size(), (int) (ProcessHandle.current().pid() * 16));
    List<NodeHome> nodes =
        IntStream.range(0, names.size())
            .parallel()
            .mapToObj(
                i ->
                    init(
                        scenario,
                        directory.resolve(names.get(i)),
                        ports.subList(2 * i, 2 * i + 2),
                        relays))
            .toList();
    GenesisFiles genesis = new GenesisFiles(scenario, directory, nodes);
    Homes homes = new Homes(directory, nodes, genesis.create(NETWORK), genesis.clients());
    nodes.parallelStream().forEach(homes::install);
    return homes;
  }

  /** Returns the node of which this one is the twin, or else the node itself. */
  private static String original(String name) {
    return name.endsWith(Adversary.TWIN_SUFFIX)
        ? name.substring(0, name.length() - Adversary.TWIN_SUFFIX.length())
        : name;
  }

  private static Roster.Part part(Scenario scenario, String name) {
    if (scenario.network().governors().contains(original(name))) {
      return Roster.Part.GOVERNOR;
    }
    if (scenario.network().validators().contains(original(name))) {
      return Roster.Part.VALIDATOR;
    }
    if (scenario.validators().contains(original(name))) {
      return Roster.Part.NEWCOMER;
    }
    return scenario.byzantine().contains(original(name))
        ? Roster.Part.OUTSIDER
        : Roster.Part.JOINER;
  }

  private static NodeHome init(
      Scenario scenario, Path home, List<Integer> ports, Map<String, ListenAddress> relays) {
    String name = String.valueOf(home.getFileName());
    List<String> options = new ArrayList<>(role(scenario, name));
    relays.forEach(
        (other, relay) -> {
          if (other.equals(name)) {
            options.addAll(List.of("--advertised-host", relay.host()));
            options.addAll(List.of("--advertised-port", String.valueOf(relay.port())));
          } else if (dials(scenario, name, other)) {
            options.addAll(List.of("--peer", relay.toString()));
          }
        });
    int p2p = ports.getFirst();
    int rest = ports.getLast();
    HomeSetup.QUIET.init(home, NETWORK, HomeSetup.loopback(p2p), rest, List.of(), options);
    Roster.Part part = part(scenario, name);
    KeyPair keys = Roster.keysOf(original(name));
    if (part != Roster.Part.JOINER) {
      replaceValidatorKey(new HomeLayout(home), keys);
    }
    LiveMember member =
        LiveMember.of(name, home, p2p, rest, new Address(NETWORK, keys.publicKey()).toString());
    boolean byzantine = scenario.byzantine().contains(original(name));
    return new NodeHome(
        new Roster.Node(name, part, keys.publicKey(), byzantine), member, member.nodeKeys());
  }

  /** Everybody dials the members. Only a joiner also dials outsiders, and nobody dials a joiner. */
  private static boolean dials(Scenario scenario, String from, String to) {
    return switch (part(scenario, to)) {
      case GOVERNOR, VALIDATOR, NEWCOMER -> !original(from).equals(original(to));
      case OUTSIDER -> part(scenario, from) == Roster.Part.JOINER;
      case JOINER -> false;
    };
  }

  private static List<String> role(Scenario scenario, String name) {
    boolean snapshots =
        scenario.rules().stream().anyMatch(rule -> rule.does().equals(Attacks.FORGED_SNAPSHOT));
    if (part(scenario, name) != Roster.Part.JOINER) {
      return snapshots ? List.of("--set", "adn.state.snapshot-heights=2") : List.of();
    }
    return snapshots
        ? List.of("--observer", "--set", "adn.ledger.keep-blocks=1000000")
        : List.of("--observer");
  }

  private static void replaceValidatorKey(HomeLayout home, KeyPair keys) {
    try {
      Passphrase passphrase = Passphrase.read(home.validatorKey().resolveSibling("passphrase"));
      Files.delete(home.validatorKey());
      KeyFile.write(home.validatorKey(), keys, passphrase, new SecureRandom());
      new SigningOrigin(new FileDisk(), home, new ValidatorId(keys.publicKey())).declareNew();
    } catch (IOException | KeyFileException e) {
      throw new IllegalStateException("cannot write " + home.validatorKey(), e);
    }
  }

  private void install(NodeHome node) {
    Path genesis = GenesisFiles.folder(directory, PairName.SOURCE);
    HomeSetup.pin(genesis, node.member().home());
    if (node.node().part() != Roster.Part.JOINER) {
      HomeSetup.QUIET.importGenesis(genesis, node.member().home());
    }
  }

  Roster roster() {
    return new Roster(nodes.stream().map(NodeHome::node).toList());
  }

  NodeHome node(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst().orElseThrow();
  }

  /** Returns the id of a chain. The run must have that chain. */
  ChainId id(ChainName chain) {
    return pair(chain.pair()).chain(chain.kind());
  }

  GenesisPairId pair(PairName pair) {
    return Optional.ofNullable(pairs.get(pair)).orElseThrow().id();
  }

  /** Returns the chain with this genesis hash, or empty if it is not a chain of the run. */
  Optional<ChainName> chain(Hash genesis) {
    return Stream.of(ChainName.values())
        .filter(chain -> pairs.containsKey(chain.pair()))
        .filter(chain -> pair(chain.pair()).hash(chain.kind()).equals(genesis))
        .findFirst();
  }

  /** Returns a folder for the run's temporary copies of a node's files. */
  Path scratch(String purpose) {
    return directory.resolve(".scratch").resolve(purpose);
  }
}
