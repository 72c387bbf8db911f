package org.alphadelta.signer.etcd;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.alphadelta.core.MonotonicClock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds out which members of etcd work, by giving each a read that needs a quorum. A learner and a
 * member whose disk hangs both report a leader, so nothing else would show them. Not thread-safe.
 */
final class Inspector {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** A member's metrics are long, and only the quota comes from them. */
  private static final Duration GAUGE_INTERVAL = Duration.ofSeconds(10);

  /** The result of one member's read. */
  private record Probe(URI endpoint, String id, String leader, MemberList list, long millis) {}

  private record Space(long usedBytes, long quotaBytes, long readMillis) {}

  private final EtcdClient client;
  private final Executor threads;
  private final MonotonicClock clock = MonotonicClock.system();
  private final Map<URI, Space> spaces = new HashMap<>();

  /** The members that worked in the last inspection, fastest first. */
  private List<Probe> working = List.of();

  private Duration timeout = TIMEOUT.multipliedBy(EtcdRegister.FIRST_CALL_FACTOR);

  Inspector(EtcdClient client, Executor threads) {
    this.client = client;
    this.threads = threads;
  }

  /**
   * Asks all endpoints at once.
   *
   * @param recorded the members that the signers know. Without it, each endpoint stands for one.
   */
  MemberStates inspect(
      List<URI> endpoints,
      Optional<MemberList> recorded,
      ObjectNode read,
      Predicate<MemberList> isAdmitted) {
    List<Probe> probes = probeAll(endpoints, read, isAdmitted);
    Optional<MemberList> list =
        probes.stream()
            .map(Probe::list)
            .filter(isAdmitted)
            .filter(one -> recorded.isPresent() || one.voters().size() >= endpoints.size())
            .max(Comparator.comparingInt(one -> one.voters().size()));
    working =
        probes.stream()
            .filter(probe -> isAdmitted.test(probe.list()))
            .filter(probe -> list.stream().allMatch(all -> all.admits(probe.list())))
            .sorted(Comparator.comparingLong(Probe::millis))
            .toList();
    List<MemberStates.Member> each =
        list.or(() -> recorded)
            .map(all -> all.members().stream().map(one -> judgeListed(one, probes)))
            .orElseGet(
                () ->
                    IntStream.range(0, endpoints.size())
                        .mapToObj(
                            at ->
                                judge(
                                    "member " + (at + 1),
                                    probes,
                                    probe -> probe.endpoint().equals(endpoints.get(at)))))
            .toList();
    Space fullest =
        working.stream()
            .flatMap(probe -> readSpace(probe.endpoint()).stream())
            .max(Comparator.comparingDouble(one -> one.usedBytes() / (one.quotaBytes() + 1.0)))
            .orElse(new Space(0, 0, 0));
    return new MemberStates(each, list, fullest.usedBytes(), fullest.quotaBytes());
  }

  private List<Probe> probeAll(
      List<URI> endpoints, ObjectNode read, Predicate<MemberList> isAdmitted) {
    Duration limit = timeout;
    timeout = TIMEOUT;
    long deadline = clock.millis() + limit.toMillis();
    CompletionService<Probe> ended = new ExecutorCompletionService<>(threads);
    List<Future<Probe>> asked =
        endpoints.stream().map(one -> ended.submit(() -> probe(one, read, limit))).toList();
    List<Probe> probes = new ArrayList<>();
    try {
      for (int i = 0; i < asked.size() && !areAllPresent(probes, isAdmitted); i++) {
        Future<Probe> next = ended.poll(deadline - clock.millis(), TimeUnit.MILLISECONDS);
        if (next != null && next.state() == Future.State.SUCCESS) {
          probes.add(next.resultNow());
          // Once the process is warm, a member that hangs is not awaited for longer than usual.
          deadline = Math.min(deadline, clock.millis() + TIMEOUT.toMillis());
        }
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    return probes;
  }

  /** The address of a member that has been replaced need not be awaited. */
  private static boolean areAllPresent(List<Probe> probes, Predicate<MemberList> isAdmitted) {
    List<String> ids = probes.stream().map(Probe::id).toList();
    return probes.stream()
        .map(Probe::list)
        .filter(list -> list.voters().size() > 1 && isAdmitted.test(list))
        .anyMatch(list -> list.voters().stream().allMatch(one -> ids.contains(one.id())));
  }

  /** The first call opens the connection, so that only the read is timed. */
  private Probe probe(URI endpoint, ObjectNode read, Duration limit) {
    JsonNode status = client.call(endpoint, "/v3/maintenance/status", EtcdClient.request(), limit);
    long began = clock.millis();
    JsonNode answer = client.call(endpoint, EtcdRegister.TRANSACTION, read, limit);
    long millis = clock.millis() - began;
    return new Probe(
        endpoint,
        answer.at("/header/member_id").asString(""),
        status.path("leader").asString(""),
        client.listMembers(endpoint, limit),
        millis);
  }

  private MemberStates.Member judgeListed(MemberList.Member member, List<Probe> probes) {
    String name = member.name().isEmpty() ? "a new member" : member.name();
    return member.isLearner()
        ? new MemberStates.Member(name, MemberStates.State.LEARNER, false)
        : judge(
            name,
            probes,
            probe ->
                probe.id().equals(member.id())
                    || (!working.contains(probe)
                        && member.clientUrls().contains(probe.endpoint().toString())));
  }

  private MemberStates.Member judge(String name, List<Probe> probes, Predicate<Probe> isOwn) {
    return working.stream()
        .filter(isOwn)
        .findFirst()
        .map(
            own ->
                new MemberStates.Member(
                    name,
                    own.millis() > Register.SLOW.toMillis()
                        ? MemberStates.State.SLOW
                        : MemberStates.State.WORKS,
                    isLeader(own)))
        .orElseGet(
            () ->
                new MemberStates.Member(
                    name,
                    probes.stream().anyMatch(isOwn)
                        ? MemberStates.State.FOREIGN
                        : MemberStates.State.SILENT,
                    false));
  }

  private static boolean isLeader(Probe probe) {
    return probe.id().equals(probe.leader());
  }

  /** Before etcd 3.6, only the metrics name the quota. */
  private Optional<Space> readSpace(URI endpoint) {
    spaces.values().removeIf(old -> clock.millis() - old.readMillis() > GAUGE_INTERVAL.toMillis());
    if (!spaces.containsKey(endpoint)) {
      try {
        ToLongFunction<String> gauges = client.readGauges(endpoint, TIMEOUT);
        spaces.put(
            endpoint,
            new Space(
                gauges.applyAsLong("etcd_mvcc_db_total_size_in_bytes"),
                gauges.applyAsLong("etcd_server_quota_backend_bytes"),
                clock.millis()));
      } catch (Register.Unavailable unknown) {
        return Optional.empty();
      }
    }
    return Optional.ofNullable(spaces.get(endpoint));
  }

  /** Returns the leader of the last inspection, if it answered in time. */
  Optional<URI> findPromptLeader() {
    return working.stream()
        .filter(probe -> isLeader(probe) && probe.millis() <= Register.SLOW.toMillis())
        .map(Probe::endpoint)
        .findFirst();
  }

  /** Asks the leader of the last inspection to hand over to the fastest other member. */
  void moveLeader() {
    Optional<Probe> leader = working.stream().filter(Inspector::isLeader).findFirst();
    Optional<Probe> next = working.stream().filter(probe -> !isLeader(probe)).findFirst();
    if (leader.isPresent() && next.isPresent()) {
      var unused =
          client.call(
              leader.get().endpoint(),
              "/v3/maintenance/transfer-leadership",
              EtcdClient.request().put("targetID", next.get().id()),
              TIMEOUT);
    }
  }
}
