/** Measures what nodes consume during a benchmark: processor time, memory, syncs and traffic. */
@NullMarked
package org.alphadelta.bench.measure;

import org.jspecify.annotations.NullMarked;
