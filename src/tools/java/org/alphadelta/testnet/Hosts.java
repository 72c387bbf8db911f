package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.harness.SystemCommand;

/**
 * Simulates several hosts on this machine, each with its own loopback address. Host 0 is the host
 * of this process. If the system permits it, every other host is a Linux network namespace on a
 * shared bridge. A namespace disappears with its last process, so no clean-up is needed.
 */
final class Hosts {
  private static final int NETWORKS = 250;

  private final String network;
  private final List<Long> namespaces = new ArrayList<>();

  private Hosts(String network) {
    this.network = network;
  }

  static Hosts create(RunContext run, int count) {
    long pid = ProcessHandle.current().pid();
    Hosts hosts = new Hosts("127.77." + pid % NETWORKS + ".");
    if (mayHaveNamespaces()) {
      long hub = namespace(run, "hub");
      shell(hub, "ip link add hub type bridge; ip link set hub up");
      for (int host = 0; host < count; host++) {
        hosts.namespaces.add(host == 0 ? pid : namespace(run, "host" + host));
        hosts.connect(host, hub);
      }
    }
    return hosts;
  }

  private static boolean mayHaveNamespaces() {
    try {
      SystemCommand.run(
          List.of(
              "unshare",
              "--net",
              "sh",
              "-ec",
              "nsenter --net --target $$ ip link add hub type bridge; ip link add one type veth"
                  + " peer name other; echo 1 >/proc/sys/net/ipv4/conf/one/route_localnet"));
      return true;
    } catch (IllegalStateException refused) {
      return false;
    }
  }

  private static long namespace(RunContext run, String name) {
    run.processes()
        .start(name, List.of("unshare", "--net", "sleep", "infinity"), run.directory().log(name));
    long pid = run.processes().pid(name).orElseThrow();
    run.watch(List.of())
        .untilTrue(
            "hosts",
            "the namespace " + name,
            any -> !identity(String.valueOf(pid)).equals(identity("self")));
    return pid;
  }

  private static String identity(String process) {
    return SystemCommand.run(List.of("readlink", "/proc/" + process + "/ns/net"));
  }

  private void connect(int host, long hub) {
    shell(
        namespaces.get(host),
        """
        link=adn%1$d address=%3$s
        ip link add $link type veth peer name port%2$d netns %1$d
        echo 1 >/proc/sys/net/ipv4/conf/$link/route_localnet
        ip link set lo up
        ip link set $link up
        ip address add $address/32 dev $link scope link
        ip route add %4$s0/24 dev $link src $address table local
        """
            .formatted(hub, host, address(host), network));
    shell(hub, "ip link set port" + host + " master hub up");
  }

  private static void shell(long namespace, String script) {
    SystemCommand.run(in(namespace, List.of("sh", "-ec", script)));
  }

  private static List<String> in(long namespace, List<String> command) {
    return Stream.concat(
            Stream.of("nsenter", "--net", "--target", String.valueOf(namespace)), command.stream())
        .toList();
  }

  /** Returns the address of a host. Hosts are numbered from 0. */
  String address(int host) {
    return network + (host + 1);
  }

  /** Wraps a command line so that it runs on a host. */
  List<String> on(int host, List<String> command) {
    return host == 0 || namespaces.isEmpty() ? command : in(namespaces.get(host), command);
  }

  @Override
  public String toString() {
    return (namespaces.isEmpty() ? "loopback addresses " : "network namespaces at ")
        + network
        + "0/24";
  }
}
