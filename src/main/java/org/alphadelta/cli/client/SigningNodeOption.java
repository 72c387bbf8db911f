package org.alphadelta.cli.client;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.config.ConfigException;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.FileDisk;
import picocli.CommandLine.Option;

/** The running node whose key signs, by its home. A mixin. */
public final class SigningNodeOption {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home of the running node that signs.")
  private Path home = Path.of("");

  public NodeHttpClient admin() throws IOException {
    return AdminFile.node(HomeFiles.existing(home));
  }

  /** Where that node has accounts that do not stand in a genesis. */
  public StateFiles state() {
    return new StateFiles(new FileDisk(), HomeFiles.layout(HomeFiles.existing(home)).state());
  }

  public NodeHttpClient publicPort(CliContext context) throws ConfigException, IOException {
    return NodeOption.publicPort(home, context);
  }
}
