/**
 * The signer at work. {@link org.alphadelta.signer.serve.SigningService} answers each request in
 * one transaction, with the rules for approvals, votes and new chains.
 *
 * <p>{@code HomeSigner} is the default, and is called directly. A remote signer
 * (docs/design.md#remote-signer), or that of a cluster's machine (docs/design.md#shared-state), has
 * a {@code NodeDialer} for each node.
 */
@NullMarked
package org.alphadelta.signer.serve;

import org.jspecify.annotations.NullMarked;
