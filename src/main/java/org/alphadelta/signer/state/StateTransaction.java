package org.alphadelta.signer.state;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.signer.guard.GuardState;

/**
 * One attempt at a decision. This class holds the signer's one rule: <b>an answer is given only
 * after the store has confirmed all that was read for it, and has stored all that it changed.</b>
 *
 * <p>If a value has changed meanwhile, the answer is discarded with any signature in it, and the
 * decision runs again. So a decision leaves its side effects to {@link #afterCommit}. Not
 * thread-safe.
 */
public final class StateTransaction {
  /** Each lost attempt means that another decision has made progress. */
  public static final int MAX_ATTEMPTS = 32;

  private final StateStore store;
  private final Map<ChainId, Optional<GuardState>> readChains = new LinkedHashMap<>();
  private final Map<ChainId, GuardState> nextChains = new LinkedHashMap<>();
  private final List<Runnable> effects = new ArrayList<>();
  private Optional<ValidatorState> readValidator = Optional.empty();
  private Optional<ValidatorState> nextValidator = Optional.empty();

  private boolean cancelsLateWrites;

  private StateTransaction(StateStore store) {
    this.store = store;
  }

  /**
   * Returns the confirmed result of a decision. A decision that throws stores nothing, and one that
   * reads nothing does not need the store.
   *
   * @throws StateStore.Busy if there is no confirmed result
   */
  public static <T> T run(StateStore store, Function<StateTransaction, T> decision) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      StateTransaction transaction = new StateTransaction(store);
      T result = decision.apply(transaction);
      if (transaction.commit()) {
        transaction.effects.forEach(Runnable::run);
        return result;
      }
    }
    throw new StateStore.Busy("The signer's state keeps changing.");
  }

  /** Like {@link #run}, for an operator's command. Fails with exit code 13 if the store is busy. */
  public static <T> T runCommand(StateStore store, Function<StateTransaction, T> decision) {
    try {
      return run(
          store,
          state -> {
            state.cancelLateWrites();
            return decision.apply(state);
          });
    } catch (StateStore.Busy busy) {
      throw busy.toOperatorError();
    }
  }

  /** Returns the validator's state, with the changes of this attempt. */
  public ValidatorState validator() {
    return nextValidator.orElseGet(this::validatorAsRead);
  }

  /** Returns a chain's state, with the changes of this attempt. */
  public Optional<GuardState> chain(ChainId chain) {
    return Optional.ofNullable(nextChains.get(chain)).or(() -> chainAsRead(chain));
  }

  /** Returns the states of all chains that the validator's state lists. */
  public List<GuardState> chains() {
    return validator().chains().stream().flatMap(chain -> chain(chain).stream()).toList();
  }

  public void edit(Consumer<ValidatorState.Draft> change) {
    put(validator().edit(change));
  }

  public void put(ValidatorState next) {
    nextValidator = next.equals(validatorAsRead()) ? Optional.empty() : Optional.of(next);
  }

  public void put(GuardState next) {
    if (chainAsRead(next.chain()).equals(Optional.of(next))) {
      nextChains.remove(next.chain());
    } else {
      nextChains.put(next.chain(), next);
    }
  }

  /**
   * Stores the validator's state even if it has not changed. An operator's decision must do so, or
   * else the write of an earlier one, whose outcome is unknown, could still override it.
   */
  public void cancelLateWrites() {
    cancelsLateWrites = store.mayWriteLate();
  }

  /** Runs a side effect, such as a log line, only if this attempt is committed. */
  public void afterCommit(Runnable effect) {
    effects.add(effect);
  }

  private ValidatorState validatorAsRead() {
    readValidator = Optional.of(readValidator.orElseGet(store::readValidator));
    return readValidator.get();
  }

  private Optional<GuardState> chainAsRead(ChainId chain) {
    return readChains.computeIfAbsent(chain, store::readChain);
  }

  private boolean commit() {
    if (cancelsLateWrites) {
      nextValidator = Optional.of(validator());
    }
    return (readValidator.isEmpty() && readChains.isEmpty())
        || store.commit(
            new StateStore.Reads(validatorAsRead(), readChains),
            new StateStore.Writes(nextValidator, List.copyOf(nextChains.values())));
  }
}
