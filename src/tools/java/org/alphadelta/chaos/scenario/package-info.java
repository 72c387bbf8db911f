/**
 * A chaos scenario as data: the network, the rules that attack it, and what must hold. The same
 * scenario runs in the simulator and on real processes.
 */
@NullMarked
package org.alphadelta.chaos.scenario;

import org.jspecify.annotations.NullMarked;
