/**
 * The benchmarks of {@code adn bench}. Some start real node processes on this machine, and others
 * time single components.
 *
 * <p>This code is not part of the node's jar. Read {@link org.alphadelta.bench.AgreementBench}
 * first. The classes whose names begin with Floor implement a minimal consensus protocol as a
 * baseline for comparison.
 *
 * <p>{@code .ci/performance.py} also compiles this package, except for {@code Training}, against
 * 0.3.0, so that the same client drives both builds. It may use only what that release has.
 */
@NullMarked
package org.alphadelta.bench;

import org.jspecify.annotations.NullMarked;
