package org.alphadelta.testnet;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;
import org.alphadelta.harness.CreatedGenesis;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.Pacemaker;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Payer;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SystemCommand;

/**
 * Prepares a local test network with operator commands, without starting a node. It creates the
 * keys, the node directories, and the genesis files of the chains before and after the upgrade.
 * Only the validator that proposes the upgrade gets the parameter files of the new chains.
 */
final class Bootstrap {
  static final String STEP = "keys";
  private static final long CREDITS = 1_000_000;
  private static final int PORTS_PER_NODE = 2;

  /**
   * The {@code adn init} options that keep a non-validator node on the old chains after an upgrade.
   * By default, such a node would move to the new chains.
   */
  private static final List<String> STAYING = List.of("--set", "adn.genesis.follow=chain");

  private final RunContext run;
  private final String host;

  Bootstrap(RunContext run) {
    this(run, "127.0.0.1");
  }

  /** Creates a bootstrap whose nodes listen for peers on the loopback address {@code host}. */
  Bootstrap(RunContext run, String host) {
    this.host = host;
    this.run = run;
  }

  BootstrappedNetwork run() throws IOException {
    Scenario scenario = run.plan().scenario();
    Validators validators = scenario.validators();
    if (scenario.endsInMainnet()) {
      run.begin(STEP, "Build the mainnet binary now, so that the handover does not wait for it");
      run.command("build", OtherBuilds.of(run.launch()).mainnet("version"));
    }
    run.begin(
        STEP,
        validators.all().size()
            + " nodes get a home directory, a node key and a validator key each");
    Map<Validator, Participant> participants = homes(validators);
    Generation source = scenario.source();
    Generation target = scenario.target();
    run.begin("genesis", "Create the genesis of " + source + " with " + committee(validators, 0));
    CreatedGenesis first = genesis(0, source, participants, Optional.empty());
    for (Validator validator : validators.founders()) {
      Participant founder = of(participants, validator);
      pin(run, founder, run.directory().pins(0));
      run.runner().setup("genesis").importGenesis(run.directory().genesis(0), founder.home());
    }
    run.begin(
        "genesis", "Prepare the upgrade target " + target + " with " + committee(validators, 1));
    CreatedGenesis second = genesis(1, target, participants, Optional.of(first.id()));
    BootstrappedNetwork network = new BootstrappedNetwork(validators, participants, first, second);
    saveAddresses(run.directory(), network);
    return network;
  }

  private static String committee(Validators validators, int pair) {
    return "governors "
        + Validators.names(validators.with(pair, Role.GOVERNOR))
        + " and public validators "
        + Validators.names(validators.with(pair, Role.PUBLIC));
  }

  private Map<Validator, Participant> homes(Validators validators) {
    List<Integer> ports =
        Ports.free(
            validators.all().size() * PORTS_PER_NODE, (int) (ProcessHandle.current().pid() * 12));
    Map<Validator, Integer> p2p = new LinkedHashMap<>();
    Map<Validator, Integer> rest = new LinkedHashMap<>();
    Iterator<Integer> free = ports.iterator();
    for (Validator validator : validators.all()) {
      p2p.put(validator, free.next());
      rest.put(validator, free.next());
    }
    Validator contact = run.one(validators.voting(Ballot.YES));
    Map<Validator, Participant> participants = new LinkedHashMap<>();
    for (Validator validator : validators.all()) {
      boolean joins = validator.equals(validators.joiner());
      Generation first =
          validator.second().isPresent() && joins
              ? run.plan().scenario().target()
              : run.plan().scenario().source();
      List<Validator> known = joins ? List.of(contact) : validators.founders();
      participants.put(
          validator,
          home(
              run,
              first.network(),
              validator.label(),
              validator.vote(),
              new InetSocketAddress(host, port(p2p, validator)),
              port(rest, validator),
              known.stream().filter(v -> !v.equals(validator)).map(v -> port(p2p, v)).toList(),
              joins && validator.second().isEmpty() ? STAYING : List.of()));
    }
    return participants;
  }

  /** Creates the home directory of one node with {@code adn init}. */
  static Participant home(
      RunContext run,
      NetworkId network,
      String name,
      Optional<Ballot> vote,
      InetSocketAddress p2p,
      int rest,
      List<Integer> peers,
      List<String> more) {
    Path home = run.directory().home(name);
    List<String> options = new ArrayList<>();
    run.plan().scenario().settings().forEach(one -> options.addAll(List.of("--set", one)));
    options.addAll(more);
    String address = run.runner().setup(STEP).init(home, network, p2p, rest, peers, options);
    return Participant.of(name, network, vote, home, p2p.getPort(), rest, address);
  }

  private CreatedGenesis genesis(
      int pair,
      Generation generation,
      Map<Validator, Participant> participants,
      Optional<GenesisPairId> predecessor) {
    NetworkId network = generation.network();
    List<String> arguments = new ArrayList<>();
    participants.forEach(
        (validator, participant) ->
            validator
                .role(pair)
                .ifPresent(
                    role -> arguments.addAll(List.of(option(role), participant.address(network)))));
    boolean inherits = pair == 1 && run.plan().scenario().inherits();
    arguments.addAll(
        inherits ? List.of("--inherit-accounts") : accounts(pair, network, participants));
    boolean paced = pair == 0 && run.plan().isPaced();
    arguments.addAll(run.plan().numbers().arguments(run.plan().scenario().size(), paced));
    if (paced) {
      arguments.addAll(List.of("--account", Pacemaker.account(network)));
    }
    return run.runner()
        .setup("genesis")
        .genesis(run.directory().genesis(pair), generation, predecessor, arguments);
  }

  /** Returns the options that fund the members of a committee, and the {@link Payments}. */
  static List<String> accounts(
      int pair, NetworkId network, Map<Validator, Participant> participants) {
    List<String> options = new ArrayList<>(List.of("--account", Payer.account(network)));
    participants.forEach(
        (validator, participant) -> {
          if (validator.role(pair).isPresent()) {
            options.addAll(List.of("--account", participant.address(network) + "=" + CREDITS));
          }
        });
    return options;
  }

  static String option(Role role) {
    return switch (role) {
      case GOVERNOR -> "--governor";
      case PUBLIC -> "--public";
    };
  }

  /** Copies a pin file, which lists the governors to trust, to the node's home directory. */
  static void pin(RunContext run, Participant participant, Path pins) throws IOException {
    Path target = participant.home().resolve("config").resolve("pins.json");
    run.runner()
        .shell(
            "cp "
                + SystemCommand.quoted(pins.toString())
                + " "
                + SystemCommand.quoted(target.toString()));
    Files.copy(pins, target);
  }

  /**
   * Saves the nodes' ports and addresses in the run's directory, where {@code adn testnet join}
   * reads them later.
   */
  private void saveAddresses(RunDirectory directory, BootstrappedNetwork network)
      throws IOException {
    Map<String, NodeEntry> nodes = new LinkedHashMap<>();
    network
        .participants()
        .forEach(
            (validator, p) ->
                nodes.put(
                    p.name(),
                    new NodeEntry(
                        host,
                        p.p2pPort(),
                        p.restPort(),
                        p.address(),
                        network.validators().stayers().contains(validator))));
    Files.writeString(directory.network(), Json.tree(nodes).toPrettyString() + "\n");
  }

  /**
   * A node's entry in {@code network.json}. {@code stays} is true if the node remains on the old
   * chains after the upgrade.
   */
  record NodeEntry(String p2pHost, int p2pPort, int restPort, String address, boolean stays) {}

  private static int port(Map<Validator, Integer> ports, Validator validator) {
    return Optional.ofNullable(ports.get(validator)).orElseThrow();
  }

  private static Participant of(Map<Validator, Participant> participants, Validator validator) {
    return Optional.ofNullable(participants.get(validator)).orElseThrow();
  }
}
