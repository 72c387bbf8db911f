/**
 * A simulated machine, on which the unchanged node, signer and commands run in virtual time, from a
 * seed. Source: docs/design.md#simulator.
 *
 * <p>Threads are virtual, and a queue of events runs them one at a time. Time jumps to the next
 * event. A wake-up takes 2 to 100 microseconds, and one in a thousand up to 20 ms. Files and
 * LevelDB are real, but a sync takes 0.2 to 2 ms of virtual time, and can fail or kill the process.
 * Sockets are in memory, below the real TLS. Command lines of {@code java} and {@code adn} run
 * their main class, while {@code cp} and {@code sh} really run. A run fails at once if a simulated
 * thread waits in real time, or if a real thread wakes it. {@code NodeIsolationTest} forbids every
 * call to the machine that is not redirected.
 *
 * <p>Read {@link org.alphadelta.harness.simulator.Sandbox} first, then {@code Simulation} and
 * {@code SimulatedThread}. The classes whose names end in {@code Calls} list what is replaced. They
 * are public only for the rewritten code.
 */
@NullMarked
package org.alphadelta.harness.simulator;

import org.jspecify.annotations.NullMarked;
