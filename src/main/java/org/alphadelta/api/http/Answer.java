package org.alphadelta.api.http;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;

/**
 * An HTTP answer as a value. It has an entity tag when the resource never changes; a caller that
 * has it already is answered 304 without a body. One with a {@code sequel} is a part of an event
 * stream.
 */
public record Answer(
    Status status,
    String contentType,
    Bytes body,
    SequencedMap<String, String> headers,
    Optional<EventStream.Sequel> sequel) {
  private static final String ETAG = "ETag";
  public static final String JSON = "application/json";
  public static final String PROBLEM_JSON = "application/problem+json";

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  public Answer {
    headers = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(headers));
  }

  public static Answer of(Status status, String contentType, Bytes body) {
    return new Answer(status, contentType, body, new LinkedHashMap<>(), Optional.empty());
  }

  public static Answer ok(Object json) {
    return of(Status.OK, JSON, Json.write(json));
  }

  /** An answer that never changes: its entity tag covers all of it. */
  public static Answer immutable(Object json) {
    return immutable(JSON, Json.write(json));
  }

  /** Like the other, of any type. */
  public static Answer immutable(String contentType, Bytes body) {
    String tag = "\"" + Sha256.plain(body).hex().substring(0, 32) + "\"";
    return of(Status.OK, contentType, body).with(ETAG, tag);
  }

  public Answer with(String header, String value) {
    SequencedMap<String, String> all = new LinkedHashMap<>(headers);
    all.put(header, value);
    return new Answer(status, contentType, body, all, sequel);
  }

  public Answer followedBy(EventStream.Sequel next) {
    return new Answer(status, contentType, body, headers, Optional.of(next));
  }

  /**
   * This answer to a caller that sent {@code If-None-Match} (RFC 9110, 13.1.2: weak comparison).
   */
  Answer unless(Optional<String> ifNoneMatch) {
    boolean known =
        ifNoneMatch.isPresent()
            && headers.containsKey(ETAG)
            && Stream.of(ifNoneMatch.get().split(","))
                .map(String::strip)
                .map(t -> t.startsWith("W/") ? t.substring(2) : t)
                .anyMatch(t -> t.equals("*") || t.equals(headers.get(ETAG)));
    return known
        ? new Answer(Status.NOT_MODIFIED, contentType, Bytes.EMPTY, headers, sequel)
        : this;
  }

  Map<String, String> allHeaders() {
    SequencedMap<String, String> all = new LinkedHashMap<>(headers);
    // After an upgrade a path may name another chain's block: caches may store, but must
    // revalidate.
    all.put("Cache-Control", headers.containsKey(ETAG) ? "no-cache" : "no-store");
    return all;
  }

  /** Status line and headers; {@code isKept}: whether another request may follow. */
  byte[] head(boolean isKept) {
    StringBuilder head = new StringBuilder("HTTP/1.1 ");
    head.append(status.code()).append(' ').append(status.title()).append("\r\n");
    head.append("Date: ").append(DATE.format(Instant.now())).append("\r\n");
    head.append("Connection: ").append(isKept ? "keep-alive" : "close").append("\r\n");
    if (status != Status.NOT_MODIFIED) {
      head.append("Content-Type: ").append(contentType).append("\r\n");
      if (sequel.isEmpty()) {
        head.append("Content-Length: ").append(body.length()).append("\r\n");
      }
    }
    allHeaders().forEach((name, value) -> field(head, name, value));
    HttpGateway.SECURITY_HEADERS.forEach((name, value) -> field(head, name, value));
    return head.append("\r\n").toString().getBytes(StandardCharsets.US_ASCII);
  }

  private static void field(StringBuilder head, String name, String value) {
    if (value.chars().anyMatch(c -> c < ' ' || c > '~')) {
      throw new IllegalStateException("a header that would not be one line: " + name);
    }
    head.append(name).append(": ").append(value).append("\r\n");
  }
}
