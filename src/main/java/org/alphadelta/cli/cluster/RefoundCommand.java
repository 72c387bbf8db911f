package org.alphadelta.cli.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.cluster.ClusterHost;
import org.alphadelta.operator.cluster.EtcdFounding;
import org.alphadelta.operator.cluster.EtcdSetup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn cluster refound}: founds a new etcd on this host, after the old one was lost. */
@Command(
    name = "refound",
    description =
        "Found a new, empty etcd on this host, after the old one has lost its majority for good. Stop all signers and this host's member first. The validator signs again after 'adn signer recover'.",
    footer = "  adn cluster refound --home node1")
final class RefoundCommand extends AdnCommand {
  @Mixin private final HostOption home = new HostOption();
  @Mixin private final MemberOption member = new MemberOption();
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException, InterruptedException {
    ClusterHost host = home.requireHost(context());
    EtcdSetup.Member own = member.choose(host);
    progress().showActivity("Asking the old etcd");
    boolean isUnknown =
        new EtcdFounding(host, own)
            .foundAgain(
                warning -> {
                  progress().erase();
                  confirmation.warnAndConfirm(shell(), warning);
                  progress().showActivity("Founding etcd");
                });
    List<String> lines = new ArrayList<>();
    lines.add("founded a new etcd, whose only member is " + own.name());
    lines.add("Start it: " + host.formatStartCommand());
    if (isUnknown) {
      lines.add(
          "Other signers do not know its certificates or its address. If any have survived, copy "
              + host.signer().etcdFolder()
              + " over theirs.");
    }
    lines.add("Then run 'adn signer recover' at each signer, and start them.");
    record Report(String member, boolean needsCopy) {}
    print(lines, new Report(own.name(), isUnknown));
    return ExitCode.DONE;
  }
}
