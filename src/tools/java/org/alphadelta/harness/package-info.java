/**
 * Runs real nodes for tests, benchmarks, {@code adn chaos} and {@code adn testnet}. The classes
 * here create home directories, start node processes, and observe the nodes from outside. Read
 * {@link org.alphadelta.harness.LiveNetwork} first.
 *
 * <h2>The simulator</h2>
 *
 * <p>{@code harness/simulator/Sandbox} loads a second copy of adn and Akka, whose calls for time,
 * threads, randomness, sockets and processes go to a simulated machine ({@code
 * docs/design.md#simulator}). One queue of events runs all its threads in an order that follows
 * from a seed. The real start-up, actors, LevelDB, TLS, signer and commands run there, and so does
 * a test marked {@code @Simulated}. {@code chaos/search/Explorer} draws scenarios for it. It
 * forecasts outcomes only to choose operations; no verdict depends on it. {@code
 * chaos/nodes/PowerCuts} cuts the power of a {@code harness/simulator/Computer}, which then loses
 * unsynced changes to its files.
 *
 * <h2>A local network and a rehearsal</h2>
 *
 * <p>{@code adn testnet up} leaves a {@code harness/LiveNetwork} running. With {@code --from},
 * {@code harness/standin/HomeState} streams a home's balances into its genesis. {@code
 * harness/standin/Rehearsal} takes such a copy through a proposed upgrade.
 */
@NullMarked
package org.alphadelta.harness;

import org.jspecify.annotations.NullMarked;
