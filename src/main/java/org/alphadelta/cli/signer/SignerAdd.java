package org.alphadelta.cli.signer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.cluster.ClusterHost;
import org.alphadelta.operator.cluster.ClusterSetup;
import org.alphadelta.operator.cluster.EtcdChoice;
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
    footer = "  adn signer add s2 --home signer1 --out signer2 --member s1=10.0.0.1")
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
      names = "--member",
      paramLabel = "NAME=HOST[:PORT]",
      description =
          "Found an etcd with this member, in this signer's folder etcd. Give it the first time, with this signer stopped. Its state then moves to etcd, and it gets the name "
              + FIRST_NAME
              + ".")
  private Optional<String> member = Optional.empty();

  @Option(
      names = "--etcd",
      paramLabel = "DIR",
      description =
          "Like --member, for an etcd that runs already. Give the folder that 'adn cluster etcd' has written.")
  private Optional<Path> etcd = Optional.empty();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, KeyFileException, InterruptedException {
    SignerHome home = directory.requireHome();
    ClusterHost host = ClusterHost.at(home.root(), context());
    HomeFiles.requireAbsentOrEmpty(out);
    String own = home.readSettings().sharedAs().orElse(FIRST_NAME);
    if (ClusterSetup.requireName(name).equals(own)) {
      throw OperatorError.usage("This signer has the name " + own + ". Choose another.");
    }
    if (home.isShared() && home.readState().lists(name)) {
      String warning = "This replaces signer " + name + ", which then signs nothing.";
      if (shell().terminal().isPresent()) {
        confirmation.warnAndConfirm(shell(), warning);
      } else {
        printNote("note: " + warning);
      }
    }
    List<String> lines =
        new ArrayList<>(List.of("created " + out + ", the directory of signer " + name));
    Optional<EtcdChoice> choice = EtcdChoice.of(member, etcd);
    if (choice.isPresent()) {
      choice
          .get()
          .use(
              host,
              access -> new StateSharing(home).moveToEtcd(access, own),
              access -> lines.addAll(host.createSigner(name, out)));
    } else if (home.isShared()) {
      lines.addAll(host.createSigner(name, out));
    } else {
      throw OperatorError.usage(
          "Several signers must share their state in etcd. Stop this signer, and add --member NAME=HOST with this host's address.");
    }
    lines.add("Move it to its host, and run 'adn signer serve' there with the same --node values.");
    if (member.isPresent()) {
      lines.add("Start this host's member of etcd: " + host.formatStartCommand());
    }
    record Report(String signer, String home) {}
    print(lines, new Report(name, out.toString()));
    return ExitCode.DONE;
  }
}
