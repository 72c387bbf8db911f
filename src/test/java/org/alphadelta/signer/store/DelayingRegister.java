package org.alphadelta.signer.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.core.Bytes;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.etcd.Register;

/** Stands before a real etcd, and delays an answer or a write for as long as a test likes. */
final class DelayingRegister implements Register {
  private final Register real;

  /** What the next read finds in place of etcd's values. */
  volatile Optional<Map<String, Bytes>> staleRead = Optional.empty();

  volatile boolean holdsWrites;
  final List<Runnable> lateWrites = new CopyOnWriteArrayList<>();

  DelayingRegister(Register real) {
    this.real = real;
  }

  @Override
  public Map<String, Bytes> read(String prefix, Admission admission) {
    Map<String, Bytes> current = real.read(prefix, admission);
    Map<String, Bytes> found = staleRead.orElse(current);
    staleRead = Optional.empty();
    return found;
  }

  @Override
  public Optional<Map<String, Bytes>> commit(
      String prefix,
      Map<String, Optional<Bytes>> expected,
      Map<String, Bytes> writes,
      Admission admission) {
    if (holdsWrites && !writes.isEmpty()) {
      lateWrites.add(() -> real.commit(prefix, expected, writes, admission));
      throw new Unavailable("the write is late");
    }
    return real.commit(prefix, expected, writes, admission);
  }

  @Override
  public MemberStates inspect(Admission admission) {
    return real.inspect(admission);
  }

  @Override
  public void moveLeader() {
    real.moveLeader();
  }

  @Override
  public void close() {
    real.close();
  }
}
