/**
 * Collects the facts that a proposer or a voter needs, from outside the node. {@code
 * ProposalLookup} finds proposals, {@code ProposedFiles} their files, and {@code PairSummary}
 * describes the chains before and after an upgrade. The chain's own rules for proposals are in
 * {@code protocol/governance}.
 */
@NullMarked
package org.alphadelta.operator.proposal;

import org.jspecify.annotations.NullMarked;
