/**
 * The one evaluation of a node's conditions.
 *
 * <p>{@link org.alphadelta.actor.health.ConditionRules} is a pure function of {@link
 * org.alphadelta.actor.health.Facts}. {@link org.alphadelta.actor.health.ConditionTracker} decides
 * from its results when a condition starts and ends.
 */
@NullMarked
package org.alphadelta.actor.health;

import org.jspecify.annotations.NullMarked;
