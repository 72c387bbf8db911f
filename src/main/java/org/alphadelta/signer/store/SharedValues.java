package org.alphadelta.signer.store;

import com.google.common.collect.Maps;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.MacKey;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;

/**
 * The names and the encoding of a validator's values in etcd. A stored value is an HMAC-SHA-256
 * followed by its content. The MAC also covers the value's name. Its key derives from the link key,
 * which only the validator's signers have, so nobody else can invent or move a value.
 */
final class SharedValues {
  private static final int MAC_BYTES = 32;
  private static final Codec<ValidatorState> VALIDATOR = Codec.of(ValidatorState.class);
  private static final Codec<GuardState> CHAIN = Codec.of(GuardState.class);

  /**
   * The content of a value of the signing state.
   *
   * @param incarnation rises whenever an operator replaces the whole state, as a recovery does
   * @param counter rises with each write within an incarnation, so no content ever returns
   */
  @Encoded(name = "signer shared value", maxBytes = ValidatorState.MAX_BYTES)
  record Counted(@Field(1) long incarnation, @Field(2) long counter, @Field(3) Bytes state)
      implements Canonical {
    static final Codec<Counted> CODEC = Codec.of(Counted.class);
  }

  /** An authentic value. {@code stored} is what etcd holds under its name. */
  record Value<T>(String name, Bytes stored, long incarnation, long counter, T state) {
    private boolean continues(Value<?> earlier) {
      return name.equals(earlier.name)
          && incarnation == earlier.incarnation
          && (counter > earlier.counter || stored.equals(earlier.stored));
    }
  }

  /**
   * The authentic part of what one read has found.
   *
   * @param stored all that was found, by name
   * @param chains those of the same incarnation as the validator's value
   */
  record Snapshot(
      Map<String, Bytes> stored,
      Value<ValidatorState> validator,
      Map<ChainId, Value<GuardState>> chains) {
    boolean isComplete() {
      return chains.keySet().containsAll(validator.state().chains());
    }

    long incarnation() {
      return validator.incarnation();
    }

    Stream<Value<?>> values() {
      return Stream.concat(Stream.of(validator), chains.values().stream());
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
      ValidatorState now = validator.state();
      ValidatorState before = floor.validator.state();
      return incarnation() > floor.incarnation()
          && (now.stopped() || !before.stopped())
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

  private final ValidatorId validator;
  private final MacKey key;

  SharedValues(ValidatorId validator, KeyPair linkKey) {
    this.validator = validator;
    this.key = MacKey.derive(linkKey, "adn/signer-state");
  }

  /** Returns the prefix of the values of the signing state. */
  String statePrefix() {
    return statePrefix(validator);
  }

  static String statePrefix(ValidatorId validator) {
    return "adn/" + validator.hex() + "/state/";
  }

  String validatorName() {
    return statePrefix() + "validator";
  }

  String chainName(ChainId chain) {
    return statePrefix() + chain.canonical().hex();
  }

  /** Returns the prefix of the pieces of a file. */
  String filePrefix(String folder, Hash id) {
    return "adn/" + validator.hex() + "/files/" + folder + "/" + id.hex() + "/";
  }

  Bytes seal(String name, Bytes content) {
    return Bytes.join(List.of(computeMac(name, content), content));
  }

  /** Returns the content of a stored value, or empty if no signer has stored it under this name. */
  Optional<Bytes> unseal(String name, Bytes stored) {
    if (stored.length() < MAC_BYTES) {
      return Optional.empty();
    }
    Bytes content = stored.slice(MAC_BYTES, stored.length());
    return MessageDigest.isEqual(
            computeMac(name, content).toArray(), stored.slice(0, MAC_BYTES).toArray())
        ? Optional.of(content)
        : Optional.empty();
  }

  private Bytes computeMac(String name, Bytes content) {
    return key.computeMac(List.of(Bytes.utf8(name), content));
  }

  /** Returns the stored form of the states that a commit writes, by name. */
  Map<String, Bytes> encode(StateStore.Writes writes, long incarnation, Optional<Snapshot> before) {
    Map<String, Bytes> encoded = new LinkedHashMap<>();
    writes
        .validator()
        .ifPresent(
            next ->
                put(encoded, validatorName(), incarnation, before.map(Snapshot::validator), next));
    for (GuardState next : writes.chains()) {
      Optional<Value<GuardState>> last = before.map(all -> all.chains().get(next.chain()));
      put(encoded, chainName(next.chain()), incarnation, last, next);
    }
    return encoded;
  }

  private <T extends Canonical> void put(
      Map<String, Bytes> encoded, String name, long incarnation, Optional<Value<T>> last, T next) {
    long counter = last.map(Value::counter).orElse(0L) + 1;
    encoded.put(name, seal(name, new Counted(incarnation, counter, next.canonical()).canonical()));
  }

  /**
   * Returns empty unless the validator's value is there and authentic.
   *
   * @param known saves decoding the values that have not changed
   */
  Optional<Snapshot> decode(Map<String, Bytes> stored, Optional<Snapshot> known) {
    return decode(stored, validatorName(), VALIDATOR, known.map(Snapshot::validator))
        .map(
            first -> new Snapshot(stored, first, decodeChains(stored, first.incarnation(), known)));
  }

  private Map<ChainId, Value<GuardState>> decodeChains(
      Map<String, Bytes> stored, long incarnation, Optional<Snapshot> known) {
    Map<String, Value<GuardState>> knownByName =
        Maps.uniqueIndex(known.map(all -> all.chains().values()).orElse(List.of()), Value::name);
    return stored.keySet().stream()
        .filter(name -> !name.equals(validatorName()))
        .flatMap(
            name ->
                decode(stored, name, CHAIN, Optional.ofNullable(knownByName.get(name))).stream())
        .filter(value -> value.incarnation() == incarnation)
        .collect(Collectors.toMap(value -> value.state().chain(), value -> value));
  }

  private <T> Optional<Value<T>> decode(
      Map<String, Bytes> all, String name, Codec<T> codec, Optional<Value<T>> known) {
    Bytes stored = all.getOrDefault(name, Bytes.EMPTY);
    if (known.filter(value -> value.stored().equals(stored)).isPresent()) {
      return known;
    }
    return unseal(name, stored)
        .flatMap(content -> Counted.CODEC.decode(content).toOptional())
        .flatMap(
            counted ->
                codec
                    .decode(counted.state())
                    .toOptional()
                    .map(
                        state ->
                            new Value<>(
                                name, stored, counted.incarnation(), counted.counter(), state)));
  }
}
