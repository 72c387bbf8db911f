package org.alphadelta.api.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Everything of an HTTP/1.1 request before its body (RFC 9112). What two programs could read in two
 * ways is refused, so that no proxy in front of a node sees other requests than the node.
 *
 * @param segments the decoded path, without slashes
 * @param headers names in lower case; repeated ones are joined by commas
 */
record RequestHead(
    String method,
    List<String> segments,
    Map<String, String> query,
    Map<String, String> headers,
    boolean isHttp11) {
  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "PATCH", "CONNECT", "TRACE");
  private static final Pattern REQUEST_LINE =
      Pattern.compile("([!-~]+) ([!-~]+) HTTP/([0-9])\\.([0-9])");

  /** Blanks around the value are cut afterwards: a pattern would try every way to divide them. */
  private static final Pattern FIELD =
      Pattern.compile("([!#$%&'*+.^_`|~0-9A-Za-z-]+):([\t -~\u0080-\u00ff]*)");

  /** A client may write the whole URL (RFC 9112, 3.2.2). */
  private static final Pattern TARGET =
      Pattern.compile("(?:https?://[^/?#]*)?(/[^?#]*)(?:\\?([^#]*))?");

  RequestHead {
    segments = List.copyOf(segments);
    query = Map.copyOf(query);
    headers = Map.copyOf(headers);
  }

  /**
   * Parses the lines before the empty one.
   *
   * @throws ProblemException when they are no request
   */
  static RequestHead parse(List<String> lines) {
    Matcher first = REQUEST_LINE.matcher(lines.isEmpty() ? "" : lines.get(0));
    if (!first.matches()) {
      throw malformed("no request line", "METHOD /path HTTP/1.1");
    }
    if (!first.group(3).equals("1")) {
      throw malformed("HTTP/" + first.group(3), "HTTP/1.1");
    }
    if (!METHODS.contains(first.group(1))) {
      throw Problem.of(
              Status.NOT_IMPLEMENTED, "malformed-request", "an unknown method", "GET, POST")
          .exception();
    }
    Map<String, String> headers = new TreeMap<>();
    for (String line : lines.subList(1, lines.size())) {
      Matcher field = FIELD.matcher(line);
      if (!field.matches()) {
        throw malformed("a header line without the form of one", "name: value");
      }
      headers.merge(
          field.group(1).toLowerCase(Locale.ROOT), field.group(2).trim(), (a, b) -> a + ", " + b);
    }
    boolean isHttp11 = !first.group(4).equals("0");
    if (headers.getOrDefault("host", isHttp11 ? "," : "").contains(",")) {
      throw malformed("no or several Host headers", "one");
    }
    Matcher target = TARGET.matcher(first.group(2));
    if (!target.matches()) {
      throw malformed("an address that cannot be read", "a path");
    }
    return new RequestHead(
        first.group(1),
        segments(target.group(1)),
        query(Optional.ofNullable(target.group(2)).orElse("")),
        headers,
        isHttp11);
  }

  Optional<String> header(String lowerCaseName) {
    return Optional.ofNullable(headers.get(lowerCaseName));
  }

  /** The media type of the body without parameters; {@code none} without a body. */
  String contentType() {
    return header("content-type")
        .map(type -> type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT))
        .orElse("none");
  }

  /** Whether the client wants to send another request on this connection. */
  boolean isKept() {
    String wish = header("connection").orElse("").toLowerCase(Locale.ROOT);
    return isHttp11 ? !wish.contains("close") : wish.contains("keep-alive");
  }

  static ProblemException malformed(String found, String expected) {
    return Problem.of(Status.BAD_REQUEST, "malformed-request", found, expected).exception();
  }

  private static List<String> segments(String path) {
    List<String> segments = new ArrayList<>();
    for (String segment : path.substring(1).split("/", -1)) {
      segments.add(decoded(segment.replace("+", "%2B")));
    }
    return segments;
  }

  private static Map<String, String> query(String text) {
    Map<String, String> query = new TreeMap<>();
    for (String pair : text.isEmpty() ? new String[0] : text.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (query.put(decoded(parts[0]), parts.length == 2 ? decoded(parts[1]) : "") != null) {
        throw malformed("a query that is given twice", "once");
      }
    }
    return query;
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw malformed("an incomplete % in the address", "two hexadecimal digits after it");
    }
  }

  /** The same request of a reader of events that has seen this one. */
  RequestHead after(String lastEventId) {
    Map<String, String> all = new HashMap<>(headers);
    all.put("last-event-id", lastEventId);
    return new RequestHead(method, segments, query, all, isHttp11);
  }
}
