/**
 * The one evaluation of a node's conditions.
 *
 * <p>{@link org.alphadelta.health.ConditionRules} is a pure function of {@link
 * org.alphadelta.health.HealthSnapshot}. {@link org.alphadelta.health.ConditionTracker} decides
 * from its results when a condition starts and ends.
 */
@NullMarked
package org.alphadelta.health;

import org.jspecify.annotations.NullMarked;
