package org.alphadelta.operator.access;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;

/**
 * A proposal id or a genesis hash as the user typed it: whole, or abbreviated as text output prints
 * it.
 *
 * <p>Eight digits can be forged. An option that states what the user trusts takes a {@link Hash}.
 *
 * @param digits 4 to 64 lower-case hexadecimal digits
 */
public record HashPrefix(String digits) {
  /** The initial value of a required parameter. */
  public static final HashPrefix UNSET = new HashPrefix("0000");

  public HashPrefix {
    checkArgument(digits.matches("[0-9a-f]{4,64}"), "not 4 to 64 hexadecimal digits");
  }

  /**
   * Parses digits in either case, which may end in the dots that mark an abbreviation.
   *
   * @throws IllegalArgumentException if there are not 4 to 64 hexadecimal digits
   */
  public static HashPrefix parse(String text) {
    return new HashPrefix(text.toLowerCase(Locale.ROOT).replaceFirst("([.]{3}|\u2026)$", ""));
  }

  /** Returns the hash, unless it is abbreviated. */
  public Optional<Hash> asFullHash() {
    return Optional.of(digits).filter(all -> all.length() == 2 * Hash.LENGTH).map(Hash::ofHex);
  }

  public boolean matches(Hash hash) {
    return hash.hex().startsWith(digits);
  }

  /** Returns the hash that begins with these digits. Fails with exit code 2 if several do. */
  public Optional<Hash> findUniqueMatch(Collection<Hash> known) {
    List<Hash> found = known.stream().filter(this::matches).distinct().sorted().toList();
    if (found.size() > 1) {
      throw OperatorError.usage(
          lenientFormat(
              "%s matches both %s and %s. Give more digits.",
              digits, found.getFirst(), found.getLast()));
    }
    return found.stream().findFirst();
  }

  @Override
  public String toString() {
    return digits;
  }
}
