/**
 * The {@code adn chaos} command, which tests adn against Byzantine peers and faults.
 *
 * <p>{@code nodes} runs whole nodes, real or simulated, and {@code engine} only their consensus
 * engines. This code is not part of the node's jar. Read {@link org.alphadelta.chaos.ChaosMain}
 * first.
 */
@NullMarked
package org.alphadelta.chaos;

import org.jspecify.annotations.NullMarked;
