/**
 * The benchmarks of {@code adn bench}. Some start real node processes on this machine, and others
 * time single components.
 *
 * <p>This code is not part of the node's jar. Read {@link org.alphadelta.bench.AgreementBench}
 * first. The classes named Floor implement its baseline.
 */
@NullMarked
package org.alphadelta.bench;

import org.jspecify.annotations.NullMarked;
