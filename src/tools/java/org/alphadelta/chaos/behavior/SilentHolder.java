package org.alphadelta.chaos.behavior;

import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ValueResponse;
import org.alphadelta.protocol.wire.CompactMessage;

/** Makes a validator ask for a block, and never answers. */
final class SilentHolder extends BuiltIn {
  SilentHolder() {
    super(
        "Sends one validator its proposals without the block, and answers no request for a proposed block or its transactions.",
        "That validator gets the block from another holder.");
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.content() instanceof CompactMessage.MissingResponse
        || message.consensus().orElse(null) instanceof ValueResponse) {
      message.drop();
    } else if (message.consensus().orElse(null) instanceof ProposalMessage whole
        && message.chain().honestValidators().indexOf(message.peer()) == 0) {
      message.replace(whole.withoutBody());
    }
  }
}
