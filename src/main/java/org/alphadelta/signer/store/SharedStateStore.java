package org.alphadelta.signer.store;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.SharedValues.Change;
import org.alphadelta.storage.disk.HomeLock;

/**
 * A signing state in a {@link Register}, which all signers of a validator share. Reads come from
 * the floor ({@link FloorFile}), and a commit is one transaction that compares them by content.
 *
 * <p>One call is made at a time, so each result can be judged by the floor from before the call.
 * The raised floor is on disk before the call returns.
 *
 * <p>When the register is away, foreign, forged or below the floor, or does not list this signer,
 * the store has an <i>obstacle</i>. Every use then fails at once with {@link Busy}, until {@link
 * #refresh} finds that it is over.
 */
public final class SharedStateStore implements StateStore {

  /** How long a slow call or a refused write is reported. */
  private static final Duration MEMORY = Duration.ofSeconds(10);

  private final Register register;
  private final SharedValues values;
  private final FloorFile floorFile;
  private final SharedName self;

  /** Empty in a command that runs beside the signer, and so must leave the floor's file to it. */
  private final Optional<HomeLock> directoryLock;

  private final MonotonicClock clock = MonotonicClock.system();
  private final Lock calling = new ReentrantLock(true);
  private volatile Optional<Snapshot> floor;
  private boolean isFloorBroken;
  private volatile Optional<Busy> obstacle = Optional.empty();
  private volatile Optional<Long> callBeganMillis = Optional.empty();
  private volatile Optional<Long> lastSlowMillis = Optional.empty();
  private final AtomicLong slowCalls = new AtomicLong();
  private volatile Optional<Long> lastFullMillis = Optional.empty();

  /** Takes over the register and the lock, and reads the state. That may leave an obstacle. */
  SharedStateStore(Register register, SignerHome home, Optional<HomeLock> lock) {
    this.register = register;
    this.self = home.readSettings().sharedName().orElseThrow();
    this.values = home.sharedValues();
    this.floorFile = new FloorFile(home);
    this.floor = floorFile.read(values);
    this.isFloorBroken = floorFile.isBroken();
    this.directoryLock = lock;
    floor.flatMap(all -> all.roster().etcd()).ifPresent(register::learnMembers);
    refresh();
    if (lock.isPresent() && obstacle.isEmpty()) {
      followRecoveryElsewhere(register.inspect(admission()));
    }
  }

  @Override
  public boolean mayWriteLate() {
    return true;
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
          && compareAndWrite(
              known,
              reads.chains().keySet(),
              new Change(writes.validator(), Optional.empty(), writes.chains()),
              known.isCut());
    } finally {
      calling.unlock();
    }
  }

  /**
   * Changes the roster, and with it the list of signers. Once that list has no signer of release
   * 0.5.0, the validator's value is cut into parts. That release compares the value in each of its
   * transactions and cannot read the new form, so it signs nothing past that point.
   *
   * @param edit returns the next state and roster. It runs again if they have changed meanwhile.
   */
  void changeRoster(Function<Snapshot, Listing> edit) {
    calling.lock();
    try {
      for (int attempt = 0; attempt < StateTransaction.MAX_ATTEMPTS; attempt++) {
        Snapshot known = requireSnapshot();
        Listing next = edit.apply(known);
        Roster roster = next.roster().withoutUnlisted(next.validator());
        boolean isCut = known.isCut() || roster.hasAllOf(next.validator());
        var change =
            new Change(
                isCut == known.isCut() && next.validator().equals(known.validator().state())
                    ? Optional.empty()
                    : Optional.of(next.validator()),
                roster.equals(known.roster()) ? Optional.empty() : Optional.of(roster),
                List.of());
        if ((change.validator().isEmpty() && change.roster().isEmpty())
            || compareAndWrite(known, Set.of(), change, isCut)) {
          return;
        }
      }
      throw new Busy("The signer's state keeps changing.");
    } finally {
      calling.unlock();
    }
  }

  /** The two values that say who takes part. */
  record Listing(ValidatorState validator, Roster roster) {}

  private boolean compareAndWrite(
      Snapshot known, Set<ChainId> chains, Change change, boolean isCut) {
    Map<String, Bytes> written =
        values.encode(change, known.incarnation(), Optional.of(known), isCut);
    Optional<Map<String, Bytes>> changed = send(known, chains, written);
    if (changed.isPresent()) {
      adopt(changed.get());
      // A commit that was sent to two members may have failed on its own write.
      return !written.isEmpty() && changed.get().entrySet().containsAll(written.entrySet());
    }
    if (!written.isEmpty()) {
      Map<String, Bytes> stored = new HashMap<>(known.stored());
      stored.putAll(written);
      adopt(stored);
    }
    return true;
  }

  /** Stores values if the validator's state, the roster and these chains are still as known. */
  private Optional<Map<String, Bytes>> send(
      Snapshot known, Set<ChainId> chains, Map<String, Bytes> written) {
    Map<String, Optional<Bytes>> expected = new LinkedHashMap<>();
    Stream.concat(
            Stream.of(values.validatorName(), values.rosterName()),
            chains.stream().map(values::chainName))
        .forEach(name -> expected.put(name, Optional.ofNullable(known.stored().get(name))));
    return call(() -> register.commit(values.statePrefix(), expected, written, admission()));
  }

  /** Reads the whole state again. That ends an obstacle which is over, or finds a new one. */
  void refresh() {
    calling.lock();
    try {
      adopt(call(() -> register.read(values.statePrefix(), admission())));
    } catch (Busy unusable) {
      recordObstacle(unusable);
    } finally {
      calling.unlock();
    }
  }

  private void adopt(Map<String, Bytes> stored) {
    Snapshot found = decode(stored);
    if (isBelowFloor(found) && !isFloorBroken) {
      // A read can be stale. The answer to a write cannot, whether or not its comparison holds.
      found = suspend(found, found.chains().keySet()).map(this::decode).orElse(found);
    }
    if (isBelowFloor(found)) {
      storeFloor(floor.orElseThrow(), true);
      Busy refusal = recordObstacle(new Busy(SignerRejections.etcdRolledBack()));
      // A signer that was down may have a lower floor. If this write fails, a refresh repeats it.
      if (found.validator().state().suspension().isEmpty()) {
        var unused = suspend(found, Set.of());
      }
      throw refusal;
    }
    storeFloor(found, false);
    if (!found.lists(self)) {
      throw recordObstacle(new Busy(SignerRejections.unlisted(self.name())));
    }
    if (obstacle.isPresent()) {
      obstacle = Optional.empty();
      LogCode.SIGNER_ETCD_USABLE.log("the signing state in etcd is usable again");
    }
  }

  private Snapshot decode(Map<String, Bytes> stored) {
    if (!stored.containsKey(values.validatorName())) {
      throw recordObstacle(new Busy(SignerRejections.etcdEmpty()));
    }
    return values
        .decode(stored, floor)
        .filter(Snapshot::isComplete)
        .orElseThrow(() -> recordObstacle(new Busy(SignerRejections.etcdForged())));
  }

  /** Other signers can raise the counters of a restored state, so its content is checked too. */
  private boolean isBelowFloor(Snapshot found) {
    return floor
        .filter(
            own ->
                !found.keepsFinalDecisionsOf(own)
                    || !found.coversSignaturesOf(own)
                    || (found.incarnation() <= own.incarnation()
                        && (isFloorBroken || !found.continues(own))))
        .isPresent();
  }

  /** Suspends all signers, unless a compared value has changed. Then it returns the new values. */
  private Optional<Map<String, Bytes>> suspend(Snapshot old, Set<ChainId> compared) {
    ValidatorState state = old.validator().state();
    ValidatorState next =
        state.suspension().isEmpty()
            ? state.suspendedAsOld(SignerRejections.etcdRolledBack())
            : state;
    var change = new Change(Optional.of(next), Optional.empty(), List.of());
    return send(
        old, compared, values.encode(change, old.incarnation(), Optional.of(old), old.isCut()));
  }

  private void storeFloor(Snapshot next, boolean isBroken) {
    directoryLock.ifPresent(held -> floorFile.write(next, isBroken));
    next.roster().etcd().ifPresent(register::learnMembers);
    floor = Optional.of(next);
    isFloorBroken = isBroken;
  }

  private <T> T call(Supplier<T> request) {
    callBeganMillis = Optional.of(clock.millis());
    try {
      return request.get();
    } catch (Register.Unavailable failure) {
      if (failure.kind() == Register.Unavailable.Kind.FULL) {
        lastFullMillis = Optional.of(clock.millis());
        throw new Busy(SignerRejections.etcdFull());
      }
      throw recordObstacle(describe(failure));
    } finally {
      if (isCallSlow()) {
        lastSlowMillis = Optional.of(clock.millis());
        slowCalls.incrementAndGet();
      }
      callBeganMillis = Optional.empty();
    }
  }

  static Busy describe(Register.Unavailable failure) {
    return new Busy(
        switch (failure.kind()) {
          case AWAY -> SignerRejections.etcdAway();
          case FULL -> SignerRejections.etcdFull();
          case FOREIGN -> SignerRejections.etcdForeign();
        },
        failure);
  }

  /** Returns which etcd may answer. */
  Register.Admission admission() {
    return values.admissionBy(floor);
  }

  /** Returns the roster that this signer has seen last, also during an obstacle. */
  Roster lastRoster() {
    return floor.map(Snapshot::roster).orElse(Roster.EMPTY);
  }

  /**
   * Asks each member for a read, and records their list if it has changed. An etcd of release 0.5.0
   * is recorded once all of its members have answered.
   */
  MemberStates inspectAndFollow() {
    Roster before = lastRoster();
    MemberStates members = register.inspect(admission());
    followRecoveryElsewhere(members);
    members
        .list()
        .filter(list -> before.etcd().isPresent() || members.healthy() == members.total())
        .ifPresent(
            list ->
                changeRoster(
                    known ->
                        new Listing(
                            known.validator().state(),
                            // Another signer may have recorded a later list meanwhile.
                            known.roster().etcd().equals(before.etcd())
                                ? known.roster().with(list)
                                : known.roster())));
    return members;
  }

  /**
   * Leaves this etcd if a foreign member has a later incarnation. Two hosts that were given up may
   * boot again, and would otherwise sign through their old majority.
   */
  private void followRecoveryElsewhere(MemberStates members) {
    if (floor.isEmpty()
        || members.each().stream().noneMatch(one -> one.state() == MemberStates.State.FOREIGN)) {
      return;
    }
    long own = floor.orElseThrow().incarnation();
    Function<Map<String, Bytes>, Optional<Snapshot>> findLater =
        stored -> values.decode(stored, Optional.empty()).filter(all -> all.isComplete() && all.incarnation() > own);
    Snapshot later;
    try {
      later =
          findLater
              .apply(
                  register.read(
                      values.statePrefix(), (list, stored) -> findLater.apply(stored).isPresent()))
              .orElseThrow();
    } catch (Register.Unavailable none) {
      return;
    }
    calling.lock();
    try {
      if (later.incarnation() > floor.orElseThrow().incarnation()) {
        // If that state lacks a signature of this one, the next refresh suspends the signers here.
        boolean isBroken = isBelowFloor(later);
        storeFloor(isBroken ? floor.orElseThrow() : later, isBroken);
        recordObstacle(new Busy(SignerRejections.etcdForeign()));
      }
    } finally {
      calling.unlock();
    }
  }

  /** Returns how many calls have been slow so far. */
  long countSlowCalls() {
    return slowCalls.get();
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
    return callBeganMillis
        .filter(began -> clock.millis() - began > Register.SLOW.toMillis())
        .isPresent();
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
