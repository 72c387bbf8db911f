package org.alphadelta.signer.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.protocol.wire.Admission;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A {@link Register} in etcd.
 *
 * <p>A member that is frozen or has lost its leader answers nothing for many seconds. So a call
 * goes to the member that answered last, then also to the next ones, and takes the first answer.
 * That is safe as long as a caller never expects the same content again after a write, because at
 * most one copy of a commit then finds what it expects.
 *
 * <p>An answer is used only if its member's list is admitted. A member cannot leave its etcd
 * without beginning a new term, which each answer names, so one list serves for a whole term.
 */
public final class EtcdRegister implements Register {
  static final String TRANSACTION = "/v3/kv/txn";

  /** The first call takes this many times as long, because it loads and starts TLS. */
  static final int FIRST_CALL_FACTOR = 4;

  /** How long a call waits before it also asks the next member. */
  private static final Duration NEXT_MEMBER_AFTER = Duration.ofMillis(250);

  /** Longer than an election, and shorter than a node waits for its signer. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

  private record Answer(URI endpoint, boolean hasSucceeded, Map<String, Bytes> values) {}

  /** Who has answered, and when in the life of its etcd. */
  private record Term(String cluster, String member, String number) {}

  private record Listed(Term term, MemberList list) {}

  private final EtcdAccess access;
  private final EtcdClient client;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("etcd").factory());
  private final Inspector inspector;
  private final Map<URI, Listed> lists = new ConcurrentHashMap<>();
  private final AtomicBoolean isFirstCall = new AtomicBoolean(true);
  private volatile Optional<MemberList> recorded = Optional.empty();
  private volatile List<URI> endpoints;
  private volatile URI preferred;

  private EtcdRegister(EtcdAccess access) {
    this.access = access;
    this.client = new EtcdClient(access);
    this.inspector = new Inspector(client, threads);
    this.endpoints = access.endpoints();
    this.preferred = endpoints.getFirst();
  }

  /** Sends nothing yet. Fails with exit code 2 if a file of the client is unusable. */
  public static Register connect(EtcdAccess access) {
    return new EtcdRegister(access);
  }

  @Override
  public Optional<Expiry> expiry() {
    return client.expiry();
  }

  @Override
  public void learnMembers(MemberList known) {
    if (!recorded.equals(Optional.of(known))) {
      recorded = Optional.of(known);
      endpoints = access.withVotersOf(known).endpoints();
    }
  }

  @Override
  public Map<String, Bytes> read(String prefix, Admission admission) {
    ObjectNode transaction = EtcdClient.request();
    addRead(transaction.putArray("success"), prefix);
    return call(transaction, admission).values();
  }

  @Override
  public Optional<Map<String, Bytes>> commit(
      String prefix,
      Map<String, Optional<Bytes>> expected,
      Map<String, Bytes> writes,
      Admission admission) {
    ObjectNode transaction = EtcdClient.request();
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
    // Without this read, etcd 3.4.23 answers mere comparisons from a possibly old copy.
    addRead(transaction.putArray("failure"), prefix);
    Answer answer = call(transaction, admission);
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

  private Answer call(ObjectNode transaction, Admission admission) {
    MonotonicClock clock = MonotonicClock.system();
    int factor = isFirstCall.getAndSet(false) ? FIRST_CALL_FACTOR : 1;
    Duration timeout = CALL_TIMEOUT.multipliedBy(factor);
    long deadline = clock.millis() + timeout.toMillis();
    long nextSend = clock.millis();
    List<URI> all = endpoints;
    int first = Math.max(0, all.indexOf(preferred));
    Unavailable problem = new Unavailable("no answer from " + all);
    CompletionService<Answer> answers = new ExecutorCompletionService<>(threads);
    List<Future<Answer>> attempts = new ArrayList<>();
    try {
      for (long now = clock.millis(); now < deadline; now = clock.millis()) {
        if (now >= nextSend) {
          URI member = all.get((first + attempts.size()) % all.size());
          attempts.add(answers.submit(() -> send(member, transaction, timeout, admission)));
          nextSend = now + factor * NEXT_MEMBER_AFTER.toMillis();
        }
        Future<Answer> ended = answers.poll(nextSend - now, TimeUnit.MILLISECONDS);
        try {
          if (ended != null) {
            Answer answer = ended.get();
            preferred = answer.endpoint();
            // The other attempts may finish, so that their connections need no new handshake.
            return answer;
          }
        } catch (ExecutionException failed) {
          if (!(failed.getCause() instanceof Unavailable refusal)) {
            Throwables.throwIfUnchecked(Throwables.getRootCause(failed));
            throw new IllegalStateException(failed);
          }
          if (refusal.kind() == Unavailable.Kind.FULL) {
            throw refusal;
          }
          problem = problem.kind() == Unavailable.Kind.FOREIGN ? problem : refusal;
          // Each member is tried at once. Further attempts keep their distance.
          nextSend = attempts.size() <= all.size() ? now : nextSend;
        }
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    attempts.forEach(attempt -> attempt.cancel(true));
    throw problem;
  }

  private Answer send(URI endpoint, ObjectNode transaction, Duration timeout, Admission admission) {
    JsonNode answer = client.call(endpoint, TRANSACTION, transaction, timeout);
    Map<String, Bytes> values = new HashMap<>();
    Term term;
    try {
      // The encoding leaves out an empty value.
      for (JsonNode pair : answer.at("/responses/0/response_range/kvs")) {
        values.put(
            new String(pair.required("key").binaryValue(), UTF_8),
            pair.has("value") ? Bytes.of(pair.get("value").binaryValue()) : Bytes.EMPTY);
      }
      JsonNode header = answer.required("header");
      term =
          new Term(
              header.required("cluster_id").asString(""),
              header.required("member_id").asString(""),
              header.required("raft_term").asString(""));
    } catch (RuntimeException malformed) {
      throw EtcdClient.describeFailure(endpoint, malformed);
    }
    Listed known = lists.get(endpoint);
    // Members are also replaced within a term, so an old list refuses nobody.
    if (known == null || !known.term().equals(term) || !admission.admits(known.list(), values)) {
      MemberList list = client.listMembers(endpoint, timeout);
      lists.put(endpoint, new Listed(term, list));
      if (!admission.admits(list, values)) {
        throw new Unavailable(endpoint + " belongs to another etcd", Unavailable.Kind.FOREIGN);
      }
    }
    return new Answer(endpoint, answer.path("succeeded").asBoolean(false), values);
  }

  /** Calls then begin at the leader, which saves them a hop and any slow follower. */
  @Override
  public synchronized MemberStates inspect(Admission admission) {
    ObjectNode read = EtcdClient.request();
    addRead(read.putArray("success"), "adn/none/");
    MemberStates members =
        inspector.inspect(endpoints, recorded, read, list -> admission.admits(list, Map.of()));
    inspector.findPromptLeader().ifPresent(leader -> preferred = leader);
    return members;
  }

  @Override
  public synchronized void moveLeader() {
    inspector.moveLeader();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
