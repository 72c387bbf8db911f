package org.alphadelta.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.AccessApi.AdminTokensJson;
import org.alphadelta.api.json.AccessApi.NewTokenJson;
import org.alphadelta.api.json.AccessApi.TokenRequestJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.routes.AdminTokens;
import org.alphadelta.cli.AdminAccess;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn token}: manages the named tokens of a running node's admin port. */
@Command(
    name = "token",
    subcommands = {
      TokenCommand.Create.class,
      TokenCommand.ListAll.class,
      TokenCommand.Revoke.class
    },
    description = {
      "Create, list and revoke named admin tokens.",
      "The journal, which is public, names the token of each request that changes something. Commands take a token from ADN_TOKEN_FILE or ADN_TOKEN. A user who cannot read the home also sets ADN_ADMIN_PORT.",
      "The node must be running. Each machine of a cluster has its own tokens, and no backup holds them."
    },
    footer = "  adn token create payroll --home node1")
public final class TokenCommand extends CommandGroup {
  private static final String PATH = "/v1/admin/tokens";

  private static String checked(String name) {
    if (!name.matches(AdminTokens.NAME)) {
      throw OperatorError.usage("NAME must have " + AdminTokens.NAME_FORM + ", such as alice.");
    }
    return name;
  }

  @Command(
      name = "create",
      description = "Create a token, and print it once. The node keeps only its hash.",
      footer = {
        "  adn token create payroll --home node1",
        "  adn token create monitor --read-only --home node1"
      })
  static final class Create extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Parameters(paramLabel = "NAME", description = "Name that the public journal shows.")
    private String name = "";

    @Option(names = "--read-only", description = "Allow only requests that change nothing.")
    private boolean readOnly;

    @Override
    protected int run() throws IOException {
      var request = new TokenRequestJson(checked(name), Optional.of(readOnly));
      JsonNode created = AdminAccess.node(home.path(), shell()).post(PATH, request);
      print(Json.read(created, NewTokenJson.class).token(), created);
      say(
          "note: the token is shown only once. Keep it in a file of mode 600, and name that in ADN_TOKEN_FILE.");
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "list",
      description = "List the valid tokens. The one in run/admin.json is named owner.",
      footer = "  adn token list --home node1")
  static final class ListAll extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Override
    protected int run() throws IOException {
      AdminTokensJson all = AdminAccess.node(home.path(), shell()).get(PATH, AdminTokensJson.class);
      Table table = new Table();
      all.tokens()
          .forEach(one -> table.row(one.name(), one.readOnly() ? "read-only" : "read-write"));
      print(table, all);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "revoke",
      description = "Revoke a token at once.",
      footer = "  adn token revoke payroll --home node1")
  static final class Revoke extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Parameters(paramLabel = "NAME", description = "Name of the token.")
    private String name = "";

    @Override
    protected int run() throws IOException {
      String path = PATH + "/" + checked(name) + "/revoke";
      print("revoked " + name, AdminAccess.node(home.path(), shell()).post(path, Map.of()));
      return ExitCode.DONE;
    }
  }
}
