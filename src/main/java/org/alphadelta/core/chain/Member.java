package org.alphadelta.core.chain;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * One validator of a committee: its key there, its role in governance, and its identity. The
 * identity is encoded only if the key is not the validator's first.
 */
public record Member(PublicKey key, Role role, ValidatorId id) implements Canonical {
  public static final Codec<Member> CODEC =
      Codec.of(
          "member",
          Codec.SMALL_BYTES,
          Field.of(1, "key", FieldType.PUBLIC_KEY, Member::key),
          Field.of(2, "role", Role.TYPE, Member::role),
          Field.optional(3, "first_key", FieldType.PUBLIC_KEY, Member::retiredFirstKey),
          Member::decoded);

  /** Creates a member that still has its first key. */
  public Member(PublicKey key, Role role) {
    this(key, role, new ValidatorId(key));
  }

  private static Member decoded(PublicKey key, Role role, Optional<PublicKey> firstKey) {
    if (firstKey.equals(Optional.of(key))) {
      throw new IllegalArgumentException(
          "a member that still has its first key must not repeat it");
    }
    return new Member(key, role, new ValidatorId(firstKey.orElse(key)));
  }

  /** Returns the validator's first key, or empty if that is still its key. */
  public Optional<PublicKey> retiredFirstKey() {
    return Optional.of(id.firstKey()).filter(first -> !first.equals(key));
  }

  public Member with(PublicKey newKey) {
    return new Member(newKey, role, id);
  }

  public Member with(Role newRole) {
    return new Member(key, newRole, id);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
