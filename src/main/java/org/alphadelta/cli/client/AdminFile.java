package org.alphadelta.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.JsonText;
import org.alphadelta.config.Home;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/**
 * Content of {@code run/admin.json}, written by a running node: admin port, token, process id and
 * the address of its public port. A dead node's file may remain.
 */
public record AdminFile(int port, String token, long pid, String rest) {
  private static final long MAX_BYTES = 4096;

  /**
   * Tells the commands of this home how to reach the node of this process; whoever reads meanwhile
   * finds all of it or none.
   */
  public static void write(Path file, int port, String token, URI rest) throws IOException {
    String json =
        "{\"port\":"
            + port
            + ",\"token\":\""
            + token
            + "\",\"pid\":"
            + ProcessHandle.current().pid()
            + ",\"rest\":\""
            + rest
            + "\"}\n";
    Path next = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(next);
    HomeFiles.write(next, json, true);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Empty when there is no file, or its process is gone. */
  public static Optional<AdminFile> ofRunning(Home home) throws IOException {
    try {
      return read(home.adminFile()).filter(admin -> ProcessHandle.of(admin.pid()).isPresent());
    } catch (NoSuchFileException stopped) {
      return Optional.empty();
    }
  }

  /** A client of the admin port of the node that runs in a home; exit code 5 when none does. */
  public static NodeHttpClient node(Home home) throws IOException {
    AdminFile admin = ofRunning(home).orElseThrow(() -> notRunning(home));
    return NodeHttpClient.admin(admin.port(), admin.token());
  }

  static OperatorError notRunning(Home home) {
    return new OperatorError(
        ExitCode.UNREACHABLE,
        "node unreachable: found no running node in "
            + home
            + ", expected one ('adn start --home "
            + home
            + "')");
  }

  private static Optional<AdminFile> read(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw OperatorError.usage(
          file.toString(), "more than " + MAX_BYTES + " bytes", "port, token and pid as JSON");
    }
    JsonNode json =
        JsonText.read(Bytes.of(Files.readAllBytes(file)))
            .filter(JsonNode::isObject)
            .orElseThrow(
                () ->
                    OperatorError.usage(file.toString(), "malformed JSON", "port, token and pid"));
    int port = json.path("port").asInt(0);
    String token = json.path("token").asText("");
    long pid = json.path("pid").asLong(0);
    if (port < 1 || port > 65535 || token.isEmpty() || pid < 1) {
      throw OperatorError.usage(file.toString(), "incomplete JSON", "port, token and pid");
    }
    return Optional.of(new AdminFile(port, token, pid, json.path("rest").asText("")));
  }
}
