package org.alphadelta.chaos.nodes.agent;

import java.util.List;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.fault.Machine.DiskCall;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.HistoryJson;

/** What a {@link NodeAgent} and its {@link ChaosNode} tell each other. */
public sealed interface Signal {
  /**
   * The agent's first signal.
   *
   * @param guest whether the node is a {@link Guest} in a user's own network
   * @param scenario the text of the scenario, or an empty text for a node without behaviours
   */
  record Setup(
      String name,
      boolean guest,
      String scenario,
      List<ProcessHost.Contact> contacts,
      List<String> jars)
      implements Signal {}

  /** The agent has told everything that happened before the process started. */
  record Start() implements Signal {}

  /** An event of the run for the node, or of the node for the run, as a line of a history. */
  record Happened(String event) implements Signal {
    static Happened of(Event event) {
      return new Happened(HistoryJson.encode(event));
    }
  }

  /** A signal that switches the fault of a rule on. */
  interface Fault {
    String rule();
  }

  record ShiftClock(String rule, long byMillis) implements Signal, Fault {}

  record DelaySyncs(String rule, long byMillis) implements Signal, Fault {}

  record FailDisk(String rule, List<DiskCall> calls, String reason) implements Signal, Fault {}

  /** It acts once, and halts the process with exit code 137. */
  record TearWrite(String rule) implements Signal, Fault {}

  record Lift(String rule) implements Signal {}

  /** Asks the agent to reply with the same signal, once it has handled all earlier ones. */
  record Flush() implements Signal {}

  /** The node's behaviours cannot go on, for this reason. */
  record Failed(String reason) implements Signal {}
}
