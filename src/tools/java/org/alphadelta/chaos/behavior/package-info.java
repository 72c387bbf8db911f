/**
 * What a Byzantine node does. A {@link org.alphadelta.chaos.behavior.Behavior} sits between an
 * honest node and its peers, in the simulator and inside a real process alike.
 */
@NullMarked
package org.alphadelta.chaos.behavior;

import org.jspecify.annotations.NullMarked;
