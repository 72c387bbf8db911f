package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.IpfsKeys;
import org.alphadelta.node.config.Settings;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.ipfs.IpfsUrl;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.proposal.ParameterFiles;
import org.alphadelta.operator.proposal.ProposedFiles;
import org.alphadelta.protocol.genesis.GenesisParameters;
import picocli.CommandLine.Option;

/** A picocli mixin for commands that fetch missing parameter files from IPFS gateways. */
final class GatewayOption {
  @Option(
      names = "--gateway",
      paramLabel = "URL",
      description =
          "IPFS gateway to ask for a missing parameter file, such as http://127.0.0.1:8080. May "
              + "be repeated (default with --home: adn.ipfs.gateways).")
  private List<URI> given = new ArrayList<>();

  /** Converts the value of an option. Fails with exit code 2 unless it is an HTTP URL. */
  static IpfsUrl parseUrl(String option, URI value) {
    return IpfsUrl.parse(value.toString())
        .orElseThrow(
            () -> OperatorError.usage(option + " needs a URL of the form http://HOST:PORT."));
  }

  /** Returns the gateways of the command line, or else those of the home. */
  Gateways gateways(Optional<Path> home, CliContext context) throws ConfigException {
    List<IpfsUrl> urls = given.stream().map(one -> parseUrl("--gateway", one)).toList();
    Duration timeout = IpfsKeys.STANDARD_TIMEOUT;
    if (home.isPresent()) {
      Settings settings =
          HomeFiles.loadConfig(HomeFiles.requireHome(home.get()), context).settings();
      urls = urls.isEmpty() ? settings.get(IpfsKeys.GATEWAYS) : urls;
      timeout = settings.get(IpfsKeys.TIMEOUT);
    }
    return new Gateways(urls, timeout, context.shell().environment());
  }

  /**
   * Decodes a parameter file from its usual places, or else from a gateway, and stores nothing.
   * Fails with exit code 4 if no source has the file, or 3 if it is malformed.
   */
  static GenesisParameters readOrFetchParameters(
      ChainKind kind, Cid cid, ProposedFiles files, Gateways gateways, Shell shell)
      throws IOException, InterruptedException {
    try {
      return files.readParameters(kind, cid);
    } catch (OperatorError error) {
      if (error.exitCode() != ExitCode.CANNOT_TELL) {
        throw error;
      }
      Gateways.Fetched fetched =
          gateways
              .fetch(cid, failure -> shell.printNote("warning: " + failure.sentence() + "."))
              .orElseThrow(() -> withGatewayAdvice(error, gateways));
      shell.printNote("note: fetched " + cid + " from " + fetched.gateway() + ".");
      return ParameterFiles.decode(fetched.content(), cid);
    }
  }

  private static OperatorError withGatewayAdvice(OperatorError missing, Gateways gateways) {
    return new OperatorError(
        missing.exitCode(),
        missing.lines().getFirst()
            + (gateways.isEmpty()
                ? " If it is on IPFS, use --gateway."
                : " No IPFS gateway supplied it either."));
  }
}
