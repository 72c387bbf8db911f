package org.alphadelta.node.config;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Digits;
import org.alphadelta.core.DurationInput;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.ipfs.IpfsUrl;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Parses a configuration value from a file (text, number or list) or from an environment variable
 * (text).
 *
 * @param expected describes valid values; it follows the word "expected" in an error message
 * @param censor gives the text to show in place of a value that may hold credentials
 */
public record ValueFormat<T>(
    String expected,
    Function<Object, Optional<T>> reader,
    Function<Object, Optional<String>> censor) {
  /** Finds a user, a query or a path in something that was meant to be a URL. */
  private static final Pattern BEYOND_THE_PORT = Pattern.compile("[@?#]|[^:/]/[^,\\]]");

  public ValueFormat(String expected, Function<Object, Optional<T>> reader) {
    this(expected, reader, raw -> Optional.empty());
  }

  /** Returns the parsed value, or empty if it is malformed. */
  public Optional<T> parse(Object raw) {
    return reader.apply(raw);
  }

  public static ValueFormat<Integer> port() {
    return integer(0, 65535, "a port from 0 to 65535");
  }

  public static ValueFormat<Integer> integer(int least, int most) {
    return integer(least, most, "a whole number from " + least + " to " + most);
  }

  private static ValueFormat<Integer> integer(int least, int most, String expected) {
    return new ValueFormat<>(
        expected, raw -> parseLong(raw).filter(n -> n >= least && n <= most).map(Math::toIntExact));
  }

  public static ValueFormat<Boolean> bool() {
    return oneOf(ImmutableMap.of("true", true, "false", false));
  }

  /** Accepts a duration with a unit, from {@code least} to ten minutes. */
  public static ValueFormat<Duration> duration(Duration least) {
    return new ValueFormat<>(
        "a time with unit, like 500ms or 3s, from " + least.toMillis() + "ms to 600s",
        raw ->
            parseDuration(raw)
                .filter(d -> d.compareTo(least) >= 0 && d.compareTo(Duration.ofMinutes(10)) <= 0));
  }

  /** Accepts a duration with a unit, from one second to seven days. */
  public static ValueFormat<Duration> longDuration() {
    return new ValueFormat<>(
        "a time with unit, like 90s or 2h, from 1s to 7d",
        raw ->
            parseDuration(raw)
                .filter(d -> d.toSeconds() >= 1 && d.compareTo(Duration.ofDays(7)) <= 0));
  }

  public static ValueFormat<String> host() {
    return new ValueFormat<>(
        "a host name or address", raw -> scalarText(raw).flatMap(ListenAddress::normalizeHost));
  }

  /** Accepts a host, or the empty string for no host. */
  @SuppressWarnings("OptionalMapToOptional") // the outer Optional means valid, the inner one means
  // present
  public static ValueFormat<Optional<String>> optionalHost() {
    return new ValueFormat<>(
        "a host name or address, or \"\" for none",
        raw ->
            scalarText(raw)
                .filter(t -> t.isEmpty() || ListenAddress.normalizeHost(t).isPresent())
                .map(ListenAddress::normalizeHost));
  }

  /** Accepts a public key in hex, or the empty string for no key. */
  public static ValueFormat<Optional<PublicKey>> optionalKey() {
    return new ValueFormat<>(
        "a key of 64 hex digits, or \"\" for none",
        raw ->
            scalarText(raw)
                .filter(t -> t.matches("([0-9a-f]{64})?"))
                .map(t -> Optional.of(t).filter(any -> !any.isEmpty()).map(PublicKey::ofHex)));
  }

  public static ValueFormat<String> fileName() {
    return new ValueFormat<>(
        "the name of a file",
        raw -> scalarText(raw).filter(t -> !t.isBlank()).filter(ValueFormat::isFileName));
  }

  /** Accepts the name of a file, or the empty string for no file. */
  public static ValueFormat<String> optionalFileName() {
    return new ValueFormat<>(
        "the name of a file, or \"\" for none",
        raw -> scalarText(raw).filter(t -> t.isEmpty() || isFileName(t)));
  }

  /** Accepts a list, or elements that are separated by commas. */
  public static <T> ValueFormat<List<T>> list(
      String elements, Function<String, Optional<T>> parser) {
    return new ValueFormat<>("a list of " + elements, raw -> parseElements(raw, parser));
  }

  /** Accepts a list of HTTP URLs, and shows only their schemes, hosts and ports. */
  public static ValueFormat<List<IpfsUrl>> urls() {
    return new ValueFormat<>(
        "a list of " + IpfsUrl.EXPECTED,
        raw -> parseElements(raw, IpfsUrl::parse),
        raw ->
            Optional.of(raw)
                .filter(any -> BEYOND_THE_PORT.matcher(any.toString()).find())
                .map(ValueFormat::censoredUrls));
  }

  private static String censoredUrls(Object raw) {
    List<String> texts = splitElements(raw);
    for (int i = 0; i < texts.size(); i++) {
      if (IpfsUrl.parse(texts.get(i)).isEmpty()) {
        return "a malformed URL at position " + (i + 1) + " (not shown, as it may hold a password)";
      }
    }
    return texts.stream()
        .flatMap(text -> IpfsUrl.parse(text).stream())
        .map(url -> "\"" + url + "\"")
        .collect(Collectors.joining(",", "[", "]"));
  }

  public static ValueFormat<List<PeerAddress>> peers() {
    return list(PeerAddress.EXPECTED, PeerAddress::parse);
  }

  /** Accepts as many peers as an {@link Endpoint} can name, each with its node key. */
  public static ValueFormat<List<PeerAddress>> sentries() {
    return new ValueFormat<>(
        "a list of up to "
            + Endpoint.MAX_SENTRIES
            + " times <64 hex digits of the node key>@host:port",
        raw ->
            peers()
                .parse(raw)
                .filter(all -> all.size() <= Endpoint.MAX_SENTRIES)
                .filter(all -> all.stream().allMatch(peer -> peer.nodeKey().isPresent())));
  }

  /** Accepts the machines of a cluster, each with a name, a key and an address of its own. */
  static ValueFormat<List<MachineAddress>> machines() {
    return new ValueFormat<>(
        "a list of up to "
            + MachineAddress.MAX_MACHINES
            + " different machines, each as NAME=NODE_KEY@host:port",
        raw ->
            parseElements(raw, MachineAddress::parse)
                .filter(all -> all.size() <= MachineAddress.MAX_MACHINES)
                .filter(
                    all ->
                        all.stream()
                            .allMatch(one -> all.stream().filter(one::overlaps).count() == 1)));
  }

  public static ValueFormat<List<PublicKey>> nodeKeys() {
    return list(
        "node keys of 64 hex digits", text -> optionalKey().parse(text).flatMap(key -> key));
  }

  /**
   * Accepts a name that is {@code least} to 63 characters long. Only letters, digits, '.', '_' and
   * '-' are allowed, so the name never needs quoting.
   */
  public static ValueFormat<String> name(int least) {
    return new ValueFormat<>(
        "a name of " + least + " to 63 letters, digits, '.', '_' and '-'",
        raw -> scalarText(raw).filter(t -> t.matches("[A-Za-z0-9._-]{" + least + ",63}")));
  }

  /** Checks that the text is a valid path. Some names are invalid in a locale without UTF-8. */
  private static boolean isFileName(String text) {
    try {
      return !Path.of(text).toString().isEmpty();
    } catch (InvalidPathException e) {
      return false;
    }
  }

  /** Accepts one of the labels in {@code choices}. Error messages list them in that order. */
  public static <T> ValueFormat<T> oneOf(ImmutableMap<String, T> choices) {
    return new ValueFormat<>(
        String.join(" or ", choices.keySet()), raw -> scalarText(raw).map(choices::get));
  }

  /** Accepts the label of one of the values. */
  public static <T> ValueFormat<T> labelled(T[] values, Function<T, String> label) {
    return oneOf(Maps.uniqueIndex(List.of(values), label::apply));
  }

  private static <T> Optional<List<T>> parseElements(
      Object raw, Function<String, Optional<T>> parser) {
    List<String> texts = splitElements(raw);
    List<T> parsed = texts.stream().flatMap(t -> parser.apply(t).stream()).toList();
    return parsed.size() == texts.size() ? Optional.of(parsed) : Optional.empty();
  }

  static List<String> splitElements(Object raw) {
    List<String> texts = new ArrayList<>();
    if (raw instanceof List<?> list) {
      list.forEach(element -> texts.add(String.valueOf(element)));
    } else {
      Stream.of(String.valueOf(raw).split(","))
          .map(String::trim)
          .filter(t -> !t.isEmpty())
          .forEach(texts::add);
    }
    return texts;
  }

  private static Optional<String> scalarText(Object raw) {
    return switch (raw) {
      case String text -> Optional.of(text);
      case Boolean bool -> Optional.of(bool.toString());
      default -> Optional.empty();
    };
  }

  private static Optional<Long> parseLong(Object raw) {
    return scalarText(raw)
        .map(String::trim)
        .filter(t -> t.matches("-?[0-9]{1,18}"))
        .map(Digits::toLong);
  }

  private static Optional<Duration> parseDuration(Object raw) {
    return scalarText(raw).map(String::trim).flatMap(DurationInput::parse);
  }
}
