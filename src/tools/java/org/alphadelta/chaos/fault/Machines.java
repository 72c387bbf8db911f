package org.alphadelta.chaos.fault;

import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Rule;

/**
 * The machines of a run, simulated or real. Neither method may block. An implementation records
 * {@link Event.RuleFired} whenever a fault really acts, such as at each write that fails.
 */
public interface Machines {
  /**
   * Starts a fault on the node that {@link Rule#node} names.
   *
   * @param draws the random numbers for this occurrence of the fault
   */
  void inject(HostFault fault, Rule rule, Draws draws);

  /**
   * Ends a fault. A node that the fault has brought down starts again, unless another fault holds
   * it down.
   */
  void lift(HostFault fault, Rule rule);
}
