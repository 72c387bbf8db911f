/**
 * The Tendermint state machine for one height, as pure functions without I/O or signature checks.
 *
 * <p>Read {@link org.alphadelta.protocol.consensus.round.RoundState} first, then {@link
 * org.alphadelta.protocol.consensus.round.VoteKeeper} and {@link
 * org.alphadelta.protocol.consensus.round.Driver}.
 */
@NullMarked
package org.alphadelta.protocol.consensus.round;

import org.jspecify.annotations.NullMarked;
