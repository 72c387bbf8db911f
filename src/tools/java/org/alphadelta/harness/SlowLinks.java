package org.alphadelta.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The links between the nodes of a {@link LiveNetwork}, with a delay and one uplink per node. */
public final class SlowLinks {
  /** Nobody listens here. A node that advertised its real port would be dialed without a relay. */
  private static final String CLOSED_PORT = "1";

  private final Duration delay;
  private final int uplinkKbit;
  private final Map<Integer, Uplink> uplinks = new HashMap<>();
  private final List<Relay> relays = new ArrayList<>();

  /**
   * Creates the links of one network.
   *
   * @param delay the time that data takes in each direction
   * @param uplinkKbit the kilobits a second that a node can send to all others; 0 for no limit
   */
  public SlowLinks(Duration delay, int uplinkKbit) {
    this.delay = delay;
    this.uplinkKbit = uplinkKbit;
  }

  /** Returns plain loopback connections. */
  public static SlowLinks none() {
    return new SlowLinks(Duration.ZERO, 0);
  }

  /** Returns the ports that the node with the peer port {@code own} dials to reach the others. */
  List<Integer> openLinksFrom(int own, List<Integer> peerPorts) {
    return peerPorts.stream().filter(port -> port != own).map(port -> openLink(own, port)).toList();
  }

  /** Returns the options of {@code adn init} that keep a node on these links. */
  List<String> initOptions() {
    return isDirect() ? List.of() : List.of("--advertised-port", CLOSED_PORT);
  }

  void close() {
    relays.forEach(Relay::close);
  }

  private int openLink(int from, int to) {
    if (isDirect()) {
      return to;
    }
    relays.add(Relay.between(uplink(from), uplink(to), to, delay));
    return relays.getLast().port();
  }

  private Uplink uplink(int port) {
    return uplinks.computeIfAbsent(port, first -> new Uplink(uplinkKbit));
  }

  private boolean isDirect() {
    return delay.isZero() && uplinkKbit == 0;
  }
}
