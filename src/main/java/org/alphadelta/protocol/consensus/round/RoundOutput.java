package org.alphadelta.protocol.consensus.round;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.VoteType;

/** An action that the Tendermint state machine ({@link RoundState}) asks its caller to perform. */
public sealed interface RoundOutput {
  /** Proposes a value (paper line 19). {@code validRound} is empty for a new block. */
  record Propose(int round, Hash value, Optional<Integer> validRound) implements RoundOutput {}

  /** Requests a block to propose (paper line 18). */
  record GetValue(int round) implements RoundOutput {}

  record Cast(VoteType type, int round, Optional<Hash> value) implements RoundOutput {}

  record Arm(TimeoutKind kind, int round) implements RoundOutput {}

  /** Ends the current round and enters the given round (paper lines 55 and 65). */
  record EnterRound(int round) implements RoundOutput {}

  /** Decides the value for this height (paper line 51). */
  record Decide(int round, Hash value) implements RoundOutput {}
}
