package org.alphadelta.core.chain;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.codec.FieldType;

/**
 * A validator's name for people. It has 1 to 24 lower-case ASCII letters, digits and inner hyphens,
 * and begins with a letter. These rules, and those of {@link #resembles}, are consensus rules.
 */
public record DisplayName(String text) {
  /**
   * The most characters. A name is shorter than a key, which the signature of an application relies
   * on.
   */
  public static final int MAX_LENGTH = 24;

  public static final FieldType<DisplayName> TYPE =
      FieldType.TEXT.as(DisplayName::new, DisplayName::text);

  /** The alphabet, as a regular expression. */
  public static final String PATTERN = "^[a-z][a-z0-9]*(-[a-z0-9]+)*$";

  private static final Pattern FORM = Pattern.compile(PATTERN);
  private static final Pattern ID = Pattern.compile("[0-9a-f]{8,}");

  /** The words that output has in place of a validator, or beside it. */
  private static final List<String> RESERVED =
      Stream.of("none", "unknown", "you", "this-node", "removed", "governor", "public")
          .map(DisplayName::normalizeLookalikes)
          .toList();

  private static final List<String> ADDRESS_STARTS =
      Stream.of(NetworkId.values())
          .map(network -> normalizeLookalikes(network.addressPrefix() + "1"))
          .toList();

  /**
   * Checks a name.
   *
   * @throws IllegalArgumentException with a sentence for the user, which does not repeat invalid
   *     characters
   */
  public DisplayName {
    if (text.length() > MAX_LENGTH || !FORM.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "a name has up to "
              + MAX_LENGTH
              + " lower-case letters, digits and inner hyphens, and begins with a letter");
    }
    String skeleton = normalizeLookalikes(text);
    if (ADDRESS_STARTS.stream().anyMatch(skeleton::startsWith) || ID.matcher(text).matches()) {
      throw new IllegalArgumentException(
          "the name " + text + " looks like an address or an id, so choose another");
    }
    if (RESERVED.contains(skeleton)) {
      throw new IllegalArgumentException("the name " + text + " is reserved, so choose another");
    }
  }

  public static Optional<DisplayName> parse(String text) {
    try {
      return Optional.of(new DisplayName(text));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether two names are equal, or differ only in hyphens and in characters that look
   * alike.
   */
  public boolean resembles(DisplayName other) {
    return normalizeLookalikes().equals(other.normalizeLookalikes());
  }

  String normalizeLookalikes() {
    return normalizeLookalikes(text);
  }

  /** Maps look-alikes to one spelling, like the skeleton of Unicode TS 39, section 4. */
  private static String normalizeLookalikes(String text) {
    StringBuilder skeleton = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      switch (text.charAt(i)) {
        case '-' -> {}
        case '0' -> skeleton.append('o');
        case '1', 'i' -> skeleton.append('l');
        case '2' -> skeleton.append('z');
        case '5' -> skeleton.append('s');
        case 'd' -> skeleton.append("cl");
        case 'm' -> skeleton.append("rn");
        case 'w' -> skeleton.append("vv");
        default -> skeleton.append(text.charAt(i));
      }
    }
    return skeleton.toString();
  }

  @Override
  public String toString() {
    return text;
  }
}
