package org.alphadelta.cli.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.operator.cluster.EtcdAdmin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn cluster compact}: frees space in etcd. */
@Command(
    name = "compact",
    description =
        "Free space in etcd, and let it take writes again if it was full. This drops the old values, and shrinks the file of one member after the other.",
    footer = "  adn cluster compact --home node1")
final class CompactCommand extends AdnCommand {
  @Mixin private final HostOption home = new HostOption();

  @Override
  protected int run() {
    progress().showActivity("Compacting etcd");
    EtcdAdmin.Freed freed = EtcdAdmin.freeSpace(home.requireHost(context()).signer());
    progress().erase();
    for (String name : freed.skipped()) {
      printNote("note: " + name + " does not work. Repeat this command when it is back.");
    }
    record Report(long beforeBytes, long afterBytes, List<String> skipped) {}
    print(
        lenientFormat(
            "etcd had %s KiB, and now has %s KiB.",
            freed.beforeBytes() >> 10, freed.afterBytes() >> 10),
        new Report(freed.beforeBytes(), freed.afterBytes(), freed.skipped()));
    return ExitCode.DONE;
  }
}
