package org.alphadelta.api.routes;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.AccessApi.AdminTokensJson;
import org.alphadelta.api.json.AccessApi.CallerJson;
import org.alphadelta.api.json.AccessApi.HomeFactsJson;
import org.alphadelta.api.json.AccessApi.NewTokenJson;
import org.alphadelta.api.json.AccessApi.TokenRequestJson;

/** The admin routes about callers. Each machine of a cluster answers them itself. */
public record AccessRoutes(AdminTokens tokens, HomeFactsJson home) {
  static final String REVOKE = "revokeToken";
  private static final String PATH = "/v1/admin/tokens";
  private static final HttpOperation.Body SMALL =
      new HttpOperation.Body(List.of(Answer.JSON), 1024);

  /** Returns routes that only describe themselves, for an OpenAPI document. */
  public static AccessRoutes ofNoNode() {
    return new AccessRoutes(
        new AdminTokens(AdminTokens.draw(), "", Path.of("no-such-file")),
        new HomeFactsJson("", Optional.empty(), false));
  }

  List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(PATH, "List the admin tokens (owner only)", this::list)
            .named("listTokens", AdminTokensJson.class),
        HttpOperation.post(PATH, "Create an admin token (owner only)", SMALL, this::create)
            .named("createToken", NewTokenJson.class)
            .accepting(TokenRequestJson.class),
        HttpOperation.post(
                PATH + "/{name}/revoke",
                "Revoke an admin token (owner only)",
                HttpOperation.Body.NONE,
                this::revoke)
            .named(REVOKE, AdminTokensJson.class),
        HttpOperation.get(
                "/v1/admin/home",
                "Get the settings that a command would read in the home",
                call -> Answer.ok(home))
            .named("getHomeFacts", HomeFactsJson.class),
        HttpOperation.post(
                "/v1/admin/backups",
                "Journal that the caller begins a backup",
                HttpOperation.Body.NONE,
                call -> Answer.accepted(new CallerJson(call.caller().orElseThrow().name())))
            .named("announceBackup", CallerJson.class));
  }

  private Answer list(Call call) {
    requireOwner(call);
    return Answer.ok(tokens.list());
  }

  private Answer create(Call call) {
    requireOwner(call);
    TokenRequestJson wanted = call.json(TokenRequestJson.class);
    return Answer.accepted(tokens.create(wanted.name(), wanted.readOnly().orElse(false)));
  }

  private Answer revoke(Call call) {
    requireOwner(call);
    tokens.revoke(call.pathParam("name"));
    return Answer.accepted(tokens.list());
  }

  /** Otherwise a caller could outlast its revocation, or act under a colleague's name. */
  private static void requireOwner(Call call) {
    if (!call.caller().orElseThrow().name().equals(AdminTokens.OWNER)) {
      throw Problem.of(
              Status.FORBIDDEN,
              "owner-only",
              "A named token cannot manage tokens. Run this as the node's user, without ADN_TOKEN and ADN_TOKEN_FILE.",
              "")
          .exception();
    }
  }
}
