package org.alphadelta.cli.node;

import com.google.common.base.Joiner;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.Table;
import org.alphadelta.cli.journal.TypedTime;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.admin.AdminTokens;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.AccessApi.AdminTokenJson;
import org.alphadelta.node.api.json.AccessApi.AdminTokensJson;
import org.alphadelta.node.api.json.AccessApi.NewTokenJson;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.AccessApi.TokenRequestJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code adn token}: manages the named tokens of a node's admin port. */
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
      "Only create needs a running node. Each machine of a cluster has its own tokens, and no backup holds them."
    },
    footer = "  adn token create payroll --scope pay --home node1")
public final class TokenCommand extends CommandGroup {
  private static final String PATH = "/v1/admin/tokens";

  private static String requireValidName(String name) {
    if (!name.matches(AdminTokens.NAME)) {
      throw OperatorError.usage("NAME must have " + AdminTokens.NAME_FORM + ", such as alice.");
    }
    return name;
  }

  /** Returns the home if no process holds it, so that a command can use the file of tokens. */
  private static Optional<HomeLayout> findStoppedHomeAndAuthorize(HomeOption home, Shell shell)
      throws IOException {
    if (AdminAccess.hasOnlyTokenAccess(home.path(), shell)
        || HomeLock.findHolder(home.requireHome()).isPresent()) {
      return Optional.empty();
    }
    AdminAccess.authorizeCaller(home.requireHome(), shell, Scope.OWNER);
    return Optional.of(home.requireHome());
  }

  @Command(
      name = "create",
      description = "Create a token, and print it once. The node keeps only its hash.",
      footer = {
        "  adn token create payroll --scope pay --expires 90d --home node1",
        "  adn token create monitor --scope read --home node1"
      })
  static final class Create extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Parameters(paramLabel = "NAME", description = "Name that the public journal shows.")
    private String name = "";

    @Option(
        names = "--scope",
        split = ",",
        paramLabel = "SCOPE",
        description =
            "What the token may do: read, pay (transfers), operate (log levels, backups, dumps, retrying an upgrade) or govern (proposals, votes, keys, membership). Every token may read. Default: all four.")
    private List<String> scopes = new ArrayList<>();

    @Option(names = "--read-only", description = "The same as --scope read.")
    private boolean readOnly;

    @Option(
        names = "--expires",
        paramLabel = "WHEN",
        description =
            "End of the token: a time from now such as 12h or 90d, or a UTC time such as 2030-01-31T12:00:00Z. Default: never.")
    private Optional<String> expires = Optional.empty();

    private static Scope parseScope(String text) {
      return Labeled.of(Scope.class, text)
          .filter(Scope.NAMED::contains)
          .orElseThrow(
              () ->
                  OperatorError.usage(
                      "--scope: '" + text + "' is no scope. Use read, pay, operate or govern."));
    }

    private Instant parseExpiry(String text) {
      Instant end =
          Instant.ofEpochMilli(TypedTime.parseLaterTime("--expires", text, this::printNote));
      if (!end.isAfter(Instant.now())) {
        throw OperatorError.usage(
            "--expires: '" + text + "' is not in the future. Give a later time.");
      }
      return end;
    }

    @Override
    protected int run() throws IOException {
      if (readOnly && !scopes.isEmpty()) {
        throw OperatorError.usage("Give only one of --read-only and --scope.");
      }
      var request =
          new TokenRequestJson(
              requireValidName(name),
              Optional.of(readOnly),
              Optional.of(Json.mapList(scopes, Create::parseScope)).filter(all -> !all.isEmpty()),
              expires.map(this::parseExpiry).map(Instant::toString));
      JsonNode created = AdminAccess.adminClient(home.path(), shell()).post(PATH, request);
      print(Json.read(created, NewTokenJson.class).token(), created);
      if (!readOnly && scopes.isEmpty()) {
        printNote("warning: this token may pay, operate and govern. Limit a token with --scope.");
      }
      printNote(
          "note: the token is shown only once. Keep it in a file of mode 600, and name that in ADN_TOKEN_FILE.");
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "list",
      description =
          "List the tokens with their scopes and expiry, and how many requests outside its scopes each has made since the node started. The one in run/admin.json is named owner.",
      footer = "  adn token list --home node1")
  static final class ListAll extends AdnCommand {
    @Mixin private final HomeOption home = new HomeOption();

    @Override
    protected int run() throws IOException {
      Optional<HomeLayout> stopped = findStoppedHomeAndAuthorize(home, shell());
      AdminTokensJson all =
          stopped.isPresent()
              ? AdminTokens.ofFile(stopped.get().adminTokens()).list()
              : AdminAccess.adminClient(home.path(), shell()).get(PATH, AdminTokensJson.class);
      Table table = new Table().row("NAME", "SCOPES", "EXPIRES", "NOTES");
      for (AdminTokenJson one : all.tokens()) {
        table.row(
            one.name(),
            Joiner.on(",").join(one.scopes()),
            one.expires().orElse("never"),
            formatNotes(one));
      }
      print(table, all);
      return ExitCode.DONE;
    }

    private static String formatNotes(AdminTokenJson token) {
      List<String> notes = new ArrayList<>();
      if (token.expired()) {
        notes.add("expired");
      }
      if (token.predatesScopes()) {
        notes.add("keeps its rights from before there were scopes");
      }
      if (token.outOfScope() > 0) {
        notes.add("requests outside its scopes: " + token.outOfScope());
      }
      return String.join("; ", notes);
    }
  }

  @Command(
      name = "revoke",
      description =
          "Revoke a token at once. If the node is stopped, its next start journals the revocation.",
      footer = "  adn token revoke payroll --home node1")
  static final class Revoke extends AdnCommand {
    /** How long to keep trying while the node starts or stops, or its port is flooded. */
    private static final int PATIENCE_SECONDS = 20;

    @Mixin private final HomeOption home = new HomeOption();

    @Parameters(paramLabel = "NAME", description = "Name of the token.")
    private String name = "";

    @Override
    protected int run() throws IOException, InterruptedException {
      String path = PATH + "/" + requireValidName(name) + "/revoke";
      Deadline deadline = new Deadline(PATIENCE_SECONDS);
      while (true) {
        Optional<HomeLayout> stopped = findStoppedHomeAndAuthorize(home, shell());
        try {
          print(
              "revoked " + name,
              stopped.isPresent()
                  ? revokeInFile(stopped.get())
                  : AdminAccess.adminClient(home.path(), shell()).post(path, Map.of()));
          return ExitCode.DONE;
        } catch (OperatorError failure) {
          // This exit code says that nothing was done.
          if (failure.exitCode() != ExitCode.UNREACHABLE || !deadline.awaitNextPoll()) {
            throw failure;
          }
        }
      }
    }

    private AdminTokensJson revokeInFile(HomeLayout stopped) {
      try (HomeLock lock = HomeLock.acquire(stopped)) {
        AdminTokens tokens = AdminTokens.ofFile(stopped.adminTokens());
        tokens.revokeWhileStopped(name);
        return tokens.list();
      } catch (ProblemException refused) {
        Problem problem = refused.problem();
        throw new OperatorError(
            problem.status() == Status.UNEXPECTED ? ExitCode.FAILURE : ExitCode.NO,
            problem.code() + ": " + problem.detail());
      }
    }
  }
}
