package org.alphadelta.api.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * One route: method, path template, description and handler. The same value serves requests and
 * generates the OpenAPI document.
 *
 * @param template a path with its parameters in braces: {@code /{network}/{chain}/height/latest}
 * @param queries the allowed query parameters, each with its meaning
 * @param body what a request may carry
 * @param isVital whether it tells if the node lives, so that it must never wait in line
 */
public record Operation(
    Method method,
    String template,
    String summary,
    List<Query> queries,
    Body body,
    boolean isVital,
    Handler handler,
    Contract contract) {

  /** Methods in use; HEAD is answered wherever GET is. */
  public enum Method {
    GET,
    POST
  }

  public record Query(String name, String meaning) {}

  /** The allowed body of a request: media types and most bytes; 0 bytes for none. */
  public record Body(List<String> contentTypes, int maxBytes) {
    public static final Body NONE = new Body(List.of(), 0);

    public Body {
      contentTypes = List.copyOf(contentTypes);
    }
  }

  /**
   * The name and the types of an operation in the OpenAPI document.
   *
   * @param request the record of the JSON request body
   * @param responses the records that a successful JSON response may consist of
   * @param mediaType the media type of a successful response that is not JSON
   */
  public record Contract(
      String id, Optional<Class<?>> request, List<Class<?>> responses, Optional<String> mediaType) {
    static final Contract NONE = new Contract("", Optional.empty(), List.of(), Optional.empty());
  }

  @FunctionalInterface
  public interface Handler {
    CompletionStage<Answer> handle(Call call);
  }

  public Operation {
    queries = List.copyOf(queries);
  }

  public static Operation get(String template, String summary, Handler handler) {
    return new Operation(
        Method.GET, template, summary, List.of(), Body.NONE, false, handler, Contract.NONE);
  }

  public static Operation post(String template, String summary, Body body, Handler handler) {
    return new Operation(
        Method.POST, template, summary, List.of(), body, false, handler, Contract.NONE);
  }

  /** Sets the OpenAPI operation id and the records of the JSON response. */
  public Operation named(String id, Class<?>... responses) {
    return with(new Contract(id, contract.request(), List.of(responses), contract.mediaType()));
  }

  /** Declares the record of the JSON request body. */
  public Operation accepting(Class<?> request) {
    return with(
        new Contract(
            contract.id(), Optional.of(request), contract.responses(), contract.mediaType()));
  }

  /** Declares a response that is not JSON. */
  public Operation producing(String type) {
    return with(
        new Contract(contract.id(), contract.request(), contract.responses(), Optional.of(type)));
  }

  private Operation with(Contract changed) {
    return new Operation(method, template, summary, queries, body, isVital, handler, changed);
  }

  public Operation with(String query, String meaning) {
    List<Query> all = new ArrayList<>(queries);
    all.add(new Query(query, meaning));
    return new Operation(method, template, summary, all, body, isVital, handler, contract);
  }

  /** The same, also for an earlier pair of the network in its path. */
  public Operation ofGeneration() {
    return with(
        "generation", "An earlier generation that this node still stores. Default: the latest.");
  }

  /** The same, also for an earlier pair. */
  public Operation ofPair() {
    return ofGeneration()
        .with("network", "A network that this node ran earlier. Default: the current network.");
  }

  /** The same, answered at once even while all others have to wait. */
  public Operation vital() {
    return new Operation(method, template, summary, queries, body, true, handler, contract);
  }

  public List<String> templateSegments() {
    return List.of(template.substring(1).split("/"));
  }

  public List<String> pathParams() {
    return templateSegments().stream()
        .filter(Operation::isPlace)
        .map(Operation::placeName)
        .toList();
  }

  /** The path parameters when the path fits the segments of a template, else empty. */
  public static Optional<Map<String, String>> match(List<String> wanted, List<String> segments) {
    if (wanted.size() != segments.size()) {
      return Optional.empty();
    }
    Map<String, String> places = new TreeMap<>();
    for (int i = 0; i < wanted.size(); i++) {
      String want = wanted.get(i);
      if (isPlace(want)) {
        places.put(placeName(want), segments.get(i));
      } else if (!want.equals(segments.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(places);
  }

  private static boolean isPlace(String segment) {
    return segment.startsWith("{");
  }

  private static String placeName(String segment) {
    return segment.substring(1, segment.length() - 1);
  }
}
