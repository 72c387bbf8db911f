/**
 * The protocol between a node and its remote signer. The signer dials the node over mutual TLS, and
 * each side checks the other's key against a pinned one. The signer then sends a hello, and answers
 * the node's requests in any order.
 *
 * <p>Start with {@link org.alphadelta.signer.SignerMessage}. The signer itself is in the package
 * {@code signer.serve}, and the node's side in {@code signer.client}.
 */
@NullMarked
package org.alphadelta.signer;

import org.jspecify.annotations.NullMarked;
