/**
 * The governance actors. {@link org.alphadelta.node.voting.Governor} votes and attests readiness.
 * {@link org.alphadelta.node.voting.Ratifier} journals the outcome of each proposal. {@link
 * org.alphadelta.node.voting.CertificateAssembler} builds the proof of an approval.
 *
 * <p>The signer decides each vote ({@code SignerVotes}). This package must not depend on the root
 * actor, block production or the upgrade code.
 *
 * <h2>A validator change, from the vote to the new committee</h2>
 *
 * <ol>
 *   <li><b>Proposal.</b> A command such as {@code adn proposal add-validator} reaches the {@code
 *       ChangeVoter} actor, which journals it and sends it as a transaction. {@code
 *       protocol/governance/ChangeRules} records it and its votes in Alpha's state. The node of a
 *       newcomer signs a recent block hash on chain.
 *   <li><b>Approval.</b> At the start of each block, {@code protocol/governance/ChangeSchedule}
 *       approves at most one change, and lapses all other proposals.
 *   <li><b>Alpha.</b> Nine blocks later, a header names the next committee. {@code
 *       core/chain/CommitteeHistory} has the committee of every height.
 *   <li><b>Delta.</b> {@code protocol/ledger/AnchorRules} makes one Delta block refer to exactly
 *       that header. This closing block makes the same change on Delta.
 *   <li><b>Keys.</b> After a rotation, {@code core/crypto/ValidatorKeys} holds several keys. The
 *       engine signs with the one that the height's committee names. The validator's identity is a
 *       {@code ValidatorId}, which is not a key. Each committee maps identities to keys. It also
 *       holds the names, which {@code core/chain/ValidatorNames} puts beside addresses on output.
 *   <li><b>Verifiers.</b> The block store keeps the certified header of each change ({@code
 *       protocol/ledger/proof/CommitteeChange}). {@code protocol/ledger/proof/ChainTrust} verifies
 *       them from the genesis, and {@code protocol/genesis/Trust} decides whether that history
 *       counts.
 * </ol>
 *
 * <p>New parameters and rules ({@code docs/design.md#parameters}) take the same path, within {@code
 * protocol/governance/ParameterBounds} and after a notice period. The committee carries them, so
 * read them from {@code protocol/ledger/ChainHead} or from the committee of a height, never from
 * the genesis.
 *
 * <h2>Versions of the rules</h2>
 *
 * <p>{@code core/chain/RulesVersion} lists the versions that a build has, and a rule asks it which
 * one is in force. {@code ChangeVoter} confirms a proposed version only if it is listed. If the
 * next block needs one that is not, {@code ChainLedger} withholds its head from consensus, and the
 * node exits with code 11. Only the node's own chain decides that, never a peer's word. {@code
 * protocol/ledger/PastFault} lists the blocks that a faulty release ({@code
 * docs/runbooks/nodes-disagree.md#a-release-is-faulty}) has made final.
 */
@NullMarked
package org.alphadelta.node.voting;

import org.jspecify.annotations.NullMarked;
