package org.alphadelta.cli.signer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.NetworkOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.operator.signer.SignerCreation;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.signing.SigningOrigin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn signer init}: creates the directory of a remote signer. */
@Command(
    name = "init",
    description =
        "Create the directory of a remote signer. It gets a new validator key, unless an option names an existing one.",
    footer = {
      "  adn signer init --home signer1 --network testnet",
      "  adn signer init --home signer1 --network testnet --from node1",
      "  adn signer init --home signer1 --network testnet --key validator.pem"
    })
@ShowsAddresses
public final class SignerInit extends AdnCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();
  @Mixin private final NetworkOption network = new NetworkOption();
  @Mixin private final KeyOptions keyOptions = new KeyOptions();
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description = "Home of a stopped validator. Its keys and signing state move to the signer.")
  private Optional<Path> from = Optional.empty();

  @Option(
      names = "--new-key",
      description =
          "State that the named key has never signed. Otherwise it signs nothing before 'adn signer recover'.")
  private boolean isNewKey;

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    SignerHome home = directory.newHome();
    HomeFiles.requireAbsentOrEmpty(home.root());
    SignerCreation setup = new SignerCreation(home, shell());
    Optional<HeldKey> given = keyOptions.loadGivenKey(new KeyLoader(home, shell()));
    if (from.isPresent()) {
      NodeConfig node = HomeFiles.loadConfig(HomeFiles.requireHome(from.get()), context());
      if (HomeFiles.readCurrentNetwork(node) != network.id()) {
        throw OperatorError.usage(
            "--network",
            network.id().label(),
            HomeFiles.readCurrentNetwork(node) + ", which " + node.home().root() + " runs");
      }
      setup.moveKeysFromNode(
          node,
          given,
          () ->
              confirmation.warnAndConfirm(
                  shell(),
                  "The validator's private keys will be deleted from "
                      + node.home().root()
                      + ". From then on, only this signer can sign for it."));
    } else {
      setup.create(network.id(), given, isNewKey);
    }
    if (!home.readState().history().knowsAllSignatures()) {
      printNote("note: " + SigningOrigin.recoveryAdvice(home.layout()));
    }
    printResult(home);
    return ExitCode.DONE;
  }

  private void printResult(SignerHome home) throws KeyFileException {
    record Report(String home, NetworkId network, PublicKey linkKey, PublicKey validatorKey) {}
    PublicKey link = home.readLinkKey().publicKey();
    ValidatorId validator = home.readSettings().identity();
    print(
        List.of(
            "created a signer for " + network.id() + " in " + home.root(),
            "link key       " + link.hex(),
            "validator key  " + validator.hex(),
            from.isPresent()
                ? "Next, set adn.signer.link-key to the link key in the node's config/adn.conf, and run 'adn signer serve'."
                : "Next, create the node with 'adn init --signer LINK_KEY --validator-key VALIDATOR_KEY'."),
        new Report(home.root().toString(), network.id(), link, validator.firstKey()));
  }
}
