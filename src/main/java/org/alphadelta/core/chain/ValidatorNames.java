package org.alphadelta.core.chain;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;

/**
 * Shows validators to people, in the one form that all output has. It collects the names from a
 * network's committees, and knows which validator is the node's own.
 *
 * @param names the name for each key that has or had one. A name that has left the committee may be
 *     given again.
 * @param own the keys in the node's home, oldest first; empty for an observer
 * @param ids the identity of each known key that is not a first key
 * @param replaced the keys whose validator is known to have a newer one
 */
public record ValidatorNames(
    SortedMap<PublicKey, DisplayName> names,
    List<PublicKey> own,
    SortedMap<PublicKey, ValidatorId> ids,
    SortedSet<PublicKey> replaced) {
  /** Shows every validator by its address. */
  public static final ValidatorNames NONE = new ValidatorNames(new TreeMap<>());

  private static final String OWN = "this node";

  /**
   * An address, unless it is marked already, or is the value of an option or part of
   * ADDRESS=CREDITS.
   */
  private static final Pattern ADDRESS =
      Pattern.compile("\\b(?<!--[a-z]{1,12}[ =])[a-z]{1,8}1[a-z0-9]{58}\\b(?!=| \\(" + OWN + ")");

  public ValidatorNames {
    names = Collections.unmodifiableSortedMap(new TreeMap<>(names));
    own = List.copyOf(own);
    ids = Collections.unmodifiableSortedMap(new TreeMap<>(ids));
    replaced = Collections.unmodifiableSortedSet(new TreeSet<>(replaced));
  }

  public ValidatorNames(SortedMap<PublicKey, DisplayName> names) {
    this(names, List.of(), new TreeMap<>(), new TreeSet<>());
  }

  /** Returns the names about which no two sources disagree. Of several, none is "this node". */
  public static ValidatorNames mergeUndisputed(List<ValidatorNames> sources) {
    if (sources.size() == 1) {
      return sources.getFirst();
    }
    SortedMap<PublicKey, DisplayName> all = new TreeMap<>();
    sources.forEach(source -> all.putAll(source.names));
    for (ValidatorNames source : sources) {
      all.entrySet()
          .removeIf(
              one ->
                  !source.names.getOrDefault(one.getKey(), one.getValue()).equals(one.getValue()));
    }
    return new ValidatorNames(all);
  }

  public ValidatorNames withOwn(List<PublicKey> keys) {
    return new ValidatorNames(names, keys, ids, replaced);
  }

  /** Returns one key of each validator that has or had a name of this kind. */
  public List<PublicKey> keys(Predicate<DisplayName> wanted) {
    return names.entrySet().stream()
        .filter(named -> wanted.test(named.getValue()) && !replaced.contains(named.getKey()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns these names with the keys of successive committees of one chain, oldest first. */
  public ValidatorNames withCommittees(List<Committee> committees) {
    SortedMap<PublicKey, ValidatorId> known = new TreeMap<>(ids);
    SortedSet<PublicKey> old = new TreeSet<>(replaced);
    SortedMap<PublicKey, DisplayName> named = new TreeMap<>(names);
    Map<ValidatorId, PublicKey> newest = new TreeMap<>();
    for (Committee committee : committees) {
      for (Member member : committee.members()) {
        for (PublicKey key : List.of(member.id().firstKey(), member.key())) {
          member.name().ifPresentOrElse(name -> named.put(key, name), () -> named.remove(key));
        }
        PublicKey before = newest.getOrDefault(member.id(), member.id().firstKey());
        if (!before.equals(member.key())) {
          newest.put(member.id(), member.key());
          known.put(member.key(), member.id());
          old.add(before);
        }
      }
    }
    return new ValidatorNames(named, own, known, old);
  }

  /** Returns the identity of the validator that has or had a key, as far as it is known. */
  public ValidatorId id(PublicKey key) {
    return ids.getOrDefault(key, new ValidatorId(key));
  }

  /** Returns the key in a committee of the validator that has or had {@code key}. */
  private Optional<PublicKey> keyIn(Committee committee, PublicKey key) {
    return committee.contains(key) ? Optional.of(key) : committee.key(id(key));
  }

  /** Returns the key of the node's validator in a committee, or else the newest in its home. */
  public Optional<PublicKey> ownKey(Committee committee) {
    return Stream.concat(
            own.stream().flatMap(key -> keyIn(committee, key).stream()), own.reversed().stream())
        .findFirst();
  }

  /** Returns whether the key is, or was, one of this node's validator. */
  public boolean isOwn(PublicKey key) {
    return own.stream().anyMatch(held -> id(held).equals(id(key)));
  }

  /**
   * Returns {@code alice (axdev1y699re...5y6k)}, with {@code this node} or {@code earlier key}
   * added where that is so. A validator without a name is shown by its whole address.
   */
  public String format(Address validator) {
    return formatWithAddress(validator, validator.brief());
  }

  private String formatWithAddress(Address validator, String address) {
    PublicKey key = validator.key();
    DisplayName name = names.get(key);
    if (name == null) {
      return validator + (isOwn(key) ? " (" + OWN + ")" : "");
    }
    String mark = isOwn(key) ? ", " + OWN : "";
    return name + " (" + address + (replaced.contains(key) ? ", earlier key" : mark) + ")";
  }

  /** Returns whether {@link #nameAddressesIn} could change the text, whatever the names are. */
  public static boolean textContainsAddress(String text) {
    return ADDRESS.matcher(text).find();
  }

  /**
   * Returns the text with each address shown as by {@link #format}. Doing so twice changes nothing.
   */
  public String nameAddressesIn(String text) {
    return replaceAddresses(text, this::format);
  }

  /**
   * Like {@link #nameAddressesIn}, but keeps the whole addresses, for a text that somebody
   * approves.
   */
  public String nameFullAddressesIn(String text) {
    return replaceAddresses(text, address -> formatWithAddress(address, address.toString()));
  }

  private static String replaceAddresses(String text, Function<Address, String> show) {
    return ADDRESS
        .matcher(text)
        .replaceAll(found -> Address.ofAnyNetwork(found.group()).map(show).orElse(found.group()));
  }
}
