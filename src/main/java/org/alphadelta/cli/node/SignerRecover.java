package org.alphadelta.cli.node;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.recovery.ChainTip;
import org.alphadelta.operator.recovery.SignerRecovery;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn signer recover}: lets a validator sign again after its signing state was lost or
 * restored (docs/design.md#recovery). {@link SignerRecovery} has the rules.
 */
@Command(
    name = "recover",
    description =
        "Let a validator sign again after its signing state was lost or restored. Give a stopped signer's directory or a stopped node's home. The heights come from other nodes and are verified from the pin file.",
    footer = {
      "  adn signer recover --home node1 --node http://10.0.0.2:4180",
      "  adn signer recover --home signer1 --node http://10.0.0.2:4180 --pins pins.json"
    })
final class SignerRecover extends AdnCommand {
  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--node",
      paramLabel = "URL",
      description = "Public port of a current node of the network. Can be repeated.")
  private List<URI> nodes = new ArrayList<>();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "The network's pin file (default: that of the home). A signer has none of its own.")
  private Optional<Path> pins = Optional.empty();

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description =
          "How long to watch the chains at most. Blocks of the first 10s do not count as new (default: 30s).")
  private int waitSeconds = 30;

  @Option(
      names = ChainTip.ACCEPT,
      description =
          "Continue although no position is provably safe. This covers only the chains that the warning names. Without --node, continue where the validator's own records end. --yes does not imply this.")
  private boolean acceptsRisk;

  @Option(
      names = "--new-key",
      description = "Ask nobody, because the key was made elsewhere and has never signed.")
  private boolean isNewKey;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    var request =
        new SignerRecovery.Request(
            home.path(), nodes, pins, Duration.ofSeconds(waitSeconds), acceptsRisk, isNewKey);
    SignerRecovery.Result result =
        new SignerRecovery(
                request,
                context(),
                progress(),
                warning -> confirmation.warnAndConfirm(shell(), warning))
            .recoverSigningState();
    return printResult(result.states(), result.outcome());
  }

  private int printResult(List<SignRecord> states, String outcome) {
    record Report(List<Record> signStates, String outcome) {}
    print(
        Stream.concat(
                states.stream()
                    .map(state -> state.chain() + "  " + SigningReport.describeWatermark(state)),
                Stream.of(outcome))
            .toList(),
        new Report(states.stream().map(SigningReport::toJson).toList(), outcome));
    return ExitCode.DONE;
  }
}
