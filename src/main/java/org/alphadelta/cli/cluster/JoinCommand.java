package org.alphadelta.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.cluster.ClusterHost;
import org.alphadelta.operator.cluster.EtcdJoin;
import org.alphadelta.operator.cluster.EtcdSetup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn cluster join}: gives this host a member of etcd. {@link EtcdJoin} has the rules. */
@Command(
    name = "join",
    description =
        "Give this host a member of etcd, to grow to three or to replace a lost one. The command writes the folder etcd in the home, waits until the member runs there and has caught up, and then gives it a vote.",
    footer = {
      "  adn cluster join --home node2",
      "  adn cluster join --home signer2 --member s2=10.0.0.2"
    })
final class JoinCommand extends AdnCommand {
  @Mixin private final HostOption home = new HostOption();
  @Mixin private final MemberOption member = new MemberOption();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Write the member's folder here, for a host without a signer. Needs --member. Copy the folder to that host while the command waits.")
  private Optional<Path> out = Optional.empty();

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description = "How long to wait for the member (default: 5m).")
  private int waitSeconds = 300;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    if (out.isPresent() && !member.isGiven()) {
      throw OperatorError.usage("With --out, name the other host's member with --member.");
    }
    ClusterHost host = home.requireHost(context());
    EtcdSetup.Member own = member.choose(host);
    List<String> voters;
    EtcdJoin join = new EtcdJoin(host, own, out);
    progress().showActivity("Joining etcd");
    voters =
        join.join(
            waitSeconds,
            warning -> {
              progress().erase();
              confirmation.warnAndConfirm(shell(), warning);
              progress().showActivity("Joining etcd");
            });
    List<String> lines = new ArrayList<>();
    lines.add("This member works. etcd has " + String.join(", ", voters) + ".");
    out.ifPresent(
        folder ->
            lines.add(
                "Copy "
                    + folder.resolve("etcd.yml")
                    + " to its host again, so that the member cannot start without its data."));
    if (voters.size() == EtcdJoin.FULL_SIZE - 1) {
      lines.add(
          "The loss of either stops the validator, so run this command on the third host now.");
    }
    record Report(String member, List<String> members) {}
    print(lines, new Report(own.name(), voters));
    return ExitCode.DONE;
  }
}
