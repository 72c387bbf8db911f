/**
 * The rules of network upgrades as pure functions: valid proposals, vote and readiness counting,
 * approval, and the resulting committee split.
 *
 * <p>This package does not depend on blocks, transactions, storage or actors. Read {@link
 * org.alphadelta.governance.ProposalTerms}, {@link org.alphadelta.governance.Governance} and {@link
 * org.alphadelta.governance.Approval} first, then {@link org.alphadelta.governance.GovernorState}.
 */
@NullMarked
package org.alphadelta.governance;

import org.jspecify.annotations.NullMarked;
