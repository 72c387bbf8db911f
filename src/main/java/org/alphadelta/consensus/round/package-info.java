/**
 * The Tendermint state machine for one height, as pure functions without I/O or signature checks.
 *
 * <p>Read {@link org.alphadelta.consensus.round.RoundState} first, then {@link
 * org.alphadelta.consensus.round.VoteKeeper} and {@link org.alphadelta.consensus.round.Driver}.
 */
@NullMarked
package org.alphadelta.consensus.round;

import org.jspecify.annotations.NullMarked;
