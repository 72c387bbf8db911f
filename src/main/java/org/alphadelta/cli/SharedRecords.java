package org.alphadelta.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.Home;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.store.disk.HomeLayout;

/**
 * What a validator of several machines has in its database, for commands that only look at it.
 * Supplied by the composition root.
 */
public interface SharedRecords {
  /** The validator's journal, which can be read until the process ends. */
  RecordSource journal(NodeConfig config);

  /** Copies what the validator has signed below a directory. */
  void copySigning(NodeConfig config, HomeLayout to);

  /** The configuration of a home that is one machine of several. */
  static Optional<NodeConfig> shared(Home home, CliContext context) {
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
  static void requireNone(HomeLayout home) {
    if (Files.exists(home.follower().records())) {
      throw OperatorError.usage(
          home.home().toString(), "one machine of several", "the only one of its validator");
    }
  }

  /** Looks at copies that are deleted afterwards. */
  interface Looking<T> {
    T at(HomeLayout copies) throws IOException;
  }

  /** Looks at what was signed, wherever a home has it. */
  static <T> T look(Home home, CliContext context, Looking<T> looking) throws IOException {
    Optional<NodeConfig> config = shared(home, context);
    if (config.isEmpty()) {
      return looking.at(HomeFiles.layout(home));
    }
    try (ScratchFolder scratch = new ScratchFolder(Files.createTempDirectory("adn"))) {
      HomeLayout copies = new HomeLayout(home.root(), scratch.path());
      context.shared().copySigning(config.get(), copies);
      return looking.at(copies);
    }
  }
}
