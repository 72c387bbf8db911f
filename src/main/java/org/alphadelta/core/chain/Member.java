package org.alphadelta.core.chain;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * One validator of a committee: its key there, its role in governance, its identity and its name.
 * The identity is encoded only if the key is not the validator's first.
 */
public record Member(PublicKey key, Role role, ValidatorId id, Optional<DisplayName> name)
    implements Canonical {
  public static final Codec<Member> CODEC =
      Codec.of(Fields.class, "member", Codec.SMALL_BYTES)
          .as(
              read -> fromFields(read.key, read.role, read.firstKey, read.name),
              member -> new Fields(member.key, member.role, member.retiredFirstKey(), member.name));

  private record Fields(
      @Field(1) PublicKey key,
      @Field(2) Role role,
      @Field(3) Optional<PublicKey> firstKey,
      @Field(4) Optional<DisplayName> name) {}

  public Member(PublicKey key, Role role) {
    this(key, role, new ValidatorId(key));
  }

  public Member(PublicKey key, Role role, ValidatorId id) {
    this(key, role, id, Optional.empty());
  }

  private static Member fromFields(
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

  public Member withName(Optional<DisplayName> newName) {
    return new Member(key, role, id, newName);
  }

  /** Returns this member as {@link ValidatorNames#format} shows it. */
  public String label(NetworkId network) {
    return ValidatorNames.NONE
        .withCommittees(List.of(Committee.of(List.of(this))))
        .format(new Address(network, key));
  }
}
