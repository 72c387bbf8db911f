/**
 * The remote signer, a process that holds a validator's keys and signing state. It does not trust
 * the node that it serves (ADR 126).
 *
 * <p>Start with {@link org.alphadelta.signer.serve.SigningPolicy}, which says what is signed
 * unattended. {@link org.alphadelta.signer.serve.SigningService} applies that policy to the files
 * of a {@link org.alphadelta.signer.serve.SignerHome}, and a {@link
 * org.alphadelta.signer.serve.NodeDialer} connects it to one node.
 */
@NullMarked
package org.alphadelta.signer.serve;

import org.jspecify.annotations.NullMarked;
