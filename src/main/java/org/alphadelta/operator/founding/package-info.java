/**
 * Builds the files of a new genesis. The founders agree on a {@code FoundingFile}, and each signs a
 * {@code FounderApplication}. {@code Founders} verifies those, and {@code GenesisFolder} writes the
 * result. {@code AccountsFile} reads lists of accounts that do not fit in memory.
 *
 * <p>{@code NewHome} creates a node's home, and {@code GenesisImporter} gives it a genesis.
 */
@NullMarked
package org.alphadelta.operator.founding;

import org.jspecify.annotations.NullMarked;
