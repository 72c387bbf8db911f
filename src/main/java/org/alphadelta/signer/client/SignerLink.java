package org.alphadelta.signer.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Printable;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * A validator's link to its signers, for the life of the process. It listens for them, and supplies
 * the {@link ValidatorKeys} whether or not one is there.
 *
 * <p>A connection counts once its hello has this version and one of the validator's keys. It ends
 * when it fails, or a request stays unanswered. Requests go to one connection, which {@link
 * SignerChoice} picks. So a restarted signer need not wait until its old connection times out.
 */
public final class SignerLink implements AutoCloseable {
  private static final Duration PING_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long a stopping node waits for the signer to verify the blocks that set its last signable
   * heights.
   */
  private static final Duration LAST_MARKS = Duration.ofSeconds(1);

  private final HomeLayout home;
  private final ValidatorKeys keys;
  private final SignerPort port;
  private final FileSender files;
  private final boolean isBuiltIn;
  private final SignerChoice choice = new SignerChoice(() -> keys().current().publicKey());
  private final SignerChannels channels =
      new SignerChannels(this::session, MonotonicClock.system());

  /**
   * Prepares the link without opening its port.
   *
   * @param known the validator's public keys, oldest first
   * @param tls proves the node key to the signer
   * @param isBuiltIn whether the signer runs in this process
   */
  public SignerLink(
      HomeLayout home, List<PublicKey> known, NodeTls tls, PublicKey linkKey, boolean isBuiltIn)
      throws IOException {
    this.isBuiltIn = isBuiltIn;
    this.home = home;
    this.files = new FileSender(home, channels);
    this.keys = new ValidatorKeys(known.stream().map(key -> new RemoteKey(key, this)).toList());
    this.port = new SignerPort(tls, linkKey, this::onConnected);
    keys.setRotation(this::requireUnusedKey);
  }

  /** Starts to listen for the signer, and returns the port. */
  public int listen(InetSocketAddress address) throws IOException {
    port.open(address);
    return port.port();
  }

  public ValidatorKeys keys() {
    return keys;
  }

  SignerChannels channels() {
    return channels;
  }

  FileSender files() {
    return files;
  }

  Optional<SignerSession> session() {
    return choice.current();
  }

  RemoteSigner.Status status() {
    Optional<SignerSession> session = session();
    SignerMessage.Pong pong = session.map(SignerSession::lastPong).orElse(SignerMessage.Pong.EMPTY);
    return new RemoteSigner.Status(
        session.isPresent(),
        pong.recoveredMillis(),
        pong.awaiting(),
        problems(pong.etcd()),
        singlePointsOfFailure(pong.etcd()));
  }

  /** A built-in signer is lost only with its machine, which the cluster's health reports. */
  private List<Rejection> problems(Optional<SignerMessage.EtcdReport> report) {
    List<String> lost =
        report.stream()
            .flatMap(one -> one.signers().stream())
            .filter(name -> !isBuiltIn && !choice.canSignAt(name))
            .toList();
    List<Rejection> problems = new ArrayList<>();
    report.stream()
        .flatMap(one -> one.problems().stream())
        .forEach(one -> problems.add(Rejection.of(one.code(), Printable.escapeLine(one.text()))));
    if (!lost.isEmpty()
        && report.map(SignerMessage.EtcdReport::signer).filter(choice::canSignAt).isPresent()) {
      problems.add(
          Rejection.of(
              ConditionCode.SIGNER_LOST.label(),
              "signer "
                  + Printable.escapeLine(String.join(" and ", lost))
                  + " is not connected, or cannot sign."));
    }
    return problems;
  }

  private List<String> singlePointsOfFailure(Optional<SignerMessage.EtcdReport> report) {
    List<String> parts = new ArrayList<>();
    if (!isBuiltIn
        && session().isPresent()
        && report.stream().allMatch(one -> one.signers().size() == 1)) {
      parts.add("remote signer");
    }
    if (report.filter(one -> one.members() == 1).isPresent()) {
      parts.add("only member of etcd");
    }
    return parts;
  }

  private void onConnected(SSLSocket secure, Socket plain) throws IOException {
    SignerSession session = new SignerSession(new SignerConnection(secure, plain));
    String from = plain.getInetAddress().getHostAddress();
    Thread.ofPlatform().daemon().name("signer-read").start(() -> serve(session, from));
  }

  private void serve(SignerSession session, String from) {
    AtomicBoolean isAccepted = new AtomicBoolean();
    String reason =
        session.readUntilClosed(
            hello -> {
              verifyHelloAndStoreKeys(hello);
              if (!isAccepted.getAndSet(true)) {
                choice.add(session);
                LogCode.SIGNER_CONNECTED.log("a signer has connected from {}", from);
                Thread.ofPlatform().daemon().name("signer-ping").start(() -> runPingLoop(session));
              }
            });
    if (!isAccepted.get()) {
      LogCode.SIGNER_REJECTED.log("cannot use the signer at {}: {}", from, reason);
    } else if (choice.remove(session)) {
      LogCode.SIGNER_DISCONNECTED.log(
          "the connection to the signer at {} has ended: {}", from, reason);
    }
  }

  /** Adds the keys that this node lacks. A rebuilt node may have been given any one of them. */
  private synchronized void verifyHelloAndStoreKeys(SignerMessage.Hello hello)
      throws ProtocolException {
    if (hello.version() != SignerMessage.VERSION) {
      throw new ProtocolException(
          "found protocol version " + hello.version() + ", expected " + SignerMessage.VERSION);
    }
    List<PublicKey> newer =
        hello.keys().reversed().stream().takeWhile(key -> !keys.holds(key)).toList().reversed();
    if (newer.size() == hello.keys().size()) {
      throw new ProtocolException(
          "it does not hold this validator's key " + keys.current().publicKey().hex());
    }
    if (keys.all().size() + newer.size() > PublicKeyFile.MAX_KEYS) {
      throw new ProtocolException(
          "a validator can have at most " + PublicKeyFile.MAX_KEYS + " keys");
    }
    if (!newer.isEmpty()) {
      writeKeyList(
          PublicKeyFile.pathFor(home.validatorKey()),
          Stream.concat(
                  keys.all().stream()
                      .map(Signer::publicKey)
                      .dropWhile(key -> !key.equals(keys.identity().firstKey())),
                  newer.stream())
              .toList());
      newer.forEach(key -> keys.add(new RemoteKey(key, this)));
    }

    hello.keys().stream()
        .takeWhile(key -> !keys.holds(key))
        .limit(PublicKeyFile.MAX_KEYS - keys.all().size())
        .toList()
        .reversed()
        .forEach(key -> keys.addEarlier(new RemoteKey(key, this)));
    keys.markAllRemoteKeysKnown();
    ValidatorKeyFiles stored = home.validatorKeyFiles();
    List<PublicKey> all = keys.all().stream().map(Signer::publicKey).toList();
    if (all.size() > 1 && !stored.readPublicKeys().containsAll(all)) {
      writeKeyList(stored.signerKeyListFile(), all);
    }
  }

  /** The keys may be mounted read-only. The signer then names them again after each start. */
  private static void writeKeyList(Path file, List<PublicKey> all) {
    try {
      new AtomicFile(new FileDisk(), file).replace(Bytes.utf8(PublicKeyFile.format(all)));
    } catch (DiskFailure failure) {
      LogCode.SIGNER_KEY_NOT_SAVED.log(
          "add the key {} to {}: {}", all.getLast().hex(), file, failure.getMessage());
    }
  }

  private Signer requireUnusedKey() {
    Signer newest = keys.all().getLast();
    if (session().isEmpty()) {
      throw SignerSession.notConnectedError();
    }
    if (newest.publicKey().equals(keys.current().publicKey())) {
      throw new SignerRefused(
          Rejection.of(
              "no-next-key",
              "The signer has no unused key. Run 'adn signer add-key' on its host. If you have just done that, try again in a few seconds."));
    }
    return newest;
  }

  private void runPingLoop(SignerSession session) {
    Thread.ofPlatform()
        .daemon()
        .name("signer-files")
        .start(
            () -> files.sendMissingFilesWhileConnected(session, () -> choice.isCurrent(session)));
    while (session.isOpen()) {
      session.disconnectIfTimedOut();
      choice.chooseFittest();
      try {
        var unused = session.ping().thenRun(choice::chooseFittest);
        if (choice.isCurrent(session)) {
          unused = channels.sendCommitteeExitProofs();
        }
      } catch (SignerUnavailable notNow) {
        // The next turn repeats both.
      }
      LockSupport.parkNanos(
          (choice.hasSeveral() ? SignerChoice.PING_INTERVAL : PING_INTERVAL).toNanos());
    }
  }

  /**
   * Shows the signer the last blocks of chains that were left, as before a handover, and closes the
   * link.
   */
  @Override
  public void close() {
    port.close();
    var unused =
        channels
            .sendCommitteeExitProofs()
            .handle((done, lost) -> true)
            .completeOnTimeout(false, LAST_MARKS.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    choice.disconnectAll("the node is stopping");
  }
}
