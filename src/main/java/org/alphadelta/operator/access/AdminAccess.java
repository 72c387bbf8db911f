package org.alphadelta.operator.access;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.SecretFile;
import org.alphadelta.core.text.UserText;
import org.alphadelta.node.api.admin.AdminTokens;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.json.AccessApi.HomeFactsJson;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;

/**
 * Chooses the port and the token with which a command reaches the admin port. A token in the
 * environment replaces the owner's. Together with a port, it also serves a user who cannot read the
 * home.
 */
public final class AdminAccess {
  private static final String TOKEN = "ADN_TOKEN";
  private static final String TOKEN_FILE = "ADN_TOKEN_FILE";
  private static final String PORT = "ADN_ADMIN_PORT";
  private static final int MAX_FILE_BYTES = 1024;

  private AdminAccess() {}

  /** Returns whether this user has a token, but may not read the home's {@code run/admin.json}. */
  public static boolean hasOnlyTokenAccess(Path home, OperatorShell shell) {
    return (shell.environment().containsKey(TOKEN) || shell.environment().containsKey(TOKEN_FILE))
        && isAdminFileHidden(new HomeLayout(home));
  }

  /** Returns whether {@code run/admin.json} may exist, but this user cannot read it. */
  public static boolean isAdminFileHidden(HomeLayout home) {
    return !Files.isReadable(home.adminFile()) && !Files.notExists(home.adminFile());
  }

  /**
   * Ties a client to a home whose {@code run/admin.json} is hidden. Before each request, the home's
   * lock must show that its node has the port.
   */
  public static NodeHttpClient tieToHome(HomeLayout home, NodeHttpClient client) {
    int port = client.port();
    Runnable check =
        () -> {
          if (HomeLock.findHolder(home).isEmpty() || Files.notExists(home.adminFile())) {
            throw AdminFile.notRunningError(home);
          }
          if (!HomeLock.isHolderOnPort(home, port)) {
            throw new OperatorError(
                ExitCode.UNREACHABLE,
                lenientFormat(
                    "node unreachable: no node of %s listens on port %s. Check that it is running, and that the port is its own.",
                    home, port));
          }
        };
    return client.guardedBy(check);
  }

  /**
   * Returns a client for the admin port. Fails with exit code 5 if the node is known to be stopped.
   */
  public static NodeHttpClient adminClient(Path home, OperatorShell shell) throws IOException {
    Optional<String> token = findToken(shell);
    if (hasOnlyTokenAccess(home, shell)) {
      return findClientInEnvironment(shell)
          .map(client -> tieToHomeIfLockIsReadable(home, client))
          .orElseThrow(
              () ->
                  OperatorError.usage(
                      "This user cannot read the admin port's number in "
                          + home
                          + ". Set "
                          + PORT
                          + " to the node's adn.admin.port."));
    }
    return AdminFile.adminClient(HomeFiles.requireHome(home), token);
  }

  /** Returns a client for the admin port if the environment gives both its number and a token. */
  public static Optional<NodeHttpClient> findClientInEnvironment(OperatorShell shell) {
    return Optional.ofNullable(shell.environment().get(PORT))
        .map(AdminAccess::parsePort)
        .flatMap(port -> findToken(shell).map(token -> NodeHttpClient.forAdminPort(port, token)));
  }

  /** A user who cannot read the lock has to take the port on trust. */
  private static NodeHttpClient tieToHomeIfLockIsReadable(Path home, NodeHttpClient client) {
    HomeLayout layout = new HomeLayout(home);
    return Files.isReadable(layout.lockFile()) ? tieToHome(layout, client) : client;
  }

  private static int parsePort(String text) {
    Integer port = Ints.tryParse(text);
    if (port == null || port < 1 || port > 65_535) {
      throw OperatorError.usage(
          PORT + " is not a port from 1 to 65535. Set it to the number of the node's admin port.");
    }
    return port;
  }

  /** Asks the admin port for the public port. */
  public static NodeHttpClient discoverPublicClient(NodeHttpClient admin) {
    HomeFactsJson port = admin.get("/v1/admin/home", HomeFactsJson.class);
    return NodeHttpClient.withPinnedCertificate(URI.create(port.url()), port.certificate());
  }

  /** Asks the admin port of a home's node for the public port. */
  public static NodeHttpClient discoverPublicClient(Path home, OperatorShell shell)
      throws IOException {
    NodeHttpClient admin = adminClient(home, shell);
    try {
      return tieToHomeIfLockIsReadable(home, discoverPublicClient(admin));
    } finally {
      admin.shutdown();
    }
  }

  /**
   * Returns the caller of a change that bypasses the node. Fails with exit code 3 if its token
   * lacks the scope.
   */
  public static String authorizeCaller(HomeLayout home, OperatorShell shell, Scope needed) {
    Optional<String> token = findToken(shell).filter(given -> !isOwnerToken(home, given));
    if (token.isEmpty()) {
      return AdminTokens.OWNER;
    }
    Call.Caller caller =
        AdminTokens.ofFile(home.adminTokens())
            .identify(token.get())
            .orElseThrow(
                () ->
                    OperatorError.no(
                        "The admin token is revoked, has expired, or is not of this machine. See 'adn token list'."));
    if (!caller.scopes().contains(needed)) {
      throw OperatorError.no(AdminTokens.outOfScope(caller, needed).detail());
    }
    return caller.name();
  }

  private static boolean isOwnerToken(HomeLayout home, String token) {
    try {
      return AdminFile.readIfPresent(home).filter(admin -> admin.token().equals(token)).isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An empty variable is an error, or a script's mistake would make it act as the owner. */
  private static Optional<String> findToken(OperatorShell shell) {
    Optional<String> value = Optional.ofNullable(shell.environment().get(TOKEN));
    Optional<String> file = Optional.ofNullable(shell.environment().get(TOKEN_FILE));
    if (value.isPresent() && file.isPresent()) {
      throw OperatorError.usage("Set only one of " + TOKEN + " and " + TOKEN_FILE + ".");
    }
    Optional<String> token =
        value.or(() -> file.map(AdminAccess::readTokenFile)).map(String::strip);
    if (token.filter(text -> !text.matches("\\w{32,100}")).isPresent()) {
      throw OperatorError.usage(
          (file.isPresent() ? TOKEN_FILE : TOKEN)
              + " gives no token. Use the output of 'adn token create'.");
    }
    return token;
  }

  private static String readTokenFile(String name) {
    try {
      String text = UserText.read(Path.of(name), MAX_FILE_BYTES);
      SecretFile.requirePrivate(Path.of(name));
      return text;
    } catch (UserText.TooLarge large) {
      throw OperatorError.usage(TOKEN_FILE + " names a file that is too large for a token.");
    } catch (KeyFileException open) {
      throw OperatorErrors.of(open);
    } catch (IOException | InvalidPathException unreadable) {
      // The name is not repeated, because it may be the token itself.
      throw OperatorError.usage(
          TOKEN_FILE + " names no file that this user can read. Check the path.");
    }
  }
}
