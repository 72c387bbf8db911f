package org.alphadelta.signer.store;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.MemberStates;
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
      if (!register.read(SharedValues.statePrefix(validator), Register.Admission.ANY).isEmpty()) {
        throw occupiedError(validator);
      }
    } catch (Register.Unavailable away) {
      throw SharedStateStore.describe(away).toOperatorError();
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
      home.write(settings.withSharedName(Optional.of(new SharedName(name, ""))));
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
        token.replace(Bytes.random(TOKEN_BYTES, random));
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
        home.write(settings.withSharedName(Optional.empty()));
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

  /** Forgets a signer, which then signs nothing. Returns false if it was not listed. */
  public boolean forgetSigner(String name) {
    return withStore(
        store -> {
          if (home.readSettings().sharedAs().equals(Optional.of(name))) {
            throw OperatorError.usage(
                "This is signer " + name + " itself. Run the command at a signer that stays.");
          }
          boolean wasListed = store.readValidator().lists(name);
          store.changeRoster(
              known ->
                  new SharedStateStore.Listing(
                      known.validator().state().edit(next -> next.signers.remove(name)),
                      known.roster()));
          return wasListed;
        });
  }

  /**
   * Lists a signer that has not run yet, so that a rotation waits for it. Any other of that name
   * then signs nothing.
   */
  public SharedName listSigner(String name, SecureRandom random) {
    var listed = new SharedName(name, Bytes.random(TOKEN_BYTES, random).hex());
    List<PublicKey> keys = home.readSettings().publicKeys();
    return withStore(
        store -> {
          store.changeRoster(
              known ->
                  new SharedStateStore.Listing(
                      withListed(
                          known.validator().state().edit(next -> next.signers.remove(name)),
                          name,
                          keys),
                      known.roster().with(listed)));
          return listed;
        });
  }

  /** Returns a state that lists a signer. Fails with exit code 2 if the list is full. */
  static ValidatorState withListed(ValidatorState state, String name, List<PublicKey> keys) {
    ValidatorState next =
        state.edit(
            draft -> draft.signers.putIfAbsent(name, new ValidatorState.ListedSigner(name, keys)));
    if (next.signers().size() > SignerMessage.MAX_SIGNERS) {
      throw OperatorError.usage(
          "A validator has at most "
              + SignerMessage.MAX_SIGNERS
              + " signers. Remove one first with 'adn signer leave NAME'.");
    }
    return next;
  }

  /** Gives a new signer's directory the current shared state as its floor. */
  public void copyFloorTo(SignerHome other) {
    new FloorFile(other).write(withStore(SharedStateStore::requireSnapshot), false);
  }

  /**
   * Records etcd's members now, as a running signer does within seconds, and returns their states.
   */
  public MemberStates followEtcd() {
    return withStore(SharedStateStore::inspectAndFollow);
  }

  /** What a signer sees of the shared state, and of etcd's members. */
  public record Status(SignerHome.View view, MemberStates members) {}

  /**
   * Reads the state, and gives each of etcd's members a read. This does not fail if they are away.
   */
  public Status inspect() {
    return withStore(
        store ->
            new Status(
                store.view(home.readSettings().identity()),
                store.register().inspect(store.admission())));
  }

  public MemberStates inspectEtcd() {
    return inspect().members();
  }

  /** Returns the members that this signer has last seen recorded. It does not ask etcd. */
  public Optional<MemberList> findRecordedEtcd() {
    return new FloorFile(home).read(home.sharedValues()).flatMap(all -> all.roster().etcd());
  }

  /** Returns the signer's way to etcd, with the addresses of the recorded members. */
  public EtcdAccess etcdAccess() {
    EtcdAccess own = EtcdAccess.read(home.etcdFolder());
    return withStore(store -> store.lastRoster().etcd()).map(own::withVotersOf).orElse(own);
  }

  private <T> T withStore(Function<SharedStateStore, T> use) {
    try (SharedStateStore store = home.connect(Optional.empty())) {
      return use.apply(store);
    } catch (StateStore.Busy busy) {
      throw busy.toOperatorError();
    }
  }
}
