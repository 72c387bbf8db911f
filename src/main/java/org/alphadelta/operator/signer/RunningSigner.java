package org.alphadelta.operator.signer;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.operator.access.OperatorShell;
import org.alphadelta.signer.serve.NodeDialer;
import org.alphadelta.signer.serve.SigningService;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;

/**
 * A signer at work: its keys are loaded, its directory is locked, and it dials its nodes. {@code
 * adn signer serve} runs one, and so does a node whose signer is built in.
 */
public final class RunningSigner implements AutoCloseable {
  /** How often the signer looks for a key that {@code add-key} has added, and at etcd. */
  private static final Duration POLL = Duration.ofMillis(250);

  private final SignerHome home;
  private final KeyLoader loader;
  private final SigningService service;
  private final KeyPair linkKey;
  private final Runnable releaseClaim;
  private final List<NodeDialer> dialers = new ArrayList<>();
  private final CompletableFuture<Exception> failure = new CompletableFuture<>();
  private final Thread poller =
      Thread.ofPlatform().daemon().name("signer-poll").unstarted(this::runPollLoop);
  private List<HeldKey> tried;
  private volatile boolean isClosed;

  /**
   * Takes over a service, and loads the keys. Fails with exit code 2 if the newest key is unusable.
   *
   * @param shell supplies the PIN of a token
   */
  public RunningSigner(SignerHome home, SigningService service, OperatorShell shell)
      throws KeyFileException {
    this.home = home;
    this.service = service;
    this.loader = new KeyLoader(home, shell);
    try {
      this.linkKey = home.readLinkKey();
      this.tried = home.readSettings().keys();
      loadKey(tried.getLast());
      this.releaseClaim =
          home.findClaim()
              .map(claim -> claim.take(home.readState().maySignBlocks()))
              .orElse(() -> {});
    } catch (KeyFileException | RuntimeException unusable) {
      service.close();
      throw unusable;
    }
    tried.subList(0, tried.size() - 1).forEach(this::tryLoadKey);
  }

  public PublicKey linkKey() {
    return linkKey.publicKey();
  }

  /** Begins to serve these nodes, on threads of its own. Call it once. */
  public void start(List<NodeDialer.Node> nodes) {
    nodes.forEach(node -> dialers.add(new NodeDialer(node, linkKey, service, failure::complete)));
    dialers.forEach(NodeDialer::start);
    poller.start();
  }

  /** Completes if the signer's disk fails. The process must then stop. */
  public CompletableFuture<Exception> failure() {
    return failure;
  }

  private void runPollLoop() {
    try {
      while (!isClosed) {
        loadAddedKeys();
        service.poll();
        LockSupport.parkNanos(POLL.toNanos());
      }
    } catch (RuntimeException failed) {
      failure.complete(failed);
    }
  }

  /** Loads each added or edited entry once. */
  private void loadAddedKeys() {
    try {
      List<HeldKey> listed = home.readSettings().keys();
      listed.stream().filter(key -> !tried.contains(key)).forEach(this::tryLoadKey);
      tried = listed;
    } catch (OperatorError beingEdited) {
      // The next start reports a mistake that stays.
    }
  }

  private void loadKey(HeldKey key) throws KeyFileException {
    service.addKey(loader.load(key));
    LogCode.SIGNER_SERVING.log(
        "holding the key {} from {}", key.publicKey().hex(), KeyLoader.describe(key.source()));
  }

  /** An old key may have been destroyed, and a bad new key must not stop the current one. */
  private void tryLoadKey(HeldKey key) {
    try {
      loadKey(key);
    } catch (KeyFileException | OperatorError unusable) {
      LogCode.SIGNER_KEY_UNUSABLE.log(
          "cannot sign with the key {}: {}", key.publicKey().hex(), unusable.getMessage());
    }
  }

  /** Makes earlier copies of the state recognizable, for a process that is about to exit. */
  public void releaseClaim() {
    releaseClaim.run();
  }

  /** Waits for the work in progress, and unlocks the directory. */
  @Override
  public void close() throws IOException {
    isClosed = true;
    LockSupport.unpark(poller);
    for (NodeDialer dialer : dialers) {
      dialer.close();
    }
    Uninterruptibles.joinUninterruptibly(poller);
    releaseClaim.run();
    service.close();
  }
}
