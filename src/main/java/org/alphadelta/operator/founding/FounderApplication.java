package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Joiner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Signs a founder's application. No node can run yet, so the command loads the key itself, on the
 * host that has it. A remote signer therefore never signs a founding at a node's request.
 *
 * @param home a node's home or a signer's directory
 */
public record FounderApplication(FoundingFile founding, Path home, CommandContext context) {
  /** Fails with exit code 2 unless the name is a founder's, and the home is new and has its key. */
  public ApplicationJson sign(Optional<DisplayName> name, Optional<Path> stopped)
      throws IOException, ConfigException, KeyFileException {
    if (name.filter(founding.founderNames()::contains).isEmpty()) {
      throw OperatorError.usage(
          lenientFormat(
              "Give --name with your name in %s: one of %s.",
              founding.path(), Joiner.on(", ").join(founding.founderNames())));
    }
    ChainId id = placeholderChainIdForSigning(stopped);
    SignerHome signer = SignerHome.of(home);
    Signer key = signer.exists() ? loadKey(signer) : loadKey(HomeFiles.requireHome(home));

    return ApplicationJson.of(id, Application.sign(id, key, Optional.empty(), name));
  }

  /** A stop report exists only once its validator has stopped signing. */
  private ChainId placeholderChainIdForSigning(Optional<Path> stopped) throws IOException {
    if (founding.relaunch().isPresent() != stopped.isPresent()) {
      throw OperatorError.usage(
          stopped.isPresent()
              ? founding.path() + " names no blocks to relaunch from. Leave out --stopped."
              : "This is a relaunch. Run 'adn signer stop' on your old home first, and name its report with --stopped; see docs/runbooks/lost-quorum.md.");
    }
    if (stopped.isEmpty()) {
      return founding.placeholderChainIdForSigning();
    }
    StopReport report = InputFile.read(stopped.get(), StopReport.CODEC);
    if (report.awaitsSigner()) {
      throw OperatorError.no(
          stopped.get()
              + " is from a node with a remote signer. Run 'adn signer stop' on the signer's directory too, and give that report.");
    }
    return founding.placeholderChainIdForSigning(report);
  }

  private Signer loadKey(SignerHome signer) throws KeyFileException {
    requireUnusedHome(signer.readSettings().network(), !signer.readChains().chains().isEmpty());
    return new KeyLoader(signer, context.shell())
        .loadAndVerify(signer.readSettings().keys().getFirst());
  }

  private Signer loadKey(HomeLayout node) throws ConfigException, KeyFileException {
    NodeConfig config = HomeFiles.loadConfig(node, context);
    if (config.role() == NodeConfig.NodeRole.OBSERVER) {
      throw OperatorError.usage(home + " has no validator key. Create a home without --observer.");
    }
    if (config.hasSeparateSigner()) {
      throw OperatorError.usage(
          "The key of "
              + home
              + (config.hasBuiltInSigner()
                  ? " is in its built-in signer. Give " + node.builtInSigner() + " as --home."
                  : " is in a remote signer. Run this on the signer's host, with its directory as --home."));
    }
    requireUnusedHome(config.network(), FileStatus.exists(node.pins()));
    return HomeFiles.readValidatorKeys(config).all().getFirst();
  }

  /** Such a home could not import the genesis, and the network would start with a member short. */
  private void requireUnusedHome(NetworkId network, boolean isTaken) {
    if (isTaken) {
      throw OperatorError.usage(
          home
              + " already belongs to a network. Create a new one for this founding, without a pin file.");
    }
    if (network != founding.network()) {
      throw OperatorError.usage(
          lenientFormat(
              "%s is for %s, but %s founds a %s. Create another with that --network.",
              home, network, founding.path(), founding.network()));
    }
  }
}
