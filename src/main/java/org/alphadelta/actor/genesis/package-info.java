/**
 * The actors that obtain and serve genesis data. {@link
 * org.alphadelta.actor.genesis.GenesisFetcher} finds and verifies the node's genesis. {@link
 * org.alphadelta.actor.genesis.GenesisStore} stores genesis pairs, attestations, upgrade
 * certificates and parameter files for peers.
 *
 * <p>This package must not depend on running chains or on governance proposals. Start reading at
 * {@link org.alphadelta.actor.genesis.GenesisFetcher}, then {@link
 * org.alphadelta.actor.genesis.GenesisBootstrap}.
 */
@NullMarked
package org.alphadelta.actor.genesis;

import org.jspecify.annotations.NullMarked;
