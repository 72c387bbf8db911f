package org.alphadelta.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.alphadelta.cluster.DatabaseRecords;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.store.disk.HomeLayout;

/** Gives commands read access to the records that a clustered validator keeps in its database. */
public final class SharedRecords {
  private SharedRecords() {}

  /** Returns the home's configuration if the home belongs to a clustered validator. */
  public static Optional<NodeConfig> shared(Home home, CliContext context) {
    if (!Files.exists(HomeFiles.layout(home).follower().records())) {
      return Optional.empty();
    }
    try {
      return Optional.of(HomeFiles.config(home, context)).filter(NodeConfig::clustered);
    } catch (ConfigException e) {
      throw new OperatorError(ExitCode.USAGE, e.lines());
    }
  }

  /**
   * Fails with exit code 2 in the home of a clustered validator, where the local records are only
   * copies and must not be changed.
   */
  public static void requireNone(HomeLayout home) {
    if (Files.exists(home.follower().records())) {
      throw OperatorError.usage(
          home.home()
              + " belongs to a clustered validator, whose records are in the database. This "
              + "command only works for a validator on a single machine.");
    }
  }

  /** Reads the signing state from a home layout. */
  public interface SigningReader<T> {
    T read(HomeLayout copies) throws IOException;
  }

  /**
   * Applies {@code reader} to the home's signing state. For a clustered validator, it reads a
   * temporary copy from the database.
   */
  public static <T> T readSigning(Home home, CliContext context, SigningReader<T> reader)
      throws IOException {
    Optional<NodeConfig> config = shared(home, context);
    if (config.isEmpty()) {
      return reader.read(HomeFiles.layout(home));
    }
    try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("adn"))) {
      HomeLayout copies = new HomeLayout(home.root(), scratch.path());
      DatabaseRecords.copySigning(config.get(), copies);
      return reader.read(copies);
    }
  }
}
