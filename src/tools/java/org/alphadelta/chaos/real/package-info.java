/**
 * Runs a scenario on real node processes, on loopback and without root. Relays between the nodes
 * record and disturb their messages. Read first: {@link org.alphadelta.chaos.real.RealRun}.
 */
@NullMarked
package org.alphadelta.chaos.real;

import org.jspecify.annotations.NullMarked;
