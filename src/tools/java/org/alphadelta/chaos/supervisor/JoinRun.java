package org.alphadelta.chaos.supervisor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.behavior.ProcessHost.Contact;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.nodes.EventLoop;
import org.alphadelta.chaos.nodes.agent.ChaosNodeSetup;
import org.alphadelta.chaos.nodes.agent.NodeAgent;
import org.alphadelta.chaos.nodes.agent.Watermarks;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.config.PeerAddress;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.wire.HandshakeResult;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.storage.disk.HomeLock;

/**
 * Runs a user's own validator with the behaviours of a scenario, in the user's own network, and
 * leaves its home ready for {@code adn start}. The history holds only what that node saw.
 */
public final class JoinRun {
  /** The least time that the node gets to start and to catch up. */
  private static final Duration MIN_JOINING_TIME = Duration.ofMinutes(1);

  /** How long the node may stay honest after the run, to sign past its forged messages. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(15);

  private static final Duration STOPPING_TIME = Duration.ofSeconds(30);
  private static final Duration PROBING_TIME = Duration.ofSeconds(20);
  private static final Duration PROBING_PAUSE = Duration.ofSeconds(1);
  private static final Duration POLL = Duration.ofMillis(200);

  /** Ctrl-C reaches all processes of a terminal, but the node must stop only when it is told to. */
  private static final List<String> IGNORING_CTRL_C =
      List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "sh");

  /**
   * The surroundings of a run.
   *
   * @param jars the user's jars with further behaviours
   * @param probesPeers whether a behaviour needs the peers' addresses, to open sockets of its own
   * @param stop ends the run early
   * @param say receives notes for the user
   */
  public record Options(
      Path directory,
      List<Path> jars,
      boolean probesPeers,
      BooleanSupplier stop,
      Consumer<String> say) {}

  private final OwnValidator validator;
  private final Scenario scenario;
  private final Roster roster;
  private final String name;
  private final RunHistory history;
  private final Options options;
  private final EventLoop loop = new EventLoop();
  private final Watermarks watermarks;

  /** The Alpha height after which the scenario's height 1 follows, once the node has joined. */
  private OptionalLong before = OptionalLong.empty();

  private long announced;
  private boolean over;

  public JoinRun(OwnValidator validator, Scenario scenario, RunHistory history, Options options) {
    this.validator = validator;
    this.scenario = scenario;
    this.roster = validator.roster(scenario);
    this.name = scenario.byzantine().getFirst();
    this.history = history;
    this.options = options;
    this.watermarks = new Watermarks(validator.layout());
  }

  /**
   * Runs until the end height, the time limit or a request to stop.
   *
   * @return the signing states whose watermark had to be raised
   * @throws OperatorError if the node does not start, or a behaviour fails. The home is ready for
   *     {@code adn start} even then.
   */
  public List<SignRecord> run() throws IOException, InterruptedException {
    Path log = Files.createDirectories(options.directory().resolve("logs")).resolve(name + ".log");
    List<Contact> contacts = options.probesPeers() ? probePeers() : List.of();
    ChaosNodeSetup setup =
        new ChaosNodeSetup(name, validator.layout().root(), scenario, contacts, options.jars());
    List<SignRecord> raised = List.of();
    try (NodeAgent agent = NodeAgent.openGuest(setup, e -> loop.execute(() -> onAgentEvent(e)))) {
      history.setClock(loop);
      history.subscribe(entry -> forwardToAgent(agent, entry.event()));
      history.record(new Event.RunStarted(Mode.REAL, roster));
      history.record(new Event.GenesisCreated(PairName.SOURCE, validator.genesis()));
      List<String> command = new ArrayList<>(IGNORING_CTRL_C);
      command.addAll(agent.command(Launch.ofBuiltJar()));
      Process process = Launch.start(command, System.getenv(), log);
      try {
        history.record(new Event.NodeStarted(name));
        awaitAndRecordRunEnd(process, log);
      } finally {
        Processes.terminateOrKill(List.of(process.toHandle()), STOPPING_TIME);
        raised = raiseWatermarksAndReleaseHold();
      }
    }
    return raised;
  }

  /** The node switches its rules by itself, so it is not told what it has reported. */
  private static void forwardToAgent(NodeAgent agent, Event event) {
    if (!(event instanceof Event.RuleStarted || event instanceof Event.RuleEnded)) {
      agent.onEvent(event);
    }
  }

  /** A node that never got the home's lock has signed nothing, and another process may hold it. */
  private List<SignRecord> raiseWatermarksAndReleaseHold() {
    if (!watermarks.hasForgedPositions()) {
      return List.of();
    }
    try (HomeLock lock = HomeFiles.lock(validator.config().home())) {
      return watermarks.raiseAndUnblockStart();
    }
  }

  private void awaitAndRecordRunEnd(Process process, Path log) throws InterruptedException {
    BooleanSupplier cut = () -> !process.isAlive() || options.stop().getAsBoolean();
    Duration atMost = scenario.end().atMost();
    loop.runUntil(
        atMost.compareTo(MIN_JOINING_TIME) > 0 ? atMost : MIN_JOINING_TIME,
        () -> before.isPresent() || cut.getAsBoolean());
    if (before.isPresent()) {
      loop.runUntil(atMost, () -> isFinished() || cut.getAsBoolean());
    }
    if (!process.isAlive()) {
      onProcessExited(process.exitValue(), log);
    }
    over = true;
    history.record(new Event.RunEnded(endCause(cut.getAsBoolean())));
    long end = loop.nowMillis() + SETTLING_TIME.toMillis();
    while (process.isAlive()
        && loop.nowMillis() < end
        && !watermarks.computeRaisedSigningStates().isEmpty()) {
      loop.runUntil(POLL, () -> false);
    }
  }

  private boolean isFinished() {
    return before.isPresent() && announced >= before.getAsLong() + scenario.end().height();
  }

  private Event.EndCause endCause(boolean cut) {
    if (isFinished()) {
      return Event.EndCause.FINISHED;
    }
    return cut ? Event.EndCause.INTERRUPTED : Event.EndCause.TIME_LIMIT;
  }

  private void onProcessExited(int exitCode, Path log) {
    String words = Processes.readExitReason(log);
    history.record(new Event.NodeStopped(name, Event.StopCause.CRASHED, words));
    if (before.isEmpty() && !options.stop().getAsBoolean()) {
      throw new OperatorError(
          exitCode == ExitCode.DONE ? ExitCode.FAILURE : exitCode,
          "The node stopped before it had joined its network. " + log + " says: " + words);
    }
  }

  private void onAgentEvent(Event event) {
    if (over) {
      return;
    }
    if (event instanceof Event.ChainOpened opened && opened.chain() == ChainName.ALPHA) {
      onJoined(opened.height());
    }
    history.record(event);
    if (event instanceof Event.MessageSent sent && sent.transmission().to().equals(name)) {
      history.record(new Event.MessageDelivered(sent));
      onMessageReceived(sent.transmission());
    }
  }

  private void onJoined(long height) {
    before = OptionalLong.of(height);
    loop.startClock();
    options
        .say()
        .accept(
            "Joined. Height 1 of the scenario is Alpha height "
                + (height + 1)
                + ", and the run ends at Alpha height "
                + (height + scenario.end().height())
                + ".");
  }

  private void onMessageReceived(Transmission message) {
    if (message.message() instanceof PeerMessage.ChainStatus status
        && status.chain() == ChainKind.ALPHA) {
      announced = Math.max(announced, status.height());
    }
  }

  /**
   * Connects once to each configured peer, to learn which node it is. Peers may still be starting.
   */
  private List<Contact> probePeers() {
    List<Contact> contacts = new ArrayList<>();
    List<PeerAddress> silent = new ArrayList<>(validator.config().p2p().peers());
    boolean unused =
        Waiting.until(
            PROBING_TIME,
            PROBING_PAUSE,
            () -> {
              silent.removeIf(peer -> probe(peer).map(contacts::add).isPresent());
              return silent.isEmpty() || options.stop().getAsBoolean();
            });
    for (PeerAddress peer : silent) {
      options.say().accept("The peer " + peer.address() + " does not answer, and is left alone.");
    }
    return contacts;
  }

  private Optional<Contact> probe(PeerAddress peer) {
    Wanted pair = new Wanted.Pair(validator.genesis().id());
    KeyPair outsider = KeyPair.generate(new SecureRandom());
    InetSocketAddress to = new InetSocketAddress(peer.address().host(), peer.address().port());
    try (WireClient client = WireClient.dial(new Socket(), to, pair, outsider, Optional.empty())) {
      HandshakeResult found = client.handshakeResult();
      String known =
          roster.nameOf(found.validatorKeys().stream().findFirst().orElse(found.nodeKey()));
      return peer.nodeKey().orElse(found.nodeKey()).equals(found.nodeKey())
          ? Optional.of(new Contact(known, found.nodeKey(), peer.address(), Optional.empty()))
          : Optional.empty();
    } catch (IOException unreachable) {
      return Optional.empty();
    }
  }
}
