/**
 * The Twins test, which models a Byzantine validator as two correct processes with one key and
 * tries every short schedule of proposers and partitions. Read {@link
 * org.alphadelta.chaos.twins.Twins} first.
 */
@NullMarked
package org.alphadelta.chaos.twins;

import org.jspecify.annotations.NullMarked;
