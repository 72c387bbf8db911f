/**
 * Plays a large committee around one real validator, for benchmarks and floods. Read {@link
 * org.alphadelta.harness.played.PlayedCommittee} first.
 */
@NullMarked
package org.alphadelta.harness.played;

import org.jspecify.annotations.NullMarked;
