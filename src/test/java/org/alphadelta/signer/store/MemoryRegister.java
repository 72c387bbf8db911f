package org.alphadelta.signer.store;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.protocol.wire.Admission;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.etcd.Register;

/** A register in memory, which a test may change at will. */
final class MemoryRegister implements Register {
  final Map<String, Bytes> values = new ConcurrentHashMap<>();
  volatile boolean isAway;
  volatile boolean losesAnswers;

  /** Whether the answer to a write is that of its second copy, as when the first member is slow. */
  volatile boolean sendsTwice;

  volatile MemberList list = listOf("cluster", "a", "b", "c");
  volatile Map<String, MemberStates.State> states = Map.of();
  volatile long usedBytes;

  /** The values of a foreign member, which answers only a read that refuses the others. */
  volatile Map<String, Bytes> foreign = Map.of();

  /** What the next read finds in place of the values. */
  volatile Optional<Map<String, Bytes>> staleRead = Optional.empty();

  /** Holds each write that is not answered, so that a test can let it arrive later. */
  final List<Runnable> lateWrites = new CopyOnWriteArrayList<>();

  volatile boolean holdsWrites;

  /** The bytes of the last commit's comparisons and writes. */
  volatile int lastCommitBytes;

  static MemberList listOf(String cluster, String... ids) {
    return new MemberList(
        cluster,
        Stream.of(ids)
            .map(id -> new MemberList.Member(id, id, List.of(), List.of(), false))
            .toList());
  }

  volatile Optional<Expiry> expiry = Optional.empty();

  @Override
  public Optional<Expiry> expiry() {
    return expiry;
  }

  @Override
  public synchronized Map<String, Bytes> read(String prefix, Admission admission) {
    Map<String, Bytes> found = select(staleRead.orElse(values), prefix);
    staleRead = Optional.empty();
    if (!admission.admits(list, found)
        && !foreign.isEmpty()
        && admission.admits(listOf("new", "c"), foreign)) {
      return foreign;
    }
    requireAdmitted(admission, found);
    return found;
  }

  private Map<String, Bytes> select(Map<String, Bytes> from, String prefix) {
    if (isAway) {
      throw new Unavailable("https://10.0.0.1:2379 is away");
    }
    return Map.copyOf(Maps.filterKeys(from, name -> name.startsWith(prefix)));
  }

  private void requireAdmitted(Admission admission, Map<String, Bytes> found) {
    if (!admission.admits(list, found)) {
      throw new Unavailable("another etcd", Unavailable.Kind.FOREIGN);
    }
  }

  @Override
  public synchronized Optional<Map<String, Bytes>> commit(
      String prefix,
      Map<String, Optional<Bytes>> expected,
      Map<String, Bytes> writes,
      Admission admission) {
    if (holdsWrites && !writes.isEmpty()) {
      lateWrites.add(() -> apply(prefix, expected, writes));
      throw new Unavailable("the write is late");
    }
    lastCommitBytes =
        Stream.concat(
                expected.values().stream().flatMap(Optional::stream), writes.values().stream())
            .mapToInt(Bytes::length)
            .sum();
    Optional<Map<String, Bytes>> changed = apply(prefix, expected, writes);
    requireAdmitted(admission, changed.orElse(Map.of()));
    if (losesAnswers && changed.isEmpty()) {
      throw new Unavailable("the answer is lost");
    }
    return sendsTwice && !writes.isEmpty() ? Optional.of(select(values, prefix)) : changed;
  }

  private Optional<Map<String, Bytes>> apply(
      String prefix, Map<String, Optional<Bytes>> expected, Map<String, Bytes> writes) {
    Map<String, Bytes> found = select(values, prefix);
    if (!expected.entrySet().stream()
        .allMatch(one -> one.getValue().equals(Optional.ofNullable(values.get(one.getKey()))))) {
      return Optional.of(found);
    }
    values.putAll(writes);
    return Optional.empty();
  }

  /** Returns how to go back to the present content. */
  Runnable takeSnapshot() {
    Map<String, Bytes> copy = Map.copyOf(values);
    return () -> {
      values.clear();
      values.putAll(copy);
    };
  }

  @Override
  public MemberStates inspect(Admission admission) {
    return new MemberStates(
        list.members().stream()
            .map(
                one ->
                    new MemberStates.Member(
                        one.name(),
                        states.getOrDefault(one.name(), MemberStates.State.WORKS),
                        one.equals(list.members().getFirst())))
            .toList(),
        Optional.of(list).filter(own -> admission.admits(own, Map.of())),
        usedBytes,
        100);
  }

  @Override
  public void moveLeader() {
    list = new MemberList(list.cluster(), list.members().reversed());
  }

  @Override
  public void close() {}
}
