package org.alphadelta.node.api.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One HTTP route: method, path template, description and handler. Both request routing and the
 * OpenAPI document are derived from this record.
 *
 * @param template a path with its parameters in braces: {@code /{network}/{chain}/height/latest}
 * @param queries the allowed query parameters, each with its meaning
 * @param body the request body that the route accepts
 * @param isVital whether the route is a health check, which bypasses the request queue
 * @param isOpenToFiles whether a page that was opened from a local file may read the responses
 */
public record HttpOperation(
    Method method,
    String template,
    String summary,
    List<Query> queries,
    Body body,
    boolean isVital,
    boolean isOpenToFiles,
    Handler handler,
    Contract contract) {

  /** The HTTP methods of the routes. Every GET route also serves HEAD. */
  public enum Method {
    GET,
    POST
  }

  public record Query(String name, String meaning) {
    static final String ANY = "*";
  }

  /**
   * The media types and maximum size of a request body. A size of 0 means that the route takes no
   * body.
   */
  public record Body(List<String> contentTypes, int maxBytes) {
    public static final Body NONE = new Body(List.of(), 0);

    public Body {
      contentTypes = List.copyOf(contentTypes);
    }
  }

  /**
   * Describes one route for the OpenAPI document: its operation id and the types of its request and
   * response.
   *
   * @param request the Java record type of the JSON request body
   * @param responses the Java record types that a successful JSON response, or the data of a
   *     server-sent event, may have
   * @param mediaType the media type of a successful response that is not JSON
   */
  public record Contract(
      String id, Optional<Class<?>> request, List<Class<?>> responses, Optional<String> mediaType) {
    static final Contract NONE = new Contract("", Optional.empty(), List.of(), Optional.empty());
  }

  /** Answers on the request's own thread, which may block. */
  @FunctionalInterface
  public interface Handler {
    Answer handle(Call call);

    /** Answers a request whose query or body the port has found malformed. */
    default Answer onMalformed(Call call, Problem problem) {
      return problem.toAnswer();
    }
  }

  public HttpOperation {
    queries = List.copyOf(queries);
  }

  public static HttpOperation get(String template, String summary, Handler handler) {
    return new HttpOperation(
        Method.GET, template, summary, List.of(), Body.NONE, false, false, handler, Contract.NONE);
  }

  public static HttpOperation post(String template, String summary, Body body, Handler handler) {
    return new HttpOperation(
        Method.POST, template, summary, List.of(), body, false, false, handler, Contract.NONE);
  }

  /** Sets the OpenAPI operation id, and the Java record types that the JSON response may have. */
  public HttpOperation withOperationId(String id, Class<?>... responses) {
    return withContract(
        new Contract(id, contract.request(), List.of(responses), contract.mediaType()));
  }

  /** Declares the Java record type of the JSON request body, for the OpenAPI document. */
  public HttpOperation withRequestType(Class<?> request) {
    return withContract(
        new Contract(
            contract.id(), Optional.of(request), contract.responses(), contract.mediaType()));
  }

  /** Declares the media type of a response that is not JSON, for the OpenAPI document. */
  public HttpOperation withResponseMediaType(String type) {
    return withContract(
        new Contract(contract.id(), contract.request(), contract.responses(), Optional.of(type)));
  }

  public HttpOperation withHandler(Handler other) {
    return new HttpOperation(
        method, template, summary, queries, body, isVital, isOpenToFiles, other, contract);
  }

  public HttpOperation withSummary(String text) {
    return new HttpOperation(
        method, template, text, queries, body, isVital, isOpenToFiles, handler, contract);
  }

  private HttpOperation withContract(Contract changed) {
    return new HttpOperation(
        method, template, summary, queries, body, isVital, isOpenToFiles, handler, changed);
  }

  public HttpOperation withQuery(String query, String meaning) {
    List<Query> all = new ArrayList<>(queries);
    all.add(new Query(query, meaning));
    return new HttpOperation(
        method, template, summary, all, body, isVital, isOpenToFiles, handler, contract);
  }

  /**
   * Adds the query parameter {@code generation} to a route whose path names a network. A network's
   * first genesis is generation 0, and each new genesis adds one. With this parameter, a client can
   * query the chains that the network ran before an upgrade.
   */
  public HttpOperation withGenerationQuery() {
    return withQuery(
        "generation", "An earlier generation that this node still stores. Default: the latest.");
  }

  /**
   * Adds the query parameters {@code network} and {@code generation} (how often that network's
   * genesis had been replaced) to this route. With them, a client can query the chains that the
   * node ran before an upgrade.
   */
  public HttpOperation withNetworkAndGenerationQueries() {
    return withGenerationQuery()
        .withQuery(
            "network", "A network that this node ran earlier. Default: the current network.");
  }

  /** Lets a route accept every query parameter. */
  public HttpOperation withAnyQuery() {
    return withQuery(Query.ANY, "Ignored.");
  }

  /** Marks this route as a health check, which bypasses the request queue. */
  public HttpOperation asHealthCheck() {
    return new HttpOperation(
        method, template, summary, queries, body, true, isOpenToFiles, handler, contract);
  }

  /**
   * Lets pages with the origin {@code null} read this route's responses (CORS). Local files have
   * that origin, but any website can take it too, in a sandboxed frame.
   */
  public HttpOperation withFileOriginAllowed() {
    return new HttpOperation(
        method, template, summary, queries, body, isVital, true, handler, contract);
  }

  public List<String> templateSegments() {
    return List.of(template.substring(1).split("/", -1));
  }

  public List<String> pathParams() {
    return templateSegments().stream()
        .filter(HttpOperation::isPlaceholder)
        .map(HttpOperation::placeholderName)
        .toList();
  }

  /**
   * Matches the segments of a request path against those of a route's template, {@code wanted}.
   * Returns the values of the path parameters, or empty if the path does not match.
   */
  public static Optional<Map<String, String>> match(List<String> wanted, List<String> segments) {
    if (wanted.size() != segments.size()) {
      return Optional.empty();
    }
    Map<String, String> places = new TreeMap<>();
    for (int i = 0; i < wanted.size(); i++) {
      String want = wanted.get(i);
      if (isPlaceholder(want)) {
        places.put(placeholderName(want), segments.get(i));
      } else if (!want.equals(segments.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(places);
  }

  private static boolean isPlaceholder(String segment) {
    return segment.startsWith("{");
  }

  private static String placeholderName(String segment) {
    return segment.substring(1, segment.length() - 1);
  }
}
