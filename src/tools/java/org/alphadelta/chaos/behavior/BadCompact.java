package org.alphadelta.chaos.behavior;

import java.util.List;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.wire.CompactMessage;

/** Lies with each message of a compact proposal. */
final class BadCompact extends BuiltIn {
  private static final int REQUESTS = 3;

  BadCompact() {
    super(
        "Sends its blocks compact with a short id that names nothing, supplies no missing transaction, and asks repeatedly for the transactions of other blocks.",
        "A node fetches the whole block instead, and disconnects nobody.");
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.content() instanceof CompactMessage.MissingResponse response) {
      message.replace(
          new CompactMessage.MissingResponse(response.chain(), response.value(), List.of()));
    } else if (message.consensus().orElse(null) instanceof ProposalMessage whole
        && whole.body().isPresent()) {
      message
          .block()
          .ifPresent(
              block -> {
                message.replace(
                    new CompactMessage.CompactBody(
                        message.chain().name().kind(), withUnknownShortId(block)));
                message.chain().send(message.peer(), whole.withoutBody());
              });
    }
  }

  @Override
  public void receiving(Message message, Context context) {
    message
        .proposal()
        .ifPresent(
            proposal -> {
              ChainName chain = message.chain().name();
              var request =
                  new CompactMessage.MissingRequest(
                      chain.kind(), proposal.value(), Bytes.of((byte) 0xff));
              for (int i = 0; i < REQUESTS; i++) {
                context.send(message.peer(), chain.pair(), request);
              }
            });
  }

  private static CompactBlock withUnknownShortId(Block block) {
    return new CompactBlock(
        block.header(),
        Bytes.of(new byte[CompactBlock.SALT_BYTES]),
        Bytes.of(new byte[CompactBlock.ID_BYTES]),
        List.of());
  }
}
