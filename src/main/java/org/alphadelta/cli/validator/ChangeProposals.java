package org.alphadelta.cli.validator;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.RationaleOptions;
import org.alphadelta.cli.genesis.ChainParameterOptions;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.node.api.json.ValidatorApi.ChainValidatorsJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeRequestJson;
import org.alphadelta.node.api.json.ValidatorApi.ParameterChangeJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.founding.ApplicationFile;
import org.alphadelta.operator.proposal.ChangeLookup;
import org.alphadelta.protocol.governance.ChangeStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code adn proposal} that propose to change the validators or parameters. */
public final class ChangeProposals {
  public static final List<Class<?>> COMMANDS =
      List.of(Add.class, Remove.class, Replace.class, SetRole.class, SetParameters.class);

  private ChangeProposals() {}

  @Command
  private abstract static class Propose extends GovernanceCommand {
    @Mixin final RationaleOptions words = new RationaleOptions();

    abstract ChangeRequestJson buildRequest() throws IOException, ConfigException;

    @Override
    protected final int run() throws IOException, ConfigException, InterruptedException {
      Hash id = sendChangeRequest("/changes", Json.write(buildRequest())).changeId();
      if (awaitAndPrintChange(id).change().status() == ChangeStatus.OPEN) {
        printNote(
            "Every governor, this one included, votes with: adn proposal vote "
                + id.brief()
                + " yes");
      }
      return ExitCode.DONE;
    }
  }

  @Command
  private abstract static class OfMember extends Propose {
    @Parameters(
        index = "0",
        paramLabel = "VALIDATOR",
        description = "The validator's name, or any address that it has had.")
    private String validator = "";

    final ChangeRequestJson buildMemberRequest(
        String kind, Optional<ApplicationJson> application, Optional<Role> role) {
      return new ChangeRequestJson(
          kind, Optional.of(validator), application, role, Optional.empty(), words.rationale());
    }
  }

  @Command(
      name = "add-validator",
      description = "Propose to admit the validator that has written an application.",
      footer = "  adn proposal add-validator application.json --role governor --home node1")
  static final class Add extends Propose {
    @Parameters(
        index = "0",
        paramLabel = "FILE",
        description = "Application written by 'adn validator apply', or - for standard input.")
    private Path file = Path.of("");

    @Option(
        names = "--role",
        paramLabel = "governor|public",
        description =
            "The newcomer's role. Only governors decide on changes and upgrades. Required unless a terminal can ask for it.")
    private Optional<Role> role = Optional.empty();

    @Override
    ChangeRequestJson buildRequest() throws IOException {
      Role chosen = role.orElseGet(this::askRole);
      return new ChangeRequestJson(
          "add",
          Optional.empty(),
          Optional.of(ApplicationFile.read(file)),
          Optional.of(chosen),
          Optional.empty(),
          words.rationale());
    }

    private Role askRole() {
      String advice =
          "Only governors decide who the validators are, so a sole governor owns the chain.";
      String answer = shell().ask(advice + " The newcomer's role? [governor/public]").orElse("");
      return Stream.of(Role.values())
          .filter(one -> one.label().equals(answer))
          .findFirst()
          .orElseThrow(
              () -> OperatorError.usage("Give --role governor or --role public. " + advice));
    }
  }

  @Command(
      name = "remove-validator",
      description = "Propose to remove a validator.",
      footer = "  adn proposal remove-validator dave --title Retired --home node1")
  static final class Remove extends OfMember {

    @Override
    ChangeRequestJson buildRequest() {
      return buildMemberRequest("remove", Optional.empty(), Optional.empty());
    }
  }

  @Command(
      name = "replace-key",
      description =
          "Propose to replace a validator's lost or stolen key by the key in an application.",
      footer = "  adn proposal replace-key dave application.json --home node1")
  static final class Replace extends OfMember {

    @Parameters(
        index = "1",
        paramLabel = "FILE",
        description = "Application written by 'adn validator apply', or - for standard input.")
    private Path file = Path.of("");

    @Override
    ChangeRequestJson buildRequest() throws IOException {
      return buildMemberRequest(
          "replace", Optional.of(ApplicationFile.read(file)), Optional.empty());
    }
  }

  @Command(
      name = "set-role",
      description = "Propose to make a validator a governor or a public validator.",
      footer = "  adn proposal set-role dave governor --home node1")
  static final class SetRole extends OfMember {

    @Parameters(index = "1", paramLabel = "governor|public", description = "The new role.")
    private Role role = Role.PUBLIC;

    @Override
    ChangeRequestJson buildRequest() {
      return buildMemberRequest("role", Optional.empty(), Optional.of(role));
    }
  }

  @Command(
      name = "set-parameters",
      description = {
        "Propose to change fees, periods, limits or the version of the rules on both chains.",
        "A value that you do not name stays as it is, and 'adn validator list --parameters' shows it. After the vote, a notice period runs before the change is approved."
      },
      footer = "  adn proposal set-parameters --transfer-fee 2 --home node1")
  static final class SetParameters extends Propose {
    @Mixin private final ChainParameterOptions values = new ChainParameterOptions();

    @Override
    ChangeRequestJson buildRequest() throws IOException, ConfigException {
      ChainValidatorsJson alpha =
          new ChangeLookup(publicClient())
              .fetchValidators()
              .alpha()
              .orElseThrow(
                  () ->
                      OperatorError.cannotTell(
                          "The node has not started its chains yet. Try again later."));
      ChainParameters before = alpha.parameters().toParameters();
      ChainParameters after = applyOptions(before);
      return new ChangeRequestJson(
          "parameters",
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.of(ParameterChangeJson.of(before, after)),
          words.rationale());
    }

    private ChainParameters applyOptions(ChainParameters before) {
      try {
        return values.applyTo(Optional.of(before));
      } catch (IllegalArgumentException impossible) {
        throw OperatorError.usage("parameters: " + impossible.getMessage());
      }
    }
  }
}
