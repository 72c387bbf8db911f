package org.alphadelta.node.config;

import java.util.List;

/** The configuration keys of a clustered validator, which runs on several machines. */
public final class ClusterKeys {
  static final SettingList KEYS = new SettingList();

  public static final Setting<String> MACHINE =
      KEYS.add(
          "adn.cluster.machine",
          "\"\"",
          ValueFormat.name(0),
          "Name of this machine in a clustered validator. Leave it empty if the "
              + "validator runs on one machine.");
  public static final Setting<List<MachineAddress>> ADDRESSES =
      KEYS.add(
          "adn.cluster.addresses",
          "[]",
          ValueFormat.machines(),
          "All machines that run this validator, with their cluster ports. "
              + "'adn cluster' writes the list, which must be the same on each.");

  public static final Setting<String> HOST =
      KEYS.add(
          "adn.cluster.host",
          "127.0.0.1",
          ValueFormat.host(),
          "Address at which the other machines reach this one. Its entry in adn.cluster.addresses, if any, takes precedence.");
  public static final Setting<Integer> PORT =
      KEYS.add(
          "adn.cluster.port",
          "0",
          ValueFormat.port(),
          "TCP port for the other machines, protected by mutual TLS. 0 means the port in adn.cluster.addresses. A validator on one machine does not open it.");

  static final String RETIRED_SERVERS = "adn.cluster.database.servers";

  /**
   * The keys that 'adn cluster leave' of release 0.4.0 leaves in a configuration. They have no
   * effect.
   */
  static final List<String> RETIRED =
      List.of(
          "adn.cluster.machines",
          "adn.cluster.advertised-port",
          RETIRED_SERVERS,
          "adn.cluster.database.name",
          "adn.cluster.database.user",
          "adn.cluster.database.password-file",
          "adn.cluster.database.tls",
          "adn.cluster.database.synchronous-failover");

  private ClusterKeys() {}
}
