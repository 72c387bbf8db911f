/**
 * The protocol between a node and its remote signer. The signer dials the node over mutual TLS, and
 * each side checks the other's key against a pinned one. The signer then sends a hello, and answers
 * the node's requests in any order.
 *
 * <p>Start with {@link org.alphadelta.signer.SignerMessage}. The signer itself is in the package
 * {@code signer.serve}, and the node's side in {@code signer.client}.
 *
 * <h2>The remote signer</h2>
 *
 * <p>A validator's keys can be in another process, which dials the node. That process believes
 * nothing that the node says.
 *
 * <ul>
 *   <li><b>Votes.</b> {@code protocol/consensus/signing/RemoteSigning} sends each request with its
 *       evidence. {@code signer/serve/ChainGuard} follows the committee, checks the evidence and
 *       stores it with the signature. A node without any files recalls its messages and its lock
 *       from there.
 *   <li><b>Transactions.</b> {@code signer/client/RemoteKey} takes the place of a key. {@code
 *       signer/serve/SigningPolicy} parses the bytes, and says which of the operator's approvals
 *       they need ({@code signer/serve/Approvals}).
 *   <li><b>Upgrades.</b> {@code signer/serve/ChainAdmission} opens new chains only for a verified
 *       upgrade certificate.
 * </ul>
 *
 * <p>A key is in a file or a PKCS#11 token ({@code core/crypto/TokenModule}). See {@code
 * docs/tasks/remote-signer.md}.
 */
@NullMarked
package org.alphadelta.signer;

import org.jspecify.annotations.NullMarked;
