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

/** What a validator of several machines has in its database, for commands that only look at it. */
public final class SharedRecords {
  private SharedRecords() {}

  /** The configuration of a home that is one machine of several. */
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

  /** For commands that change a home's own records: exit code 2 where those are mere copies. */
  public static void requireNone(HomeLayout home) {
    if (Files.exists(home.follower().records())) {
      throw OperatorError.usage(
          home.home().toString(), "one machine of several", "the only one of its validator");
    }
  }

  /** Looks at copies that are deleted afterwards. */
  public interface Looking<T> {
    T at(HomeLayout copies) throws IOException;
  }

  /** Looks at what was signed, wherever a home has it. */
  public static <T> T look(Home home, CliContext context, Looking<T> looking) throws IOException {
    Optional<NodeConfig> config = shared(home, context);
    if (config.isEmpty()) {
      return looking.at(HomeFiles.layout(home));
    }
    try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("adn"))) {
      HomeLayout copies = new HomeLayout(home.root(), scratch.path());
      DatabaseRecords.copySigning(config.get(), copies);
      return looking.at(copies);
    }
  }
}
