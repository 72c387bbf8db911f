/**
 * Makes payments and reads accounts through a node that is not trusted (docs/design.md#payments).
 * {@code Payment} pays at most once, {@code OutcomeProver} proves how an attempt has ended, and
 * {@code FeedCheck} reconciles an account's history with its proven balances.
 */
@NullMarked
package org.alphadelta.operator.wallet;

import org.jspecify.annotations.NullMarked;
