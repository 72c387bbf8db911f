package org.alphadelta.core.chain;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/** One validator of a committee: its key, and its role in governance. */
public record Member(PublicKey key, Role role) implements Canonical {
  public static final Codec<Member> CODEC =
      Codec.of(
          "member",
          Codec.SMALL_BYTES,
          Field.of(1, "key", FieldType.PUBLIC_KEY, Member::key),
          Field.of(2, "role", Role.TYPE, Member::role),
          Member::new);

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
