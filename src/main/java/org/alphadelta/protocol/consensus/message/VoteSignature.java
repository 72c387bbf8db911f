package org.alphadelta.protocol.consensus.message;

import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/**
 * One validator's signature in a commit or polka certificate. The signed vote is not stored,
 * because it can be rebuilt from the certificate's height, round and block hash.
 */
public record VoteSignature(@Field(1) PublicKey validator, @Field(2) Signature signature)
    implements Canonical {}
