package org.alphadelta.signer.store;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.state.ValidatorState;

/**
 * Cuts a state into a small first piece and the parts that change less often, so that a vote sends
 * little to etcd, which keeps thousands of requests in memory. A state that is not cut has one
 * piece.
 */
record ValueParts<T extends Canonical>(
    Codec<T> codec, Function<T, List<Bytes>> cut, Function<List<Bytes>, Optional<T>> glue) {
  /** The most parts of one state, without the first piece. */
  static final int MAX_PARTS = 3;

  private static final Codec<GuardState> GUARD = Codec.of(GuardState.class);
  private static final Codec<CommitteeChange> CHANGE = Codec.of(CommitteeChange.class);
  private static final Codec<HeightMemory> MEMORY = Codec.of(HeightMemory.class);

  static final ValueParts<ValidatorState> VALIDATOR = inOnePart(Codec.of(ValidatorState.class));
  static final ValueParts<Roster> ROSTER = inOnePart(Roster.CODEC);
  static final ValueParts<GuardState> CHAIN =
      new ValueParts<>(GUARD, ValueParts::cutChain, ValueParts::glueChain);

  Optional<T> decode(List<Bytes> pieces) {
    return pieces.size() == 1 ? codec.decode(pieces.getFirst()).toOptional() : glue.apply(pieces);
  }

  private static <T extends Canonical> ValueParts<T> inOnePart(Codec<T> codec) {
    return new ValueParts<>(
        codec,
        state -> List.of(Bytes.EMPTY, state.canonical()),
        pieces -> codec.decode(pieces.getLast()).toOptional());
  }

  /**
   * The messages change with each vote, the two certificates once a height, and the rest seldom.
   */
  private static List<Bytes> cutChain(GuardState state) {
    HeightMemory all = state.record().memory();
    var messages = new HeightMemory(all.messages(), Optional.empty(), List.of(), Optional.empty());
    return List.of(
        new GuardState(state.record().with(messages), Optional.empty()).canonical(),
        state.lastChange().map(Canonical::canonical).orElse(Bytes.EMPTY),
        new HeightMemory(List.of(), Optional.empty(), List.of(), all.commit()).canonical(),
        new HeightMemory(List.of(), all.lock(), all.roundVotes(), Optional.empty()).canonical());
  }

  private static Optional<GuardState> glueChain(List<Bytes> pieces) {
    if (pieces.size() != MAX_PARTS + 1) {
      return Optional.empty();
    }
    Optional<GuardState> first = GUARD.decode(pieces.get(0)).toOptional();
    boolean hasChange = pieces.get(1).length() > 0;
    Optional<CommitteeChange> change =
        hasChange ? CHANGE.decode(pieces.get(1)).toOptional() : Optional.empty();
    Optional<HeightMemory> commit = MEMORY.decode(pieces.get(2)).toOptional();
    Optional<HeightMemory> round = MEMORY.decode(pieces.get(3)).toOptional();
    if (first.isEmpty() || hasChange != change.isPresent() || commit.isEmpty() || round.isEmpty()) {
      return Optional.empty();
    }
    var memory =
        new HeightMemory(
            first.get().record().memory().messages(),
            round.get().lock(),
            round.get().roundVotes(),
            commit.get().commit());
    return Optional.of(new GuardState(first.get().record().with(memory), change));
  }
}
