/**
 * Takes a network of whole nodes through one scenario, from the first start to the audit of their
 * disks. Read {@link org.alphadelta.chaos.supervisor.NetworkRun} first.
 */
@NullMarked
package org.alphadelta.chaos.supervisor;

import org.jspecify.annotations.NullMarked;
