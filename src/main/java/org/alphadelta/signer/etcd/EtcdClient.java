package org.alphadelta.signer.etcd;

import static java.net.HttpURLConnection.HTTP_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import com.google.common.collect.Streams;
import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.alphadelta.core.Printable;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.signer.etcd.Register.Unavailable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls one member at a time, through the JSON form of the API of etcd 3.4 or newer. Thread-safe.
 * Every failure is an {@link Unavailable} that names the member's address.
 */
public final class EtcdClient {
  private static final int MAX_ANSWER_BYTES = 32 << 20;
  private static final int MAX_TEXT_LENGTH = 300;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The JDK reuses a connection only for the factory that has made it. */
  private final Optional<SSLSocketFactory> sockets;

  private final Optional<Expiry> expiry;

  /** Sends nothing yet. Fails with exit code 2 if a file of the client is unusable. */
  public EtcdClient(EtcdAccess access) {
    Optional<PemTls> tls = access.loadTls();
    this.sockets = tls.map(loaded -> loaded.context().getSocketFactory());
    this.expiry = tls.map(loaded -> new Expiry("signer's certificate for etcd", loaded.expiry()));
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
    String answer = fetch(endpoint, path, Optional.of(body), timeout);
    try {
      return JSON.readTree(answer);
    } catch (JacksonException malformed) {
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
                        member.path("isLearner").asBoolean(false)))
            .sorted(
                Comparator.comparing(MemberList.Member::name).thenComparing(MemberList.Member::id))
            .toList());
  }

  private static List<String> readUrls(JsonNode urls) {
    return Streams.stream(urls).limit(MemberList.MAX_URLS).map(EtcdClient::readText).toList();
  }

  private static String readText(JsonNode node) {
    return shorten(node.asString(""));
  }

  private static String shorten(String text) {
    return Ascii.truncate(Printable.escapeLine(text), MAX_TEXT_LENGTH, "...");
  }

  /** Returns a member's gauges by name. One that it lacks is 0. */
  ToLongFunction<String> readGauges(URI endpoint, Duration timeout) {
    String metrics = fetch(endpoint, "/metrics", Optional.empty(), timeout);
    return name ->
        metrics
            .lines()
            .filter(line -> line.startsWith(name + " "))
            .findFirst()
            .map(line -> Doubles.tryParse(line.substring(name.length() + 1)))
            .orElse(0.0)
            .longValue();
  }

  /**
   * Every signature waits for this call. {@code HttpClient} would pass it through three threads,
   * and look the name up even for an open connection.
   */
  private String fetch(URI endpoint, String path, Optional<ObjectNode> body, Duration timeout) {
    try {
      var http = (HttpURLConnection) endpoint.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
      if (http instanceof HttpsURLConnection secure) {
        secure.setSSLSocketFactory(sockets.orElseThrow());
      }
      http.setInstanceFollowRedirects(false);
      http.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
      http.setReadTimeout(Math.toIntExact(timeout.toMillis()));
      if (body.isPresent()) {
        http.setDoOutput(true);
        http.setRequestProperty("Content-Type", "application/json");
        JSON.writeValue(http.getOutputStream(), body.get());
      }
      int status = http.getResponseCode();
      try (InputStream in = status == HTTP_OK ? http.getInputStream() : http.getErrorStream()) {
        String answer = in == null ? "" : new String(in.readNBytes(MAX_ANSWER_BYTES), UTF_8);
        if (status != HTTP_OK) {
          throw new IOException("status " + status + ", " + answer.strip());
        }
        return answer;
      }
    } catch (IOException | RuntimeException failure) {
      throw describeFailure(endpoint, failure);
    }
  }

  static Unavailable describeFailure(URI endpoint, Exception failure) {
    String why = Throwables.getRootCause(failure).toString();
    return new Unavailable(
        endpoint + ": " + shorten(why),
        why.contains("database space exceeded") ? Unavailable.Kind.FULL : Unavailable.Kind.AWAY);
  }
}
