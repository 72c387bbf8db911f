/**
 * The actors for on-chain governance. {@link org.alphadelta.actor.governance.Governor} votes and
 * attests readiness. {@link org.alphadelta.actor.governance.Ratifier} journals the outcome of each
 * proposal. {@link org.alphadelta.actor.governance.CertificateAssembler} builds the proof of an
 * approval.
 *
 * <p>This package must not depend on the root actor, on block production or on the upgrade code.
 * Start reading at {@link org.alphadelta.actor.governance.Governor}.
 */
@NullMarked
package org.alphadelta.actor.governance;

import org.jspecify.annotations.NullMarked;
