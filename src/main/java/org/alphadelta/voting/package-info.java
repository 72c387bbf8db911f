/**
 * The actors for on-chain governance. {@link org.alphadelta.voting.Governor} votes and attests
 * readiness. {@link org.alphadelta.voting.Ratifier} journals the outcome of each proposal. {@link
 * org.alphadelta.voting.CertificateAssembler} builds the proof of an approval.
 *
 * <p>This package must not depend on the root actor, on block production or on the upgrade code.
 * Start reading at {@link org.alphadelta.voting.Governor}.
 */
@NullMarked
package org.alphadelta.voting;

import org.jspecify.annotations.NullMarked;
