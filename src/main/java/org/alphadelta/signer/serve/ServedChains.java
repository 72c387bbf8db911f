package org.alphadelta.signer.serve;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.ChainList;
import org.alphadelta.signer.guard.ChainGuard;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.signing.SigningHistory;

/**
 * The guards of the served chains, within one transaction. Only {@link ChainAdmission} and {@link
 * HomeSigner} add any. A signer that does not know all of its signatures serves no chain.
 */
final class ServedChains {
  private final StateTransaction state;
  private final List<PublicKey> heldKeys;
  private final Map<ChainId, Committee> founders;
  private final Map<ChainId, ChainGuard> guards = new HashMap<>();
  private final Runnable onRollback;
  private final boolean trustsNode;

  /**
   * @param founders the first committees that nodes have shown to this process
   * @param onRollback runs when this transaction suspends the signer, before it is committed
   */
  ServedChains(
      StateTransaction state,
      List<PublicKey> heldKeys,
      Map<ChainId, Committee> founders,
      Runnable onRollback,
      boolean trustsNode) {
    this.trustsNode = trustsNode;
    this.state = state;
    this.heldKeys = heldKeys;
    this.founders = founders;
    this.onRollback = onRollback;
  }

  boolean isOwn(PublicKey key) {
    return heldKeys.contains(key) || state.validator().keys().contains(key);
  }

  /**
   * A signer that was restored from before a rotation does not know the new key, with which a
   * hostile node may have had a block signed under any date.
   */
  private boolean mayBeOwn(PublicKey key) {
    return !trustsNode || isOwn(key);
  }

  boolean isSigningHistoryKnown(GenesisPairId pair, List<UpgradeCertificate> verified) {
    return state.validator().knowsSignaturesOn(pair, verified, this::mayBeOwn);
  }

  /** Creates the missing states of a pair for which {@link #isSigningHistoryKnown} holds. */
  void startServing(GenesisPairId pair, List<UpgradeCertificate> verified) {
    for (ChainKind kind : ChainKind.values()) {
      ChainId chain = pair.chain(kind);
      GuardState first = readOrBegin(chain);
      state.put(state.validator().withServedIfKnown(first.record(), verified, this::mayBeOwn));
      if (list().chains().contains(chain)) {
        state.put(first);
      }
    }
  }

  /**
   * A restored node may have to pass through chains that its validator had left when it was
   * recovered.
   */
  void disableIfRecoveredLater(ChainId chain) {
    ValidatorState before = state.validator();
    if (before.history().wasRecoveredOnLaterChain(chain) && !before.history().hasStarted(chain)) {
      GuardState found = readOrBegin(chain);
      SigningHistory.raiseWatermark(found.record(), Position.SIGNING_DISABLED)
          .ifPresent(record -> state.put(new GuardState(record, found.lastChange())));
      state.edit(
          next -> {
            next.history = next.history.withStarted(chain);
            next.chains.add(chain);
          });
    }
  }

  private GuardState readOrBegin(ChainId chain) {
    ValidatorState now = state.validator();
    return state
        .chain(chain)
        .orElseGet(
            () ->
                new GuardState(
                    SigningHistory.initialRecord(chain, now.validator(), now.stopped()),
                    Optional.empty()));
  }

  Optional<ChainGuard> findGuard(ChainId chain) {
    return state.validator().serves(chain)
        ? state.chain(chain).map(found -> guards.computeIfAbsent(chain, any -> createGuard(found)))
        : Optional.empty();
  }

  private ChainGuard createGuard(GuardState found) {
    var keys =
        new ChainGuard.Keys(
            this::isOwn, key -> hasKeyLeftLaterCommittee(found.chain(), key), founders);
    return trustsNode
        ? ChainGuard.forOwnNode(found, this::put, keys, this::suspendAllSigning)
        : new ChainGuard(found, this::put, keys, Ed25519.verifier(), this::suspendAllSigning);
  }

  private void put(GuardState next) {
    Optional<Long> mark = next.record().lastHeight();
    if (!state.chain(next.chain()).orElseThrow().record().lastHeight().equals(mark)) {
      state.afterCommit(
          () ->
              LogCode.SIGNER_MARKED.log(
                  "this validator has left {} in an upgrade, and signs nothing there above height {}",
                  next.chain(),
                  mark.orElseThrow()));
    }
    state.put(next);
  }

  /** The committee of old chains keeps a key for ever. */
  private boolean hasKeyLeftLaterCommittee(ChainId chain, PublicKey key) {
    return list().chains().stream()
        .filter(one -> one.isLaterThan(chain))
        .flatMap(later -> findGuard(later).stream())
        .anyMatch(guard -> guard.hasKeyLeft(key));
  }

  /** One chain's proof counts for all, because their states and the approvals share a store. */
  private void suspendAllSigning(Rejection proof) {
    state.put(state.validator().suspendedAsOld(proof));
    state.afterCommit(() -> LogCode.SIGNER_SUSPENDED.log("{}", proof.message()));
    onRollback.run();
  }

  /** Returns why the signer needs a recovery, if it does. */
  Optional<Rejection> suspension() {
    return state.validator().suspension();
  }

  /** Returns the refusal for a chain that has no {@link #findGuard}. */
  Rejection whyNotServed(ChainId chain) {
    return suspension()
        .orElseGet(
            () ->
                state.validator().history().wasRecoveredOnLaterChain(chain)
                    ? SignerRejections.chainSuperseded(chain)
                    : SignerRejections.noState(chain));
  }

  ChainList list() {
    return state.validator().served();
  }
}
