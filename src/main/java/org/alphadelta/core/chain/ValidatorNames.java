package org.alphadelta.core.chain;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.alphadelta.core.PublicKey;

/**
 * The names that an operator has given to validators, and the key of the node's own validator.
 *
 * <p>Names are local and only for display. They never go to peers or into the journal.
 *
 * @param names the name of each validator that has one; no two are equal
 * @param own the node's own validator; empty for an observer
 */
public record ValidatorNames(SortedMap<PublicKey, String> names, Optional<PublicKey> own) {
  /** Shows every validator by its address. */
  public static final ValidatorNames NONE = new ValidatorNames(new TreeMap<>(), Optional.empty());

  private static final String OWN = " (this node)";
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,31}");
  private static final Pattern ADDRESS =
      Pattern.compile("\\b([a-z]{1,8}1[a-z0-9]{58})\\b(?!" + Pattern.quote(OWN) + ")");

  public ValidatorNames {
    names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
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
    return Optional.of(new ValidatorNames(names, Optional.empty()));
  }

  /** Returns these names for a node whose validator has the given key. */
  public ValidatorNames withOwn(Optional<PublicKey> key) {
    return new ValidatorNames(names, key);
  }

  /** Returns the key to which the operator has given this name, if any. */
  public Optional<PublicKey> key(String name) {
    return names.keySet().stream().filter(key -> name.equals(names.get(key))).findFirst();
  }

  /**
   * Returns these names after validators have changed their keys. A name passes to the newest key,
   * unless that key has a name of its own.
   */
  public ValidatorNames following(UnaryOperator<PublicKey> newestKey) {
    SortedMap<PublicKey, String> moved = new TreeMap<>(names);
    names.forEach(
        (key, name) -> {
          if (moved.putIfAbsent(newestKey.apply(key), name) == null) {
            moved.remove(key);
          }
        });
    return new ValidatorNames(moved, own.map(newestKey));
  }

  /** Returns the operator's name for a validator, without the mark of this node. */
  public Optional<String> name(PublicKey key) {
    return Optional.ofNullable(names.get(key));
  }

  /**
   * Returns {@code alice}, {@code alice (this node)}, or the address in place of a missing name.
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
    return own.equals(Optional.of(key)) ? OWN : "";
  }
}
