/**
 * The benchmarks of {@code adn bench}. Some start real node processes on this machine, and others
 * time single components.
 *
 * <p>This code is not part of the node's jar. Read {@link org.alphadelta.bench.AgreementBench}
 * first. The classes whose names begin with Floor implement a minimal consensus protocol as a
 * baseline for comparison.
 */
@NullMarked
package org.alphadelta.bench;

import org.jspecify.annotations.NullMarked;
