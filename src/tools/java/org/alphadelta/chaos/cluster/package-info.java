/**
 * The {@code adn chaos cluster} command. It injects machine, network and database faults into a
 * validator that runs on several machines. Read {@link org.alphadelta.chaos.real.FailOver} first.
 */
@NullMarked
package org.alphadelta.chaos.cluster;

import org.jspecify.annotations.NullMarked;
