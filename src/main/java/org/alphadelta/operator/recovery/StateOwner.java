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
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.serve.GuardState;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.signer.serve.StateMaintenance;
import org.alphadelta.signer.serve.StateStore;
import org.alphadelta.signer.serve.ValidatorState;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.signing.Recovery;
import org.alphadelta.storage.signing.SigningHistory;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * The owner of a validator's signing state during a recovery. It signs nothing until it is closed.
 */
sealed interface StateOwner extends Closeable {
  /** The watermark that forbids no signature. */
  Position CHAIN_START = new Position(1, 0, SigningStep.NONE);

  /**
   * Returns the origin of the owner's files. That of a signer only names its directory and its
   * validator.
   */
  SigningOrigin origin();

  /** Returns the validator's keys, oldest first. */
  List<PublicKey> keys();

  default SigningHistory readHistory() {
    return origin().readHistory();
  }

  default void declareNeverSigned() {
    origin().declareNeverSigned();
  }

  /** Also stores the newest committees, if the owner has no chains from which to learn them. */
  default void applyRecovery(Recovery recovery, CertifiedHeights heights, List<ChainTip> tips) {
    applyRecovery(recovery);
  }

  /**
   * Raises the watermarks as {@link SigningOrigin#applyRecovery} does, and lets the owner sign
   * again.
   */
  default void applyRecovery(Recovery recovery) {
    origin().applyRecovery(recovery);
  }

  default List<SignRecord> readSignStates() {
    return SignStates.readAll(origin().home()).values().stream()
        .filter(state -> state.validator().equals(origin().validator()))
        .toList();
  }

  /** Returns the upgrade certificates that the owner has stored. */
  default List<UpgradeCertificate> readCertificates() {
    return new CertificateStore(origin().disk(), origin().home()).readAll();
  }

  /**
   * Returns the chains that the validator has run or signed on. A watermark at the start of a chain
   * does not count, so that a recovery before a handover can be repeated.
   */
  default Stream<ChainId> readUsedChains() {
    return Stream.concat(
        new ChainPointer(origin().disk(), origin().home())
            .readIfIntact().map(pair -> pair.chain(ChainKind.ALPHA)).stream(),
        readSignStates().stream()
            .filter(state -> state.watermark().compareTo(CHAIN_START) > 0)
            .map(SignRecord::chain));
  }

  /**
   * Returns where each chain's signing state ends or, if that is lost, its stored blocks. The new
   * chains of an upgrade that the validator has voted for may have neither yet.
   */
  default Map<ChainId, Position> readLastPositions() {
    Map<ChainId, Position> ends = new LinkedHashMap<>();
    for (UpgradeCertificate upgrade : readCertificates()) {
      if (keys().stream().noneMatch(upgrade.stayers()::contains)) {
        for (ChainKind kind : ChainKind.values()) {
          ends.put(UpgradeCertificates.successor(upgrade.terms()).chain(kind), CHAIN_START);
        }
      }
    }
    for (GenesisSummary known : GenesisFiles.read(origin().disk(), origin().home()).pairs()) {
      for (ChainKind kind : ChainKind.values()) {
        long stored = StoredBlocks.readHeight(origin().home().blocks(known.pair(), kind));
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
    return new AtSigner(
        new SigningOrigin(signer.disk(), signer.layout(), state.validator()),
        signer.readSettings().publicKeys(),
        store);
  }

  static OperatorError stoppedError(Path home) {
    return OperatorError.no(
        home
            + " has stopped signing for good, and no recovery changes that. Go on with docs/runbooks/lost-quorum.md.");
  }

  static StateOwner of(HomeLayout home) {
    SigningHold.of(home).requireNotRetired();
    return new InHome(
        new SigningOrigin(new FileDisk(), home, requireValidatorId(home)),
        readPublicKeys(home),
        HomeFiles.lock(home));
  }

  private static ValidatorId requireValidatorId(HomeLayout home) {
    return home.validatorId()
        .orElseThrow(
            () ->
                OperatorError.usage(
                    home.validatorKey()
                        + " is missing or unreadable. Restore it from your backup first."));
  }

  private static List<PublicKey> readPublicKeys(HomeLayout home) {
    return home.validatorKeyFiles().readPublicKeys();
  }

  /** A signer, remote or built in. */
  record AtSigner(SigningOrigin origin, List<PublicKey> keys, StateStore store)
      implements StateOwner {
    @Override
    public SigningHistory readHistory() {
      return store.readValidator().history();
    }

    @Override
    public List<SignRecord> readSignStates() {
      return store.readChains().stream().map(GuardState::record).toList();
    }

    @Override
    public void declareNeverSigned() {
      StateMaintenance.declareNeverSigned(store);
    }

    @Override
    public void applyRecovery(Recovery recovery) {
      StateMaintenance.recover(store, recovery, List.of());
    }

    @Override
    public void applyRecovery(Recovery recovery, CertifiedHeights heights, List<ChainTip> tips) {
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
      StateMaintenance.recover(store, recovery, committees);
    }

    private static int epoch(Optional<CommitteeChange> last) {
      return last.map(change -> change.header().nextEpoch()).orElse(0);
    }

    @Override
    public void close() {
      store.close();
    }
  }

  /** The home of a node that has the keys. */
  record InHome(SigningOrigin origin, List<PublicKey> keys, HomeLock lock) implements StateOwner {
    /** A home that signs on its own account no longer awaits a move. */
    @Override
    public void applyRecovery(Recovery recovery) {
      origin.applyRecovery(recovery);
      SigningHold.of(origin.home()).pendingMoveMarker().clear();
    }

    @Override
    public void close() {
      lock.close();
    }
  }
}
