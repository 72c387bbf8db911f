/**
 * Where a signer keeps its state, settings and log.
 *
 * <p>A lone signer has a {@code FileStateStore}, in its {@code SignerHome} or in its node's home
 * ({@code HomeSigning}). Several have a {@code SharedStateStore} each, on one etcd. {@code
 * StateSharing} moves a state between the two, and {@code NewIncarnation} replaces a shared state
 * in a recovery.
 */
@NullMarked
package org.alphadelta.signer.store;

import org.jspecify.annotations.NullMarked;
