package org.alphadelta.core.crypto;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;

/**
 * The place of a private key, as a PKCS#11 URI (RFC 7512). It never holds a PIN.
 *
 * @param attributes the decoded attributes of the URI's path, which select the token and the key
 * @param module the vendor's library, from {@code module-path}
 * @param pinFile from {@code pin-source}
 */
public record TokenUri(Map<String, Bytes> attributes, Path module, Optional<Path> pinFile) {
  private static final String SCHEME = "pkcs11:";
  private static final List<String> OF_TOKEN =
      List.of(
          "token",
          "serial",
          "manufacturer",
          "model",
          "slot-id",
          "slot-description",
          "slot-manufacturer",
          "library-description",
          "library-manufacturer",
          "library-version");
  private static final List<String> OF_PATH =
      Stream.concat(OF_TOKEN.stream(), Stream.of("object", "id", "type")).toList();
  private static final List<String> OF_QUERY = List.of("module-path", "module-name", "pin-source");

  public TokenUri {
    attributes = Map.copyOf(attributes);
  }

  /** Returns whether the text is meant as a URI, and not as the name of a file. */
  public static boolean hasScheme(String text) {
    return text.toLowerCase(Locale.ROOT).startsWith(SCHEME);
  }

  /**
   * Parses a URI.
   *
   * @param base the directory at which relative paths start
   * @throws IllegalArgumentException with a message for the operator, which quotes no PIN
   */
  public static TokenUri parse(String text, Path base) {
    checkArgument(hasScheme(text), "A PKCS#11 URI begins with '%s'.", SCHEME);
    checkArgument(
        !text.toLowerCase(Locale.ROOT).contains("pin-value"),
        "Other users could read a pin-value in the list of processes. Put the PIN in a file, and give pin-source=FILE.");
    List<String> parts = Splitter.on('?').limit(2).splitToList(text.substring(SCHEME.length()));
    Map<String, Bytes> path = parseAttributes(parts.getFirst(), ';', OF_PATH);
    Map<String, Bytes> query =
        parseAttributes(parts.size() > 1 ? parts.getLast() : "", '&', OF_QUERY);
    Bytes type = path.remove("type");
    checkArgument(
        type == null || type.utf8().equals("private"),
        "The URI must name the private key. Give type=private, or no type.");
    checkArgument(
        path.containsKey("object") || path.containsKey("id"),
        "The URI names no key. Add ;object=LABEL or ;id=%01, and put the URI in quotes.");
    String module = query.getOrDefault("module-path", Bytes.EMPTY).utf8();
    checkArgument(!module.isEmpty(), "The URI lacks the token's library. Add ?module-path=FILE.");
    return new TokenUri(
        path,
        base.resolve(module),
        Optional.ofNullable(query.get("pin-source"))
            .map(source -> base.resolve(parsePinSource(source.utf8()))));
  }

  private static Map<String, Bytes> parseAttributes(
      String text, char separator, List<String> known) {
    Map<String, Bytes> found = new HashMap<>();
    for (String attribute : Splitter.on(separator).omitEmptyStrings().split(text)) {
      int equals = attribute.indexOf('=');
      checkArgument(equals > 0, "Write each attribute of the URI as NAME=VALUE.");
      String name = attribute.substring(0, equals).toLowerCase(Locale.ROOT);
      checkArgument(
          known.contains(name),
          "The URI cannot have '%s' %s the '?'. Use %s.",
          name,
          separator == ';' ? "before" : "after",
          String.join(", ", known));
      Bytes earlier = found.put(name, percentDecode(attribute.substring(equals + 1)));
      checkArgument(earlier == null, "The URI has '%s' twice. Remove one.", name);
    }
    return found;
  }

  private static String parsePinSource(String source) {
    String file = source.replaceFirst("^file:(//(localhost)?(?=/))?", "");
    checkArgument(
        !file.matches("|(\\||//|[a-z]+:).*"),
        "The pin-source must be a local file, such as file:/etc/adn/pin.");
    return file;
  }

  private static Bytes percentDecode(String value) {
    List<String> parts = Splitter.on('%').splitToList(value);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(Bytes.utf8(parts.getFirst()).toArray());
    for (String part : parts.subList(1, parts.size())) {
      checkArgument(
          part.matches("\\p{XDigit}{2}.*"),
          "In a URI, two hexadecimal digits must follow each '%'.");
      bytes.write(HexFormat.fromHexDigits(part, 0, 2));
      bytes.writeBytes(Bytes.utf8(part.substring(2)).toArray());
    }
    return Bytes.of(bytes.toByteArray());
  }

  private static String percentEncode(Bytes value) {
    StringBuilder text = new StringBuilder();
    for (byte one : value.toArray()) {
      boolean isPlain = one > 0 && (Character.isLetterOrDigit(one) || "-._~".indexOf(one) >= 0);
      text.append(
          isPlain
              ? Character.toString(one)
              : "%" + HexFormat.of().withUpperCase().toHexDigits(one));
    }
    return text.toString();
  }

  private static String percentEncode(Path file) {
    return percentEncode(Bytes.utf8(file.toString())).replace("%2F", "/");
  }

  Optional<Bytes> get(String name) {
    return Optional.ofNullable(attributes.get(name));
  }

  /** Returns whether the URI lacks this attribute, or has this value apart from its padding. */
  boolean matchesAttribute(String name, String value) {
    return get(name).map(wanted -> wanted.utf8().strip().equals(value.trim())).orElse(true);
  }

  /** Returns the part of the URI that selects the token. */
  public String formatTokenPart() {
    return formatAttributes(OF_TOKEN);
  }

  /** Returns the whole URI, which {@link #parse} reads back. */
  public String formatFull() {
    return this
        + "?module-path="
        + percentEncode(module)
        + pinFile.map(file -> "&pin-source=file:" + percentEncode(file)).orElse("");
  }

  private String formatAttributes(List<String> names) {
    return names.stream()
        .flatMap(name -> get(name).map(value -> name + "=" + percentEncode(value)).stream())
        .collect(Collectors.joining(";", SCHEME, ""));
  }

  /** Returns the URI without the paths of files. */
  @Override
  public String toString() {
    return formatAttributes(OF_PATH);
  }
}
