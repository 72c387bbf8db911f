package org.alphadelta.signer.store;

import com.google.common.collect.Maps;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.condition.Expiry;
import org.alphadelta.node.p2p.mesh.Members;
import org.alphadelta.signer.etcd.Register;

/** A register in memory, which a test may change at will. */
final class MemoryRegister implements Register {
  final Map<String, Bytes> values = new ConcurrentHashMap<>();
  volatile boolean isAway;
  volatile boolean losesAnswers;

  /** Whether the answer to a write is that of its second copy, as when the first member is slow. */
  volatile boolean sendsTwice;

  volatile Members members = new Members(3, 3, 0, 100);
  volatile Optional<Expiry> expiry = Optional.empty();

  @Override
  public Optional<Expiry> expiry() {
    return expiry;
  }

  @Override
  public synchronized Map<String, Bytes> read(String prefix) {
    if (isAway) {
      throw new Unavailable("https://10.0.0.1:2379 is away");
    }
    return Map.copyOf(Maps.filterKeys(values, name -> name.startsWith(prefix)));
  }

  @Override
  public synchronized Optional<Map<String, Bytes>> commit(
      String prefix, Map<String, Optional<Bytes>> expected, Map<String, Bytes> writes) {
    Map<String, Bytes> found = read(prefix);
    if (!expected.entrySet().stream()
        .allMatch(one -> one.getValue().equals(Optional.ofNullable(values.get(one.getKey()))))) {
      return Optional.of(found);
    }
    values.putAll(writes);
    if (losesAnswers) {
      throw new Unavailable("the answer is lost");
    }
    return sendsTwice && !writes.isEmpty() ? Optional.of(read(prefix)) : Optional.empty();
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
  public Members inspect() {
    return members;
  }

  @Override
  public void close() {}
}
