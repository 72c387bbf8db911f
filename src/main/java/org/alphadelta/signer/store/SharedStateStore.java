package org.alphadelta.signer.store;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.SharedValues.Snapshot;
import org.alphadelta.storage.disk.HomeLock;

/**
 * A signing state in a {@link Register}, which all signers of a validator share. Reads come from
 * the floor ({@link FloorFile}), and a commit is one transaction that compares them by content.
 *
 * <p>One call is made at a time, so each result can be judged by the floor from before the call.
 * The raised floor is on disk before the call returns.
 *
 * <p>When the register is away, forged or below the floor, the store has an <i>obstacle</i>. Every
 * use then fails at once with {@link Busy}, until {@link #refresh} finds that it is over.
 */
public final class SharedStateStore implements StateStore {
  /** A call that takes longer than this is slow. */
  static final Duration SLOW = Duration.ofMillis(250);

  /** How long a slow call or a refused write is reported. */
  private static final Duration MEMORY = Duration.ofSeconds(10);

  private final Register register;
  private final SharedValues values;
  private final FloorFile floorFile;

  /** Empty in a command that runs beside the signer, and so must leave the floor's file to it. */
  private final Optional<HomeLock> directoryLock;

  private final MonotonicClock clock = MonotonicClock.system();
  private final Lock calling = new ReentrantLock(true);
  private volatile Optional<Snapshot> floor;
  private boolean isFloorBroken;
  private volatile Optional<Busy> obstacle = Optional.empty();
  private volatile Optional<Long> callBeganMillis = Optional.empty();
  private volatile Optional<Long> lastSlowMillis = Optional.empty();
  private volatile Optional<Long> lastFullMillis = Optional.empty();

  /** Takes over the register and the lock, and reads the state. That may leave an obstacle. */
  public SharedStateStore(
      Register register, SharedValues values, FloorFile floorFile, Optional<HomeLock> lock) {
    this.register = register;
    this.values = values;
    this.floorFile = floorFile;
    this.floor = floorFile.read(values);
    this.isFloorBroken = floorFile.isBroken();
    this.directoryLock = lock;
    refresh();
  }

  /** Does not block. */
  @Override
  public ValidatorState readValidator() {
    return requireSnapshot().validator().state();
  }

  @Override
  public Optional<GuardState> readChain(ChainId chain) {
    return requireSnapshot().chain(chain);
  }

  Snapshot requireSnapshot() {
    Optional<Busy> found = obstacle;
    if (found.isPresent()) {
      throw found.get();
    }
    return floor.orElseThrow();
  }

  @Override
  public boolean commit(Reads reads, Writes writes) {
    var unused = requireSnapshot(); // a refresh can hold the lock for seconds during an outage
    calling.lock();
    try {
      Snapshot known = requireSnapshot();
      return known.validator().state().equals(reads.validator())
          && reads.chains().entrySet().stream()
              .allMatch(read -> known.chain(read.getKey()).equals(read.getValue()))
          && compareAndWrite(known, reads, writes);
    } finally {
      calling.unlock();
    }
  }

  private boolean compareAndWrite(Snapshot known, Reads reads, Writes writes) {
    Map<String, Optional<Bytes>> expected = new LinkedHashMap<>();
    expected.put(values.validatorName(), Optional.of(known.validator().stored()));
    for (ChainId chain : reads.chains().keySet()) {
      String name = values.chainName(chain);
      expected.put(name, Optional.ofNullable(known.stored().get(name)));
    }
    Map<String, Bytes> written = values.encode(writes, known.incarnation(), Optional.of(known));
    Optional<Map<String, Bytes>> changed =
        call(() -> register.commit(values.statePrefix(), expected, written));
    if (changed.isPresent()) {
      adopt(changed.get());
      return false;
    }
    if (!written.isEmpty()) {
      Map<String, Bytes> stored = new HashMap<>(known.stored());
      stored.putAll(written);
      adopt(stored);
    }
    return true;
  }

  /** Reads the whole state again. That ends an obstacle which is over, or finds a new one. */
  void refresh() {
    calling.lock();
    try {
      adopt(call(() -> register.read(values.statePrefix())));
    } catch (Busy unusable) {
      recordObstacle(unusable);
    } finally {
      calling.unlock();
    }
  }

  private void adopt(Map<String, Bytes> stored) {
    if (!stored.containsKey(values.validatorName())) {
      throw recordObstacle(new Busy(SignerRejections.etcdEmpty()));
    }
    Snapshot found =
        values
            .decode(stored, floor)
            .filter(Snapshot::isComplete)
            .orElseThrow(() -> recordObstacle(new Busy(SignerRejections.etcdForged())));
    if (floor.isPresent()
        && !(found.succeeds(floor.get()) && found.coversSignaturesOf(floor.get()))
        && (isFloorBroken || !found.continues(floor.get()))) {
      storeFloor(floor.get(), true);
      Busy refusal = recordObstacle(new Busy(SignerRejections.etcdRolledBack()));
      suspendOtherSigners(found);
      throw refusal;
    }
    storeFloor(found, false);
    if (obstacle.isPresent()) {
      obstacle = Optional.empty();
      LogCode.SIGNER_ETCD_USABLE.log("the signing state in etcd is usable again");
    }
  }

  private void storeFloor(Snapshot next, boolean isBroken) {
    directoryLock.ifPresent(held -> floorFile.write(next, isBroken));
    floor = Optional.of(next);
    isFloorBroken = isBroken;
  }

  /** A signer that was down may have a lower floor. If this write fails, a refresh repeats it. */
  private void suspendOtherSigners(Snapshot old) {
    ValidatorState state = old.validator().state();
    if (state.suspension().isEmpty()) {
      Writes suspension =
          new Writes(
              Optional.of(state.suspendedAsOld(SignerRejections.etcdRolledBack())), List.of());
      var unused =
          call(
              () ->
                  register.commit(
                      values.statePrefix(),
                      Map.of(values.validatorName(), Optional.of(old.validator().stored())),
                      values.encode(suspension, old.incarnation(), Optional.of(old))));
    }
  }

  private <T> T call(Supplier<T> request) {
    callBeganMillis = Optional.of(clock.millis());
    try {
      return request.get();
    } catch (Register.Unavailable failure) {
      if (failure.isFull()) {
        lastFullMillis = Optional.of(clock.millis());
        throw new Busy(SignerRejections.etcdFull());
      }
      throw recordObstacle(new Busy(SignerRejections.etcdAway(), failure));
    } finally {
      lastSlowMillis = isCallSlow() ? Optional.of(clock.millis()) : lastSlowMillis;
      callBeganMillis = Optional.empty();
    }
  }

  private Busy recordObstacle(Busy found) {
    if (directoryLock.isPresent() && !obstacle().equals(Optional.of(found.reason()))) {
      LogCode.SIGNER_ETCD_UNUSABLE.log("{}", found.describeForOperator());
    }
    obstacle = Optional.of(found);
    return found;
  }

  /** Returns why the store cannot be used now, if it cannot. */
  Optional<Rejection> obstacle() {
    return obstacle.map(Busy::reason);
  }

  /** Returns whether a call is slow now, or has been recently. */
  boolean isSlow() {
    return isCallSlow() || isRecent(lastSlowMillis);
  }

  /** Returns whether the register has recently had no space for a write. */
  boolean isFull() {
    return isRecent(lastFullMillis);
  }

  private boolean isCallSlow() {
    return callBeganMillis.filter(began -> clock.millis() - began > SLOW.toMillis()).isPresent();
  }

  private boolean isRecent(Optional<Long> millis) {
    return millis.filter(then -> clock.millis() - then < MEMORY.toMillis()).isPresent();
  }

  SignerHome.View view(ValidatorId validator) {
    Optional<Snapshot> seen = floor;
    ValidatorState state =
        seen.map(all -> all.validator().state()).orElseGet(() -> ValidatorState.unknown(validator));
    return new SignerHome.View(
        state,
        state.chains().stream().flatMap(chain -> seen.orElseThrow().chain(chain).stream()).toList(),
        obstacle.map(Busy::describeForOperator));
  }

  long incarnation() {
    return requireSnapshot().incarnation();
  }

  Register register() {
    return register;
  }

  SharedValues values() {
    return values;
  }

  @Override
  public void close() {
    register.close();
    directoryLock.ifPresent(HomeLock::close);
  }
}
