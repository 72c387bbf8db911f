package org.alphadelta.operator.client;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ShellWord;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;

/**
 * The content of {@code run/admin.json}, which tells commands how to reach a running node. The file
 * can remain after a crash, so it counts only while its writer holds the home's lock.
 *
 * @param port the admin port on loopback
 * @param token the bearer token for the admin port
 * @param pid the node's process id, which may be that of a container
 * @param rest the URL of the public port
 * @param certificate the SHA-256 hash of the public port's certificate, if the port uses TLS
 * @param home the home in which the node runs
 */
public record AdminFile(
    int port,
    String token,
    @Json.Numeric long pid,
    Optional<String> rest,
    Optional<Hash> certificate,
    Optional<FolderId> home) {
  private static final long MAX_BYTES = 4096;

  /**
   * Writes the file for this process. The file is replaced atomically, so readers never see a
   * partial file.
   */
  public static void write(Path file, int port, String token, URI rest, Optional<Hash> certificate)
      throws IOException {
    AdminFile content =
        new AdminFile(
            port,
            token,
            ProcessHandle.current().pid(),
            Optional.of(rest.toString()),
            certificate,
            Optional.of(homeOf(file)));
    AtomicFile.ownerOnly(file).replace(Json.write(content), Bytes.utf8("\n"));
  }

  /**
   * Reads {@code run/admin.json}, in which a running node publishes its admin port and token.
   * Returns empty if the file is missing or was copied from another home, or if its node no longer
   * holds the home's lock.
   */
  public static Optional<AdminFile> readIfRunning(HomeLayout home) throws IOException {
    // The lock comes first: a holder that can be seen has already deleted its predecessor's file.
    Optional<HomeLock.InUse> holder = findHolder(home);
    if (holder.isEmpty()) {
      return Optional.empty();
    }
    // A holder of release 0.5.0 deletes nothing, but it records its id.
    return readIfPresent(home).filter(admin -> holder.get().pid().orElse(admin.pid) == admin.pid);
  }

  /** Callers that can do without the node treat an unreadable lock like an unreadable file. */
  private static Optional<HomeLock.InUse> findHolder(HomeLayout home) throws IOException {
    try {
      return HomeLock.findHolder(home);
    } catch (DiskFailure unreadable) {
      throw Objects.requireNonNull(unreadable.getCause());
    }
  }

  /** Like {@link #readIfRunning}, but also after a crash. Its ports may then be anybody's. */
  public static Optional<AdminFile> readIfPresent(HomeLayout home) throws IOException {
    try {
      AdminFile admin = read(home.adminFile());
      FolderId here = homeOf(home.adminFile());
      return admin.home.stream().allMatch(here::isSame) ? Optional.of(admin) : Optional.empty();
    } catch (NoSuchFileException stopped) {
      return Optional.empty();
    }
  }

  /**
   * Returns a client for the admin port of the node that runs in the directory {@code home}. Fails
   * with exit code 5 if the node is not running.
   */
  public static NodeHttpClient adminClient(HomeLayout home) throws IOException {
    return adminClient(home, Optional.empty());
  }

  /** Like {@link #adminClient(HomeLayout)}, with a token that replaces the owner's. */
  public static NodeHttpClient adminClient(HomeLayout home, Optional<String> token)
      throws IOException {
    AdminFile admin = readIfRunning(home).orElseThrow(() -> notRunningError(home));
    return NodeHttpClient.forAdminPort(admin.port, token.orElse(admin.token))
        .guardedBy(() -> requireRunning(home, now -> now.port == admin.port));
  }

  /**
   * Returns a client for the public port of this file's node, which accepts only the node's own
   * certificate.
   */
  public Optional<NodeHttpClient> publicClient(HomeLayout in) {
    return rest.map(
        url ->
            NodeHttpClient.withPinnedCertificate(URI.create(url), certificate)
                .guardedBy(() -> requireRunning(in, now -> now.rest.equals(rest))));
  }

  /** A command can outlive its node, and any program can then take the port. */
  private static void requireRunning(HomeLayout home, Predicate<AdminFile> hasSamePort) {
    try {
      if (!hasSamePort.test(readIfRunning(home).orElseThrow(() -> notRunningError(home)))) {
        throw new OperatorError(
            ExitCode.UNREACHABLE,
            "node unreachable: the node in " + home + " has restarted on another port.");
      }
    } catch (IOException e) {
      throw new DiskFailure("read", home.adminFile(), e);
    }
  }

  /** Returns the error for a home without a node that answers commands. */
  public static OperatorError notRunningError(HomeLayout home) {
    if (home.findHomeOfArchive().isPresent()) {
      return new OperatorError(
          ExitCode.UNREACHABLE,
          "node unreachable: no archive is running in "
              + home
              + ". Its mainnet node starts it, unless ADN_ARCHIVE is no. See docs/tasks/handover.md#the-archive.");
    }
    if (RunningHandover.isUnderWay(home)) {
      return new OperatorError(
          ExitCode.UNREACHABLE,
          "node unreachable: the node in "
              + home
              + " is handing over to the mainnet build. Try again in a minute.");
    }
    return new OperatorError(
        ExitCode.UNREACHABLE,
        lenientFormat(
            "node unreachable: no node is running in %s. %s it with 'adn start --home %s'.",
            home,
            HomeLock.findHolder(home).isPresent()
                ? "It is still starting, or a command works in its home. Wait, and if need be start"
                : "Start",
            ShellWord.quote(home)));
  }

  private static FolderId homeOf(Path file) throws IOException {
    return FolderId.ofParent(Objects.requireNonNull(file.getParent()));
  }

  private static AdminFile read(Path file) throws IOException {
    try {
      if (Files.size(file) <= MAX_BYTES) {
        AdminFile admin = Json.read(Bytes.of(Files.readAllBytes(file)).utf8(), AdminFile.class);
        if (admin.port >= 1 && admin.port <= 65535 && !admin.token.isEmpty() && admin.pid >= 1) {
          return admin;
        }
      }
    } catch (Json.MalformedException e) {
      // Reported below.
    }
    throw OperatorError.usage(file + " is malformed. Restart the node, which rewrites this file.");
  }
}
