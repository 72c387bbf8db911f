/**
 * Founds a new network after the old one has lost its quorum for good (docs/design.md#relaunch).
 * Each survivor ends its signing with {@code FinalStop}. {@code Relaunch} then verifies somebody's
 * copy of the old chains ({@code ForeignHome}), compares their ends with the stop reports ({@code
 * DeadNetwork}), and writes the new genesis.
 *
 * <p>Stored formats, JSON fields and the founding file's keys call a relaunch {@code restart}.
 */
@NullMarked
package org.alphadelta.operator.relaunch;

import org.jspecify.annotations.NullMarked;
