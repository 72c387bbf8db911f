/**
 * How a chain starts: parameter files, the genesis generated from them, the governors' attestations
 * of that genesis, and the upgrade certificates that link a chain to its predecessor.
 *
 * <p>This package uses no files, sockets or actors. Read {@link
 * org.alphadelta.genesis.GenesisParameters}, {@link org.alphadelta.genesis.GenesisGenerator},
 * {@link org.alphadelta.genesis.AttestationTally} and {@link
 * org.alphadelta.genesis.UpgradeCertificate} first.
 */
@NullMarked
package org.alphadelta.genesis;

import org.jspecify.annotations.NullMarked;
