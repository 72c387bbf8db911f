package org.alphadelta.cli.validator;

import java.io.IOException;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.node.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.proposal.ChangeLookup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn validator list}: prints the committee. */
@Command(
    name = "list",
    description = "List the validators, and the changes that are open or scheduled.",
    footer = {
      "  adn validator list --home node1",
      "  adn validator list --parameters --node http://10.0.0.1:4180"
    })
final class ValidatorList extends AdnCommand {
  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = "--parameters",
      description = "List the fees, periods and limits in force instead.")
  private boolean parameters;

  @Override
  protected int run() throws IOException, ConfigException {
    ValidatorsJson all = new ChangeLookup(node.publicClient(context())).fetchValidators();
    print(
        parameters
            ? ValidatorText.tabulateParameters(all)
            : ValidatorText.tabulateValidators(all, validatorNames()),
        all);
    return ExitCode.DONE;
  }
}
