/**
 * A running node: the actors that apply the rules of {@code protocol}, and the ports through which
 * peers, clients and operators reach them.
 *
 * <p>Start at {@code root}, which has the root actor. {@code chain} runs the chains, {@code
 * bootstrap} fetches a genesis, {@code voting} casts this validator's votes on proposals, and
 * {@code swap} takes it to the target chains. The mainnet build has no {@code swap}.
 */
@NullMarked
package org.alphadelta.node;

import org.jspecify.annotations.NullMarked;
