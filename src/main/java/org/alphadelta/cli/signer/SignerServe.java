package org.alphadelta.cli.signer;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.operator.access.RestartRule;
import org.alphadelta.operator.signer.RunningSigner;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.serve.NodeDialer;
import org.alphadelta.signer.serve.SigningService;
import org.alphadelta.signer.store.SignerHome;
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
    SignerHome home = directory.newHome();
    if (!directory.home().root().equals(home.root())) {
      throw OperatorError.usage(home.root() + " has a built-in signer, which 'adn start' runs.");
    }
    try {
      throw serveUntilFailure(home, targets);
    } catch (Exception failure) {
      throw RestartRule.applyTo(failure, home.layout());
    }
  }

  private Exception serveUntilFailure(SignerHome home, List<NodeDialer.Node> targets)
      throws Exception {
    home.requireMounted();
    RestartRule.requireFitToStart(home.layout());
    // The directory stays locked until the process ends, because the dialers may still be signing.
    RunningSigner signer = new RunningSigner(home, new SigningService(home), shell());
    Runtime.getRuntime().addShutdownHook(new Thread(signer::releaseClaim, "signer-exit"));
    signer.start(targets);
    if (!NativeLibrary.unpack(Ed25519::loadNative, home.root().toAbsolutePath())) {
      LogCode.NODE_JAVA_SIGNATURES.log("using the Java implementation of Ed25519, which is slower");
    }
    return signer.failure().get();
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
