package org.alphadelta.node.cluster;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Reads a clustered validator's journal and signing files from its database, without taking the
 * seat (the right to sign).
 */
public final class DatabaseRecords {
  private DatabaseRecords() {}

  /** Returns the journal of the validator. It stays readable until the process exits. */
  public static RecordSource openJournal(NodeConfig config) {
    HeldSeat reader = openReader(config);
    return new SharedJournal(new Reading(reader), reader.macs());
  }

  /**
   * A read-only view of the validator's journal in the database. {@link HeldSeat} throws {@link
   * SeatLost} when its session fails. This view reports "database unreachable" instead, because a
   * reader never had the right to sign.
   */
  private record Reading(HeldSeat reader) implements SharedJournal.Session {
    @Override
    public <T> List<T> queryRows(String sql, Sql.Row<T> read, Object... values) {
      try {
        return reader.queryRows(sql, read, values);
      } catch (SeatLost ended) {
        throw new OperatorError(
            ExitCode.UNREACHABLE, "database unreachable: " + ended.getMessage());
      }
    }
  }

  /**
   * Copies the validator's {@code signing/} files from the database into the directory layout
   * {@code to}, so that a command can read them as ordinary files.
   */
  public static void copySigningFiles(NodeConfig config, HomeLayout to) {
    try (HeldSeat reader = openReader(config)) {
      new SharedStore(reader)
          .readDifferingFiles(Map.of())
          .forEach(
              (file, content) -> {
                if (!(file instanceof FileKey.ConsensusLog)) {
                  new AtomicFile(new FileDisk(), file.path(to)).replace(content);
                }
              });
    } catch (SeatLost lost) {
      throw lost.toOperatorError();
    }
  }

  private static HeldSeat openReader(NodeConfig config) {
    Database database = Database.ofValidator(config);
    try {
      return database.openReader();
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }
}
