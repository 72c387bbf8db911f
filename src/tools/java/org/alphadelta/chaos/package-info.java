/**
 * The {@code adn chaos} command, which tests adn against Byzantine peers and faults.
 *
 * <p>Each subpackage holds one kind of test. {@code sim} and {@code twins} simulate a network in
 * one thread. {@code kill}, {@code flood}, {@code cluster} and {@code upgrade} start real node
 * processes. This code is not part of the node's jar. Read {@link org.alphadelta.chaos.ChaosMain}
 * first.
 */
@NullMarked
package org.alphadelta.chaos;

import org.jspecify.annotations.NullMarked;
