package org.alphadelta.app;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.node.config.Settings;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.signer.client.SignerLink;

/**
 * A node's validator keys, from its key files or from a remote signer.
 *
 * @param keys empty on an observer
 */
record KeySource(Optional<ValidatorKeys> keys, Optional<SignerLink> link) implements AutoCloseable {
  private static final Duration RETRY = Duration.ofMillis(250);

  /** Reads the key files, or starts to listen for the signer. */
  static KeySource open(NodeConfig config, KeyPair nodeKey) throws IOException, KeyFileException {
    if (config.role() != NodeConfig.NodeRole.VALIDATOR) {
      return new KeySource(Optional.empty(), Optional.empty());
    }
    if (!config.hasRemoteSigner()) {
      return new KeySource(Optional.of(HomeFiles.loadRotatableKeys(config)), Optional.empty());
    }
    Settings settings = config.settings();
    String host = settings.get(RemoteSignerKeys.HOST);
    int port = settings.get(RemoteSignerKeys.PORT);
    PortCheck.requireBindable(
        RemoteSignerKeys.PORT, host, port, new StartupWait(LogCode.NODE_WAITING::log));
    SignerLink link =
        new SignerLink(
            config.home(),
            HomeFiles.readRemoteSignerPublicKeys(config),
            NodeTls.of(nodeKey),
            settings.get(RemoteSignerKeys.LINK_KEY).orElseThrow());
    link.listen(new InetSocketAddress(host, port));
    return new KeySource(Optional.of(link.keys()), Optional.of(link));
  }

  /** Repeats a step of the start until the remote signer has signed what the step needs. */
  static <T> T retryUntilSigned(Supplier<T> step) {
    while (true) {
      try {
        return step.get();
      } catch (SignerUnavailable | SignerRefused notNow) {
        LogCode.SIGNER_AWAITED.log("cannot attest the genesis yet: {}", notNow.getMessage());
        LockSupport.parkNanos(RETRY.toNanos());
      }
    }
  }

  @Override
  public void close() {
    link.ifPresent(SignerLink::close);
  }
}
