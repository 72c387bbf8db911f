/**
 * A deterministic simulator that runs a scenario on the real consensus engine and ledger, in
 * virtual time. It supplies clocks, links and disks, and only records a history. Its committee is
 * fixed, and its blocks are empty.
 *
 * <p>Read {@link org.alphadelta.chaos.sim.Simulator} first, then {@link
 * org.alphadelta.chaos.sim.SimNode}, {@link org.alphadelta.chaos.sim.Links} and {@link
 * org.alphadelta.chaos.sim.SimFaults}.
 */
@NullMarked
package org.alphadelta.chaos.sim;

import org.jspecify.annotations.NullMarked;
