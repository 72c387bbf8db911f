package org.alphadelta.operator.recovery;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningHistory;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.StateClaim;

/**
 * The owner of a validator's signing state during a recovery. It signs nothing until it is closed.
 *
 * @param keys oldest first
 * @param nodeLock present if the state is in a node's home
 */
record StateOwner(
    HomeLayout home, List<PublicKey> keys, StateStore store, Optional<HomeLock> nodeLock)
    implements Closeable {
  /** The watermark that forbids no signature. */
  private static final Position CHAIN_START = new Position(1, 0, SigningStep.NONE);

  ValidatorId validator() {
    return store.readValidator().validator();
  }

  SigningHistory readHistory() {
    return store.readValidator().history();
  }

  List<SignRecord> readSignStates() {
    return store.readChains().stream().map(GuardState::record).toList();
  }

  void declareNeverSigned() {
    StateMaintenance.declareNeverSigned(store);
    liftHolds();
  }

  /** Raises the watermarks, and lets the owner sign again. */
  void applyRecovery(Recovery recovery, List<CommitteeChange> committees) {
    StateMaintenance.recover(store, recovery, committees);
    liftHolds();
  }

  /** A recovered state is no copy, and its home no longer awaits a move. */
  private void liftHolds() {
    if (FileStatus.exists(home.validatorState())) {
      new StateClaim(new FileDisk(), home).renew();
    }
    SigningHold.of(home).pendingMoveMarker().clear();
    SigningHold.of(home).bypassedMarker().clear();
  }

  /** Returns the newest committees, for a signer that has no chains from which to learn them. */
  List<CommitteeChange> selectCommittees(CertifiedHeights heights, List<ChainTip> tips) {
    List<CommitteeChange> committees = new ArrayList<>();
    heights.alphaSplitIfDeltaOpen().ifPresent(committees::add);
    for (ChainTip tip : tips) {
      Optional<CommitteeChange> followed =
          store.readChain(tip.chain()).flatMap(GuardState::lastChange);
      // A node that may be out of date must not lead the signer back to keys that have left.
      if (tip.hasSafeWatermark() || epoch(tip.lastChange()) >= epoch(followed)) {
        tip.lastChange().ifPresent(committees::add);
      }
    }
    return committees;
  }

  private static int epoch(Optional<CommitteeChange> last) {
    return last.map(change -> change.header().nextEpoch()).orElse(0);
  }

  /** Returns the upgrade certificates that the owner has stored. */
  List<UpgradeCertificate> readCertificates() {
    return new CertificateStore(new FileDisk(), home).readAll();
  }

  /**
   * Returns the chains that the validator has run or signed on. A watermark at the start of a chain
   * does not count, so that a recovery before a handover can be repeated.
   */
  Stream<ChainId> readUsedChains() {
    return Stream.concat(
        new ChainPointer(new FileDisk(), home)
            .readIfIntact().map(pair -> pair.chain(ChainKind.ALPHA)).stream(),
        readSignStates().stream()
            .filter(state -> state.watermark().compareTo(CHAIN_START) > 0)
            .map(SignRecord::chain));
  }

  /**
   * Returns where each chain's signing state ends or, if that is lost, its stored blocks. The new
   * chains of an upgrade that the validator has voted for may have neither yet.
   */
  Map<ChainId, Position> readLastPositions() {
    Map<ChainId, Position> ends = new LinkedHashMap<>();
    for (UpgradeCertificate upgrade : readCertificates()) {
      if (keys().stream().noneMatch(upgrade.stayers()::contains)) {
        for (ChainKind kind : ChainKind.values()) {
          ends.put(UpgradeCertificates.successor(upgrade.terms()).chain(kind), CHAIN_START);
        }
      }
    }
    for (GenesisSummary known : GenesisFiles.read(new FileDisk(), home).pairs()) {
      for (ChainKind kind : ChainKind.values()) {
        long stored = StoredBlocks.readHeight(home.blocks(known.pair(), kind));
        ends.put(known.pair().chain(kind), new Position(stored + 1, 0, SigningStep.NONE));
      }
    }
    readSignStates().stream()
        .filter(state -> !state.isRemoteSignerStub())
        .forEach(state -> ends.put(state.chain(), state.watermark()));
    ends.values().removeIf(Position.SIGNING_DISABLED::equals);
    return ends;
  }

  static StateOwner of(SignerHome signer) {
    StateStore store = signer.openStateForRecovery();
    ValidatorState state = store.readValidator();
    if (state.stopped() || state.hasMovedAway()) {
      store.close();
      throw state.stopped()
          ? stoppedError(signer.root())
          : OperatorError.no(state.suspension().orElseThrow().message());
    }
    return new StateOwner(
        signer.layout(), signer.readSettings().publicKeys(), store, Optional.empty());
  }

  static OperatorError stoppedError(Path home) {
    return OperatorError.no(
        home
            + " has stopped signing for good, and no recovery changes that. Go on with docs/runbooks/lost-quorum.md.");
  }

  static StateOwner of(HomeLayout home) {
    SigningHold.of(home).requireNotRetired();
    HomeSigning state = HomeFiles.homeSigning(new FileDisk(), home, requireValidatorId(home));
    HomeLock lock = HomeFiles.lock(home);
    try {
      return new StateOwner(home, state.keys(), state.open(), Optional.of(lock));
    } catch (RuntimeException unreadable) {
      lock.close();
      throw unreadable;
    }
  }

  private static ValidatorId requireValidatorId(HomeLayout home) {
    return home.validatorId()
        .orElseThrow(
            () ->
                OperatorError.usage(
                    home.validatorKey()
                        + " is missing or unreadable. Restore it from your backup first."));
  }

  @Override
  public void close() {
    store.close();
    nodeLock.ifPresent(HomeLock::close);
  }
}
