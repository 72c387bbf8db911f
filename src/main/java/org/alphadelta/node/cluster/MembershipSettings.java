package org.alphadelta.node.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The settings of the Akka Cluster that connects the machines of a validator.
 *
 * @param host the host at which the other machines reach this machine
 * @param boundHost the host to bind: the same, or all addresses
 * @param port the port to bind; 0 selects a free port
 * @param advertisedPort the port that the other machines dial; 0 means {@code port}
 */
public record MembershipSettings(String host, String boundHost, int port, int advertisedPort) {
  Config toAkkaConfig() {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("akka.remote.artery.canonical.hostname", formatHost(host));
    values.put("akka.remote.artery.canonical.port", advertisedPort == 0 ? port : advertisedPort);
    if (port != 0) {
      values.put("akka.remote.artery.bind.port", port);
    }
    values.put("akka.remote.artery.bind.hostname", formatHost(boundHost));
    values.put("akka.remote.artery.advanced.tcp.outbound-client-hostname", boundHost);
    return ConfigFactory.parseMap(values)
        .withFallback(ConfigFactory.parseResources("adn-cluster.conf"))
        .withFallback(ConfigFactory.defaultReferenceUnresolved())
        .resolve();
  }

  /** Formats a host for Akka, which expects IPv6 addresses in brackets. */
  static String formatHost(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }
}
