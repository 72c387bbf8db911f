package org.alphadelta.signer.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import com.google.common.collect.Streams;
import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.alphadelta.core.Printable;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.signer.etcd.Register.Unavailable;

/**
 * Calls one member at a time, through the JSON form of the API of etcd 3.4 or newer. Thread-safe.
 * Every failure is an {@link Unavailable} that names the member's address.
 */
public final class EtcdClient implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(12);
  private static final int MAX_ANSWER_BYTES = 32 << 20;
  private static final int MAX_TEXT_LENGTH = 300;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final HttpClient http;
  private final Optional<Expiry> expiry;

  /** Sends nothing yet. Fails with exit code 2 if a file of the client is unusable. */
  public EtcdClient(EtcdAccess access) {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(CONNECT_TIMEOUT);
    Optional<PemTls> tls = access.loadTls();
    tls.map(PemTls::context).ifPresent(builder::sslContext);
    this.expiry = tls.map(loaded -> new Expiry("signer's certificate for etcd", loaded.expiry()));
    this.http = builder.build();
  }

  /** Returns an empty request. */
  public static ObjectNode request() {
    return JSON.createObjectNode();
  }

  Optional<Expiry> expiry() {
    return expiry;
  }

  /** Posts a request to a path such as {@code /v3/kv/txn}, and returns the answer. */
  public JsonNode call(URI endpoint, String path, ObjectNode body, Duration timeout) {
    String answer =
        fetch(
            endpoint,
            HttpRequest.newBuilder(endpoint.resolve(path))
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
    try {
      return JSON.readTree(answer);
    } catch (IOException malformed) {
      throw describeFailure(endpoint, malformed);
    }
  }

  /** A member answers this from its own copy, also without a leader. */
  public MemberList listMembers(URI endpoint, Duration timeout) {
    JsonNode answer = call(endpoint, "/v3/cluster/member/list", request(), timeout);
    return new MemberList(
        readText(answer.at("/header/cluster_id")),
        Streams.stream(answer.path("members"))
            .limit(MemberList.MAX_MEMBERS)
            .map(
                member ->
                    new MemberList.Member(
                        readText(member.path("ID")),
                        readText(member.path("name")),
                        readUrls(member.path("clientURLs")),
                        readUrls(member.path("peerURLs")),
                        member.path("isLearner").asBoolean()))
            .sorted(
                Comparator.comparing(MemberList.Member::name).thenComparing(MemberList.Member::id))
            .toList());
  }

  private static List<String> readUrls(JsonNode urls) {
    return Streams.stream(urls).limit(MemberList.MAX_URLS).map(EtcdClient::readText).toList();
  }

  private static String readText(JsonNode node) {
    return shorten(node.asText());
  }

  private static String shorten(String text) {
    return Ascii.truncate(Printable.escapeLine(text), MAX_TEXT_LENGTH, "...");
  }

  /** Returns a member's gauges by name. One that it lacks is 0. */
  ToLongFunction<String> readGauges(URI endpoint, Duration timeout) {
    String metrics =
        fetch(endpoint, HttpRequest.newBuilder(endpoint.resolve("/metrics")).timeout(timeout));
    return name ->
        metrics
            .lines()
            .filter(line -> line.startsWith(name + " "))
            .findFirst()
            .map(line -> Doubles.tryParse(line.substring(name.length() + 1)))
            .orElse(0.0)
            .longValue();
  }

  private String fetch(URI endpoint, HttpRequest.Builder request) {
    try {
      HttpResponse<InputStream> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream in = response.body()) {
        String body = new String(in.readNBytes(MAX_ANSWER_BYTES), UTF_8);
        if (response.statusCode() != 200) {
          throw new IOException("status " + response.statusCode() + ", " + body.strip());
        }
        return body;
      }
    } catch (IOException | RuntimeException failure) {
      throw describeFailure(endpoint, failure);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw describeFailure(endpoint, stopping);
    }
  }

  static Unavailable describeFailure(URI endpoint, Exception failure) {
    String why = Throwables.getRootCause(failure).toString();
    return new Unavailable(
        endpoint + ": " + shorten(why),
        why.contains("database space exceeded") ? Unavailable.Kind.FULL : Unavailable.Kind.AWAY);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
