/**
 * Runs real nodes for tests, benchmarks, {@code adn chaos} and {@code adn testnet}. The classes
 * here create home directories, start node processes and databases, and observe the nodes from
 * outside. Read {@link org.alphadelta.harness.LiveNetwork} first.
 */
@NullMarked
package org.alphadelta.harness;

import org.jspecify.annotations.NullMarked;
