package org.alphadelta.chaos.nodes.agent;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryJson;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Launch;
import org.alphadelta.protocol.ledger.block.Block;
import org.jspecify.annotations.Nullable;

/**
 * The run's end of one {@link ChaosNode}. One agent serves all processes that are started from its
 * {@link #command}, one after the other, and brings each of them up to date. The process exits when
 * the agent is closed or the run's process is gone. No method blocks.
 *
 * <p>The two talk over a Unix socket, in a directory that only this user can enter.
 */
public final class NodeAgent implements AutoCloseable {
  private final ChaosNodeSetup setup;
  private final String actor;
  private final Consumer<Event> events;
  private final Path directory;
  private final ServerSocketChannel server;
  private final AtomicReference<@Nullable String> failure = new AtomicReference<>();

  /** What a new process must be told, by subject. */
  private final Map<String, Signal> briefing = new LinkedHashMap<>();

  private Optional<SignalLink> link = Optional.empty();
  private boolean briefed;

  private NodeAgent(ChaosNodeSetup setup, boolean guest, Consumer<Event> events)
      throws IOException {
    this.setup = setup;
    this.actor = ScheduledAdversary.ruleOwnerName(setup.scenario(), setup.name());
    this.events = events;
    this.directory = Files.createTempDirectory("adn-chaos");
    this.server =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(socket()));
    briefing.put(
        "setup",
        new Signal.Setup(
            setup.name(),
            guest,
            setup.scenario().rulesOf(actor).isEmpty() ? "" : formatScenario(setup.scenario()),
            setup.contacts(),
            setup.jars().stream().map(jar -> jar.toAbsolutePath().toString()).toList()));
  }

  /**
   * Leaves out the expectations, the workload and the user's operations, which may name classes
   * that the node does not know.
   */
  private static String formatScenario(Scenario all) {
    return ScenarioWriter.write(
        ScenarioDraft.of(
            all,
            d -> {
              d.expect = Scenario.Expectations.NONE;
              d.workload = Defaults.WORKLOAD;
              d.operations =
                  d.operations.stream()
                      .map(one -> one.isBuiltIn() ? one : OperationCall.of("wait", Arguments.NONE))
                      .toList();
            }));
  }

  /**
   * Starts to listen for the node's process.
   *
   * @param events receives the node's events in order, on a thread of the agent: {@link
   *     Event.RuleFired}, and whatever else its behaviours record
   */
  public static NodeAgent open(ChaosNodeSetup setup, Consumer<Event> events) {
    return open(setup, false, events);
  }

  /**
   * Like {@link #open}, for a validator in a user's own network. The node switches its rules by
   * itself, and reports that. It reports {@link Event.ChainOpened} with the heights from which the
   * scenario counts, and {@link Event.MessageSent} for what it sends and receives from then on.
   * After it has stopped, its home needs {@link Watermarks#raiseAndUnblockStart}.
   */
  public static NodeAgent openGuest(ChaosNodeSetup setup, Consumer<Event> events) {
    return open(setup, true, events);
  }

  private static NodeAgent open(ChaosNodeSetup setup, boolean guest, Consumer<Event> events) {
    try {
      NodeAgent agent = new NodeAgent(setup, guest, events);
      Thread.ofPlatform().daemon().name("chaos-agent-" + setup.name()).start(agent::serve);
      return agent;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path socket() {
    return directory.resolve("agent");
  }

  /** Returns the command line that starts the node, also for a restart. */
  public List<String> command(Launch launch) {
    return launch.nodeCommand(
        setup.home(), ChaosNode.class, List.of("-D" + ChaosNode.SOCKET + "=" + socket()));
  }

  /**
   * Follows the run's history, and must be given every event from {@link Event.RunStarted} on. The
   * node learns the roster, the genesis, the start and end of its rules and the calm period from
   * it. A process waits for the first genesis before it starts its node.
   *
   * @throws OperatorError once, if a behaviour has thrown an exception. The process has then
   *     stopped, and the run cannot go on.
   */
  public void onEvent(Event event) {
    String failed = failure.getAndSet(null);
    if (failed != null) {
      throw OperatorError.usage(failed);
    }
    if (event instanceof Event.RuleStarted(String id)) {
      forwardRuleEvent(id, event);
    } else if (event instanceof Event.RuleEnded(String id)) {
      forwardRuleEvent(id, event);
    } else if (event instanceof Event.GenesisCreated created) {
      rememberAndSend("genesis " + created.pair(), Signal.Happened.of(event));
      sendBriefingIfReady();
    } else if (event instanceof Event.KeyAdded added) {
      rememberAndSend("key " + added.key(), Signal.Happened.of(event));
    } else if (event instanceof Event.BlockStored stored && setup.scenario().hasOperations()) {
      forwardBlockIfAffectsCommittee(stored);
    } else if (event instanceof Event.RunStarted
        || event instanceof Event.OperationStarted
        || event instanceof Event.CalmStarted
        || event instanceof Event.RunEnded) {
      rememberAndSend(event.getClass().getName(), Signal.Happened.of(event));
    }
  }

  /** Tells once of each block that proposes or makes a change of the committee. */
  private synchronized void forwardBlockIfAffectsCommittee(Event.BlockStored stored) {
    Block block = stored.block().block();
    String subject = stored.chain() + " " + block.height();
    if ((block.header().changesCommittee()
            || !NodeHost.changesIn(block).isEmpty()
            || !NodeHost.yesVotersIn(block).isEmpty())
        && !briefing.containsKey(subject)) {
      rememberAndSend(subject, Signal.Happened.of(stored));
    }
  }

  /** The node times a repeating rule itself, since it sees the signatures that trigger it. */
  private void forwardRuleEvent(String id, Event event) {
    if (setup.scenario().rulesOf(actor).stream()
        .anyMatch(rule -> rule.id().equals(id) && rule.at().filter(Trigger::repeats).isEmpty())) {
      rememberAndSend("rule " + id, Signal.Happened.of(event));
    }
  }

  /**
   * Switches a {@link Signal.Fault} on. It stays on across restarts until it is lifted. The process
   * reports {@link Event.RuleFired} whenever it acts, before the node can stop because of it.
   */
  public void inject(String rule, Signal fault) {
    rememberAndSend("fault " + rule, fault);
  }

  public synchronized void lift(String rule) {
    briefing.remove("fault " + rule);
    send(new Signal.Lift(rule));
  }

  private synchronized void rememberAndSend(String subject, Signal signal) {
    briefing.put(subject, signal);
    send(signal);
  }

  private synchronized void send(Signal signal) {
    link.filter(open -> briefed).ifPresent(open -> open.send(signal));
  }

  /** Tells a new process everything so far, once that includes a genesis. */
  private synchronized void sendBriefingIfReady() {
    if (link.isPresent()
        && !briefed
        && briefing.keySet().stream().anyMatch(subject -> subject.startsWith("genesis "))) {
      briefed = true;
      briefing.values().forEach(this::send);
      send(new Signal.Start());
    }
  }

  private void serve() {
    while (server.isOpen()) {
      try (SignalLink process = new SignalLink(server.accept())) {
        replaceLinkAndSendBriefing(Optional.of(process));
        for (var next = process.receive(); next.isPresent(); next = process.receive()) {
          receive(next.get());
        }
      } catch (IOException closed) {
        return;
      } catch (IllegalArgumentException e) {
        failure.compareAndSet(
            null, "Cannot record an event of " + setup.name() + ": " + e.getMessage());
      } finally {
        replaceLinkAndSendBriefing(Optional.empty());
      }
    }
  }

  private synchronized void replaceLinkAndSendBriefing(Optional<SignalLink> process) {
    link = process;
    briefed = false;
    sendBriefingIfReady();
  }

  private void receive(Signal signal) {
    if (signal instanceof Signal.Happened(String line)) {
      Event event = HistoryJson.decode(line);
      if (event instanceof Event.RuleFired fired) {
        dropTornWriteFromBriefing(fired.rule());
      }
      events.accept(event);
    } else if (signal instanceof Signal.Failed(String reason)) {
      failure.compareAndSet(null, reason);
    } else if (signal instanceof Signal.Flush) {
      send(signal);
    }
  }

  private synchronized void dropTornWriteFromBriefing(String rule) {
    briefing.remove("fault " + rule, new Signal.TearWrite(rule));
  }

  @Override
  public synchronized void close() {
    try {
      server.close();
      link.ifPresent(SignalLink::close);
      Files.deleteIfExists(socket());
      Files.deleteIfExists(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
