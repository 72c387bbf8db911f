package org.alphadelta.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.storage.disk.HomeLayout;
import tools.jackson.databind.JsonNode;

/**
 * Connects nodes to a remote signer with the same commands as an operator.
 *
 * @param directory the signer's directory
 * @param adn runs one command, which must succeed, and returns the JSON that it prints
 */
public record SignerSetup(Path directory, Function<List<String>, JsonNode> adn) {
  private static final Pattern REQUEST = Pattern.compile("adn signer approve ([0-9a-f]{64})");

  /** Returns SoftHSM's PKCS#11 library, if it is installed. */
  public static Optional<Path> findSoftHsm() {
    return Stream.of("/usr/lib/softhsm/libsofthsm2.so", "/usr/lib64/pkcs11/libsofthsm2.so")
        .map(Path::of)
        .filter(Files::exists)
        .findFirst();
  }

  /** Returns the id of the request that a refusal tells the operator to approve. */
  public static Optional<String> findRequestId(String refusal) {
    return Optional.of(REQUEST.matcher(refusal)).filter(Matcher::find).map(found -> found.group(1));
  }

  /** Runs {@code adn signer} with these arguments on the signer's directory. */
  public JsonNode run(String... arguments) {
    return adn.apply(command(arguments));
  }

  /** Returns the arguments of {@code adn} for an {@code adn signer} command. */
  public List<String> command(String... arguments) {
    return Terminal.words("signer %s --home %s", List.of(arguments), directory);
  }

  /**
   * Makes a stopped node listen for this signer on a free port, and returns the value of {@code
   * --node} for it. The node's private validator key must already be gone.
   */
  public String configureNodeForSigner(Path node) throws IOException {
    HomeLayout home = new HomeLayout(node);
    String host = ConfigLoader.readOneOrDefault(home, Map.of(), ConfigKeys.P2P_HOST);
    int port =
        Ports.free(1, ConfigLoader.readOneOrDefault(home, Map.of(), ConfigKeys.P2P_PORT))
            .getFirst();
    Files.write(
        home.config(),
        List.of(
            RemoteSignerKeys.LINK_KEY.key()
                + " = \""
                + run("status").path("link_key").asString("")
                + "\"",
            RemoteSignerKeys.HOST.key() + " = \"" + host + "\"",
            RemoteSignerKeys.PORT.key() + " = " + port),
        StandardOpenOption.APPEND);
    JsonNode keys = adn.apply(List.of("keys", "list", "--home", node.toString()));
    return keys.at("/keys/0/key").asString("") + "@" + host + ":" + port;
  }
}
