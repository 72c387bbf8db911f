package org.alphadelta.operator.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.cluster.DatabaseRecords;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Gives commands read access to the data of a clustered validator. Such a validator runs on several
 * machines and keeps its journal and signing state in a shared database.
 */
public final class SharedRecords {
  private SharedRecords() {}

  /**
   * Returns the node's configuration if the node is one machine of a clustered validator, and empty
   * otherwise.
   */
  public static Optional<NodeConfig> findClusterConfig(HomeLayout home, CommandContext context) {
    if (!Files.exists(home.machineLayout().records())) {
      return Optional.empty();
    }
    try {
      return Optional.of(HomeFiles.loadConfig(home, context)).filter(NodeConfig::isClustered);
    } catch (ConfigException e) {
      throw new OperatorError(ExitCode.USAGE, e.lines());
    }
  }

  /**
   * Returns whether other machines may sign with this home's validator key. That is so as soon as
   * the home has the cluster key, even if {@code adn cluster init} has not succeeded.
   */
  public static boolean isClustered(HomeLayout home) {
    return Files.exists(home.machineLayout().records())
        || Files.exists(home.clusterKey(), LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Fails with exit code 2 if {@code home} belongs to a validator that runs on several machines.
   * Such a validator keeps its records in a shared database. The local files are only copies, so a
   * command must not change them.
   */
  public static void requireNotClustered(HomeLayout home) {
    if (isClustered(home)) {
      throw OperatorError.usage(
          home.root()
              + " belongs to a clustered validator, whose records are in the database. This "
              + "command only works for a validator on a single machine.");
    }
  }

  /**
   * Reads a validator's signing state (the record of what it last signed) from the files of a node
   * directory.
   */
  public interface SigningReader<T> {
    T read(HomeLayout copies) throws IOException;
  }

  /**
   * Runs {@code reader} on the node's signing state, which records what the validator last signed.
   * If the validator runs on several machines, the state is in their shared database, and {@code
   * reader} gets a temporary copy.
   */
  public static <T> T readSigningState(
      HomeLayout home, CommandContext context, SigningReader<T> reader) throws IOException {
    Optional<NodeConfig> config = findClusterConfig(home, context);
    if (config.isEmpty()) {
      return reader.read(home);
    }
    try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("adn"))) {
      HomeLayout copies = new HomeLayout(home.root(), scratch.path());
      DatabaseRecords.copySigningFiles(config.get(), copies);
      return reader.read(copies);
    }
  }
}
