/**
 * The rules of network upgrades as pure functions: valid proposals, vote and readiness counting,
 * approval, and the resulting committee split.
 *
 * <p>This package does not depend on blocks, transactions, storage or actors. Read {@link
 * org.alphadelta.protocol.governance.ProposalTerms}, {@link
 * org.alphadelta.protocol.governance.Governance} and {@link
 * org.alphadelta.protocol.governance.Approval} first, then {@link
 * org.alphadelta.protocol.governance.governor.GovernorState}.
 */
@NullMarked
package org.alphadelta.protocol.governance;

import org.jspecify.annotations.NullMarked;
