/**
 * A simulated machine, on which the unchanged node, signer and commands run in virtual time, from a
 * seed. Source: docs/adr/0151-a-simulated-machine.md.
 *
 * <p>Read {@link org.alphadelta.harness.simulator.Sandbox} first, then {@code Simulation} and
 * {@code SimulatedThread}. The classes whose names end in {@code Calls} list what is replaced. They
 * are public only for the rewritten code.
 */
@NullMarked
package org.alphadelta.harness.simulator;

import org.jspecify.annotations.NullMarked;
