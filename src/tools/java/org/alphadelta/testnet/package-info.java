/**
 * {@code adn testnet} takes a local network through an upgrade. {@link org.alphadelta.testnet.Plan}
 * edits a shipped scenario, the runner of {@code adn chaos} carries it out, and its checker gives
 * the verdict. {@link org.alphadelta.testnet.Mission} narrates the run.
 */
@NullMarked
package org.alphadelta.testnet;

import org.jspecify.annotations.NullMarked;
