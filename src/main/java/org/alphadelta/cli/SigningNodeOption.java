package org.alphadelta.cli;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.config.ConfigException;
import org.alphadelta.store.FileDisk;
import org.alphadelta.store.StateFiles;
import picocli.CommandLine.Option;

/** The running node whose key signs, by its home. A mixin. */
final class SigningNodeOption {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home of the running node that signs.")
  private Path home = Path.of("");

  NodeHttpClient admin() throws IOException {
    return AdminFile.node(HomeFiles.existing(home));
  }

  /** Where that node has accounts that do not stand in a genesis. */
  StateFiles state() {
    return new StateFiles(new FileDisk(), HomeFiles.layout(HomeFiles.existing(home)).state());
  }

  NodeHttpClient publicPort(CliContext context) throws ConfigException, IOException {
    return NodeOption.publicPort(home, context);
  }
}
