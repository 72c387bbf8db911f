package org.alphadelta.core.crypto;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;

/**
 * The keys that one validator holds, oldest first. It has several after a rotation, and signs each
 * height with the key that the chain names there. Keys are only ever added. An earlier key may be a
 * {@link MissingKey}. Thread-safe.
 */
public final class ValidatorKeys {
  private final List<Signer> keys;
  private final ValidatorId identity;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile Signer current;
  private volatile boolean isConfirmed;
  private volatile KeyRotation rotation =
      () -> {
        throw new SignerRefused(
            Rejection.of("rotation-unavailable", "This node has no place to store a new key."));
      };

  public ValidatorKeys(List<? extends Signer> keys) {
    checkArgument(!keys.isEmpty(), "a validator needs at least one key");
    this.keys = new CopyOnWriteArrayList<>(keys);
    this.current = keys.getFirst();
    this.identity = new ValidatorId(current.publicKey());
  }

  public static ValidatorKeys of(Signer only) {
    return new ValidatorKeys(List.of(only));
  }

  /** Returns the validator's identity. It names the signing states, which all keys share. */
  public ValidatorId identity() {
    return identity;
  }

  public List<Signer> all() {
    return List.copyOf(keys);
  }

  public boolean holds(PublicKey key) {
    return get(key).isPresent();
  }

  public Optional<Signer> get(PublicKey key) {
    for (Signer held : keys) { // no stream: this runs for every vote
      if (held.publicKey().equals(key)) {
        return Optional.of(held);
      }
    }
    return Optional.empty();
  }

  public Optional<Signer> findSignerIn(Committee committee) {
    return keys.stream().filter(held -> committee.contains(held.publicKey())).findFirst();
  }

  /**
   * Returns this validator's key in a committee, even if this machine does not hold it yet. A held
   * key decides first: a home that replaces a lost one has never had the validator's first key.
   */
  public Optional<PublicKey> keyIn(Committee committee) {
    return findSignerIn(committee).map(Signer::publicKey).or(() -> committee.key(identity()));
  }

  /** Returns the key that Alpha named last, or the oldest key if Alpha has named none. */
  public Signer current() {
    return current;
  }

  /** Makes the key that is in Alpha's next committee the current key, if there is one. */
  public void updateCurrentKey(Committee committee) {
    findSignerIn(committee).ifPresent(named -> current = named);
  }

  /**
   * Like {@link #updateCurrentKey(Committee)}, but a validator that has left Alpha gets its last
   * key. That never replaces a newer key, which the chains after an upgrade may have named.
   */
  public synchronized void updateCurrentKey(CommitteeHistory alpha) {
    for (Signer held : keys.subList(keys.indexOf(current), keys.size())) {
      current = alpha.lastHeightOf(held.publicKey()).isPresent() ? held : current;
    }
    updateCurrentKey(alpha.current());
  }

  /** Adds a key, unless it is already held, and runs the listeners on the calling thread. */
  public synchronized void add(Signer key) {
    add(keys.size(), key);
  }

  /** Like {@link #add(Signer)}, for a key that is older than all others. The identity stays. */
  public synchronized void addEarlier(Signer key) {
    add(0, key);
  }

  private void add(int index, Signer key) {
    if (!holds(key.publicKey())) {
      keys.add(index, key);
      listeners.forEach(Runnable::run);
    }
  }

  /** Records that the remote signer has named all of its keys. */
  public synchronized void markAllRemoteKeysKnown() {
    if (!isConfirmed) {
      isConfirmed = true;
      listeners.forEach(Runnable::run);
    }
  }

  /** Returns whether the signer may have signed transactions for another node. */
  public boolean maySignElsewhere() {
    return keys.getLast() instanceof RemoteSigner signer && !signer.isExclusive();
  }

  /**
   * Returns whether a remote signer may have further keys, as after a restore from before a
   * rotation.
   */
  public boolean mayBeIncomplete() {
    return maySignElsewhere() && !isConfirmed;
  }

  /**
   * Registers a listener for later keys and for {@link #markAllRemoteKeysKnown}. It must not block.
   * Returns the action that removes it, which an actor must run when it stops: the keys outlive a
   * node.
   */
  public Runnable addListener(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  public KeyRotation rotation() {
    return rotation;
  }

  /** Sets the source of next keys. Whoever loads the keys does this before the node starts. */
  public void setRotation(KeyRotation source) {
    rotation = source;
  }
}
