/**
 * The faults. {@link org.alphadelta.chaos.fault.HostFault} defines those of machines, and {@link
 * org.alphadelta.chaos.fault.NetworkFault} those of messages. {@link
 * org.alphadelta.chaos.fault.FaultPlan} decides when they are on, for simulated and real runs
 * alike.
 */
@NullMarked
package org.alphadelta.chaos.fault;

import org.jspecify.annotations.NullMarked;
