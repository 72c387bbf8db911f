/**
 * The actors that obtain and serve genesis data. {@link org.alphadelta.bootstrap.GenesisFetcher}
 * finds and verifies the node's genesis. {@link org.alphadelta.bootstrap.GenesisStore} stores
 * genesis pairs, attestations, upgrade certificates and parameter files for peers.
 *
 * <p>This package must not depend on running chains or on governance proposals. Start reading at
 * {@link org.alphadelta.bootstrap.GenesisFetcher}, then {@link
 * org.alphadelta.bootstrap.GenesisBootstrap}.
 */
@NullMarked
package org.alphadelta.bootstrap;

import org.jspecify.annotations.NullMarked;
