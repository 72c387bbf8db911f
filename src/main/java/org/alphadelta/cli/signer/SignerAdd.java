package org.alphadelta.cli.signer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.cluster.ClusterSetup;
import org.alphadelta.operator.signer.SignerCreation;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.StateSharing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn signer add}: creates the directory of a further remote signer. */
@Command(
    name = "add",
    description =
        "Create the directory of another remote signer for the same validator. The signers share their state in etcd, and each serves all machines.",
    footer = "  adn signer add s2 --home signer1 --out signer2 --etcd etcd")
public final class SignerAdd extends AdnCommand {
  private static final String FIRST_NAME = "s1";

  @Mixin private final SignerHomeOption directory = new SignerHomeOption();

  @Parameters(
      paramLabel = "NAME",
      description = "Name of the new signer. To replace a lost signer, give its name.")
  private String name = "";

  @Option(
      names = "--out",
      required = true,
      paramLabel = "DIR",
      description = "Directory to create. Must be new or empty.")
  private Path out = Path.of("");

  @Option(
      names = "--etcd",
      paramLabel = "DIR",
      description =
          "Folder that 'adn cluster etcd' has written. Give it the first time, with this signer stopped. Its state then moves to etcd, and it gets the name "
              + FIRST_NAME
              + ".")
  private Optional<Path> etcd = Optional.empty();

  @Override
  protected int run() throws IOException {
    SignerHome home = directory.requireHome();
    SignerCreation setup = new SignerCreation(home, shell());
    HomeFiles.requireAbsentOrEmpty(out);
    String own = home.readSettings().sharedAs().orElse(FIRST_NAME);
    if (ClusterSetup.requireName(name).equals(own)) {
      throw OperatorError.usage("This signer has the name " + own + ". Choose another.");
    }
    if (etcd.isPresent()) {
      new StateSharing(home).moveToEtcd(EtcdAccess.read(etcd.get()), own);
    } else if (!home.isShared()) {
      throw OperatorError.usage(
          "Several signers must share their state. Set up etcd with 'adn cluster etcd', stop this signer, and add --etcd DIR.");
    }
    List<String> lines =
        new ArrayList<>(List.of("created " + out + ", the directory of signer " + name));
    lines.addAll(setup.createSibling(name, out));
    lines.add("Move it to its host, and run 'adn signer serve' there with the same --node values.");
    record Report(String signer, String home) {}
    print(lines, new Report(name, out.toString()));
    return ExitCode.DONE;
  }
}
