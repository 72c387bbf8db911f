package org.alphadelta.node.api.http;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.node.api.json.Json;

/**
 * An HTTP response. If the resource never changes, the response has an ETag, and a client that
 * presents that tag gets a 304.
 *
 * @param sequel present only if the response is one batch of a stream of server-sent events; holds
 *     the position at which the next batch starts
 * @param awaitable present if the client may wait for a response that tells the outcome
 * @param verdict the record that the body encodes, if a request was accepted or has failed
 */
public record Answer(
    Status status,
    String contentType,
    Bytes body,
    SequencedMap<String, String> headers,
    Optional<EventStream.Sequel> sequel,
    Optional<Awaitable> awaitable,
    Optional<Object> verdict) {
  private static final String ETAG = "ETag";
  public static final String JSON = "application/json";
  public static final String PROBLEM_JSON = "application/problem+json";

  public Answer {
    headers = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(headers));
  }

  public static Answer of(Status status, String contentType, Bytes body) {
    return new Answer(
        status,
        contentType,
        body,
        new LinkedHashMap<>(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public static Answer ok(Object json) {
    return of(Status.OK, JSON, Json.write(json));
  }

  public static Answer accepted(Object json) {
    return of(Status.ACCEPTED, JSON, Json.write(json)).withVerdict(json);
  }

  /**
   * Returns a JSON response for a resource that never changes, with a hash of the body as its ETag.
   */
  public static Answer immutable(Object json) {
    return immutable(JSON, Json.write(json));
  }

  /** Returns a response for a resource that never changes, with a hash of the body as its ETag. */
  public static Answer immutable(String contentType, Bytes body) {
    String tag = "\"" + Sha256.plain(body).hex().substring(0, 32) + "\"";
    return of(Status.OK, contentType, body).withHeader(ETAG, tag);
  }

  public Answer withHeader(String header, String value) {
    SequencedMap<String, String> all = new LinkedHashMap<>(headers);
    all.put(header, value);
    return new Answer(status, contentType, body, all, sequel, awaitable, verdict);
  }

  public Answer withSequel(EventStream.Sequel next) {
    return new Answer(status, contentType, body, headers, Optional.of(next), awaitable, verdict);
  }

  public Answer withAwaitable(Awaitable outcome) {
    return new Answer(status, contentType, body, headers, sequel, Optional.of(outcome), verdict);
  }

  public Answer withVerdict(Object json) {
    return new Answer(status, contentType, body, headers, sequel, awaitable, Optional.of(json));
  }

  /**
   * Returns a 304 if {@code If-None-Match} matches the ETag, and otherwise this response (RFC 9110,
   * 13.1.2).
   */
  Answer orNotModified(Optional<String> ifNoneMatch) {
    boolean known =
        ifNoneMatch.isPresent()
            && headers.containsKey(ETAG)
            && Stream.of(ifNoneMatch.get().split(","))
                .map(String::strip)
                .map(t -> t.startsWith("W/") ? t.substring(2) : t)
                .anyMatch(t -> t.equals("*") || t.equals(headers.get(ETAG)));
    return known
        ? new Answer(
            Status.NOT_MODIFIED, contentType, Bytes.EMPTY, headers, sequel, awaitable, verdict)
        : this;
  }

  Map<String, String> allHeaders() {
    SequencedMap<String, String> all = new LinkedHashMap<>(headers);
    // Caches must revalidate, because after an upgrade the same path can name another chain's
    // block.
    all.put("Cache-Control", headers.containsKey(ETAG) ? "no-cache" : "no-store");
    if (status.isTemporary()) {
      all.putIfAbsent("Retry-After", "1");
    }
    if (sequel.isPresent()) {
      all.put("X-Accel-Buffering", "no"); // nginx would hold events back until its buffer is full
    }
    return all;
  }
}
