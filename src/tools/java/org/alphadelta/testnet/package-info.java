/**
 * {@code adn testnet} takes a local network through an upgrade. It runs operator commands, starts
 * each node as a process, and checks the results from outside: over REST and the admin port, in the
 * data directories, and in {@code /proc}.
 *
 * <p>This package uses only a node's public interfaces, never its actors or its consensus engine.
 * Read first: {@link org.alphadelta.testnet.Mission}, {@link org.alphadelta.testnet.Validators} and
 * {@link org.alphadelta.testnet.Assertions}.
 */
@NullMarked
package org.alphadelta.testnet;

import org.jspecify.annotations.NullMarked;
