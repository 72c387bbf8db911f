/**
 * The protocol between a node and its signer. Start with {@link
 * org.alphadelta.signer.SignerMessage}. The signer is in {@code signer.serve}.
 *
 * <p>By default, the node calls {@code signer/serve/HomeSigner}, which trusts it. A remote signer
 * dials the node over mutual TLS with pinned keys, and believes nothing that the node says.
 *
 * <ul>
 *   <li><b>Votes.</b> {@code protocol/consensus/signing/ChainSigning} sends each request with its
 *       evidence. {@code signer/guard/ChainGuard} follows the committee, checks the evidence and
 *       stores it with the signature. A node recalls its messages and its lock from there.
 *   <li><b>Transactions.</b> {@code signer/policy/SigningPolicy} parses the bytes, and says which
 *       of the operator's approvals they need ({@code signer/serve/Approvals}).
 *   <li><b>Upgrades.</b> On a remote signer, {@code signer/serve/ChainAdmission} opens new chains
 *       only for a verified upgrade certificate.
 * </ul>
 *
 * <p>A key is in a file or a PKCS#11 token ({@code core/crypto/TokenModule}). See {@code
 * docs/tasks/remote-signer.md}.
 */
@NullMarked
package org.alphadelta.signer;

import org.jspecify.annotations.NullMarked;
