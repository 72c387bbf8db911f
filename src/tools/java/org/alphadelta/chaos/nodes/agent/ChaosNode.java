package org.alphadelta.chaos.nodes.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.app.Main;
import org.alphadelta.app.NodeWiring;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.attack.KeyFiles;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryJson;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Signer;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.p2p.NameCache;
import org.alphadelta.node.p2p.PeerInterceptor;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;

/**
 * Runs {@code adn start} with behaviours and disk faults inside. A {@link NodeAgent} builds its
 * command line and controls it. The last argument is the node's home.
 */
public final class ChaosNode {
  /** The system property that names the agent's socket. */
  static final String SOCKET = "adn.chaos.agent";

  /** The exit code of a process that received SIGKILL. */
  private static final int KILLED = 137;

  private final CliContext context = Main.context(Shell.ofProcess());
  private final List<Consumer<Event>> followers = new ArrayList<>();
  private final AgentLink agent;
  private final Signal.Setup setup;
  private final HostThread thread;
  private final InjectedFaults faults;

  private ChaosNode(AgentLink agent, Signal.Setup setup) {
    this.agent = agent;
    this.setup = setup;
    this.thread = new HostThread(this::fail);
    this.faults = new InjectedFaults(this::recordFired, () -> Runtime.getRuntime().halt(KILLED));
  }

  public static void main(String[] arguments)
      throws IOException, ConfigException, KeyFileException {
    NameCache.replaceJvmCache();
    AgentLink agent = new AgentLink(Path.of(System.getProperty(SOCKET, "")));
    List<Signal> briefing = agent.awaitSetupSignals();
    System.exit(new ChaosNode(agent, (Signal.Setup) briefing.getFirst()).run(briefing, arguments));
  }

  private int run(List<Signal> briefing, String[] arguments)
      throws ConfigException, KeyFileException {
    HomeLayout home = new HomeLayout(Path.of(arguments[arguments.length - 1]));
    PeerInterceptor peers =
        setup.scenario().isEmpty() ? PeerInterceptor.NONE : createByzantineInterceptor(home);
    briefing.forEach(this::onSignal);
    agent.startReader(this::onSignal);
    NodeWiring real = NodeWiring.standard();
    return Main.runStartCommand(
        context,
        new NodeWiring(
            faults.wrapDisk(real.disk()),
            real.verifier(),
            faults.wrapClock(real.clock()),
            peers,
            real.http()),
        arguments);
  }

  private PeerInterceptor createByzantineInterceptor(HomeLayout home)
      throws ConfigException, KeyFileException {
    OwnVoteFilter.install();
    NodeConfig config = HomeFiles.loadConfig(home, context);
    // A Byzantine node whose key is at a signer has kept a copy, because no signer would sign its
    // lies.
    Signer key =
        Files.exists(home.validatorKey())
            ? HomeFiles.readValidatorKeys(config).all().getFirst()
            : KeyFiles.findAndDecryptKey(home.root(), Roster.deriveKeys(setup.name()).publicKey())
                .orElse(HomeFiles.readNodeKey(config));
    Watermarks watermarks = new Watermarks(home);
    Behaviors behaviors =
        Behaviors.consensusAttacks()
            .and(Attacks.behaviors())
            .and(Behaviors.load(setup.jars().stream().map(Path::of).toList()));
    if (setup.guest()) {
      RecordingSigner signer = new RecordingSigner(key, watermarks);
      NodeHost host = createHost(new NodeHost.Identity(config, signer));
      Guest guest = new Guest(host, parseScenario(behaviors), behaviors, signer);
      host.setSendListener(guest::recordIfConsensusOrStatus);
      followers.add(guest::onEvent);
      return new Interception(host, guest);
    }
    try (HomeLock lock = HomeFiles.lock(home)) {
      watermarks.raiseToCoverStoredVotes();
    }
    NodeHost host = createHost(new NodeHost.Identity(config, key));
    ScheduledAdversary adversary =
        new ScheduledAdversary(
            host, parseScenario(behaviors), behaviors, ScheduledAdversary.NOBODY);
    followers.add(adversary::onEvent);
    adversary.start();
    return new Interception(host, adversary);
  }

  private NodeHost createHost(NodeHost.Identity identity) {
    NodeHost host = new NodeHost(setup, identity, thread, agent::sendEvent);
    followers.add(host::onEvent);
    return host;
  }

  private Scenario parseScenario(Behaviors behaviors) {
    Catalog catalog =
        new Catalog(
            Stream.of(
                    behaviors.entries().stream(),
                    Arrays.stream(NetworkFault.values()).map(NetworkFault::entry),
                    Stream.of(HostFault.values()).map(HostFault::entry))
                .flatMap(entries -> entries)
                .toList());
    return ScenarioReader.read("scenario", setup.scenario(), catalog);
  }

  private void onSignal(Signal signal) {
    faults.onSignal(signal);
    if (signal instanceof Signal.Happened(String line) && !followers.isEmpty()) {
      thread.schedule(
          0,
          () -> {
            Event event = HistoryJson.decode(line);
            followers.forEach(follower -> follower.accept(event));
          });
    }
  }

  private void recordFired(String rule, String action) {
    agent.sendEvent(new Event.RuleFired(rule, setup.name(), action, Optional.empty()));
    agent.flush();
  }

  private void fail(Throwable failure) {
    if (!(failure instanceof OperatorError)) {
      failure.printStackTrace();
    }
    agent.reportFailureAndExit(
        failure instanceof OperatorError told
            ? String.join(" ", told.lines())
            : "The behaviours of " + setup.name() + " failed: " + failure + ". See its log.");
  }
}
