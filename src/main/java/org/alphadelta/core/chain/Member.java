package org.alphadelta.core.chain;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * One validator of a committee: its key there, its role in governance, its identity and its name.
 * The identity is encoded only if the key is not the validator's first.
 */
public record Member(PublicKey key, Role role, ValidatorId id, Optional<DisplayName> name)
    implements Canonical {
  public static final Codec<Member> CODEC =
      Codec.of(
          "member",
          Codec.SMALL_BYTES,
          Field.of(1, "key", FieldType.PUBLIC_KEY, Member::key),
          Field.of(2, "role", Role.TYPE, Member::role),
          Field.optional(3, "first_key", FieldType.PUBLIC_KEY, Member::retiredFirstKey),
          Field.optional(4, "name", DisplayName.TYPE, Member::name),
          Member::decoded);

  /** Creates a member that still has its first key. */
  public Member(PublicKey key, Role role) {
    this(key, role, new ValidatorId(key));
  }

  /** Creates a member without a name. */
  public Member(PublicKey key, Role role, ValidatorId id) {
    this(key, role, id, Optional.empty());
  }

  private static Member decoded(
      PublicKey key, Role role, Optional<PublicKey> firstKey, Optional<DisplayName> name) {
    if (firstKey.equals(Optional.of(key))) {
      throw new IllegalArgumentException(
          "a member that still has its first key must not repeat it");
    }
    return new Member(key, role, new ValidatorId(firstKey.orElse(key)), name);
  }

  /** Returns the validator's first key, or empty if that is still its key. */
  public Optional<PublicKey> retiredFirstKey() {
    return Optional.of(id.firstKey()).filter(first -> !first.equals(key));
  }

  public Member with(PublicKey newKey) {
    return new Member(newKey, role, id, name);
  }

  public Member with(Role newRole) {
    return new Member(key, newRole, id, name);
  }

  public Member named(Optional<DisplayName> newName) {
    return new Member(key, role, id, newName);
  }

  /** Returns this member as {@link ValidatorNames#of} shows it. */
  public String label(NetworkId network) {
    return ValidatorNames.NONE
        .following(List.of(new Committee(List.of(this))))
        .of(new Address(network, key));
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
