package org.alphadelta.cli.journal;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.client.AdminFile;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Reads a journal again for each poll of {@code adn journal show -f}. It reuses the connection to a
 * node or database.
 */
final class FollowedJournal {
  interface Opener {
    Journal open() throws IOException;
  }

  private final Opener opener;

  /** The journal of the previous poll, unless that has failed. */
  private Optional<Journal> previous = Optional.empty();

  FollowedJournal(Opener opener) {
    this.opener = opener;
  }

  /** Returns the result of {@code reader}, or true if the node has stayed stopped. */
  boolean read(Predicate<RecordSource> reader) throws IOException {
    Optional<Journal> known = previous;
    previous = Optional.empty();
    Optional<HomeLayout> home = known.flatMap(Journal::home);
    boolean isStopped = home.isPresent() && AdminFile.ofRunning(home.get()).isEmpty();
    if (isStopped && !known.orElseThrow().running()) {
      previous = known;
      return true;
    }
    Optional<Journal> connected =
        known.filter(journal -> journal.running() && !isStopped).flatMap(FollowedJournal::renewed);
    Journal journal = connected.isPresent() ? connected.get() : opener.open();
    boolean result = reader.test(journal.source());
    previous = Optional.of(journal);
    return result;
  }

  /** Returns empty if the node may have restarted with a new port and token. */
  private static Optional<Journal> renewed(Journal known) {
    try {
      return Optional.of(
          known.source() instanceof RemoteRecords remote
              ? known.through(RemoteRecords.of(remote.node(), remote.isAdminPort()))
              : known);
    } catch (OperatorError gone) {
      return Optional.empty();
    }
  }
}
