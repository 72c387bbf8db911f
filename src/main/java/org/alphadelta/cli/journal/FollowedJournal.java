package org.alphadelta.cli.journal;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.cli.client.AdminFile;
import org.alphadelta.core.OperatorError;

/**
 * Reopens a journal for each poll of {@code adn journal tail -f}. It reuses the connection to a
 * node or database.
 */
final class FollowedJournal {
  interface Opener {
    Journal open() throws IOException;
  }

  private final Opener opener;
  private Optional<Journal> connected = Optional.empty();

  FollowedJournal(Opener opener) {
    this.opener = opener;
  }

  Journal current() throws IOException {
    if (connected.isPresent() && !hasStopped(connected.get())) {
      Journal known = connected.get();
      try {
        return known.source() instanceof RemoteRecords remote
            ? known.through(remote.renewed())
            : known;
      } catch (OperatorError gone) {
        // The node may have restarted with a new port and token, so reconnect below.
      }
    }
    Journal opened = opener.open();
    connected = Optional.of(opened).filter(Journal::running);
    return opened;
  }

  /** Drops the connection after a failure, so that the next poll reconnects. */
  void disconnect() {
    connected = Optional.empty();
  }

  private static boolean hasStopped(Journal journal) throws IOException {
    return journal.home().isPresent() && AdminFile.ofRunning(journal.home().get()).isEmpty();
  }
}
