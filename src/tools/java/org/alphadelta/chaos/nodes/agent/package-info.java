/**
 * A real node with behaviours or disk faults inside, and the agent through which a run controls it.
 */
@NullMarked
package org.alphadelta.chaos.nodes.agent;

import org.jspecify.annotations.NullMarked;
