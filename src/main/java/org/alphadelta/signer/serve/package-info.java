/**
 * The signer, which holds a validator's keys and signing state. A remote signer does not trust the
 * nodes that it serves (ADR 126). A built-in one runs in its node's process (ADR 188).
 *
 * <p>Start with {@link org.alphadelta.signer.serve.SigningPolicy}, which says what is signed
 * unattended. {@link org.alphadelta.signer.serve.SigningService} applies that policy in a {@link
 * org.alphadelta.signer.serve.StateTransaction}, which reads, decides and commits to a {@link
 * org.alphadelta.signer.serve.StateStore}. A {@link org.alphadelta.signer.serve.NodeDialer}
 * connects it to one node.
 *
 * <p>A lone signer has a {@code FileStateStore}. Several have a {@code SharedStateStore} each, on
 * one etcd. {@code StateSharing} moves a state between the two, and {@code NewIncarnation} replaces
 * a shared state in a recovery.
 */
@NullMarked
package org.alphadelta.signer.serve;

import org.jspecify.annotations.NullMarked;
