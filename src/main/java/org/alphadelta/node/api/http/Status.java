package org.alphadelta.node.api.http;

/** HTTP status codes in use (RFC 9110). */
public enum Status {
  OK(200, "OK"),
  ACCEPTED(202, "Accepted"),
  NO_CONTENT(204, "No Content"),
  FOUND(302, "Found"),
  NOT_MODIFIED(304, "Not Modified"),
  BAD_REQUEST(400, "Bad Request"),
  UNAUTHORIZED(401, "Unauthorized"),
  FORBIDDEN(403, "Forbidden"),
  NOT_FOUND(404, "Not Found"),
  METHOD_NOT_ALLOWED(405, "Method Not Allowed"),
  REQUEST_TIMEOUT(408, "Request Timeout"),
  CONFLICT(409, "Conflict"),
  TOO_LARGE(413, "Content Too Large"),
  UNSUPPORTED_MEDIA_TYPE(415, "Unsupported Media Type"),
  MISDIRECTED(421, "Misdirected Request"),
  UNPROCESSABLE(422, "Unprocessable Content"),
  TOO_MANY_REQUESTS(429, "Too Many Requests"),
  UNEXPECTED(500, "Internal Server Error"),
  NOT_IMPLEMENTED(501, "Not Implemented"),
  UNAVAILABLE(503, "Service Unavailable"),
  GATEWAY_TIMEOUT(504, "Gateway Timeout");

  private final int code;
  private final String title;

  Status(int code, String title) {
    this.code = code;
    this.title = title;
  }

  /** Returns whether the same request may succeed a moment later. */
  boolean isTemporary() {
    return this == TOO_MANY_REQUESTS || this == UNAVAILABLE;
  }

  public int code() {
    return code;
  }

  String title() {
    return title;
  }
}
