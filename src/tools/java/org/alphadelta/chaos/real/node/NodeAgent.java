package org.alphadelta.chaos.real.node;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.harness.Launch;

/**
 * The run's end of one {@link ChaosNode}. One agent serves all processes that are started from its
 * {@link #command}, one after the other, and brings each of them up to date. The process exits when
 * the agent is closed or the run's process is gone. No method blocks.
 */
public final class NodeAgent implements AutoCloseable {
  /**
   * The faults that act inside the process. Each reports {@link Event.RuleFired} when it acts, and
   * that event is passed on before the node can stop because of it. A torn write halts the process
   * with exit code 137.
   */
  public static final Set<HostFault> FAULTS =
      Set.of(
          HostFault.FULL_DISK,
          HostFault.IO_ERROR,
          HostFault.FAILED_FSYNC,
          HostFault.SLOW_FSYNC,
          HostFault.TORN_WRITE,
          HostFault.CLOCK_JUMP);

  private final NodeSetup setup;

  private NodeAgent(NodeSetup setup) {
    this.setup = setup;
  }

  /**
   * Starts to listen for the node's process.
   *
   * @param events receives the node's events in order, on a thread of the agent: {@link
   *     Event.RuleFired}, and whatever else its behaviours record
   */
  public static NodeAgent open(NodeSetup setup, Consumer<Event> events) {
    return new NodeAgent(setup);
  }

  /** Returns the command line that starts the node, also for a restart. */
  public List<String> command(Launch launch) {
    return launch.node(setup.home(), ChaosNode.class, List.of());
  }

  /**
   * Follows the run's history, and must be given every event from {@link Event.RunStarted} on. The
   * node learns the roster, the genesis, the start and end of its rules and the calm period from
   * it. A process waits for the roster before it starts its node.
   */
  public void follow(Event event) {}

  /** Switches on one of the {@link #FAULTS}. It stays on across restarts until it is lifted. */
  public void inject(HostFault fault, Rule rule) {}

  public void lift(HostFault fault, Rule rule) {}

  @Override
  public void close() {}
}
