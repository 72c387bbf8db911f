package org.alphadelta.signer.serve;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.ChainList;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.FollowedCommittee;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * The guards of the chains that have a signing state. Only {@link ChainAdmission} adds any. A
 * signer that does not know all of its signatures serves no chain. Thread-safe.
 */
public final class ServedChains implements AutoCloseable {
  private final SignerHome home;
  private final NetworkId network;
  private final SigningOrigin origin;
  private final Predicate<PublicKey> isOwn;
  private final Map<ChainId, ChainGuard> guards = new ConcurrentHashMap<>();

  /** Recovery needs the directory's lock, so nothing clears this. */
  private volatile Optional<Rejection> suspension;

  /** Opens every signing state. The caller must hold the directory's lock. */
  ServedChains(SignerHome home, Predicate<PublicKey> isOwn) throws IOException {
    this.home = home;
    this.network = home.readSettings().network();
    this.origin = home.signingHistoryCompleteMarker();
    this.isOwn = isOwn;
    this.suspension =
        origin.knowsAllSignatures()
            ? Optional.empty()
            : Optional.of(SignerRejections.notRecovered());
    for (ChainId chain : home.readChains().chains()) {
      openGuardIfAllowed(chain, List.of());
    }
  }

  /**
   * Fails with exit code 10 if the validator may have signed on these chains, and the signer does
   * not know how far.
   */
  public static void requireSigningHistoryKnown(
      SignerHome home, GenesisPairId pair, List<UpgradeCertificate> verified) {
    if (!isSigningHistoryKnown(home.signingHistoryCompleteMarker(), pair, verified)) {
      throw OperatorError.safetyStop(SignerRejections.mayHaveSigned(pair).message());
    }
  }

  private static boolean isSigningHistoryKnown(
      SigningOrigin origin, GenesisPairId pair, List<UpgradeCertificate> verified) {
    return origin.knowsAllSignatures() && origin.canSignOn(pair, verified);
  }

  boolean isSigningHistoryKnown(GenesisPairId pair, List<UpgradeCertificate> verified) {
    return isSigningHistoryKnown(origin, pair, verified);
  }

  /**
   * Stores the verified certificate of chains with signing disabled, which no node may run yet, so
   * that a recovery knows them.
   */
  void storeCertificateForRecovery(UpgradeCertificate certificate) {
    new CertificateStore(home.disk(), home.layout()).save(certificate);
  }

  /**
   * Creates the missing signing states of a pair for which {@link #isSigningHistoryKnown} holds.
   */
  void startServing(GenesisPairId pair, List<UpgradeCertificate> verified) throws IOException {
    for (ChainKind kind : ChainKind.values()) {
      openGuardIfAllowed(pair.chain(kind), verified);
    }
  }

  /**
   * A state's file is named by the genesis hash alone, so no two chains may claim the same hash.
   */
  private synchronized void openGuardIfAllowed(ChainId chain, List<UpgradeCertificate> verified)
      throws IOException {
    boolean isOpen =
        guards.keySet().stream().map(ChainId::genesis).anyMatch(chain.genesis()::equals);
    if (!isOpen
        && origin.knowsAllSignatures()
        && origin.tryInitializeState(chain, () -> verified)) {
      FileSignState state =
          new FileSignState(home.disk(), home.layout(), chain, origin.validator());
      FollowedCommittee followed = new FollowedCommittee(home.disk(), home.layout(), chain);
      guards.put(
          chain,
          new ChainGuard(
              state,
              followed,
              new ChainGuard.Keys(isOwn, key -> hasKeyLeftLaterCommittee(chain, key)),
              Ed25519.verifier(),
              this::suspendAllSigning));
    }
  }

  /**
   * The committee of old chains keeps a key for ever. Guards lock only later ones, so this cannot
   * deadlock.
   */
  private boolean hasKeyLeftLaterCommittee(ChainId chain, PublicKey key) {
    return guards.entrySet().stream()
        .anyMatch(one -> one.getKey().isLaterThan(chain) && one.getValue().hasKeyLeft(key));
  }

  /** One chain's proof counts for all, because their states and the approvals share a disk. */
  private synchronized void suspendAllSigning(Rejection proof) {
    suspension = Optional.of(proof);
    origin.markSuspended();
    LogCode.SIGNER_SUSPENDED.log("{}", proof.message());
  }

  /** Returns why the signer needs a recovery, if it does. */
  Optional<Rejection> suspension() {
    return suspension;
  }

  /** Returns the refusal for a chain that has no {@link #findGuard}. */
  Rejection whyNotServed(ChainId chain) {
    return suspension.orElseGet(
        () ->
            origin.wasRecoveredOnLaterChain(chain)
                ? SignerRejections.chainSuperseded(chain)
                : SignerRejections.noState(chain));
  }

  Optional<ChainGuard> findGuard(ChainId chain) {
    return Optional.ofNullable(guards.get(chain)).filter(guard -> suspension.isEmpty());
  }

  ChainList list() {
    return new ChainList(suspension.isEmpty() ? List.copyOf(guards.keySet()) : List.of());
  }

  /** Returns the network for which the signer was created. */
  NetworkId network() {
    return network;
  }

  @Override
  public void close() {
    guards.values().forEach(ChainGuard::close);
  }
}
