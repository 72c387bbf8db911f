/**
 * The remote signer, a process that holds a validator's keys and signing state. It does not trust
 * the node that it serves (ADR 126).
 *
 * <p>Start with {@link org.alphadelta.signer.serve.SigningPolicy}, which says what is signed
 * unattended. {@link org.alphadelta.signer.serve.SigningService} applies that policy in a {@link
 * org.alphadelta.signer.serve.StateTransaction}, which reads, decides and commits to a {@link
 * org.alphadelta.signer.serve.StateStore}. A {@link org.alphadelta.signer.serve.NodeDialer}
 * connects it to one node.
 */
@NullMarked
package org.alphadelta.signer.serve;

import org.jspecify.annotations.NullMarked;
