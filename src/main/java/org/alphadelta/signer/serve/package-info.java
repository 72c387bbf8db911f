/**
 * The signer, which guards every validator's keys. {@code HomeSigner} is the default, and is called
 * directly. A remote signer (ADR 126), or that of a cluster's machine (ADR 188), has a {@code
 * NodeDialer} for each node.
 *
 * <p>Start with {@link org.alphadelta.signer.serve.SigningPolicy}, which says what is signed
 * unattended. {@code SigningService} applies it in a {@code StateTransaction}, which reads, decides
 * and commits to a {@code StateStore}.
 *
 * <p>A lone signer has a {@code FileStateStore}. Several have a {@code SharedStateStore} each, on
 * one etcd. {@code StateSharing} moves a state between the two, and {@code NewIncarnation} replaces
 * a shared state in a recovery.
 */
@NullMarked
package org.alphadelta.signer.serve;

import org.jspecify.annotations.NullMarked;
