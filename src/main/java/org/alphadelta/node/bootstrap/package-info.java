/**
 * The actors that obtain and serve genesis data. {@link
 * org.alphadelta.node.bootstrap.GenesisFetcher} finds and verifies the node's genesis. {@link
 * org.alphadelta.node.bootstrap.GenesisStore} stores genesis pairs, attestations, upgrade
 * certificates and parameter files for peers.
 *
 * <p>This package must not depend on running chains or on governance proposals. Start reading at
 * {@link org.alphadelta.node.bootstrap.GenesisFetcher}, then {@link
 * org.alphadelta.node.bootstrap.GenesisBootstrap}.
 *
 * <h2>A joining node</h2>
 *
 * <p>A new node starts with one peer address and a <em>pin file</em>, which lists the governors
 * that the node's operator trusts. Governors are the validators that sign a network's genesis.
 *
 * <ol>
 *   <li>{@code GenesisFetcher} asks its peers for <em>attestations</em>. These are the governors'
 *       signatures over the genesis hashes.
 *   <li>{@code protocol/genesis/AttestationTally} counts only the governors in the pin file. At
 *       least 67 % of them must attest the same genesis.
 *   <li>{@code node/bootstrap/AttestedFiles} takes the two genesis headers with those hashes, and
 *       the two parameter files that they name, from any peer.
 *   <li>The network may have been upgraded since that genesis. {@code protocol/genesis/Trust} then
 *       verifies the certificate of each upgrade in turn, until it reaches the newest chains.
 *   <li>Before it accepts the genesis, the node polls all its peers for validator changes ({@code
 *       node/bootstrap/HistorySearch}). If the pin file names a recent block ({@code
 *       protocol/ledger/BlockPin}), the node accepts no history without that block.
 *   <li>The keys that signed older blocks may have left. Such a block, or a snapshot of it, counts
 *       only if a peer proves that it precedes a known block ({@code
 *       protocol/ledger/sync/AncestorSearch}). That proof is short, because each header has the
 *       root of a Merkle tree of all earlier blocks ({@code core/chain/BlockTree}).
 * </ol>
 *
 * <p>{@code node/bootstrap/GenesisBootstrap} lists these phases and their transitions. A new node
 * then starts from a snapshot if that saves time ({@code node/bootstrap/SnapshotSearch}).
 */
@NullMarked
package org.alphadelta.node.bootstrap;

import org.jspecify.annotations.NullMarked;
