package org.alphadelta.node.api.admin;

import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.json.AccessApi;
import org.alphadelta.node.api.json.AccessApi.AdminTokensJson;
import org.alphadelta.node.api.json.AccessApi.CallerJson;
import org.alphadelta.node.api.json.AccessApi.HomeFactsJson;
import org.alphadelta.node.api.json.AccessApi.NewTokenJson;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.AccessApi.TokenRequestJson;

/**
 * The admin routes about callers, and for those who cannot read the home. Each machine of a cluster
 * answers them itself.
 */
public record AccessRoutes(
    AdminTokens tokens, HomeFactsJson home, Supplier<AccessApi.ProcessJson> process) {

  private static final HttpOperation.Body SMALL =
      new HttpOperation.Body(List.of(Answer.JSON), 1024);

  /** Returns routes that only describe themselves, for an OpenAPI document. */
  public static AccessRoutes forDocumentation() {
    return new AccessRoutes(
        new AdminTokens(AdminTokens.generateToken(), "", Path.of("no-such-file")),
        new HomeFactsJson("", Optional.empty(), false),
        () -> new AccessApi.ProcessJson("", "", "", ""));
  }

  List<AdminRoute> routes() {
    return List.of(
        new AdminRoute.Query(
            Scope.OWNER,
            HttpOperation.get(
                    "/v1/admin/tokens", "List the admin tokens", call -> Answer.ok(tokens.list()))
                .withOperationId("listTokens", AdminTokensJson.class)),
        AdminRoute.change(
            Scope.OWNER,
            AdminRoute.post("/tokens", "Create an admin token", SMALL)
                .withOperationId("createToken", NewTokenJson.class)
                .withRequestType(TokenRequestJson.class),
            AccessRoutes::parseCreation,
            (wanted, deadline) ->
                Answer.accepted(tokens.create(wanted.name(), wanted.scopes(), wanted.expires()))),
        AdminRoute.change(
            Scope.OWNER,
            AdminRoute.post(
                    "/tokens/{name}/revoke", "Revoke an admin token", HttpOperation.Body.NONE)
                .withOperationId("revokeToken", AdminTokensJson.class),
            this::parseRevocation,
            (revocation, deadline) -> {
              tokens.revoke(revocation.name());
              return Answer.accepted(tokens.list());
            }),
        AdminRoute.readOnly(
            HttpOperation.get(
                    "/v1/admin/home",
                    "Get the settings that a command would read in the home",
                    call -> Answer.ok(home))
                .withOperationId("getHomeFacts", HomeFactsJson.class)),
        new AdminRoute.Query(
            Scope.OPERATE,
            HttpOperation.get(
                    "/v1/admin/process",
                    "Get the node's settings, thread stacks and recent log, for a dump",
                    call -> Answer.ok(process.get()))
                .withOperationId("getProcess", AccessApi.ProcessJson.class)),
        AdminRoute.change(
            Scope.OPERATE,
            AdminRoute.post(
                    "/backups", "Journal that the caller begins a backup", HttpOperation.Body.NONE)
                .withOperationId("announceBackup", CallerJson.class),
            call -> new AdminCommand.AnnounceBackup(call.caller().orElseThrow().name()),
            (backup, deadline) -> Answer.accepted(new CallerJson(backup.caller()))));
  }

  private static AdminCommand.CreateToken parseCreation(Call call) {
    TokenRequestJson wanted = call.parseBody(TokenRequestJson.class);
    return new AdminCommand.CreateToken(
        parseName(wanted.name()),
        parseScopes(wanted),
        wanted
            .expires()
            .map(
                text ->
                    Call.parseOrReject(
                        "expires",
                        text,
                        "a time such as 2030-01-31T12:00:00Z",
                        AdminTokens::parseTime)));
  }

  private AdminCommand.RevokeToken parseRevocation(Call call) {
    String name = parseName(call.pathParam("name"));
    return new AdminCommand.RevokeToken(name, tokens.usage().outOfScope(name));
  }

  private static String parseName(String name) {
    if (!name.matches(AdminTokens.NAME)) {
      throw Problem.malformed("name", Call.truncate(name), AdminTokens.NAME_FORM).toException();
    }
    return name;
  }

  private static Set<Scope> parseScopes(TokenRequestJson wanted) {
    Set<Scope> most = wanted.readOnly().orElse(false) ? Set.of(Scope.READ) : Scope.NAMED;
    Collection<Scope> asked = wanted.scopes().isPresent() ? wanted.scopes().get() : most;
    if (asked.isEmpty() || !new ArrayList<>(most).containsAll(asked)) {
      throw Problem.malformed("scopes", Call.truncate(asked.toString()), "some of " + most)
          .toException();
    }
    return Sets.immutableEnumSet(Scope.READ, asked.toArray(Scope[]::new));
  }
}
