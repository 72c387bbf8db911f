package org.alphadelta.signer.serve;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.log.LogCode;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.signing.AttestationSlot;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.FollowedCommittee;
import org.alphadelta.store.signing.SigningFolder;

/**
 * Answers the requests of all of a validator's nodes. It locks the signer's directory until it is
 * closed. Thread-safe.
 *
 * <p>A key may refuse to sign. Any other exception means that the disk has failed. The process must
 * then stop.
 */
public final class SigningService implements AutoCloseable {
  private final SignerHome home;
  private final Approvals approvals;
  private final HomeLock lock;
  private final Map<PublicKey, Signer> signers = new ConcurrentHashMap<>();
  private volatile List<PublicKey> keys;

  /** Has an entry only for an approved chain, so a node cannot make it grow. */
  private final Map<ChainId, ChainGuard> guards = new ConcurrentHashMap<>();

  /** The sentences of the kept requests, by id, oldest first. Guarded by itself. */
  private final Map<Hash, String> awaiting = new LinkedHashMap<>();

  private final Object attesting = new Object();

  /** Fails with exit code 10 if another process has the directory, or a signing file is damaged. */
  public SigningService(SignerHome home) {
    this.home = home;
    this.approvals = new Approvals(home);
    this.keys = home.settings().publicKeys();
    this.lock = HomeLock.require(home.layout());
    for (SigningFolder.Entry entry : new SigningFolder(home.layout()).entries()) {
      if (entry instanceof SigningFolder.Damaged damaged) {
        lock.close();
        throw damaged.damage();
      }
    }
    approvals.awaiting().forEach(asked -> awaiting.put(asked.id(), asked.sentence()));
  }

  /**
   * Starts to sign with a key. A key that the settings did not list at first becomes the newest.
   */
  public synchronized void hold(Signer key) {
    signers.put(key.publicKey(), key);
    keys = Stream.concat(keys.stream(), Stream.of(key.publicKey())).distinct().toList();
  }

  SignerMessage.Hello hello() {
    return new SignerMessage.Hello(SignerMessage.VERSION, keys);
  }

  Ruling judge(SignerMessage.Sign request) {
    return approvals.policy().judge(request);
  }

  /** Answers a request, given the result of {@link #judge}. This may block on the disk. */
  SignerMessage sign(SignerMessage.Sign request, Ruling ruling) throws IOException {
    Signer key = signers.get(request.key());
    if (key == null) {
      return SignerMessage.Refused.of(SignerRejections.unknownKey(request.key()));
    }
    return switch (ruling) {
      case Ruling.Never never -> SignerMessage.Refused.of(never.reason());
      case Ruling.Introduction introduction ->
          new SignerMessage.Signed(key.sign(request.message()));
      case Ruling.Unattended unattended -> new SignerMessage.Signed(key.sign(request.message()));

      case Ruling.Attended(Permission permission) ->
          approvals.isApproved(permission.id())
              ? new SignerMessage.Signed(key.sign(request.message()))
              : ask(permission, request);
      case Ruling.Attest(Permission permission, Attestation attestation) ->
          attest(permission, attestation, request, key);
    };
  }

  SignerMessage sign(SignerMessage.SignConsensus asked) throws IOException {
    PublicKey author = asked.request().message().author();
    Signer key = signers.get(author);
    if (key == null) {
      return SignerMessage.Refused.of(SignerRejections.unknownKey(author));
    }
    Optional<ChainGuard> guard = guard(asked.chain());
    return guard.isPresent()
        ? guard.get().sign(asked, key)
        : SignerMessage.Refused.of(SignerRejections.noState(asked.chain()));
  }

  SignerMessage recall(SignerMessage.Recall asked) throws IOException {
    ChainId chain = asked.genesis().chain();
    Optional<ChainGuard> guard = guard(chain);
    return guard.isPresent()
        ? guard.get().recall(asked)
        : SignerMessage.Refused.of(SignerRejections.noState(chain));
  }

  SignerMessage.Pong pong() {
    synchronized (awaiting) {
      awaiting.keySet().removeIf(id -> !approvals.isAwaiting(id));
      return new SignerMessage.Pong(
          awaiting.values().stream().limit(SignerMessage.MAX_AWAITING).toList());
    }
  }

  /** Returns the guard of a chain that is approved and has a signing state. */
  Optional<ChainGuard> guard(ChainId chain) throws IOException {
    ChainGuard known = guards.get(chain);
    return known != null ? Optional.of(known) : open(chain);
  }

  private synchronized Optional<ChainGuard> open(ChainId chain) throws IOException {
    if (!guards.containsKey(chain) && approvals.isApproved(Permission.chain(chain).id())) {
      FileSignState state = approvals.state(chain);
      if (state.exists()) {
        FollowedCommittee followed = new FollowedCommittee(home.disk(), home.layout(), chain);
        guards.put(
            chain, new ChainGuard(state, followed, key -> keys.contains(key), Ed25519.verifier()));
      }
    }
    return Optional.ofNullable(guards.get(chain));
  }

  /** A validator attests one genesis per network and generation, whichever key it uses. */
  private SignerMessage attest(
      Permission permission, Attestation wanted, SignerMessage.Sign request, Signer key) {
    synchronized (attesting) {
      for (PublicKey own : keys) {
        Attestation same = new Attestation(wanted.pair(), wanted.alpha(), wanted.delta(), own);
        Optional<SignedAttestation> earlier = slot(wanted.pair(), own).read();
        if (earlier.isPresent() && !earlier.get().attestation().equals(same)) {
          return SignerMessage.Refused.of(
              SignerRejections.attestedAnother(earlier.get().attestation()));
        }
      }
      AttestationSlot slot = slot(wanted.pair(), key.publicKey());
      if (slot.read().isEmpty() && !approvals.isApproved(permission.id())) {
        return ask(permission, request);
      }
      Signature signature = key.sign(request.message());
      slot.record(new SignedAttestation(wanted, signature));
      return new SignerMessage.Signed(signature);
    }
  }

  private AttestationSlot slot(GenesisPairId pair, PublicKey key) {
    return new AttestationSlot(home.disk(), home.layout(), pair.network(), pair.generation(), key);
  }

  /** Keeps a request for the operator. If too many are kept, the oldest is dropped. */
  private SignerMessage ask(Permission permission, SignerMessage.Sign request) {
    Hash id = permission.id();
    synchronized (awaiting) {
      if (!awaiting.containsKey(id) || !approvals.isAwaiting(id)) {
        awaiting.remove(id);
        if (awaiting.size() >= SignerMessage.MAX_AWAITING) {
          Hash oldest = awaiting.keySet().iterator().next();
          awaiting.remove(oldest);
          approvals.dismiss(oldest);
        }
        approvals.keep(id, request);
        awaiting.put(id, permission.sentence());
        LogCode.SIGNER_APPROVAL_NEEDED.log(
            "request {} awaits approval: {}", id.hex(), permission.sentence());
      }
    }
    return SignerMessage.Refused.of(SignerRejections.needsApproval(permission));
  }

  /** Releases the directory. The dialers must have been closed. */
  @Override
  public void close() {
    guards.values().forEach(ChainGuard::close);
    lock.close();
  }
}
