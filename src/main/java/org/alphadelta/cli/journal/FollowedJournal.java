package org.alphadelta.cli.journal;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.cli.client.AdminFile;
import org.alphadelta.core.OperatorError;

/** A journal that is read again and again; a node or a database over one connection. */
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
        // After a restart it has another port and token.
      }
    }
    Journal opened = opener.open();
    connected = Optional.of(opened).filter(Journal::running);
    return opened;
  }

  /** After a failure the next look connects anew. */
  void forget() {
    connected = Optional.empty();
  }

  private static boolean hasStopped(Journal journal) throws IOException {
    return journal.home().isPresent() && AdminFile.ofRunning(journal.home().get()).isEmpty();
  }
}
