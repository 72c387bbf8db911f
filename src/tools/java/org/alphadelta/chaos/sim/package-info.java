/**
 * A deterministic simulator that runs the real consensus engine and ledger in virtual time ({@code
 * adn chaos simulate}).
 *
 * <p>A simulation alternates between periods in which the network, disks and clocks fail (storms)
 * and fault-free periods (calms). The classes named Oracle check safety and liveness from outside
 * the nodes. A seed determines the whole simulation, so changing the order of random draws changes
 * what each seed does.
 *
 * <p>Read {@link org.alphadelta.chaos.sim.Simulation} first, then {@link
 * org.alphadelta.chaos.sim.Observer}. {@link org.alphadelta.chaos.sim.SplitSimulation} simulates an
 * upgrade.
 */
@NullMarked
package org.alphadelta.chaos.sim;

import org.jspecify.annotations.NullMarked;
