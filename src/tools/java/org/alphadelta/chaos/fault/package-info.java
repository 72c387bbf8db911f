/**
 * Decides when the rules of a scenario are on, and what its faults do to messages and machines. The
 * simulator and the real network both follow these decisions.
 */
@NullMarked
package org.alphadelta.chaos.fault;

import org.jspecify.annotations.NullMarked;
