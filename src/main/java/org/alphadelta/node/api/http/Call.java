package org.alphadelta.node.api.http;

import com.google.common.base.CaseFormat;
import java.lang.reflect.RecordComponent;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.ledger.pool.Source;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * An HTTP request, with methods that parse its parts. These methods throw a {@link
 * ProblemException} for a malformed part.
 *
 * @param segments the decoded path, split at slashes
 * @param path the path parameters by name; empty until a route has matched
 * @param lastEventId the {@code Last-Event-ID} header, with which a client resumes an event stream
 * @param source the account in the mempool for the client's transfers
 * @param caller present on the admin port, where the token has identified it
 * @param deadline after which an admin request must not be begun
 * @param turn lets the handler wait without holding up other requests
 */
public record Call(
    String method,
    List<String> segments,
    Map<String, String> path,
    Map<String, String> query,
    String contentType,
    Bytes body,
    Optional<String> lastEventId,
    Source source,
    Optional<Caller> caller,
    RequestDeadline deadline,
    Turn turn) {
  /**
   * The holder of an admin token.
   *
   * @param machine the cluster's machine that has checked the token, or ""
   * @param isValid tells whether the token has been neither revoked nor has expired by now
   */
  public record Caller(String name, String machine, Set<Scope> scopes, BooleanSupplier isValid) {
    boolean isOwner() {
      return scopes.contains(Scope.OWNER);
    }
  }

  public Call(
      String method,
      List<String> segments,
      Map<String, String> path,
      Map<String, String> query,
      String contentType,
      Bytes body,
      Optional<String> lastEventId,
      Source source) {
    this(
        method,
        segments,
        path,
        query,
        contentType,
        body,
        lastEventId,
        source,
        Optional.empty(),
        RequestDeadline.NEVER,
        Turn.UNLIMITED);
  }

  public Call {
    segments = List.copyOf(segments);
    path = Map.copyOf(path);
    query = Map.copyOf(query);
  }

  Call withPathParams(Map<String, String> parameters) {
    return new Call(
        method,
        segments,
        new TreeMap<>(parameters),
        query,
        contentType,
        body,
        lastEventId,
        source,
        caller,
        deadline,
        turn);
  }

  /** Returns this request as that of an admin token. */
  public Call withCaller(Caller known, RequestDeadline due) {
    return new Call(
        method,
        segments,
        path,
        query,
        contentType,
        body,
        lastEventId,
        source,
        Optional.of(known),
        due,
        turn);
  }

  Call withTurn(Turn taken) {
    return new Call(
        method,
        segments,
        path,
        query,
        contentType,
        body,
        lastEventId,
        source,
        caller,
        deadline,
        taken);
  }

  Call withBody(Bytes content) {
    return new Call(
        method,
        segments,
        path,
        query,
        contentType,
        content,
        lastEventId,
        source,
        caller,
        deadline,
        turn);
  }

  /** Returns a path parameter. The route's template must declare it. */
  public String pathParam(String name) {
    String value = path.get(name);
    if (value == null) {
      throw new IllegalStateException(
          "the route has no path parameter '" + name + "', only " + path.keySet());
    }
    return value;
  }

  public Hash pathHash(String name) {
    return parseOrReject(name, pathParam(name), "64 hexadecimal digits", Hash::ofHex);
  }

  public ChainKind chain() {
    return ChainKind.ofLabel(pathParam("chain"))
        .orElseThrow(() -> unknownChain(Status.NOT_FOUND, pathParam("chain")).toException());
  }

  /**
   * Returns the name of the blockchain network, such as {@code testnet}, that the request gives in
   * its path or in {@code ?network=}, if any.
   */
  public Optional<String> network() {
    return Optional.ofNullable(path.get("network")).or(() -> queryParam("network"));
  }

  /** Returns the chain named by {@code ?chain=}, if any. */
  public Optional<ChainKind> chainQuery() {
    return queryParam("chain")
        .map(
            found ->
                ChainKind.ofLabel(found)
                    .orElseThrow(() -> unknownChain(Status.BAD_REQUEST, found).toException()));
  }

  /**
   * Returns true for {@code ?name} and {@code ?name=true}, and false for {@code ?name=false} or no
   * such parameter.
   */
  public boolean queryFlag(String name) {
    return switch (queryParam(name).orElse("false")) {
      case "", "true" -> true;
      case "false" -> false;
      case String other -> throw Problem.malformed(name, other, "true or false").toException();
    };
  }

  public long queryNumber(String name, long fallback, long least, long most) {
    return queryParam(name).map(found -> parseNumber(name, found, least, most)).orElse(fallback);
  }

  public Optional<String> queryParam(String name) {
    return Optional.ofNullable(query.get(name));
  }

  /**
   * Parses the JSON request body into a record. An invalid field causes an error response with the
   * code {@code malformed-FIELD}, where FIELD is the field's name.
   */
  public <T extends Record> T parseBody(Class<T> type) {
    JsonNode json = MissingNode.getInstance();
    try {
      json = Json.parse(body.utf8());
      T request = Json.read(json, type);
      requireKnownKeys(json, type);
      return request;
    } catch (Json.MalformedException e) {
      for (RecordComponent field : type.getRecordComponents()) {
        if (jsonKey(field).equals(e.field())) {
          JsonNode value = json.path(e.field());
          String text = value.isString() ? value.stringValue() : value.toString();
          String found = value.isMissingNode() ? "no field " + e.field() : truncate(text);
          throw Problem.malformed(e.field(), found, Json.describeExpectedFormat(field))
              .toException();
        }
      }
      throw Problem.malformed(
              "body", body.length() + " bytes", "a JSON object without repeated fields")
          .toException();
    }
  }

  /** With a mistyped {@code memo} ignored, the node would sign another transfer than was meant. */
  private static void requireKnownKeys(JsonNode json, Class<? extends Record> type) {
    List<String> known = Json.mapList(List.of(type.getRecordComponents()), Call::jsonKey);
    json.forEachEntry(
        (key, value) -> {
          if (!known.contains(key)) {
            throw Problem.malformed(
                    "body", "the field " + truncate(key), "only " + String.join(", ", known))
                .toException();
          }
        });
  }

  private static String jsonKey(RecordComponent field) {
    return CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_UNDERSCORE, field.getName());
  }

  /**
   * Parses a public key from a request. The text is either an account address of {@code network} or
   * 64 hexadecimal digits.
   */
  public static PublicKey parseKey(String name, NetworkId network, String text) {
    return text.length() == 2 * PublicKey.LENGTH && text.chars().allMatch(HexFormat::isHexDigit)
        ? PublicKey.ofHex(text)
        : parseOrReject(
            name, text, "an address of " + network, t -> Address.parse(network, t).key());
  }

  /**
   * Like {@link #parseKey}, but also takes an address of an earlier network, because its key lives
   * on. An address of a later network is refused, so that test credits never show under it.
   */
  public static PublicKey parseKeyUpTo(String name, NetworkId running, String text) {
    return parseKey(
        name,
        Address.ofAnyNetwork(text)
            .map(Address::network)
            .filter(network -> !network.isLaterThan(running))
            .orElse(running),
        text);
  }

  public static long parseNumber(String name, String found, long least, long most) {
    String form = "a whole number from " + least + " to " + most;
    long value = parseOrReject(name, found, form, Digits::toLong);
    if (value < least || value > most) {
      throw Problem.malformed(name, found, form).toException();
    }
    return value;
  }

  public static <T> T parseOrReject(
      String name, String found, String form, Function<String, T> parser) {
    try {
      return parser.apply(found);
    } catch (IllegalArgumentException e) {
      throw Problem.malformed(name, truncate(found), form).toException();
    }
  }

  /** Truncates a client's input to 100 characters, for use in an error message. */
  public static String truncate(String found) {
    return found.length() <= 100 ? found : found.substring(0, 100) + "...";
  }

  private static Problem unknownChain(Status status, String found) {
    return Problem.of(status, "unknown-chain", truncate(found), "alpha or delta");
  }
}
