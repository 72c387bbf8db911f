package org.alphadelta.core.chain;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;

/**
 * The names that an operator has given to validators, and which validator is the node's own. A name
 * may be given to any key of a validator, and holds for all keys that are known to be its.
 *
 * <p>Names are local and only for display. They never go to peers or into the journal.
 *
 * @param names the name of each validator that has one; no two are equal
 * @param own the keys in the node's home, oldest first; empty for an observer
 * @param ids the identity of each known key that is not a first key
 * @param replaced the keys whose validator is known to have a newer one
 */
public record ValidatorNames(
    SortedMap<PublicKey, String> names,
    List<PublicKey> own,
    SortedMap<PublicKey, ValidatorId> ids,
    SortedSet<PublicKey> replaced) {
  /** Shows every validator by its address. */
  public static final ValidatorNames NONE = new ValidatorNames(new TreeMap<>());

  private static final String OWN = " (this node)";
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,31}");
  private static final Pattern ADDRESS =
      Pattern.compile("\\b([a-z]{1,8}1[a-z0-9]{58})\\b(?!" + Pattern.quote(OWN) + ")");

  public ValidatorNames {
    names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
    own = List.copyOf(own);
    ids = Collections.unmodifiableSortedMap(new TreeMap<>(ids));
    replaced = Collections.unmodifiableSortedSet(new TreeSet<>(replaced));
  }

  public ValidatorNames(SortedMap<PublicKey, String> names) {
    this(names, List.of(), new TreeMap<>(), new TreeSet<>());
  }

  /**
   * Parses entries of the form {@code name=address}. A name holds for the key on every network.
   * Returns empty if an entry is malformed, or if a name or a key occurs twice.
   */
  public static Optional<ValidatorNames> parse(List<String> entries) {
    SortedMap<PublicKey, String> names = new TreeMap<>();
    for (String entry : entries) {
      int equals = entry.indexOf('=');
      String name = entry.substring(0, Math.max(0, equals)).strip();
      Optional<Address> address = Address.ofAnyNetwork(entry.substring(equals + 1).strip());
      if (address.isEmpty()
          || !NAME.matcher(name).matches()
          || names.containsValue(name)
          || names.put(address.get().key(), name) != null) {
        return Optional.empty();
      }
    }
    return Optional.of(new ValidatorNames(names));
  }

  /** Returns these names for a node whose validator has the given keys. */
  public ValidatorNames withOwn(List<PublicKey> keys) {
    return new ValidatorNames(names, keys, ids, replaced);
  }

  /** Returns the key to which the operator has given this name, if any. */
  public Optional<PublicKey> key(String name) {
    return names.keySet().stream().filter(key -> name.equals(names.get(key))).findFirst();
  }

  /** Returns these names with the keys of successive committees of one chain, oldest first. */
  public ValidatorNames following(List<Committee> committees) {
    SortedMap<PublicKey, ValidatorId> known = new TreeMap<>(ids);
    SortedSet<PublicKey> old = new TreeSet<>(replaced);
    Map<ValidatorId, PublicKey> newest = new TreeMap<>();
    for (Committee committee : committees) {
      for (Member member : committee.members()) {
        PublicKey before = newest.getOrDefault(member.id(), member.id().firstKey());
        if (!before.equals(member.key())) {
          newest.put(member.id(), member.key());
          known.put(member.key(), member.id());
          old.add(before);
        }
      }
    }
    return new ValidatorNames(names, own, known, old);
  }

  /** Returns the identity of the validator that has or had a key, as far as it is known. */
  public ValidatorId id(PublicKey key) {
    return ids.getOrDefault(key, new ValidatorId(key));
  }

  /** Returns the key in a committee of the validator that has or had {@code key}. */
  public Optional<PublicKey> keyIn(Committee committee, PublicKey key) {
    return committee.contains(key) ? Optional.of(key) : committee.key(id(key));
  }

  /** Returns the key of the node's validator in a committee, or else the newest in its home. */
  public Optional<PublicKey> ownKey(Committee committee) {
    return Stream.concat(
            own.stream().flatMap(key -> keyIn(committee, key).stream()), own.reversed().stream())
        .findFirst();
  }

  /** Returns the operator's name for a validator, without any mark. */
  public Optional<String> name(PublicKey key) {
    return Optional.ofNullable(names.get(key))
        .or(
            () ->
                names.entrySet().stream()
                    .filter(named -> areOfOne(named.getKey(), key))
                    .map(Map.Entry::getValue)
                    .findFirst());
  }

  private boolean areOfOne(PublicKey one, PublicKey other) {
    return id(one).equals(id(other));
  }

  /**
   * Returns {@code alice}, {@code alice (this node)}, {@code alice (earlier key)}, or the address
   * in place of a missing name.
   */
  public String of(Address validator) {
    return name(validator.key()).orElseGet(validator::toString) + mark(validator.key());
  }

  /** Like {@link #of}, but shows eight digits of the key in place of a missing name. */
  public String brief(PublicKey key) {
    return name(key).orElseGet(key::brief) + mark(key);
  }

  /** Returns whether {@link #in} could change the text, whatever the names are. */
  public static boolean hasAddress(String text) {
    return ADDRESS.matcher(text).find();
  }

  /** Returns the text with each address shown as by {@link #of}. Doing so twice changes nothing. */
  public String in(String text) {
    return ADDRESS
        .matcher(text)
        .replaceAll(
            found -> Address.ofAnyNetwork(found.group()).map(this::of).orElse(found.group()));
  }

  private String mark(PublicKey key) {
    if (replaced.contains(key) && name(key).isPresent()) {
      return " (earlier key)";
    }
    return own.stream().anyMatch(held -> areOfOne(held, key)) ? OWN : "";
  }
}
