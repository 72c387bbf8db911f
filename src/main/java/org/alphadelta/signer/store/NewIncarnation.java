package org.alphadelta.signer.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.SharedValues.Change;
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

  /** The etcd that has answered first, and so becomes the validator's. */
  private final CompletableFuture<MemberList> etcd = new CompletableFuture<>();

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
    this.floor = floorFile.read(values);
    floor.flatMap(all -> all.roster().etcd()).ifPresent(register::learnMembers);
    try {
      this.stored = readFromKnownOrAnyEtcd();
    } catch (Register.Unavailable away) {
      throw SharedStateStore.describe(away);
    }
    this.shared = values.decode(stored, Optional.empty());
    this.found =
        shared
            .filter(Snapshot::isComplete)
            .filter(all -> floor.stream().allMatch(own -> all.succeeds(own) || all.continues(own)))
            .or(() -> floor);
  }

  private Map<String, Bytes> readFromKnownOrAnyEtcd() {
    try {
      return register.read(values.statePrefix(), admitFirst(values.admissionBy(floor)));
    } catch (Register.Unavailable failure) {
      if (failure.kind() != Register.Unavailable.Kind.FOREIGN) {
        throw failure;
      }
      return register.read(values.statePrefix(), admitFirst(Register.Admission.ANY));
    }
  }

  private Register.Admission admitFirst(Register.Admission admission) {
    return (list, answer) ->
        admission.admits(list, answer) && (etcd.complete(list) || etcd.join().admits(list));
  }

  /** A new etcd can have the ids of the old one, so nothing here rules this out. */
  @Override
  public Optional<String> findRecoveryWarning() {
    return Optional.of(
        "If etcd was founded anew, forced or restored, and a majority of its old members still runs on hosts that are only cut off, their signers go on, and the validator will sign twice. Make sure that each host that you cannot reach is down, and stays down.");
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
              findEarlierRecovery().stream()
                  .flatMap(all -> all.validator().state().signers().stream())
                  .filter(any -> next.signers.size() < SignerMessage.MAX_SIGNERS)
                  .forEach(signer -> next.signers.putIfAbsent(signer.name(), signer));
            });
  }

  @Override
  public Optional<GuardState> readChain(ChainId chain) {
    return sources().flatMap(source -> source.chain(chain).stream()).reduce(GuardState::mergedWith);
  }

  /** The signers that have been recovered before this one stay listed. */
  private Optional<Snapshot> findEarlierRecovery() {
    return shared.filter(
        all -> floor.stream().allMatch(own -> all.incarnation() > own.incarnation()));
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

  /**
   * Also lists this signer, and records the etcd. Throws {@link Busy} if the register is away, or
   * has changed since it was read.
   */
  void replaceState(ValidatorState state, List<GuardState> chains) {
    SignerSettings settings = home.readSettings();
    SharedName self = settings.sharedName().orElseThrow();
    ValidatorState validator = StateSharing.withListed(state, self.name(), settings.publicKeys());
    List<Roster> earlier =
        Stream.of(floor, found, findEarlierRecovery())
            .flatMap(Optional::stream)
            .map(Snapshot::roster)
            .toList();
    Roster roster = Roster.recover(etcd.resultNow(), earlier).with(self).withoutUnlisted(validator);
    // The clock serves a directory that has lost its floor. If it is wrong, other signers refuse.
    long incarnation =
        Stream.concat(shared.stream(), found.stream())
            .mapToLong(all -> all.incarnation() + 1)
            .reduce(home.clock().millis(), Math::max);
    Map<String, Bytes> written =
        values.encode(
            new Change(Optional.of(validator), Optional.of(roster), chains),
            incarnation,
            Optional.empty(),
            roster.hasAllOf(validator) || sources().anyMatch(Snapshot::isCut));
    Map<String, Optional<Bytes>> expected = new LinkedHashMap<>();
    written.keySet().forEach(name -> expected.put(name, Optional.ofNullable(stored.get(name))));
    try {
      // A commit that was sent to two members may have failed on its own write.
      Map<String, Bytes> now =
          register
              .commit(values.statePrefix(), expected, written, admitFirst(Register.Admission.ANY))
              .orElse(written);
      if (!now.entrySet().containsAll(written.entrySet())) {
        throw new Busy(SignerRejections.otherSignerRuns());
      }
    } catch (Register.Unavailable away) {
      throw SharedStateStore.describe(away);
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
