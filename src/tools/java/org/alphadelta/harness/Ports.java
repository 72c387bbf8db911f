package org.alphadelta.harness;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.core.ProcessLocal;
import org.alphadelta.harness.simulator.Simulation;

/**
 * Finds free TCP ports on loopback. The ports lie below the ephemeral range, so no outgoing
 * connection can take a port before a node starts listening on it.
 */
public final class Ports {
  private static final int FIRST = 20_000;
  private static final int LAST = 31_999;

  /**
   * The UDP sockets that mark TCP ports as allocated. Each socket holds the UDP port with the same
   * number until this process exits. Other test processes skip marked ports, even if no node
   * listens on them yet.
   */
  private static final List<DatagramSocket> GIVEN = new ArrayList<>();

  /** A simulated machine has only one run, which needs no reservations. */
  private static final ProcessLocal<Set<Integer>> SIMULATED = new ProcessLocal<>(HashSet::new);

  private Ports() {}

  /**
   * Finds {@code count} free ports, searching upwards from a port that depends on {@code offset}.
   *
   * @throws MissionFailed if fewer than {@code count} ports are free
   */
  public static synchronized List<Integer> free(int count, int offset) {
    int range = LAST - FIRST + 1;
    List<Integer> found = new ArrayList<>();
    int start = Math.floorMod(offset, range);
    for (int i = 0; i < range && found.size() < count; i++) {
      int port = FIRST + (start + i) % range;
      if (isFree(port) && tryReserve(port)) {
        found.add(port);
      }
    }
    if (found.size() < count) {
      throw new MissionFailed(
          "only %s ports are free from %s to %s, but the run needs %s"
              .formatted(found.size(), FIRST, LAST, count));
    }
    return List.copyOf(found);
  }

  private static boolean tryReserve(int port) {
    if (Simulation.isActive()) {
      return SIMULATED.get().add(port);
    }
    try {
      return GIVEN.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
    } catch (SocketException given) {
      return false;
    }
  }

  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }
}
