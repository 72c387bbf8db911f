package org.alphadelta.app;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.node.config.Settings;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.operator.access.OperatorShell;
import org.alphadelta.operator.signer.RunningSigner;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.client.SignerLink;
import org.alphadelta.signer.serve.HomeSigner;
import org.alphadelta.signer.serve.NodeDialer;
import org.alphadelta.signer.serve.SigningService;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.Disk;

/**
 * A node's validator keys, and their signer. Only this class chooses among the kinds of signer.
 *
 * @param keys empty on an observer
 * @param failure completes with the reason to stop the node, if its built-in signer fails
 * @param releaseClaim outdates all copies of a signing state in files; may be repeated
 */
record KeySource(
    Optional<ValidatorKeys> keys,
    CompletableFuture<Stop> failure,
    Runnable releaseClaim,
    Closeable signer)
    implements AutoCloseable {
  private static final Duration RETRY = Duration.ofMillis(250);
  private static final String LOOPBACK = "127.0.0.1";

  /** Reads the key files, starts the built-in signer, or starts to listen for remote signers. */
  static KeySource open(NodeConfig config, KeyPair nodeKey, OperatorShell shell, Disk disk)
      throws IOException, KeyFileException {
    if (config.hasBuiltInSigner()) {
      return startBuiltInSigner(config, nodeKey, shell);
    }
    if (config.hasRemoteSigner()) {
      return listenForSigners(config, nodeKey);
    }
    return config.role() == NodeConfig.NodeRole.VALIDATOR
        ? openHomeSigner(config, disk)
        : new KeySource(Optional.empty(), new CompletableFuture<>(), () -> {}, () -> {});
  }

  private static KeySource openHomeSigner(NodeConfig config, Disk disk) throws KeyFileException {
    Optional<ValidatorId> known = config.home().validatorId();
    HomeSigning state =
        HomeFiles.homeSigning(
            disk,
            config.home(),
            known.isPresent() ? known.get() : HomeFiles.readValidatorId(config));
    HomeSigner signer = new HomeSigner(state);
    ValidatorKeys keys = HomeFiles.loadRotatableKeys(config, signer);
    LateFiles.requireSigningState(state);
    Runnable releaseClaim = state.claim().take(!state.isStopped());
    return new KeySource(
        Optional.of(keys),
        new CompletableFuture<>(),
        releaseClaim,
        () -> {
          signer.close();
          releaseClaim.run();
        });
  }

  private static KeySource listenForSigners(NodeConfig config, KeyPair nodeKey)
      throws IOException, KeyFileException {
    Settings settings = config.settings();
    String host = BindHosts.forSigners(config);
    int port = settings.get(RemoteSignerKeys.PORT);
    PortCheck.requireBindable(
        RemoteSignerKeys.PORT, host, port, new StartupWait(LogCode.NODE_WAITING::log));
    SignerLink link =
        new SignerLink(
            config.home(),
            HomeFiles.readSignerPublicKeys(config),
            NodeTls.of(nodeKey),
            settings.get(RemoteSignerKeys.LINK_KEY).orElseThrow(),
            /* isBuiltIn= */ false);
    link.listen(new InetSocketAddress(host, port));
    return new KeySource(
        Optional.of(link.keys()), new CompletableFuture<>(), () -> {}, link::close);
  }

  /** The signer dials its node like a remote one, so that both kinds run the same code. */
  private static KeySource startBuiltInSigner(
      NodeConfig config, KeyPair nodeKey, OperatorShell shell)
      throws IOException, KeyFileException {
    SignerHome home = requireBuiltInSigner(config);
    List<PublicKey> known = HomeFiles.readSignerPublicKeys(config);
    RunningSigner signer = new RunningSigner(home, SigningService.builtIn(home), shell);
    SignerLink link =
        new SignerLink(
            config.home(), known, NodeTls.of(nodeKey), signer.linkKey(), /* isBuiltIn= */ true);
    int port = link.listen(new InetSocketAddress(LOOPBACK, 0));
    signer.start(
        List.of(new NodeDialer.Node(nodeKey.publicKey(), new ListenAddress(LOOPBACK, port))));
    return new KeySource(
        Optional.of(link.keys()),
        signer.failure().thenApply(cause -> Stop.of("built-in signer", cause)),
        signer::releaseClaim,
        () -> {
          signer.releaseClaim();
          link.close();
          signer.close();
        });
  }

  /** Fails as the start of a built-in signer would, but locks nothing and does not ask etcd. */
  static void checkBuiltInSigner(NodeConfig config, OperatorShell shell) throws KeyFileException {
    SignerHome home = requireBuiltInSigner(config);
    home.checkFiles();
    new KeyLoader(home, shell).load(home.readSettings().keys().getLast());
  }

  private static SignerHome requireBuiltInSigner(NodeConfig config) {
    SignerHome home = SignerHome.of(config.home().builtInSigner());
    home.requireMounted();
    if (config.hasSiblings() && !home.isShared()) {
      throw OperatorError.usage(
          "adn.cluster.addresses lists other machines, but the built-in signer has its state in files, so they would sign twice. Run 'adn cluster leave'.");
    }
    return home;
  }

  /** Repeats a step of the start until the signer has signed what the step needs. */
  <T> T retryUntilSigned(Supplier<T> step) {
    while (!failure.isDone()) {
      try {
        return step.get();
      } catch (SignerUnavailable | SignerRefused notNow) {
        LogCode.SIGNER_AWAITED.log("cannot attest the genesis yet: {}", notNow.getMessage());
        LockSupport.parkNanos(RETRY.toNanos());
      }
    }
    Throwable cause = failure.join().cause().orElseThrow();
    throw cause instanceof RuntimeException own ? own : new CompletionException(cause);
  }

  @Override
  public void close() throws IOException {
    signer.close();
  }
}
