package org.alphadelta.cli.signer;

import java.nio.file.Path;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.signer.serve.SignerHome;
import picocli.CommandLine.Option;

/** A picocli mixin for the {@code --home} option of a remote signer's commands. */
final class SignerHomeOption {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Directory of the signer.")
  private Path path = Path.of("");

  SignerHome home() {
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
