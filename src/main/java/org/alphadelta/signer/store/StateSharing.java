package org.alphadelta.signer.store;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.signing.StateClaim;

/**
 * Moves a signing state between a signer's files and etcd. No crash leaves two places from which a
 * signer would sign, because a directory that names etcd and still has the files serves from
 * neither. An interrupted move can be repeated.
 *
 * <p>All methods fail with exit code 13 if etcd cannot be used.
 */
public record StateSharing(SignerHome home) {
  private static final int TOKEN_BYTES = 8;

  /** Fails unless etcd answers, and holds nothing of this validator. */
  public static void requireRoomIn(EtcdAccess etcd, ValidatorId validator) {
    try (Register register = EtcdRegister.connect(etcd)) {
      if (!register.read(SharedValues.statePrefix(validator)).isEmpty()) {
        throw occupiedError(validator);
      }
    } catch (Register.Unavailable away) {
      throw new StateStore.Busy(SignerRejections.etcdAway(), away).toOperatorError();
    }
  }

  private static OperatorError occupiedError(ValidatorId validator) {
    return OperatorError.no(
        "This etcd already has a signing state of validator "
            + validator.brief()
            + ", so other signers may be using it. Add this one from there, or use an empty etcd.");
  }

  /** Moves the state of a stopped signer into etcd, where it will have this name. */
  public void moveToEtcd(EtcdAccess etcd, String name) throws IOException {
    SignerSettings settings = home.readSettings();
    boolean isRepeated = settings.sharedAs().isPresent();
    if (isRepeated && !FileStateStore.exists(home)) {
      if (!settings.sharedAs().equals(Optional.of(name))
          || !EtcdAccess.read(home.etcdFolder()).endpoints().equals(etcd.endpoints())) {
        throw OperatorError.usage(
            home.root()
                + " already shares its state, under another name or in another etcd. Leave out --etcd, or run 'adn signer leave' first.");
      }
      return;
    }
    try (HomeLock lock = HomeLock.acquire(home.layout());
        Register register = EtcdRegister.connect(etcd);
        FileStateStore files = FileStateStore.open(home, lock)) {
      new StateClaim(home.disk(), home.layout()).requireOriginal();
      NewIncarnation shared = new NewIncarnation(home, register, lock);
      Optional<ValidatorState> found = shared.findSharedValidator();
      boolean isFree = shared.isEmpty() || found.filter(ValidatorState::hasMovedAway).isPresent();
      if (!isFree && !(isRepeated && found.isPresent())) {
        throw occupiedError(settings.identity());
      }
      etcd.copyTo(home.etcdFolder());
      home.write(settings.withSharedAs(Optional.of(name)));
      if (isFree) {
        shared.replaceState(files.readValidator(), files.readChains());
      }
      FileStateStore.delete(home);
    } catch (StateStore.Busy busy) {
      throw busy.toOperatorError();
    }
  }

  /** Makes a stopped signer the validator's only one. The others are suspended for good. */
  public void moveToFiles(SecureRandom random) {
    SignerSettings settings = home.readSettings();
    HomeLock lock = HomeLock.acquire(home.layout());
    try (lock;
        StateStore shared = home.connect(Optional.of(lock))) {
      // Only this very directory may repeat the move. An older copy of it would take an old state.
      AtomicFile token = new AtomicFile(home.disk(), home.layout().signing().resolve("leaving"));
      if (token.read(TOKEN_BYTES).isEmpty()) {
        byte[] drawn = new byte[TOKEN_BYTES];
        random.nextBytes(drawn);
        token.replace(Bytes.of(drawn));
      }
      Rejection moved =
          SignerRejections.movedToFiles(
              settings.sharedAs().orElseThrow(), token.read(TOKEN_BYTES).orElseThrow());
      StateStore.Writes whole = StateTransaction.runCommand(shared, state -> take(state, moved));
      FileStateStore.delete(home);
      try (FileStateStore files = FileStateStore.open(home, lock)) {
        StateTransaction.runCommand(
            files,
            state -> {
              state.put(whole.validator().orElseThrow());
              whole.chains().forEach(state::put);
              return true;
            });
        home.write(settings.withSharedAs(Optional.empty()));
        token.delete();
      }
    }
  }

  private static StateStore.Writes take(StateTransaction state, Rejection moved) {
    ValidatorState found = state.validator();
    Optional<Rejection> suspension = found.suspension().filter(why -> !why.equals(moved));
    if (suspension.isPresent()) {
      throw OperatorError.no(suspension.get().message());
    }
    state.put(found.suspended(moved));
    return new StateStore.Writes(
        Optional.of(
            found.edit(
                next -> {
                  next.history = next.history.withoutSuspension();
                  next.rollback = Optional.empty();
                  next.signers.clear();
                })),
        state.chains());
  }

  /** Forgets a signer, so that no rotation waits for it. Returns false if it was not listed. */
  public boolean forgetSigner(String name) {
    try (StateStore store = home.openStateBesideSigner()) {
      return StateTransaction.runCommand(
          store,
          state -> {
            ValidatorState before = state.validator();
            state.edit(next -> next.signers.remove(name));
            return !state.validator().equals(before);
          });
    }
  }

  /** Lists a signer that has not run yet, so that a rotation waits for it. */
  public void listSigner(String name) {
    var listed = new ValidatorState.ListedSigner(name, home.readSettings().publicKeys());
    try (StateStore store = home.openStateBesideSigner()) {
      if (!StateTransaction.runCommand(store, state -> state.tryList(listed))) {
        throw OperatorError.usage(
            "A validator has at most "
                + SignerMessage.MAX_SIGNERS
                + " signers. Remove one first with 'adn signer leave NAME'.");
      }
    }
  }

  /** Gives a new signer's directory the current shared state as its floor. */
  public void copyFloorTo(SignerHome other) {
    try (SharedStateStore store = home.connect(Optional.empty())) {
      new FloorFile(other).write(store.requireSnapshot(), false);
    } catch (StateStore.Busy busy) {
      throw busy.toOperatorError();
    }
  }

  /** Asks etcd's members about themselves. This does not fail if they are away. */
  public Register.Members inspectEtcd() {
    try (Register register = EtcdRegister.connect(EtcdAccess.read(home.etcdFolder()))) {
      return register.inspect();
    }
  }
}
