package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.state.StateStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The promises of every {@link StateStore}. */
abstract class StateStoreContract {
  static final ChainId DELTA = SOURCE.id().chain(ChainKind.DELTA);

  /** A change of the validator's state that may be taken back. */
  static final PublicKey MARK = Actors.v(2);

  StateStore store;

  /** Opens the store of {@code SignerStage.FIRST}, which is empty when a test begins. */
  abstract StateStore open();

  @BeforeEach
  void openStore() {
    store = open();
  }

  @AfterEach
  void closeStore() {
    store.close();
  }

  void reopen() {
    store.close();
    store = open();
  }

  static GuardState at(ChainId chain, long height) {
    return new GuardState(
        SignRecord.initial(chain, new ValidatorId(FIRST)).covering(height), Optional.empty());
  }

  StateStore.Reads read(ChainId... chains) {
    return new StateStore.Reads(
        store.readValidator(),
        Stream.of(chains).collect(Collectors.toMap(chain -> chain, store::readChain)));
  }

  boolean commit(StateStore.Reads reads, GuardState... states) {
    return store.commit(reads, new StateStore.Writes(Optional.empty(), List.of(states)));
  }

  boolean commit(StateStore.Reads reads, boolean isMarked, GuardState... states) {
    return store.commit(
        reads,
        new StateStore.Writes(
            Optional.of(
                reads
                    .validator()
                    .edit(
                        next -> {
                          next.keys.remove(MARK);
                          if (isMarked) {
                            next.keys.add(MARK);
                          }
                        })),
            List.of(states)));
  }

  @Test
  void anEmptyStoreAllowsNoSignature() {
    assertThat(store.readValidator().suspension()).isPresent();
    assertThat(store.readChain(ALPHA)).isEmpty();
  }

  @Test
  void keepsAllValuesOfACommit() {
    var split =
        new GuardState(
            at(ALPHA, 1).record(),
            Optional.of(
                new CommitteeChange(
                    CERTIFICATE.activation(), CERTIFICATE.commit(), CERTIFICATE.stayers())));
    assertThat(commit(read(ALPHA, DELTA), true, split, at(DELTA, 2))).isTrue();
    reopen();
    assertThat(store.readValidator().keys()).contains(MARK);
    assertThat(store.readChain(ALPHA)).contains(split);
    assertThat(store.readChain(DELTA)).contains(at(DELTA, 2));
  }

  @Test
  void storesAndConfirmsNothingAfterAChainHasAppearedOrChanged() {
    for (long height = 1; height <= 2; height++) {
      StateStore.Reads stale = read(ALPHA, DELTA);
      assertThat(commit(read(ALPHA), at(ALPHA, height))).isTrue();
      assertThat(commit(stale)).isFalse();
      assertThat(commit(stale, true, at(DELTA, 9))).isFalse();
    }
    assertThat(store.readValidator().keys()).doesNotContain(MARK);
    assertThat(store.readChain(DELTA)).isEmpty();
  }

  @Test
  void comparesOnlyWhatWasReadAndOnlyItsContent() {
    commit(read(ALPHA), at(ALPHA, 1));
    StateStore.Reads early = read(ALPHA);
    commit(read(DELTA), true, at(DELTA, 1));
    assertThat(commit(early, at(ALPHA, 2))).isFalse();
    commit(read(), false);
    assertThat(commit(early, at(ALPHA, 2))).isTrue();
  }

  @Test
  void oneOfSeveralConcurrentCommitsWins() throws Exception {
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (int round = 1; round <= 10; round++) {
        StateStore.Reads reads = read(ALPHA);
        GuardState next = at(ALPHA, round);
        boolean isOfChain = round % 2 == 0;
        Callable<Boolean> attempt =
            () ->
                isOfChain
                    ? commit(reads, next)
                    : commit(reads, !reads.validator().keys().contains(MARK));
        assertThat(threads.invokeAll(Collections.nCopies(4, attempt)))
            .map(Future::resultNow)
            .containsOnlyOnce(true);
      }
    }
  }
}
