package org.alphadelta.signer.store;

import com.google.common.collect.Maps;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.MacKey;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.Snapshot.Value;

/**
 * The names and the encoding of a validator's values in etcd. A stored value is an HMAC-SHA-256
 * followed by its content. The MAC also covers the value's name. Its key derives from the link key,
 * which only the validator's signers have, so nobody else can invent or move a value.
 */
final class SharedValues {
  private static final int MAC_BYTES = 32;

  /** Names a part that is not stored. */
  private static final Hash EMPTY = Sha256.plain(Bytes.EMPTY);

  /**
   * The content of a value of the signing state.
   *
   * @param incarnation rises whenever an operator replaces the whole state, as a recovery does
   * @param counter rises with each write within an incarnation, so no content ever returns
   * @param state the whole state, or its first piece ({@link ValueParts})
   * @param parts the hashes of the other pieces, which are stored under the value's name and their
   *     number, without a MAC
   */
  @Encoded(name = "signer shared value", maxBytes = ValidatorState.MAX_BYTES)
  record Counted(
      @Field(1) long incarnation,
      @Field(2) long counter,
      @Field(3) Bytes state,
      @Field(value = 4, max = ValueParts.MAX_PARTS) List<Hash> parts)
      implements Canonical {
    static final Codec<Counted> CODEC = Codec.of(Counted.class);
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

  String rosterName() {
    return statePrefix() + "roster";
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

  /** The values that one transaction stores. */
  record Change(
      Optional<ValidatorState> validator, Optional<Roster> roster, List<GuardState> chains) {}

  /**
   * Returns the stored form of a change, by name. It leaves out the parts that stay as they are.
   *
   * @param before empty at the start of an incarnation
   * @param isCut false while a signer of release 0.5.0 may read the values
   */
  Map<String, Bytes> encode(
      Change change, long incarnation, Optional<Snapshot> before, boolean isCut) {
    Map<String, Bytes> encoded = new LinkedHashMap<>();
    change
        .validator()
        .map(next -> isCut ? ValueParts.VALIDATOR.cut().apply(next) : List.of(next.canonical()))
        .ifPresent(
            pieces ->
                put(
                    encoded,
                    validatorName(),
                    incarnation,
                    before.map(Snapshot::validator),
                    pieces));
    change
        .roster()
        .map(ValueParts.ROSTER.cut())
        .ifPresent(
            pieces ->
                put(
                    encoded,
                    rosterName(),
                    incarnation,
                    before.flatMap(Snapshot::storedRoster),
                    pieces));
    // Only a vote is frequent, and etcd allows a transaction no more than 128 writes.
    boolean cutsChain = isCut && change.chains().size() == 1;
    for (GuardState next : change.chains()) {
      put(
          encoded,
          chainName(next.chain()),
          incarnation,
          before.map(all -> all.chains().get(next.chain())),
          cutsChain ? ValueParts.CHAIN.cut().apply(next) : List.of(next.canonical()));
    }
    return encoded;
  }

  private <T> void put(
      Map<String, Bytes> encoded,
      String name,
      long incarnation,
      Optional<Value<T>> last,
      List<Bytes> pieces) {
    List<Hash> before = last.map(value -> value.head().parts()).orElse(List.of());
    List<Hash> parts = pieces.stream().skip(1).map(Sha256::plain).toList();
    long counter = last.map(value -> value.head().counter()).orElse(0L) + 1;
    encoded.put(
        name, seal(name, new Counted(incarnation, counter, pieces.getFirst(), parts).canonical()));
    for (int i = 0; i < parts.size(); i++) {
      if (!parts.get(i).equals(EMPTY)
          && (i >= before.size() || !parts.get(i).equals(before.get(i)))) {
        encoded.put(partName(name, i), pieces.get(i + 1));
      }
    }
  }

  private static String partName(String name, int index) {
    return name + "/" + index;
  }

  /**
   * Returns which etcd may answer: the one in the newest authentic roster. That is the floor's,
   * unless the answer has a later one, as for a signer that was down while members were replaced.
   */
  Register.Admission admissionBy(Optional<Snapshot> floor) {
    return (list, found) -> {
      Optional<Snapshot> newest = floor;
      Bytes roster = found.get(rosterName());
      if (!admits(floor, list)
          || (roster != null
              && !floor
                  .flatMap(Snapshot::storedRoster)
                  .map(Value::storedHead)
                  .equals(Optional.of(roster)))) {
        newest =
            decode(found, floor)
                .filter(all -> floor.stream().allMatch(all::hasLaterRosterThan))
                .or(() -> floor);
      }
      return admits(newest, list);
    };
  }

  private static boolean admits(Optional<Snapshot> state, MemberList list) {
    return state.stream().allMatch(all -> all.roster().admits(list));
  }

  /**
   * Returns empty unless the validator's value is there and authentic.
   *
   * @param known saves decoding the values that have not changed
   */
  Optional<Snapshot> decode(Map<String, Bytes> stored, Optional<Snapshot> known) {
    return decode(stored, validatorName(), ValueParts.VALIDATOR, known.map(Snapshot::validator))
        .map(
            first -> {
              long incarnation = first.head().incarnation();
              return new Snapshot(
                  stored,
                  first,
                  decode(
                          stored,
                          rosterName(),
                          ValueParts.ROSTER,
                          known.flatMap(Snapshot::storedRoster))
                      .filter(roster -> roster.head().incarnation() == incarnation),
                  decodeChains(stored, incarnation, known));
            });
  }

  private Map<ChainId, Value<GuardState>> decodeChains(
      Map<String, Bytes> stored, long incarnation, Optional<Snapshot> known) {
    Map<String, Value<GuardState>> knownByName =
        Maps.uniqueIndex(known.map(all -> all.chains().values()).orElse(List.of()), Value::name);
    int prefixLength = statePrefix().length();
    List<String> others = List.of(validatorName(), rosterName());
    return stored.keySet().stream()
        .filter(name -> !others.contains(name) && name.indexOf('/', prefixLength) < 0)
        .flatMap(
            name ->
                decode(stored, name, ValueParts.CHAIN, Optional.ofNullable(knownByName.get(name)))
                    .stream())
        .filter(value -> value.head().incarnation() == incarnation)
        .collect(Collectors.toMap(value -> value.state().chain(), value -> value));
  }

  private <T extends Canonical> Optional<Value<T>> decode(
      Map<String, Bytes> all, String name, ValueParts<T> parts, Optional<Value<T>> known) {
    if (known.filter(value -> all.entrySet().containsAll(value.stored().entrySet())).isPresent()) {
      return known;
    }
    Bytes sealed = all.getOrDefault(name, Bytes.EMPTY);
    Optional<Counted> head =
        unseal(name, sealed).flatMap(content -> Counted.CODEC.decode(content).toOptional());
    if (head.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Bytes> stored = new HashMap<>(Map.of(name, sealed));
    List<Bytes> pieces = new ArrayList<>(List.of(head.get().state()));
    for (Hash hash : head.get().parts()) {
      String partName = partName(name, pieces.size() - 1);
      Bytes part = hash.equals(EMPTY) ? Bytes.EMPTY : all.getOrDefault(partName, Bytes.EMPTY);
      if (!Sha256.plain(part).equals(hash)) {
        return Optional.empty();
      }
      pieces.add(part);
      if (part.length() > 0) {
        stored.put(partName, part);
      }
    }
    return parts.decode(pieces).map(state -> new Value<>(name, head.get(), stored, state));
  }
}
