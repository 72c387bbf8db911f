package org.alphadelta.signer.store;

import com.google.common.base.Suppliers;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningHistory;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.SigningOrigin;
import org.alphadelta.storage.signing.StateClaim;

/**
 * The signing state of a validator whose keys are in its node's home: a {@link FileStateStore} in
 * the home's own {@code signing/}. Only the holder of the home's lock may change it.
 *
 * @param keys the validator's keys, oldest first
 */
public record HomeSigning(Disk disk, HomeLayout home, List<PublicKey> keys) {
  public ValidatorId validator() {
    return new ValidatorId(keys.getFirst());
  }

  public SignerHome directory() {
    return SignerHome.of(disk, home.root());
  }

  /** Opens the state. The first commit converts the files of a new home or an earlier release. */
  public StateStore open() {
    StateStore store =
        FileStateStore.inNodeHome(
            directory(),
            validator(),
            Suppliers.memoize(() -> EarlierFiles.readNodeHome(home, keys)));
    var unused = store.readValidator(); // now, because a node is about to open the journal
    return store;
  }

  /** Reads the history, also while the node runs. */
  public SigningHistory readHistory() {
    return readState().history();
  }

  private ValidatorState readState() {
    try (StateStore store =
        FileStateStore.inNodeHome(
            directory(),
            validator(),
            () ->
                ValidatorState.unknown(validator())
                    .edit(next -> next.history = origin().readHistory()))) {
      return store.readValidator();
    }
  }

  public StateClaim claim() {
    return new StateClaim(disk, home);
  }

  public boolean isStopped() {
    return new SigningHold(disk, home).stoppedMarker().isSet();
  }

  /** Returns one line that says why this state must not sign, or empty if it may. */
  public Optional<String> whyCannotSign() {
    ValidatorState state = readState();
    if (!state.history().knowsAllSignatures()) {
      return Optional.of(
          state
              .rollback()
              .map(HomeSigning::describeOldState)
              .orElse(SigningOrigin.recoveryAdvice(home)));
    }
    if (new SigningFolder(home)
        .readStatesOf(validator()).stream().anyMatch(SignRecord::isRemoteSignerStub)) {
      return Optional.of(
          "A remote signer owns the signing state of "
              + home
              + ". Set adn.signer.link-key again, or stop that signer for good and run 'adn signer recover'.");
    }
    if (isStopped() && !state.stopped() && disk.exists(home.validatorState())) {
      return Optional.of(
          home.root()
              + " has stopped signing for good, but its signing state is from before that. Repeat 'adn signer stop'.");
    }
    return claim().isCopy() && !isStopped()
        ? Optional.of(claim().describeCopy())
        : Optional.empty();
  }

  public static String describeOldState(SignerMessage.Refused proof) {
    return "The chain has a signature that this node did not create. Was the disk restored? "
        + proof.text()
        + " See docs/monitoring/damage.md.";
  }

  /** Fails with exit code 10 if there is a reason {@link #whyCannotSign}. */
  public void requireMaySign() {
    Optional<String> why = whyCannotSign();
    if (why.isPresent()) {
      throw OperatorError.safetyStop(why.get());
    }
  }

  /**
   * Gives another directory a suspended copy, without the chains' files. The caller must retire
   * this state before it resumes that one.
   */
  public void copySuspendedTo(HomeLayout other) {
    try (StateStore store = open()) {
      ValidatorState state = StateTransaction.runCommand(store, StateTransaction::validator);
      FileStateStore.writeValidator(
          disk, other, state.edit(next -> next.history = next.history.withSuspension()));
    }
  }

  /** Lets a state sign that a move has brought here, whichever release has made it. */
  public void resume() {
    if (disk.exists(home.validatorState())) {
      try (StateStore store = open()) {
        StateMaintenance.resume(store);
      }
    } else if (disk.exists(home.signingOriginFile())) {
      origin().write(origin().readHistory().withoutSuspension());
    }
  }

  /** Makes a home sign nothing until it is recovered. The chains' watermarks stay. */
  public static void forget(Disk disk, HomeLayout home) {
    new FileTree(disk, home.signingOriginFile()).delete();
    new FileTree(disk, home.validatorState()).delete();
    disk.list(home.signing(), name -> name.endsWith(".committee"))
        .forEach(name -> new FileTree(disk, home.signing().resolve(name)).delete());
    new StateClaim(disk, home).delete();
  }

  private SigningOrigin origin() {
    return new SigningOrigin(disk, home, validator());
  }
}
