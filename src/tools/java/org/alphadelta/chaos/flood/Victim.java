package org.alphadelta.chaos.flood;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.alphadelta.harness.LiveMember;

/**
 * A node under a flood.
 *
 * @param rest the public HTTP port, if the attacker knows it
 * @param admin the admin port, if the attacker knows it
 */
public record Victim(
    String name,
    InetSocketAddress p2p,
    Optional<InetSocketAddress> rest,
    Optional<InetSocketAddress> admin) {
  static Victim of(LiveMember node) {
    return new Victim(
        node.name(),
        loopbackAddress(node.p2pPort()),
        Optional.of(loopbackAddress(node.restPort())),
        Optional.of(loopbackAddress(node.adminPort())));
  }

  private static InetSocketAddress loopbackAddress(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  boolean isLocal() {
    return !p2p.isUnresolved()
        && p2p.getAddress() instanceof Inet4Address address
        && address.isLoopbackAddress();
  }
}
