package org.alphadelta.journal;

import static com.google.common.base.Preconditions.checkArgument;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The payload of an event with its block's time. It is stored under {@link
 * EventCodec#nextManifest}. The time stays outside the event, so that no state and no comparison of
 * events depends on it.
 *
 * @param event the canonical bytes of the event, as in the version without a time
 */
@Encoded(maxBytes = JournalRecord.MAX_PAYLOAD)
public record BlockEvent(@Field(1) Bytes event, @Field(2) long blockTimeMillis)
    implements Canonical {
  public static final Codec<BlockEvent> CODEC = Codec.of(BlockEvent.class);

  public BlockEvent {
    checkArgument(blockTimeMillis > 0, "the block's time is missing");
  }
}
