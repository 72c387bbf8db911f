package org.alphadelta.node.config;

import java.util.List;
import org.alphadelta.protocol.wire.ListenAddress;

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
          "All machines that run this validator through one remote signer, with their cluster ports. "
              + "'adn cluster' writes the list, which must be the same on each. Such a cluster needs no database.");

  public static final Setting<Integer> MACHINES =
      KEYS.add(
          "adn.cluster.machines",
          "3",
          ValueFormat.integer(2, 9),
          "Number of machines in a PostgreSQL cluster. Use the same value on each.");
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
          "TCP port for the other machines, protected by mutual TLS. 0 "
              + "means the port in adn.cluster.addresses, or else any free port. A validator on one machine does not open it.");
  public static final Setting<Integer> ADVERTISED_PORT =
      KEYS.add(
          "adn.cluster.advertised-port",
          "0",
          ValueFormat.port(),
          "Port that the other machines dial, if it is forwarded to adn.cluster.port. 0 "
              + "means adn.cluster.port.");

  public static final Setting<List<ListenAddress>> DATABASE_SERVERS =
      KEYS.add(
          "adn.cluster.database.servers",
          "[]",
          ValueFormat.addresses(),
          "The validator's PostgreSQL servers, as host:port. The node connects to the "
              + "primary.");
  public static final Setting<String> DATABASE_NAME =
      KEYS.add(
          "adn.cluster.database.name",
          "adn",
          ValueFormat.name(1),
          "Name of the database. Each validator needs its own.");
  public static final Setting<String> DATABASE_USER =
      KEYS.add(
          "adn.cluster.database.user",
          "adn",
          ValueFormat.name(1),
          "PostgreSQL role that the node logs in as.");
  public static final Setting<String> DATABASE_PASSWORD_FILE =
      KEYS.add(
          "adn.cluster.database.password-file",
          "keys/database-password",
          ValueFormat.fileName(),
          "File whose first line is the database password. A relative path is resolved "
              + "against the home directory.");
  public static final Setting<Boolean> DATABASE_TLS =
      KEYS.add(
          "adn.cluster.database.tls",
          "true",
          ValueFormat.bool(),
          "Whether to connect with TLS and verify the server's certificate against "
              + "config/database-ca.pem. Use false only for a server on this machine.");

  public static final Setting<Boolean> SYNCHRONOUS_FAILOVER =
      KEYS.add(
          "adn.cluster.database.synchronous-failover",
          "false",
          ValueFormat.bool(),
          "Your promise that every failover stops the old primary first and promotes a standby "
              + "that has every confirmed commit. Signing then resumes after a failover without "
              + "waiting for machines that are down. If the promise is broken, the validator may "
              + "sign twice.");

  private ClusterKeys() {}
}
