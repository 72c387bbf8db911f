package org.alphadelta.protocol.governance;

import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;

/** A governor's vote on a validator change, with the Alpha height that included it. */
public record ChangeVote(@Field(1) PublicKey voter, @Field(2) Ballot ballot, @Field(3) long height)
    implements Canonical {}
