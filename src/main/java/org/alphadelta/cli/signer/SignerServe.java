package org.alphadelta.cli.signer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.serve.HeldKey;
import org.alphadelta.signer.serve.NodeDialer;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.signer.serve.SigningService;
import org.alphadelta.storage.leveldb.NativeLibrary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn signer serve}: runs a remote signer until it is stopped, or its disk fails. */
@Command(
    name = "serve",
    description = "Run a remote signer until it is stopped. It dials its validator's node.",
    footer = "  adn signer serve --home signer1 --node NODE_KEY@10.0.0.5:4135")
public final class SignerServe extends AdnCommand {
  /** How often the settings are read, to find a key that {@code add-key} has added. */
  private static final Duration SETTINGS_POLL = Duration.ofMillis(250);

  @Mixin private final SignerHomeOption directory = new SignerHomeOption();

  @Option(
      names = "--node",
      required = true,
      split = ",",
      paramLabel = "KEY@HOST:PORT",
      description =
          "Node key in hex, and the node's adn.signer.port. Repeat it for each machine of a clustered validator.")
  private List<String> nodes = new ArrayList<>();

  @Override
  protected int run() throws Exception {
    List<NodeDialer.Node> targets = nodes.stream().map(SignerServe::parseNode).distinct().toList();
    SignerHome home = directory.home();
    KeyLoader loader = new KeyLoader(home, shell());
    BlockingQueue<Exception> failures = new ArrayBlockingQueue<>(1);
    List<HeldKey> tried = home.readSettings().keys();
    // The directory stays locked until the process ends, because the dialers may still be signing.
    SigningService service = new SigningService(home);
    KeyPair linkKey = home.readLinkKey();
    loadKey(service, tried.getLast(), loader);
    tried.subList(0, tried.size() - 1).forEach(key -> tryLoadKey(service, key, loader));
    targets.forEach(node -> new NodeDialer(node, linkKey, service, failures::offer).start());
    if (!NativeLibrary.unpack(Ed25519::loadNative, home.root().toAbsolutePath())) {
      LogCode.NODE_JAVA_SIGNATURES.log("using the Java implementation of Ed25519, which is slower");
    }
    while (true) {
      Exception failure = failures.poll(SETTINGS_POLL.toMillis(), TimeUnit.MILLISECONDS);
      if (failure != null) {
        throw failure;
      }
      tried = loadAddedKeys(service, home, loader, tried);
    }
  }

  /** Loads each added or edited entry once. */
  private static List<HeldKey> loadAddedKeys(
      SigningService service, SignerHome home, KeyLoader loader, List<HeldKey> tried) {
    try {
      List<HeldKey> listed = home.readSettings().keys();
      listed.stream()
          .filter(key -> !tried.contains(key))
          .forEach(key -> tryLoadKey(service, key, loader));
      return listed;
    } catch (OperatorError beingEdited) {
      return tried; // the next start reports a mistake that stays
    }
  }

  private static void loadKey(SigningService service, HeldKey key, KeyLoader loader)
      throws KeyFileException {
    service.addKey(loader.load(key));
    LogCode.SIGNER_SERVING.log(
        "holding the key {} from {}", key.publicKey().hex(), KeyLoader.describe(key.source()));
  }

  /** An old key may have been destroyed, and a bad new key must not stop the current one. */
  private static void tryLoadKey(SigningService service, HeldKey key, KeyLoader loader) {
    try {
      loadKey(service, key, loader);
    } catch (KeyFileException | OperatorError unusable) {
      LogCode.SIGNER_KEY_UNUSABLE.log(
          "cannot sign with the key {}: {}", key.publicKey().hex(), unusable.getMessage());
    }
  }

  private static NodeDialer.Node parseNode(String text) {
    int at = text.indexOf('@');
    return ListenAddress.parse(text.substring(at + 1))
        .filter(address -> text.matches("[0-9a-fA-F]{64}@.*"))
        .map(address -> new NodeDialer.Node(PublicKey.ofHex(text.substring(0, at)), address))
        .orElseThrow(
            () ->
                OperatorError.usage(
                    "--node",
                    "'" + text + "'",
                    "KEY@HOST:PORT, with the node key that 'adn keys list' prints"));
  }
}
