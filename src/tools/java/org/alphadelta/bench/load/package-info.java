/** Generates transfers, and submits them to nodes through each kind of port. */
@NullMarked
package org.alphadelta.bench.load;

import org.jspecify.annotations.NullMarked;
