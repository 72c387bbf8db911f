package org.alphadelta.signer.store;

import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * What one of several signers is called.
 *
 * @param id tells it from the signer of the same name that it has replaced; empty for a validator's
 *     first signer, and for one that release 0.5.0 has created
 */
@Encoded(name = "signer shared name")
public record SharedName(@Field(1) String name, @Field(2) String id) implements Canonical {}
