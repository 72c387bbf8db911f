package org.alphadelta.core.chain;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The validator set of a chain at some height, sorted by key. Every member has voting weight 1. If
 * all validators leave a chain in an upgrade, its committee becomes empty and it produces no more
 * blocks.
 *
 * @param parameters the parameters of the heights that this committee signs, if the governors have
 *     replaced those of the genesis. Every proof of a committee thus proves them too
 *     (docs/design.md#parameters).
 */
@Encoded(maxBytes = Committee.MAX_BYTES)
public record Committee(
    @Field(value = 1, max = MAX_MEMBERS) List<Member> members,
    @Field(2) Optional<ChainParameters> parameters)
    implements Canonical {
  /** The maximum committee size. A genesis or an upgrade proposal with more members is rejected. */
  public static final int MAX_MEMBERS = 200;

  /** The size limit in bytes for a committee, or for a value that contains one committee. */
  public static final int MAX_BYTES = 32 * 1024;

  public static final Codec<Committee> CODEC = Codec.of(Committee.class);

  public static final Committee EMPTY = new Committee(List.of(), Optional.empty());

  public Committee {
    Ascending.require("a committee names each key once", members, Member::key);
    if (members.size() > MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "a committee may have at most " + MAX_MEMBERS + " members, found " + members.size());
    }
    requireDistinctNames(members);
    members = List.copyOf(members);
  }

  private static void requireDistinctNames(List<Member> members) {
    Map<String, DisplayName> seen = new TreeMap<>();
    for (Member member : members) {
      if (member.name().isPresent()) {
        DisplayName name = member.name().get();
        DisplayName other = seen.put(name.normalizeLookalikes(), name);
        if (other != null) {
          throw new IllegalArgumentException(
              "the names " + other + " and " + name + " look alike, so change one");
        }
      }
    }
  }

  /**
   * Creates a committee without parameters from members in any order.
   *
   * @throws IllegalArgumentException if a key occurs twice, two names look alike, or there are too
   *     many members
   */
  public static Committee of(Collection<Member> members) {
    return new Committee(Ascending.sorted(members, Member::key), Optional.empty());
  }

  public Committee with(ChainParameters voted) {
    return new Committee(members, Optional.of(voted));
  }

  /**
   * Returns the parameters of the heights that this committee signs on a chain with this genesis.
   */
  public ChainParameters parametersOr(ChainParameters genesis) {
    return parameters.orElse(genesis);
  }

  public int size() {
    return members.size();
  }

  public boolean isEmpty() {
    return members.isEmpty();
  }

  public Optional<Member> member(PublicKey key) {
    for (Member member : members) { // no stream: this runs for every vote
      if (member.key().equals(key)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  public boolean contains(PublicKey key) {
    return member(key).isPresent();
  }

  /** Returns the key with which a validator signs in this committee, or empty for a non-member. */
  public Optional<PublicKey> key(ValidatorId validator) {
    return members.stream().filter(m -> m.id().equals(validator)).map(Member::key).findFirst();
  }

  /** Returns the identity of the member with this key. Any other key would be a first key. */
  public ValidatorId id(PublicKey key) {
    return member(key).map(Member::id).orElseGet(() -> new ValidatorId(key));
  }

  public Optional<DisplayName> name(PublicKey key) {
    return member(key).flatMap(Member::name);
  }

  public Optional<Member> findByName(String name) {
    return members.stream()
        .filter(m -> m.name().map(DisplayName::text).equals(Optional.of(name)))
        .findFirst();
  }

  public Optional<Member> findByLookalikeName(DisplayName name) {
    return members.stream().filter(m -> m.name().filter(name::resembles).isPresent()).findFirst();
  }

  public Optional<Role> role(PublicKey key) {
    return member(key).map(Member::role);
  }

  /** Returns the keys of all members, in committee order. */
  public List<PublicKey> keys() {
    return members.stream().map(Member::key).toList();
  }

  public SortedSet<PublicKey> keys(Role role) {
    SortedSet<PublicKey> keys = new TreeSet<>();
    members.stream().filter(m -> m.role() == role).forEach(m -> keys.add(m.key()));
    return keys;
  }

  /**
   * Returns this committee without the given keys. Keys of non-members are ignored. The parameters
   * stay, unless the result is {@link #EMPTY}.
   */
  public Committee without(Set<PublicKey> leaving) {
    List<Member> rest = members.stream().filter(m -> !leaving.contains(m.key())).toList();
    return rest.isEmpty() ? EMPTY : new Committee(rest, parameters);
  }

  /**
   * Returns the number of Byzantine members that consensus tolerates: the largest f with 3f < n.
   */
  public int toleratedFaults() {
    return isEmpty() ? 0 : (size() - 1) / 3;
  }

  /** Returns how many governors can take this committee over, and how many can block changes. */
  public GovernorBound governorBound() {
    return GovernorBound.of(keys(Role.GOVERNOR).size());
  }

  /**
   * Returns the hash by which block headers identify this committee. The hash is also defined for
   * an empty committee.
   */
  public Hash hash() {
    return Sha256.tagged("adn/committee", canonical());
  }
}
