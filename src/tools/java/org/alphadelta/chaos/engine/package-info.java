/**
 * A deterministic simulator that runs a scenario on the real consensus engine and ledger, in
 * virtual time. It supplies clocks, links and disks, and only records a history. Its committee is
 * fixed, and its blocks are empty.
 *
 * <p>Read {@link org.alphadelta.chaos.engine.Simulator} first, then {@link
 * org.alphadelta.chaos.engine.SimNode}, {@link org.alphadelta.chaos.engine.Links} and {@link
 * org.alphadelta.chaos.engine.SimFaults}.
 */
@NullMarked
package org.alphadelta.chaos.engine;

import org.jspecify.annotations.NullMarked;
