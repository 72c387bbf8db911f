package org.alphadelta.chaos.check;

import java.util.Optional;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.OwnMessage;

/**
 * A signed vote or proposal that appears in the history.
 *
 * @param shownBy the honest node that made this signature, if that node now sends it or finds it on
 *     its disk. It is empty for a signature that is relayed, or made by a Byzantine node.
 * @param valid whether the signature verifies. Only a signature with {@code shownBy} is reported if
 *     it does not.
 * @param conflictsWith an earlier message that the same key signed for the same step, if this is
 *     the first sighting of a different one
 */
public record Sighting(
    ChainName chain,
    OwnMessage message,
    Optional<String> shownBy,
    boolean valid,
    Optional<OwnMessage> conflictsWith) {
  public long height() {
    return message.position().height();
  }

  /** Returns the hash of the block that the message is for, or empty for a nil vote. */
  public Optional<Hash> value() {
    return Signatures.signedBlockHash(message);
  }
}
