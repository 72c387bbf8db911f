package org.alphadelta.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.machine.MembershipSettings;
import org.alphadelta.config.ClusterKeys;
import org.alphadelta.config.Home;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.config.Settings;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.wire.ListenAddress;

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
    return of(config, authority(config.home()));
  }

  public static ClusterSettings of(NodeConfig config, Path authority) {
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

  public static Path authority(Home home) {
    return home.configDirectory().resolve("database-ca.pem");
  }

  /**
   * Reads from the configuration how this machine finds the other machines of its validator.
   *
   * @throws OperatorError with exit code 2 if the configuration keys contradict each other
   */
  public static MembershipSettings membership(Settings settings) {
    String host = settings.get(ClusterKeys.HOST);
    InetAddress address = resolved(host);
    int management = settings.get(ClusterKeys.MANAGEMENT_PORT);
    if (address.isAnyLocalAddress()) {
      throw OperatorError.usage(
          ClusterKeys.HOST.key(), host, "an address that the other machines can dial");
    }
    if (management != 0 && !isPrivate(address)) {
      throw OperatorError.usage(
          ClusterKeys.HOST.key(),
          host,
          "a loopback or private address, because the management port has no password");
    }
    Optional<MembershipSettings.Discovery> discovery = discovery(settings);
    if (discovery.isPresent() && management == 0) {
      throw OperatorError.usage(
          ClusterKeys.MANAGEMENT_PORT.key()
              + " is 0. Set a port, because the machines discover each other through it.");
    }
    return new MembershipSettings(
        host,
        settings.get(ClusterKeys.PORT),
        settings.get(ClusterKeys.ADVERTISED_PORT),
        settings.get(ClusterKeys.MACHINES),
        settings.get(ClusterKeys.SEEDS),
        management == 0 ? Optional.empty() : Optional.of(new ListenAddress(host, management)),
        discovery);
  }

  private static Optional<MembershipSettings.Discovery> discovery(Settings settings) {
    Map<String, MembershipSettings.Discovery> chosen = new LinkedHashMap<>();
    settings
        .get(ClusterKeys.DNS_NAME)
        .map(name -> new MembershipSettings.Dns(name, settings.get(ClusterKeys.DNS_SERVERS)))
        .ifPresent(dns -> chosen.put(ClusterKeys.DNS_NAME.key(), dns));
    List<ListenAddress> points = settings.get(ClusterKeys.CONTACT_POINTS);
    if (!points.isEmpty()) {
      chosen.put(ClusterKeys.CONTACT_POINTS.key(), new MembershipSettings.Configured(points));
    }
    settings
        .get(ClusterKeys.POD_SELECTOR)
        .map(MembershipSettings.Kubernetes::new)
        .ifPresent(pods -> chosen.put(ClusterKeys.POD_SELECTOR.key(), pods));
    if (chosen.size() > 1) {
      throw OperatorError.usage(
          String.join(" and ", chosen.keySet()) + " are set together. Use only one of them.");
    }
    return chosen.values().stream().findFirst();
  }

  private static InetAddress resolved(String host) {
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

  /**
   * Returns whether an address is loopback or private (RFC 1918, RFC 4193). That includes
   * 100.64.0.0/10 (RFC 6598), from which many Kubernetes clusters take the addresses of pods.
   */
  private static boolean isPrivate(InetAddress address) {
    byte[] bytes = address.getAddress();
    return address.isLoopbackAddress()
        || address.isSiteLocalAddress()
        || (address instanceof Inet6Address
            ? (bytes[0] & 0xfe) == 0xfc
            : bytes[0] == 100 && (bytes[1] & 0xc0) == 64);
  }
}
