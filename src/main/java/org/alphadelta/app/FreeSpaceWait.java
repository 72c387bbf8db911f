package org.alphadelta.app;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.api.RestServer;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.FreeSpaceCheck;

/**
 * Delays a start until the disk has space, and reports the full disk on the public port meanwhile.
 * A disk can fill up between two scrapes, and a node that only exited could not tell Prometheus
 * why. Nothing is written to the home, and its lock is not taken.
 */
final class FreeSpaceWait {
  private static final Duration POLL = Duration.ofSeconds(1);

  private FreeSpaceWait() {}

  /** Returns when the node has enough space to start, with the public port closed again. */
  static void await(NodeConfig config, FreeSpaceCheck space) {
    Optional<String> shortage = findShortage(config, space);
    if (shortage.isEmpty()) {
      return;
    }
    PortCheck.requireFree(config, LogCode.NODE_WAITING::log);
    HttpServer port =
        RestServer.ofFullDisk(space::freeBytes, RestSettings.of(config))
            .bind(config.rest().host(), config.rest().port());
    try (port) {
      LogCode.NODE_WAITING.log("waiting for space, because {}", shortage.get());
      while (findShortage(config, space).isPresent()) {
        LockSupport.parkNanos(POLL.toNanos());
      }
    }
  }

  private static Optional<String> findShortage(NodeConfig config, FreeSpaceCheck space) {
    return StartSpace.findShortage(config.home(), space).or(space::probeInodeShortage);
  }
}
