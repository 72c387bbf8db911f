package org.alphadelta.cli.client;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.config.ConfigException;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.FileDisk;
import picocli.CommandLine.Option;

/** A picocli mixin for {@code --home} in commands that ask a running node to sign. */
public final class SigningNodeOption {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home directory of the running node that signs the transaction.")
  private Path home = Path.of("");

  public Path home() {
    return home;
  }

  public NodeHttpClient admin() throws IOException {
    return AdminFile.node(HomeFiles.existing(home));
  }

  /** Returns the node's store for genesis accounts that are kept outside the genesis file. */
  public StateFiles state() {
    return new StateFiles(new FileDisk(), HomeFiles.layout(HomeFiles.existing(home)).state());
  }

  public NodeHttpClient publicPort(CliContext context) throws ConfigException, IOException {
    return NodeOption.publicPort(home, context);
  }
}
