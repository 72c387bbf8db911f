package org.alphadelta.actor.machine;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.wire.ListenAddress;

/**
 * How a machine finds the others of its validator.
 *
 * @param host where they reach it
 * @param port there; 0 takes any
 * @param advertisedPort that they dial; 0: the same
 * @param machines how many the validator has
 * @param seeds are asked beside those that the database names
 * @param management of Akka Management's read-only HTTP
 * @param bootstrap takes the place of seeds, and needs that port
 */
public record MembershipSettings(
    String host,
    int port,
    int advertisedPort,
    int machines,
    List<ListenAddress> seeds,
    Optional<ListenAddress> management,
    Optional<Discovery> bootstrap) {
  public MembershipSettings {
    seeds = List.copyOf(seeds);
  }

  /** Where the management ports of all machines are found. */
  public sealed interface Discovery {}

  public record Configured(List<ListenAddress> contactPoints) implements Discovery {}

  /**
   * At each address of a name, on this machine's port; without servers, those of the system are
   * asked.
   */
  public record Dns(String name, List<ListenAddress> servers) implements Discovery {}

  /** Of two machines neither is a majority. */
  boolean needsLease() {
    return machines == 2;
  }

  Config akka() {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("akka.remote.artery.canonical.hostname", written(host));
    values.put("akka.remote.artery.canonical.port", advertisedPort == 0 ? port : advertisedPort);
    if (port != 0) {
      values.put("akka.remote.artery.bind.port", port);
    }
    values.put("akka.remote.artery.advanced.tcp.outbound-client-hostname", host);
    values.put(
        "akka.cluster.split-brain-resolver.active-strategy",
        needsLease() ? "lease-majority" : "keep-majority");
    management.ifPresent(
        at -> values.put("akka.management.http", Map.of("hostname", at.host(), "port", at.port())));
    bootstrap.ifPresent(discovery -> discover(discovery, values));
    return ConfigFactory.parseMap(values)
        .withFallback(ConfigFactory.parseResources("adn-cluster.conf"))
        .withFallback(ConfigFactory.defaultReferenceUnresolved())
        .resolve();
  }

  /** As Akka writes it: IPv6 in brackets. */
  static String written(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  private void discover(Discovery discovery, Map<String, Object> values) {
    String key = "akka.management.cluster.bootstrap.contact-point-discovery.";
    values.put(key + "required-contact-point-nr", machines / 2 + 1);
    switch (discovery) {
      case Configured(List<ListenAddress> points) -> {
        values.put(key + "discovery-method", "config");
        values.put(key + "effective-name", "adn");
        values.put(
            "akka.management.cluster.bootstrap.contact-point.filter-on-fallback-port", false);
        values.put(
            "akka.discovery.config.services.adn.endpoints",
            points.stream().map(at -> Map.of("host", at.host(), "port", at.port())).toList());
      }
      case Dns(String name, List<ListenAddress> servers) -> {
        values.put(key + "discovery-method", "akka-dns");
        values.put(key + "effective-name", name);
        if (!servers.isEmpty()) {
          values.put(
              "akka.io.dns.async-dns.nameservers", servers.stream().map(String::valueOf).toList());
        }
      }
    }
  }
}
