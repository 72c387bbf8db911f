/**
 * How a chain starts: parameter files, the genesis generated from them, the governors' attestations
 * of that genesis, and the upgrade certificates that link a chain to its predecessor.
 *
 * <p>This package uses no files, sockets or actors. Read {@link
 * org.alphadelta.protocol.genesis.GenesisParameters}, {@link
 * org.alphadelta.protocol.genesis.GenesisGenerator}, {@link
 * org.alphadelta.protocol.genesis.AttestationTally} and {@link
 * org.alphadelta.protocol.genesis.UpgradeCertificate} first.
 *
 * <h2>Trust</h2>
 *
 * <p>{@code protocol/genesis/Trust} is one immutable value with the pins and every change, split
 * and certificate that has been verified. It alone says who may certify what ({@code
 * docs/background/trust.md}). A node's actors share it through {@code storage/genesis/TrustStore},
 * which keeps it on disk. A command builds one in memory. {@code TrustSearchTest} generates
 * histories, and attacks all of its users with every key that has left. When two certified
 * histories contradict each other, {@code protocol/ledger/proof/ForkProof} names the keys whose own
 * signatures prove misconduct.
 *
 * <h2>A new network</h2>
 *
 * <p>Each founder signs a {@code protocol/governance/Application} for the values of a {@code
 * operator/founding/FoundingFile}. {@code cli/genesis/GenesisFound} builds an ordinary genesis from
 * them on every founder's machine, so a node knows nothing of founding.
 *
 * <p>After a lost quorum, the founding file names the old network's last blocks. Each survivor
 * stops signing and writes a {@code protocol/genesis/StopReport}. {@code
 * operator/relaunch/ForeignHome} verifies a copy of the old chains as a wallet would, and ends them
 * at a split. {@code operator/relaunch/DeadNetwork} checks the choice against the reports, and the
 * genesis takes both accounts trees as they are ({@code docs/design.md#relaunch}).
 */
@NullMarked
package org.alphadelta.protocol.genesis;

import org.jspecify.annotations.NullMarked;
