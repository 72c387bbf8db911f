package org.alphadelta.signer;

import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;

/** A block's header with its commit certificate. */
@Encoded(maxBytes = Certificates.MAX_BYTES + 2 * Codec.SMALL_BYTES)
public record CertifiedHeader(@Field(1) Header header, @Field(2) CommitCertificate certificate)
    implements Canonical {}
