package org.alphadelta.signer.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.SharedValues.Snapshot;
import org.alphadelta.storage.disk.HomeLock;

/**
 * A store whose commit replaces the whole shared state by a later incarnation, which the other
 * signers accept although its counters begin again. A recovery uses it, and so does the first move
 * to etcd.
 *
 * <p>It reads the register's state if that is whole and not below this signer's floor, and
 * otherwise the floor. It adds all that is final in either of them. Each signature is in the floor
 * of its signer, so a recovery at each signer in turn forgets none. Both sources may be out of
 * date, so nothing may be signed from them. Not thread-safe.
 */
final class NewIncarnation implements StateStore {
  private final SignerHome home;
  private final Register register;
  private final SharedValues values;
  private final FloorFile floorFile;
  private final HomeLock directoryLock;
  private Map<String, Bytes> stored;
  private final Optional<Snapshot> shared;
  private final Optional<Snapshot> floor;
  private Optional<Snapshot> found;

  /** Takes over the register and the lock. Throws {@link Busy} if the register is away. */
  NewIncarnation(SignerHome home, Register register, HomeLock directoryLock) {
    this.home = home;
    this.register = register;
    this.values = home.sharedValues();
    this.floorFile = new FloorFile(home);
    this.directoryLock = directoryLock;
    try {
      this.stored = register.read(values.statePrefix());
    } catch (Register.Unavailable away) {
      throw new Busy(SignerRejections.etcdAway(), away);
    }
    this.shared = values.decode(stored, Optional.empty());
    this.floor = floorFile.read(values);
    this.found =
        shared
            .filter(Snapshot::isComplete)
            .filter(all -> floor.stream().allMatch(own -> all.succeeds(own) || all.continues(own)))
            .or(() -> floor);
  }

  /** Returns whether the register has no value of this validator's state, not even a forged one. */
  boolean isEmpty() {
    return stored.isEmpty();
  }

  /**
   * Returns the validator's state in the register, if a signer with this link key has written it.
   */
  Optional<ValidatorState> findSharedValidator() {
    return shared.map(all -> all.validator().state());
  }

  /** Another signer may have withdrawn an approval since, so only the used ones remain. */
  @Override
  public ValidatorState readValidator() {
    return found
        .map(all -> all.validator().state())
        .orElseGet(() -> ValidatorState.unknown(home.readSettings().identity()))
        .edit(
            next -> {
              next.approvals.values().removeIf(approval -> !approval.isUsed());
              sources().forEach(source -> source.addFinalDecisionsTo(next));
            });
  }

  @Override
  public Optional<GuardState> readChain(ChainId chain) {
    return sources().flatMap(source -> source.chain(chain).stream()).reduce(GuardState::mergedWith);
  }

  private Stream<Snapshot> sources() {
    return Stream.of(found, floor, shared).flatMap(Optional::stream);
  }

  @Override
  public boolean commit(Reads reads, Writes writes) {
    ValidatorState validator = writes.validator().orElse(reads.validator());
    Map<ChainId, GuardState> chains = new LinkedHashMap<>();
    validator.chains().forEach(one -> readChain(one).ifPresent(state -> chains.put(one, state)));
    writes.chains().forEach(state -> chains.put(state.chain(), state));
    replaceState(validator, List.copyOf(chains.values()));
    return true;
  }

  /** Throws {@link Busy} if the register is away, or has changed since it was read. */
  void replaceState(ValidatorState validator, List<GuardState> chains) {
    // The clock serves a directory that has lost its floor. If it is wrong, other signers refuse.
    long incarnation =
        Stream.concat(shared.stream(), found.stream())
            .mapToLong(all -> all.incarnation() + 1)
            .reduce(home.clock().millis(), Math::max);
    Map<String, Bytes> written =
        values.encode(new Writes(Optional.of(validator), chains), incarnation, Optional.empty());
    Map<String, Optional<Bytes>> expected = new LinkedHashMap<>();
    written.keySet().forEach(name -> expected.put(name, Optional.ofNullable(stored.get(name))));
    try {
      // A commit that was sent to two members may have failed on its own write.
      Map<String, Bytes> now =
          register.commit(values.statePrefix(), expected, written).orElse(written);
      if (!now.entrySet().containsAll(written.entrySet())) {
        throw new Busy(SignerRejections.otherSignerRuns());
      }
    } catch (Register.Unavailable away) {
      throw new Busy(
          away.isFull() ? SignerRejections.etcdFull() : SignerRejections.etcdAway(), away);
    }
    stored = written;
    found = values.decode(written, Optional.empty());
    floorFile.write(found.orElseThrow(), false);
  }

  @Override
  public void close() {
    register.close();
    directoryLock.close();
  }
}
