package org.alphadelta.signer.serve;

import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;

/** A register that several signers share. A test can act between a decision and its commit. */
public final class MemoryStateStore implements StateStore {
  private final Map<ChainId, GuardState> chains = new HashMap<>();
  private ValidatorState validator = ValidatorState.unknown(new ValidatorId(FIRST));
  private Optional<Callable<?>> rival = Optional.empty();
  public boolean refusesValidatorWrites;
  public boolean losesAnswers;

  synchronized void beforeNextCommit(Callable<?> action) {
    rival = Optional.of(action);
  }

  @Override
  public synchronized ValidatorState readValidator() {
    return validator;
  }

  @Override
  public synchronized Optional<GuardState> readChain(ChainId chain) {
    return Optional.ofNullable(chains.get(chain));
  }

  @Override
  public synchronized boolean commit(Reads reads, Writes writes) {
    Optional<Callable<?>> first = rival;
    rival = Optional.empty();
    first.ifPresent(action -> assertThatCode(action::call).doesNotThrowAnyException());
    if (refusesValidatorWrites && writes.validator().isPresent()) {
      throw new Busy("Locked.");
    }
    if (!validator.equals(reads.validator())
        || !reads.chains().entrySet().stream()
            .allMatch(read -> readChain(read.getKey()).equals(read.getValue()))) {
      return false;
    }
    validator = writes.validator().orElse(validator);
    writes.chains().forEach(next -> chains.put(next.chain(), next));
    if (losesAnswers) {
      throw new Busy("No answer.");
    }
    return true;
  }

  @Override
  public void close() {}
}
