/**
 * A deterministic simulator that runs the real consensus engine and ledger in virtual time ({@code
 * adn chaos simulate}).
 *
 * <p>A run alternates between storms, in which the network, disks and clocks fail, and calms.
 * Oracles check safety and liveness from outside the nodes. A seed determines the whole run, so
 * changing the order of random draws changes the trace hashes.
 *
 * <p>Read {@link org.alphadelta.chaos.sim.Simulation} first, then {@link
 * org.alphadelta.chaos.sim.Observer}. {@link org.alphadelta.chaos.sim.SplitSimulation} simulates an
 * upgrade.
 */
@NullMarked
package org.alphadelta.chaos.sim;

import org.jspecify.annotations.NullMarked;
