/**
 * Stores genesis pairs, their attestations and the parameter files of proposals. Most of these
 * files can be restored from another copy or fetched from peers.
 *
 * <p>Read first: {@link org.alphadelta.storage.genesis.GenesisFiles}.
 */
@NullMarked
package org.alphadelta.storage.genesis;

import org.jspecify.annotations.NullMarked;
