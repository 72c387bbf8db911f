package org.alphadelta.config;

import java.util.List;
import java.util.Optional;
import org.alphadelta.wire.ListenAddress;

/** Keys of a validator that runs on several machines; unused on one machine. */
public final class ClusterKeys {
  public static final Setting<String> MACHINE =
      Setting.of(
          "adn.cluster.machine",
          "\"\"",
          ValueFormat.name(0),
          "Name of this machine among those of this one validator. Empty: it is the only one.");
  public static final Setting<Integer> MACHINES =
      Setting.of(
          "adn.cluster.machines",
          "3",
          ValueFormat.integer(2, 9),
          "How many machines the validator has, if several; the same on each. Two decide a split by"
              + " a lease in the database, more by their majority.");
  public static final Setting<String> HOST =
      Setting.of(
          "adn.cluster.host",
          "127.0.0.1",
          ValueFormat.host(),
          "Address at which the other machines reach this one.");
  public static final Setting<Integer> PORT =
      Setting.of(
          "adn.cluster.port",
          "0",
          ValueFormat.port(),
          "TCP port there, with TLS and the cluster key; 0 takes any free one. An only machine"
              + " opens none.");
  public static final Setting<Integer> ADVERTISED_PORT =
      Setting.of(
          "adn.cluster.advertised-port",
          "0",
          ValueFormat.port(),
          "The port that the other machines dial, where it is forwarded to adn.cluster.port; 0: the"
              + " same.");
  public static final Setting<List<ListenAddress>> SEEDS =
      Setting.of(
          "adn.cluster.seeds",
          "[]",
          ValueFormat.addresses(),
          "Host and port of other machines, beside those that the database names.");
  public static final Setting<Integer> MANAGEMENT_PORT =
      Setting.of(
          "adn.cluster.management-port",
          "0",
          ValueFormat.port(),
          "TCP port of Akka Management's read-only HTTP at adn.cluster.host, which has to be a"
              + " loopback or private address; 0: none.");
  public static final Setting<List<ListenAddress>> CONTACT_POINTS =
      Setting.of(
          "adn.cluster.bootstrap.contact-points",
          "[]",
          ValueFormat.addresses(),
          "Host and management port of every machine, to find each other there and not by seeds.");
  public static final Setting<Optional<String>> DNS_NAME =
      Setting.of(
          "adn.cluster.bootstrap.dns-name",
          "\"\"",
          ValueFormat.optionalHost(),
          "Or a name whose addresses are the machines, all with the same management port.");
  public static final Setting<List<ListenAddress>> DNS_SERVERS =
      Setting.of(
          "adn.cluster.bootstrap.dns-servers",
          "[]",
          ValueFormat.addresses(),
          "Who is asked for that name, as address:port; none: this system's servers.");
  public static final Setting<List<ListenAddress>> DATABASE_SERVERS =
      Setting.of(
          "adn.cluster.database.servers",
          "[]",
          ValueFormat.addresses(),
          "PostgreSQL servers of this one validator, as host:port; the one that takes writes is"
              + " used.");
  public static final Setting<String> DATABASE_NAME =
      Setting.of(
          "adn.cluster.database.name",
          "adn",
          ValueFormat.name(1),
          "Name of the database, which holds one validator.");
  public static final Setting<String> DATABASE_USER =
      Setting.of(
          "adn.cluster.database.user", "adn", ValueFormat.name(1), "Role of the nodes in it.");
  public static final Setting<String> DATABASE_PASSWORD_FILE =
      Setting.of(
          "adn.cluster.database.password-file",
          "keys/database-password",
          ValueFormat.fileName(),
          "File whose first line is that role's password. A relative name starts at the home.");
  public static final Setting<Boolean> DATABASE_TLS =
      Setting.of(
          "adn.cluster.database.tls",
          "true",
          ValueFormat.bool(),
          "true: TLS, with a certificate of config/database-ca.pem for the server's name. false:"
              + " none, for a server on this machine.");

  private ClusterKeys() {}
}
