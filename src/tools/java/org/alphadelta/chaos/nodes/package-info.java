/**
 * Runs a scenario on whole nodes: simulated ones, or real processes on loopback and without root.
 * Relays between the nodes record and disturb their messages. Read first: {@link
 * org.alphadelta.chaos.supervisor.NetworkRun}.
 */
@NullMarked
package org.alphadelta.chaos.nodes;

import org.jspecify.annotations.NullMarked;
