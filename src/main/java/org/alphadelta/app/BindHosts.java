package org.alphadelta.app;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.RemoteSignerKeys;

/**
 * Chooses the addresses that a machine of a cluster binds. The name by which others reach it may
 * mean another address on its own host: Debian maps a host's name to 127.0.1.1. Behind NAT, the
 * address is not the host's at all. {@code adn cluster} copies either into the settings of several
 * ports.
 */
final class BindHosts {
  private static final String ALL_ADDRESSES = "0.0.0.0";

  private BindHosts() {}

  /** This port and the signer's admit only pinned keys, so they may be open on all addresses. */
  static String forSiblings(NodeConfig config) {
    return widenOwnHost(config, config.requireOwnMachine().address().host());
  }

  static String forSigners(NodeConfig config) {
    return widenOwnHost(config, config.settings().get(RemoteSignerKeys.HOST));
  }

  /** Untrusted peers use this port, so a name on a private network keeps it there. */
  static String forPeers(NodeConfig config) {
    String host = config.p2p().host();
    return isOwnHost(config, host) && isName(host) && resolvesToLoopback(host)
        ? ALL_ADDRESSES
        : host;
  }

  private static String widenOwnHost(NodeConfig config, String host) {
    return isOwnHost(config, host) && (isName(host) || !PortCheck.isBindable(host))
        ? ALL_ADDRESSES
        : host;
  }

  private static boolean isName(String host) {
    return !InetAddresses.isInetAddress(host) && !host.equals("localhost");
  }

  private static boolean isOwnHost(NodeConfig config, String host) {
    return config.machines().stream()
        .anyMatch(one -> one.address().host().equals(host) && !config.siblings().contains(one));
  }

  private static boolean resolvesToLoopback(String name) {
    try {
      return InetAddress.getByName(name).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      return false; // the check of the ports waits for the name, and reports it
    }
  }
}
