/**
 * {@code adn chaos kill} kills real validators under load and checks for double signatures and lost
 * blocks. Read first: {@link org.alphadelta.chaos.kill.KillRun}.
 */
@NullMarked
package org.alphadelta.chaos.kill;

import org.jspecify.annotations.NullMarked;
