package org.alphadelta.cli.signer;

import java.nio.file.Path;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.signer.store.SignerHome;
import picocli.CommandLine.Option;

/** A picocli mixin for the {@code --home} option of a signer's commands. */
final class SignerHomeOption {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Directory of the signer, or the home of a node whose signer is built in.")
  private Path path = Path.of("");

  SignerHome home() {
    return SignerHome.locate(newHome().root());
  }

  /** Returns exactly the named directory. */
  SignerHome newHome() {
    HomeFiles.requireAccess(path);
    return SignerHome.of(path);
  }

  /** Fails with exit code 2 unless the directory belongs to a signer. */
  SignerHome requireHome() {
    SignerHome home = home();
    var unused = home.readSettings();
    return home;
  }
}
