package org.alphadelta.cli.validator;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.client.SigningNodeOption;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.DisplayName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn validator apply}: signs a newcomer's application to join the committee. */
@Command(
    name = "apply",
    description = {
      "Sign an application to become a validator, which proves that this node holds its key. Send the application to a governor. It holds no secret.",
      "Keep the node running, because it must confirm on chain that it is in sync."
    },
    footer = "  adn validator apply --name erin --home node5 --out application.json")
final class ValidatorApply extends ContextCommand {
  private static final int MAX_BYTES = 4096;

  @Mixin private final SigningNodeOption node = new SigningNodeOption();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "The validator's name, which everybody sees beside its address. It has up to 24 lower-case letters, digits and hyphens.")
  private Optional<DisplayName> name = Optional.empty();

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "New file for the application (default: standard output).")
  private Optional<Path> out = Optional.empty();

  ValidatorApply(CliContext context) {
    super(context);
  }

  /** Reads an application. Fails with exit code 3 if the file holds something else. */
  static ApplicationJson read(Path file) throws IOException {
    try {
      return Json.read(InputFile.bytes(file, MAX_BYTES).utf8(), ApplicationJson.class);
    } catch (Json.MalformedException e) {
      throw OperatorError.no(
          file
              + " is not an application. Ask the newcomer for the output of 'adn validator apply'.");
    }
  }

  @Override
  protected boolean showsNames() {
    return false;
  }

  @Override
  protected int run() throws IOException {
    ApplicationJson application =
        node.admin()
            .post(
                ChangeCommand.ADMIN + "/application" + name.map(one -> "?name=" + one).orElse(""),
                "application/json",
                Bytes.EMPTY,
                ApplicationJson.class);
    String text = Json.tree(application).toPrettyString();
    if (out.isPresent()) {
      HomeFiles.write(out.get(), text + "\n", false);
    }
    print(
        out.map(
                file ->
                    List.of("wrote the application of " + application.address() + " to " + file))
            .orElseGet(() -> text.lines().toList()),
        application);
    shell()
        .say(
            "Send it to a governor, who runs 'adn validator propose add FILE'. Keep this node running.");
    return ExitCode.DONE;
  }
}
