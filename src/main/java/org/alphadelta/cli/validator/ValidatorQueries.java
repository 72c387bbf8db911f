package org.alphadelta.cli.validator;

import java.io.IOException;
import java.util.List;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeListJson;
import org.alphadelta.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HashPrefix;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code adn validator} that only read from a node. */
final class ValidatorQueries {
  private ValidatorQueries() {}

  @Command
  abstract static class Query extends ContextCommand {
    @Mixin private final NodeOption node = new NodeOption();

    Query(CliContext context) {
      super(context);
    }

    final ChangeLookup lookup() throws IOException, ConfigException {
      return new ChangeLookup(node.publicPort(context));
    }
  }

  @Command(
      name = "list",
      description = "List the validators, and the changes that are open or scheduled.",
      footer = {
        "  adn validator list --home node1",
        "  adn validator list --node http://10.0.0.1:4180"
      })
  static final class ListAll extends Query {
    ListAll(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      ValidatorsJson all = lookup().validators();
      print(ValidatorText.validators(all, names()), all);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "history",
      description = "List the validator changes of the current chains, newest first.",
      footer = "  adn validator history --home node1")
  static final class History extends Query {
    @Option(
        names = "--limit",
        paramLabel = "N",
        description = "Show at most this many changes (default: ${DEFAULT-VALUE}).")
    private int limit = 100;

    History(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      ChangeListJson newest = lookup().newest(limit);
      boolean none = newest.changes().isEmpty() && newest.nextSkip().isEmpty();
      print(
          none
              ? List.of("no validator changes up to Alpha height " + newest.height())
              : Json.list(newest.changes(), ValidatorText::line),
          newest);
      if (newest.nextSkip().isPresent()) {
        shell().say("There are older changes. Raise --limit to see them.");
      }
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "show",
      description = "Show a validator change, its votes, and the committee that it would leave.",
      footer = "  adn validator show 5f0c93ab --home node1")
  static final class Show extends Query {
    @Parameters(paramLabel = "ID", description = "Id of the change, or its first digits.")
    private HashPrefix id = HashPrefix.UNSET;

    Show(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      ChangeDetailJson detail = lookup().get(id);
      print(ValidatorText.detail(detail), detail);
      return ExitCode.DONE;
    }
  }
}
