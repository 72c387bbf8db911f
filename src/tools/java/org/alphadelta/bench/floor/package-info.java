/**
 * A minimal validator that only signs, syncs and sends. Its speed is the limit for a real node on
 * the same machine.
 */
@NullMarked
package org.alphadelta.bench.floor;

import org.jspecify.annotations.NullMarked;
