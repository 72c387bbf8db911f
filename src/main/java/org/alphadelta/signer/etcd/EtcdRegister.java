package org.alphadelta.signer.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Printable;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.node.p2p.mesh.Members;

/**
 * A {@link Register} in etcd 3.4 or newer, through the JSON form of its API ({@code /v3/kv/txn}).
 *
 * <p>A member that is frozen or has lost its leader answers nothing for many seconds. So a call
 * goes to the member that answered last, then also to the next ones, and takes the first answer.
 * That is safe as long as a caller never expects the same content again after a write, because at
 * most one copy of a commit then finds what it expects.
 */
public final class EtcdRegister implements Register {
  /** How long a call waits before it also asks the next member. */
  private static final Duration NEXT_MEMBER_AFTER = Duration.ofMillis(250);

  /** Longer than an election, and shorter than a node waits for its signer. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

  /** The first call takes this many times as long, because it loads and starts TLS. */
  private static final int FIRST_CALL_FACTOR = 4;

  private static final Duration INSPECTION_TIMEOUT = Duration.ofSeconds(2);
  private static final int MAX_ANSWER_BYTES = 32 << 20;
  private static final int MAX_ERROR_LENGTH = 200;
  private static final ObjectMapper JSON = new ObjectMapper();

  private record Answer(int member, boolean hasSucceeded, Map<String, Bytes> values) {}

  private final List<URI> endpoints;
  private final HttpClient http;
  private final Optional<Expiry> expiry;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("etcd").factory());
  private final AtomicBoolean isFirstCall = new AtomicBoolean(true);
  private volatile int preferredMember;

  private EtcdRegister(EtcdAccess access) {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(CALL_TIMEOUT.multipliedBy(FIRST_CALL_FACTOR));
    Optional<PemTls> tls = access.loadTls();
    tls.map(PemTls::context).ifPresent(builder::sslContext);
    this.expiry = tls.map(loaded -> new Expiry("signer's certificate for etcd", loaded.expiry()));
    this.endpoints = access.endpoints();
    this.http = builder.build();
  }

  /** Sends nothing yet. Fails with exit code 2 if a file of the client is unusable. */
  public static Register connect(EtcdAccess access) {
    return new EtcdRegister(access);
  }

  @Override
  public Optional<Expiry> expiry() {
    return expiry;
  }

  @Override
  public Map<String, Bytes> read(String prefix) {
    ObjectNode transaction = JSON.createObjectNode();
    addRead(transaction.putArray("success"), prefix);
    return call(transaction).values();
  }

  @Override
  public Optional<Map<String, Bytes>> commit(
      String prefix, Map<String, Optional<Bytes>> expected, Map<String, Bytes> writes) {
    ObjectNode transaction = JSON.createObjectNode();
    ArrayNode comparisons = transaction.putArray("compare");
    expected.forEach(
        (name, content) -> {
          ObjectNode equal =
              comparisons.addObject().put("key", name.getBytes(UTF_8)).put("result", "EQUAL");
          content.ifPresentOrElse(
              bytes -> equal.put("target", "VALUE").put("value", bytes.toArray()),
              () -> equal.put("target", "VERSION").put("version", 0));
        });
    ArrayNode puts = transaction.putArray("success");
    writes.forEach(
        (name, content) ->
            puts.addObject()
                .putObject("requestPut")
                .put("key", name.getBytes(UTF_8))
                .put("value", content.toArray()));
    // Without this read, a member would answer mere comparisons from its own, possibly old, copy.
    addRead(transaction.putArray("failure"), prefix);
    Answer answer = call(transaction);
    return answer.hasSucceeded() ? Optional.empty() : Optional.of(answer.values());
  }

  private static void addRead(ArrayNode operations, String prefix) {
    byte[] end = prefix.getBytes(UTF_8);
    end[end.length - 1]++;
    operations
        .addObject()
        .putObject("requestRange")
        .put("key", prefix.getBytes(UTF_8))
        .put("range_end", end);
  }

  private Answer call(ObjectNode transaction) {
    String body = transaction.toString();
    MonotonicClock clock = MonotonicClock.system();
    int factor = isFirstCall.getAndSet(false) ? FIRST_CALL_FACTOR : 1;
    Duration timeout = CALL_TIMEOUT.multipliedBy(factor);
    long deadline = clock.millis() + timeout.toMillis();
    long nextSend = clock.millis();
    int first = preferredMember;
    String problem = "no answer from " + endpoints;
    CompletionService<Answer> answers = new ExecutorCompletionService<>(threads);
    List<Future<Answer>> attempts = new ArrayList<>();
    try {
      for (long now = clock.millis(); now < deadline; now = clock.millis()) {
        if (now >= nextSend) {
          int member = (first + attempts.size()) % endpoints.size();
          attempts.add(answers.submit(() -> sendTransaction(member, body, timeout)));
          nextSend = now + factor * NEXT_MEMBER_AFTER.toMillis();
        }
        Future<Answer> ended = answers.poll(nextSend - now, TimeUnit.MILLISECONDS);
        try {
          if (ended != null) {
            Answer answer = ended.get();
            preferredMember = answer.member();
            // The other attempts may finish, so that their connections need no new handshake.
            return answer;
          }
        } catch (ExecutionException failed) {
          if (failed.getCause() instanceof Unavailable refusal && refusal.isFull()) {
            throw refusal;
          }
          problem = String.valueOf(Throwables.getRootCause(failed).getMessage());
          // Each member is tried at once. Further attempts keep their distance.
          nextSend = attempts.size() <= endpoints.size() ? now : nextSend;
        }
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    attempts.forEach(attempt -> attempt.cancel(true));
    throw new Unavailable(problem);
  }

  private Answer sendTransaction(int member, String body, Duration timeout)
      throws InterruptedException {
    URI endpoint = endpoints.get(member);
    try {
      JsonNode answer =
          JSON.readTree(
              fetch(
                  HttpRequest.newBuilder(endpoint.resolve("/v3/kv/txn"))
                      .timeout(timeout)
                      .POST(HttpRequest.BodyPublishers.ofString(body))));
      Map<String, Bytes> values = new HashMap<>();
      // The encoding leaves out an empty value.
      for (JsonNode pair : answer.at("/responses/0/response_range/kvs")) {
        values.put(
            new String(pair.required("key").binaryValue(), UTF_8),
            pair.has("value") ? Bytes.of(pair.get("value").binaryValue()) : Bytes.EMPTY);
      }
      answer.required("header");
      return new Answer(member, answer.path("succeeded").asBoolean(), values);
    } catch (IOException | RuntimeException failure) {
      String why = Throwables.getRootCause(failure).toString();
      throw new Unavailable(
          endpoint + ": " + Printable.escapeLine(Ascii.truncate(why, MAX_ERROR_LENGTH, "...")),
          why.contains("database space exceeded"));
    }
  }

  private String fetch(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<InputStream> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream in = response.body()) {
      String body = new String(in.readNBytes(MAX_ANSWER_BYTES), UTF_8);
      if (response.statusCode() != 200) {
        throw new IOException("status " + response.statusCode() + ", " + body.strip());
      }
      return body;
    }
  }

  @Override
  public Members inspect() {
    List<Members> answered = new ArrayList<>();
    try {
      for (Future<Members> member :
          threads.invokeAll(
              endpoints.stream().<Callable<Members>>map(one -> () -> inspectMember(one)).toList(),
              INSPECTION_TIMEOUT.toMillis(),
              TimeUnit.MILLISECONDS)) {
        if (member.state() == Future.State.SUCCESS) {
          answered.add(member.resultNow());
        }
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    Members fullest =
        answered.stream()
            .max(Comparator.comparingDouble(one -> one.usedBytes() / (one.quotaBytes() + 1.0)))
            .orElse(new Members(0, 0, 0, 0));
    return new Members(
        endpoints.size(),
        answered.stream().mapToInt(Members::healthy).sum(),
        fullest.usedBytes(),
        fullest.quotaBytes());
  }

  /** Before etcd 3.6, only the metrics name the quota. */
  private Members inspectMember(URI endpoint) throws IOException, InterruptedException {
    String metrics = fetch(HttpRequest.newBuilder(endpoint.resolve("/metrics")));
    return new Members(
        1,
        findGauge(metrics, "etcd_server_has_leader") == 1 ? 1 : 0,
        findGauge(metrics, "etcd_mvcc_db_total_size_in_bytes"),
        findGauge(metrics, "etcd_server_quota_backend_bytes"));
  }

  private static long findGauge(String metrics, String name) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .findFirst()
        .map(line -> Doubles.tryParse(line.substring(name.length() + 1)))
        .orElse(0.0)
        .longValue();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    http.shutdownNow();
  }
}
