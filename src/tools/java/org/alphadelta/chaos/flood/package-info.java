/**
 * Denial-of-service tests against real node processes on loopback ({@code adn chaos flood}).
 *
 * <p>{@link org.alphadelta.chaos.flood.FloodKind} lists the attacks, {@link
 * org.alphadelta.chaos.flood.FloodTrial} measures their effect, and {@link
 * org.alphadelta.chaos.flood.FloodVerdict} holds the limits.
 */
@NullMarked
package org.alphadelta.chaos.flood;

import org.jspecify.annotations.NullMarked;
