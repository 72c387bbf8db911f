package org.alphadelta.chaos.behavior;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * The {@link Host} of a Byzantine node that is a real process. It adds what attacks on sockets and
 * files need.
 *
 * <p>A joiner that still searches for its genesis has a connection without a pair. Its messages are
 * labelled {@link PairName#SOURCE}.
 */
public interface ProcessHost extends Host {
  /**
   * How another node of the run is recognized and reached.
   *
   * @param nodeKey the key that the node proves in TLS. Twins have different node keys.
   * @param p2p the node's own peer port, not a relay in front of it
   * @param rest the node's public HTTP port, which is unknown in a user's own network
   */
  record Contact(String name, PublicKey nodeKey, ListenAddress p2p, Optional<URI> rest) {}

  /** Returns the home directory of the honest node inside, which is running. */
  Path home();

  /** Returns the other nodes of the run, including joiners that have not started yet. */
  List<Contact> contacts();

  /** Closes the node's connections to a peer. The node then dials the peer again. */
  void disconnect(String peer);

  /**
   * Runs an action on the scheduler's thread. Unlike the other methods, any thread may call this,
   * such as the thread of an attack that blocks on a socket.
   */
  void execute(Runnable action);
}
