package org.alphadelta.node.api.http;

import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.ProblemJson;
import org.alphadelta.node.runtime.CommandResult;

/**
 * The problem details (RFC 9457) of a failed request, with the extension members {@code code},
 * {@code actual}, {@code expected} and {@code hint}.
 *
 * @param code a stable identifier in lower case with hyphens, on which clients may rely
 */
public record Problem(
    Status status,
    String code,
    String detail,
    Optional<String> actual,
    Optional<String> expected,
    Optional<String> hint) {

  public static final String OUTCOME_UNKNOWN = "outcome-unknown";

  /** Returns the problem of an admin request that may or may not have been carried out. */
  public static Problem outcomeUnknown(String advice) {
    return of(
        Status.GATEWAY_TIMEOUT,
        OUTCOME_UNKNOWN,
        "The node cannot tell whether the request was carried out. " + advice);
  }

  static Problem of(Status status, String code, String detail) {
    return new Problem(status, code, detail, Optional.empty(), Optional.empty(), Optional.empty());
  }

  public static Problem of(Status status, String code, String found, String expected) {
    return new Problem(
        status,
        code,
        Rejection.describe(found, expected),
        expected.isEmpty() ? Optional.empty() : Optional.of(found),
        expected.isEmpty() ? Optional.empty() : Optional.of(expected),
        Optional.empty());
  }

  /** Returns a 400 problem for malformed input, with the code {@code malformed-NAME}. */
  public static Problem malformed(String name, String found, String expected) {
    return of(Status.BAD_REQUEST, "malformed-" + name.replace('_', '-'), found, expected)
        .withDetail("Invalid " + name + ": " + Rejection.describe(found, expected));
  }

  static Problem bodyTooLarge(int maxBytes) {
    return of(
        Status.TOO_LARGE, "body-too-large", "a longer body", "at most " + maxBytes + " bytes");
  }

  static Problem of(Status status, Rejection rejection) {
    return of(status, rejection.code(), rejection.found(), rejection.expected());
  }

  public static Problem of(Status status, CommandResult.Refused refused) {
    return of(status, refused.code(), refused.found(), refused.expected());
  }

  public Problem withHint(String text) {
    return new Problem(status, code, detail, actual, expected, Optional.of(text));
  }

  public ProblemException toException() {
    return new ProblemException(this);
  }

  public Answer toAnswer() {
    ProblemJson json = toJson();
    return Answer.of(status, Answer.PROBLEM_JSON, Json.write(json)).withVerdict(json);
  }

  public ProblemJson toJson() {
    String type = "urn:adn:problem:" + code;
    return new ProblemJson(
        type, status.title(), status.code(), detail, code, actual, expected, hint);
  }

  /**
   * Returns a copy of this problem with {@code text} as its human-readable detail. The
   * machine-readable fields {@code actual} and {@code expected} are unchanged.
   */
  public Problem withDetail(String text) {
    return new Problem(status, code, text, actual, expected, hint);
  }
}
