package org.alphadelta.actor.machine;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.wire.ListenAddress;

/**
 * The settings with which a machine finds the other machines of its validator.
 *
 * @param host the host at which the other machines reach this machine
 * @param port the port to bind; 0 selects a free port
 * @param advertisedPort the port that the other machines dial; 0 means {@code port}
 * @param machines the number of machines in the cluster
 * @param seeds seed nodes, in addition to the machines listed in the database
 * @param management the address of Akka Management's read-only HTTP endpoint
 * @param bootstrap discovery for Akka Cluster Bootstrap, which replaces the seeds and requires
 *     {@code management}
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

  /** How Akka Cluster Bootstrap finds the Akka Management ports of a validator's machines. */
  public sealed interface Discovery {}

  public record Configured(List<ListenAddress> contactPoints) implements Discovery {}

  /**
   * Discovery through DNS: each address of {@code name} is one machine of the validator. All
   * machines must use the same Akka Management port. If {@code servers} is empty, the system's name
   * servers are used.
   */
  public record Dns(String name, List<ListenAddress> servers) implements Discovery {}

  /**
   * Discovery through the Kubernetes API: each running pod of this namespace with these labels is
   * one machine, whether it is ready or not. All must use the same Akka Management port.
   *
   * @param selector comma-separated {@code label=value} pairs
   */
  public record Kubernetes(String selector) implements Discovery {
    static final String METHOD = "kubernetes-api";
  }

  /**
   * Returns whether the split-brain resolver must break ties with a lock in the database. This is
   * needed with two machines, because neither is a majority alone.
   */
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

  /** Formats a host for Akka, which expects IPv6 addresses in brackets. */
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
      case Kubernetes(String selector) -> {
        values.put(key + "discovery-method", Kubernetes.METHOD);
        values.put("akka.discovery.kubernetes-api.pod-label-selector", selector);
        // The default is a DNS name, which needs the domain cluster.local and records for pods.
        values.put("akka.discovery.kubernetes-api.use-raw-ip", true);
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
