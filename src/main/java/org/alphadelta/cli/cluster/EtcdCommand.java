package org.alphadelta.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ShellWord;
import org.alphadelta.operator.cluster.EtcdSetup;
import org.alphadelta.signer.etcd.EtcdAccess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn cluster etcd}: writes the files of an etcd in which signers share their state. */
@Command(
    name = "etcd",
    description =
        "Write the settings and certificates of an etcd that runs apart from the signers, as on Kubernetes. It has one member, or three to survive the loss of a host.",
    footer = "  adn cluster etcd --out etcd m1=10.0.0.1 m2=10.0.0.2 m3=10.0.0.3")
final class EtcdCommand extends AdnCommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "MEMBER",
      description =
          "NAME=HOST or NAME=HOST:PORT. Signers connect to PORT (default: 2379), and the other members to the next port.")
  private List<String> members = new ArrayList<>();

  @Option(
      names = "--out",
      required = true,
      paramLabel = "DIR",
      description =
          "Folder to write. If this command has written it before, its certificate authority stays.")
  private Path out = Path.of("");

  @Option(
      names = "--join",
      description =
          "Only write the settings for a member that you have added to a running etcd yourself. List all members. 'adn cluster join' does both.")
  private boolean joins;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException {
    List<EtcdSetup.Member> parsed = members.stream().map(EtcdSetup.Member::parse).toList();
    if (!joins && Files.exists(out.resolve(EtcdAccess.ENDPOINTS))) {
      confirmation.warnAndConfirm(
          shell(),
          out
              + " has the settings of an etcd already. To replace a lost member, use 'adn cluster join' instead. This overwrites them for a new, empty etcd, so signers that have used the old one need 'adn signer recover'.");
    }
    EtcdSetup setup = new EtcdSetup(out, shell().random());
    List<EtcdSetup.Member> unlisted = joins ? setup.findUnlisted(parsed) : List.of();
    // This only asks, because the folder may be a copy from before an earlier replacement.
    if (unlisted.size() > 1) {
      confirmation.warnAndConfirm(
          shell(),
          "Only the new member may have a new address, but "
              + out.resolve(EtcdAccess.ENDPOINTS)
              + " lacks those of "
              + String.join(", ", unlisted.stream().map(EtcdSetup.Member::name).toList())
              + ". Check them for a slip. This overwrites that file and every member's settings.");
    }
    setup.write(parsed, joins);
    List<String> folders = parsed.stream().map(one -> out.resolve(one.name()).toString()).toList();
    record Report(String folder, List<String> members) {}
    print(
        List.of(
            "wrote " + String.join(", ", folders),
            "Copy "
                + (joins ? "the new" : "each")
                + " member's folder to its host, and run 'etcd --config-file etcd.yml' in it.",
            joins
                ? "Never start it under the id of a lost member. If in doubt, use 'adn cluster join'."
                : "For a new cluster, then give '--etcd "
                    + ShellWord.quote(out)
                    + "' to 'adn cluster init' or 'adn signer add'.",
            "Keep " + out + " in a safe place. You need its ca.key to replace a member."),
        new Report(out.toString(), folders));
    return ExitCode.DONE;
  }
}
