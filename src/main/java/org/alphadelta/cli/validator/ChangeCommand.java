package org.alphadelta.cli.validator;

import java.io.IOException;
import java.util.function.Predicate;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.api.json.ValidatorApi.SubmittedChangeJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.cli.client.Deadline;
import org.alphadelta.cli.client.SigningNodeOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that ask the local node to sign a validator change. They return once a
 * block has the transaction, so that the next command can rely on it.
 */
@Command
abstract class ChangeCommand extends ContextCommand {
  static final String ADMIN = "/v1/admin/validators";

  @Mixin private final SigningNodeOption node = new SigningNodeOption();

  @Option(
      names = "--wait",
      description =
          "Wait until the change is effective on both chains. Exits with 3 if it is closed instead.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description =
          "Time limit for each wait (default: ${DEFAULT-VALUE}s). Exits with 4 if it is exceeded.")
  private int timeout = 120;

  ChangeCommand(CliContext context) {
    super(context);
  }

  private ChangeSender sender() throws IOException, ConfigException {
    return new ChangeSender(node.admin(), lookup(), progress(), wait, this::deadline);
  }

  final ChangeLookup lookup() throws IOException, ConfigException {
    return new ChangeLookup(node.publicPort(context));
  }

  /** Returns whether a person is watching, or a script has asked to wait. */
  final boolean isPatient() {
    return wait || shell().terminal().isPresent();
  }

  final Deadline deadline() {
    return new Deadline(timeout);
  }

  final SubmittedChangeJson send(String path, Bytes body)
      throws IOException, ConfigException, InterruptedException {
    return sender().send(path, body);
  }

  /**
   * Waits until the chain's record of a change satisfies {@code included}, and prints the change.
   */
  final ChangeDetailJson report(Hash id, Predicate<ChangeJson> included)
      throws IOException, ConfigException, InterruptedException {
    ChangeDetailJson detail = sender().await(id, included);
    print(ValidatorText.detail(detail), detail);
    return detail;
  }
}
