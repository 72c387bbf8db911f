package org.alphadelta.cli.validator;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.founding.FounderApplication;
import org.alphadelta.operator.founding.FoundingFile;
import org.alphadelta.operator.founding.ShortPeriods;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn validator apply}: signs a newcomer's application to join the committee. */
@Command(
    name = "apply",
    description = {
      "Sign an application to become a validator, which proves that you hold its key. It holds no secret.",
      "To join a running network, send it to a governor. Keep the node running, because it must confirm on chain that it is in sync.",
      "To found a network, give --founding, and send it to the other founders. No node runs yet."
    },
    footer = {
      "  adn validator apply --name erin --home node5 --out application.json",
      "  adn validator apply --founding founding.txt --name alice --home node1 --out alice.json"
    })
@ShowsAddresses
final class ValidatorApply extends AdnCommand {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description =
          "Home directory of the node. With --founding, a remote signer's directory if that holds the key.")
  private Path home = Path.of("");

  @Option(
      names = "--founding",
      paramLabel = "FILE",
      description =
          "The founding file of a new network, to whose values you agree. 'adn genesis found --help' describes it.")
  private Optional<Path> founding = Optional.empty();

  @Option(
      names = "--stopped",
      paramLabel = "FILE",
      description = "If the founding file is for a relaunch: your report from 'adn signer stop'.")
  private Optional<Path> stopped = Optional.empty();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "The validator's name, which everybody sees beside its address. It has up to 24 lower-case letters, digits and hyphens.")
  private Optional<DisplayName> name = Optional.empty();

  @Option(
      names = "--out",
      paramLabel = StandardOutput.FILE_OR_DASH,
      description = "New file for the application (default: standard output).")
  private Optional<Path> out = Optional.empty();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    ApplicationJson application =
        founding.isPresent()
            ? signFounderApplication(FoundingFile.read(founding.get()))
            : AdminAccess.adminClient(home, shell())
                .post(
                    GovernanceCommand.ADMIN
                        + "/application"
                        + name.map(one -> "?name=" + one).orElse(""),
                    "application/json",
                    Bytes.EMPTY,
                    ApplicationJson.class);
    String text = Json.toTree(application).toPrettyString();
    Optional<Path> target = out.filter(file -> !StandardOutput.isDash(file));
    if (target.isPresent()) {
      HomeFiles.createFile(target.get(), text + "\n", false);
    }
    print(
        target
            .map(
                file ->
                    List.of("wrote the application of " + application.address() + " to " + file))
            .orElseGet(() -> text.lines().toList()),
        application);
    printNote(
        founding.isPresent()
            ? "Send it to the other founders. When you have theirs, run 'adn genesis found FOUNDING_FILE APPLICATION... --out DIR'."
            : "Send it to a governor, who runs 'adn proposal add-validator FILE'. Keep this node running.");
    return ExitCode.DONE;
  }

  private ApplicationJson signFounderApplication(FoundingFile file)
      throws IOException, ConfigException, KeyFileException {
    // A relaunch takes its defaults from the old chains, which only 'adn genesis found' reads.
    ShortPeriods.findWarning(Optional.empty(), file.chain())
        .filter(any -> file.relaunch().isEmpty())
        .ifPresent(warning -> confirmation.warnAndConfirm(shell(), warning));
    return new FounderApplication(file, home, context()).sign(name, stopped);
  }
}
