package org.alphadelta.node.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.cluster.machine.MembershipSettings;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.Settings;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The name of this machine and the connection settings of the database that it shares with the
 * validator's other machines.
 *
 * @param machine this machine's unique name
 * @param authority the CA certificate file for the database server; used only with TLS
 * @param synchronousFailover whether the operator has declared that failovers lose no commit and
 *     stop the old primary
 * @param remoteSigner whether a remote signer owns the signing state, so that the database has no
 *     signatures to lose
 */
public record ClusterSettings(
    String machine,
    List<ListenAddress> servers,
    String database,
    String user,
    Path passwordFile,
    boolean tls,
    Path authority,
    boolean synchronousFailover,
    boolean remoteSigner) {
  public ClusterSettings {
    servers = List.copyOf(servers);
  }

  /**
   * Reads the settings from the configuration.
   *
   * @throws OperatorError with exit code 2 if a required key is missing
   */
  public static ClusterSettings of(NodeConfig config) {
    return of(config, authorityFile(config.home()));
  }

  public static ClusterSettings of(NodeConfig config, Path authority) {
    if (config.hasSiblings()) {
      throw OperatorError.usage(
          "This command is only for a cluster with a PostgreSQL database. This cluster has none, and all its machines sign. Run 'adn cluster status'.");
    }
    Settings settings = config.settings();
    String machine = settings.get(ClusterKeys.MACHINE);
    if (machine.isEmpty()) {
      throw OperatorError.usage(
          ClusterKeys.MACHINE.key() + " is not set. Give this machine a unique name.");
    }
    if (settings.get(ClusterKeys.DATABASE_SERVERS).isEmpty()) {
      throw OperatorError.usage(
          ClusterKeys.DATABASE_SERVERS.key()
              + " is not set. Set it to the address of the validator's PostgreSQL server.");
    }
    Path home = config.home().root();

    if (settings.get(ClusterKeys.DATABASE_TLS) && !Files.isReadable(authority)) {
      throw OperatorError.usage(
          authority
              + " is missing or unreadable. Put the database server's CA certificate there, or set "
              + ClusterKeys.DATABASE_TLS.key()
              + " = false.");
    }
    return new ClusterSettings(
        machine,
        settings.get(ClusterKeys.DATABASE_SERVERS),
        settings.get(ClusterKeys.DATABASE_NAME),
        settings.get(ClusterKeys.DATABASE_USER),
        home.resolve(settings.get(ClusterKeys.DATABASE_PASSWORD_FILE)),
        settings.get(ClusterKeys.DATABASE_TLS),
        authority,
        settings.get(ClusterKeys.SYNCHRONOUS_FAILOVER),
        config.hasRemoteSigner());
  }

  public static Path authorityFile(HomeLayout home) {
    return home.configDirectory().resolve("database-ca.pem");
  }

  /**
   * Reads the settings of the Akka Cluster.
   *
   * @throws OperatorError with exit code 2 if this machine's address cannot be dialed
   */
  public static MembershipSettings membershipSettings(Settings settings) {
    String host = settings.get(ClusterKeys.HOST);
    if (resolveHost(host).isAnyLocalAddress()) {
      throw OperatorError.usage(
          ClusterKeys.HOST.key(), host, "an address that the other machines can dial");
    }
    return new MembershipSettings(
        host, settings.get(ClusterKeys.PORT), settings.get(ClusterKeys.ADVERTISED_PORT));
  }

  private static InetAddress resolveHost(String host) {
    try {
      return InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new OperatorError(
          ExitCode.NOT_READY,
          lenientFormat(
              "%s: cannot resolve %s. If this persists, use an address of this machine.",
              ClusterKeys.HOST.key(), host));
    }
  }
}
