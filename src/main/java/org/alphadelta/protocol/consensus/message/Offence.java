package org.alphadelta.protocol.consensus.message;

import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/** Evidence together with the id of its chain, which is needed to verify the signatures. */
@Encoded(maxBytes = Evidence.MAX_BYTES + Codec.SMALL_BYTES)
public record Offence(@Field(1) ChainId chain, @Field(2) Evidence evidence) implements Canonical {}
