/**
 * {@code adn chaos kill} generates a scenario that kills real validators under load, and runs it.
 * Read first: {@link org.alphadelta.chaos.kill.KillPlan}.
 */
@NullMarked
package org.alphadelta.chaos.kill;

import org.jspecify.annotations.NullMarked;
