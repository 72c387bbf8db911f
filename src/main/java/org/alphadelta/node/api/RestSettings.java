package org.alphadelta.node.api;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.PemTls;
import org.alphadelta.node.api.http.ClientPolicy;
import org.alphadelta.node.api.http.ConnectionEviction;
import org.alphadelta.node.api.http.TrustedProxies;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.RestKeys;
import org.alphadelta.node.config.Setting;
import org.alphadelta.node.config.Settings;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The limits, proxies, origins and certificate of the public HTTP port, and whether it serves the
 * web console.
 */
public record RestSettings(ClientPolicy clients, Optional<PemTls> tls, boolean hasConsole) {
  /** The settings of a configuration that sets none of {@link RestKeys}. */
  public static final RestSettings STANDARD =
      new RestSettings(ClientPolicy.STANDARD, Optional.empty(), true);

  /**
   * Reads the settings and the TLS files that they name.
   *
   * @throws OperatorError if a TLS file is missing or unusable
   */
  public static RestSettings of(NodeConfig config) {
    Settings settings = config.settings();
    ClientPolicy clients =
        new ClientPolicy(
            new TrustedProxies(
                settings.get(RestKeys.TRUSTED_PROXIES), settings.get(RestKeys.CLIENT_HEADER)),
            settings.get(RestKeys.MAX_CONNECTIONS) / 2,
            settings.get(RestKeys.MAX_REQUESTS_PER_CLIENT),
            settings.get(RestKeys.TIME_PERCENT),
            settings.get(RestKeys.CORS_ORIGINS));
    boolean hasConsole = settings.get(RestKeys.CONSOLE);
    if (!config.rest().hasTls()) {
      return new RestSettings(clients, Optional.empty(), hasConsole);
    }
    PemTls tls =
        PemTls.loadServer(
            requirePemSource(config, RestKeys.TLS_CERTIFICATE_FILE),
            requirePemSource(config, RestKeys.TLS_KEY_FILE));
    return new RestSettings(clients, Optional.of(tls), hasConsole);
  }

  private static PemTls.Source requirePemSource(NodeConfig config, Setting<String> setting) {
    String name = config.settings().get(setting);
    if (name.isEmpty()) {
      throw OperatorError.usage(
          setting.key() + " is not set. TLS needs both a certificate file and a key file.");
    }
    return new PemTls.Source(setting.key(), findFile(config.home(), name));
  }

  /** An archive has a copy of its node's configuration, whose relative paths begin in that home. */
  private static Path findFile(HomeLayout home, String name) {
    Path own = home.root().resolve(name);
    Path root = home.root().toAbsolutePath().normalize();
    HomeLayout node = new HomeLayout(root.resolve("..").normalize());
    return Files.notExists(own) && node.archive().root().equals(root)
        ? node.root().resolve(name)
        : own;
  }

  /**
   * Returns the connection limits. There are twice as many connections as requests in progress, so
   * that a surplus request can be read and refused.
   */
  ConnectionEviction connectionLimits() {
    return new ConnectionEviction(2 * clients.requests(), clients.requests());
  }
}
