package org.alphadelta.signer.store;

import com.google.common.collect.Streams;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.ValidatorState;

/**
 * The authentic part of what one read has found.
 *
 * @param stored all that was found, by name
 * @param chains those of the same incarnation as the validator's value, as is the roster
 */
record Snapshot(
    Map<String, Bytes> stored,
    Value<ValidatorState> validator,
    Optional<Value<Roster>> storedRoster,
    Map<ChainId, Value<GuardState>> chains) {
  /**
   * An authentic value.
   *
   * @param stored the head and the parts that are not empty, by name
   */
  record Value<T>(String name, SharedValues.Counted head, Map<String, Bytes> stored, T state) {
    Bytes storedHead() {
      return Objects.requireNonNull(stored.get(name));
    }

    private boolean continues(Value<?> earlier) {
      return name.equals(earlier.name)
          && head.incarnation() == earlier.head.incarnation()
          && (head.counter() > earlier.head.counter() || head.equals(earlier.head));
    }
  }

  Roster roster() {
    return storedRoster.map(Value::state).orElse(Roster.EMPTY);
  }

  /** Returns whether values are cut into parts, so that release 0.5.0 can no longer sign. */
  boolean isCut() {
    return !validator.head().parts().isEmpty();
  }

  /** Signers of release 0.5.0 list themselves, so the list counts only once they are gone. */
  boolean lists(SharedName signer) {
    return (!isCut() || validator.state().lists(signer.name()))
        && roster().find(signer.name()).stream().allMatch(signer::equals);
  }

  boolean hasLaterRosterThan(Snapshot other) {
    return incarnation() == other.incarnation()
        ? rosterCounter() > other.rosterCounter()
        : incarnation() > other.incarnation();
  }

  private long rosterCounter() {
    return storedRoster.map(value -> value.head().counter()).orElse(0L);
  }

  boolean isComplete() {
    return chains.keySet().containsAll(validator.state().chains());
  }

  long incarnation() {
    return validator.head().incarnation();
  }

  Stream<Value<?>> values() {
    return Streams.concat(Stream.of(validator), storedRoster.stream(), chains.values().stream());
  }

  /** Returns whether this state is the floor, or can have followed from it by writes. */
  boolean continues(Snapshot floor) {
    return floor.values().allMatch(own -> values().anyMatch(one -> one.continues(own)));
  }

  /**
   * Returns whether this is a later incarnation that has kept the floor's final decisions. It may
   * have begun at a signer that was down when they were made, and no block would tell it of them.
   */
  boolean succeeds(Snapshot floor) {
    return incarnation() > floor.incarnation() && keepsFinalDecisionsOf(floor);
  }

  boolean keepsFinalDecisionsOf(Snapshot floor) {
    ValidatorState now = validator.state();
    ValidatorState before = floor.validator.state();
    return (now.stopped() || !before.stopped())
        && now.attestations().containsAll(before.attestations())
        && before.signed().stream()
            .filter(Permission::isAnyYes)
            .allMatch(yes -> now.signed().stream().anyMatch(one -> one.id().equals(yes.id())));
  }

  /** Gives a draft all that {@link #succeeds} demands, and this state's keys and chains. */
  void addFinalDecisionsTo(ValidatorState.Draft next) {
    ValidatorState state = validator.state();
    next.stopped |= state.stopped();
    next.attestations.addAll(state.attestations());
    state.signed().stream()
        .filter(Permission::isAnyYes)
        .forEach(yes -> next.signed.putIfAbsent(yes.id(), yes));
    next.keys.addAll(state.keys());
    state.chains().stream().filter(chains::containsKey).forEach(next.chains::add);
  }

  /** Returns whether each chain has kept the floor's last signature and last signable height. */
  boolean coversSignaturesOf(Snapshot floor) {
    return floor.chains.values().stream().map(Value::state).allMatch(this::covers);
  }

  private boolean covers(GuardState own) {
    SignRecord now =
        chain(own.chain())
            .map(GuardState::record)
            .orElseGet(() -> SignRecord.initial(own.chain(), own.record().validator()));
    SignRecord merged = own.mergedWith(new GuardState(now, Optional.empty())).record();
    return merged.lastHeight().equals(now.lastHeight())
        && (own.record().last().isEmpty() || merged.watermark().equals(now.watermark()));
  }

  Optional<GuardState> chain(ChainId chain) {
    return Optional.ofNullable(chains.get(chain)).map(Value::state);
  }
}
