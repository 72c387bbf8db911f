/**
 * Runs real nodes for tests, benchmarks, fault campaigns and {@code adn testnet}. It creates homes,
 * starts processes and databases, and observes the nodes from outside. Read first: {@link
 * org.alphadelta.harness.LiveNetwork}.
 */
@NullMarked
package org.alphadelta.harness;

import org.jspecify.annotations.NullMarked;
