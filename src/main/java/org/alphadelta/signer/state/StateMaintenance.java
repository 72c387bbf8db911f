package org.alphadelta.signer.state;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningHistory;

/** The operator's changes that concern all of a signer's chains. Each is one transaction. */
public final class StateMaintenance {
  private StateMaintenance() {}

  /** The whole state, as a change has left it. */
  public record Result(SigningHistory history, List<SignRecord> records) {}

  /**
   * Forbids every further vote and block proposal, for all nodes and also on the chains of a late
   * upgrade. The returned records therefore hold the validator's last signatures.
   */
  public static Result stopForGood(StateStore store) {
    return change(
        store,
        state -> {
          if (state.validator().hasMovedAway()) {
            throw OperatorError.no(state.validator().suspension().orElseThrow().message());
          }
          state.edit(next -> next.stopped = true);
          readRecords(state).forEach(record -> putRecord(state, record.withLastSignableHeight(0)));
        });
  }

  public static void forbidSigningAbove(StateStore store, ChainId chain, long height) {
    change(
        store,
        state ->
            putRecord(
                state, state.chain(chain).orElseThrow().record().withLastSignableHeight(height)));
  }

  /** Records that the validator has never signed anything, anywhere. */
  public static void declareNeverSigned(StateStore store) {
    change(
        store,
        state ->
            state.edit(
                next -> next.history = SigningHistory.neverSigned(next.history.validator())));
  }

  /** Ends the suspension of a state that has been moved. That of an old state stays. */
  public static void resume(StateStore store) {
    change(
        store,
        state -> {
          if (state.validator().rollback().isEmpty()) {
            state.edit(next -> next.history = next.history.withoutSuspension());
          }
        });
  }

  /**
   * Raises the watermarks as {@link SigningHistory#recover} says, and ends a suspension.
   *
   * @param committees the changes to follow from now on, of chains that the recovery covers
   */
  public static void recover(
      StateStore store, Recovery recovery, List<CommitteeChange> committees) {
    change(
        store,
        state -> {
          ValidatorState before = state.validator();
          SigningHistory history =
              SigningHistory.recover(
                  before.validator(),
                  recovery,
                  readRecords(state),
                  before.stopped(),
                  record -> putRecord(state, record));
          state.edit(
              next -> {
                next.history = history;
                next.rollback = Optional.empty();
                next.forgetRevocableVotes();
              });
          for (CommitteeChange last : committees) {
            state
                .chain(last.header().chain())
                .ifPresent(chain -> state.put(new GuardState(chain.record(), Optional.of(last))));
          }
          readRecords(state)
              .forEach(record -> state.put(state.validator().withServedIfKnown(record)));
        });
  }

  private static Result change(StateStore store, Consumer<StateTransaction> change) {
    return StateTransaction.runCommand(
        store,
        state -> {
          change.accept(state);
          return new Result(state.validator().history(), readRecords(state));
        });
  }

  private static List<SignRecord> readRecords(StateTransaction state) {
    return state.chains().stream().map(GuardState::record).toList();
  }

  private static void putRecord(StateTransaction state, SignRecord record) {
    state.edit(next -> next.chains.add(record.chain()));
    state.put(new GuardState(record, state.chain(record.chain()).flatMap(GuardState::lastChange)));
  }
}
