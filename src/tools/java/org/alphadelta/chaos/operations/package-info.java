/**
 * What operators do to a network in a scenario, such as a rotation, a restore or an upgrade. Each
 * operation is one class, which types the commands of a runbook.
 */
@NullMarked
package org.alphadelta.chaos.operations;

import org.jspecify.annotations.NullMarked;
