package org.alphadelta.app.siblings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdClient;
import org.alphadelta.signer.etcd.MemberList;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.store.SignerHome;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The hosts of a cluster on loopback, each with a real member of etcd in its home. A host, its
 * machine, its member and its folder all have the same name. This starts no node.
 */
final class EtcdHosts implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  private final Cli cli = new Cli();
  private final Path directory;
  private final Processes processes;
  private final Map<String, Integer> memberPorts = new HashMap<>();
  private final Map<String, List<Integer>> machinePorts = new HashMap<>();

  EtcdHosts(Path directory) {
    this.directory = directory;
    this.processes =
        new Processes(
            directory.resolve("members"),
            Map.of("PATH", String.valueOf(System.getenv("PATH"))),
            List.of());
  }

  Path home(String host) {
    return directory.resolve(host);
  }

  /** Returns the host's value for {@code --member}. */
  String member(String host) {
    return host + "=" + endpoint(host).getAuthority();
  }

  URI endpoint(String host) {
    return URI.create(
        "https://127.0.0.1:"
            + memberPorts.computeIfAbsent(
                host, any -> EtcdCluster.reserveAdjacentPorts(directory.hashCode())));
  }

  private List<Integer> portsOf(String host) {
    return machinePorts.computeIfAbsent(host, any -> Ports.free(3, directory.hashCode()));
  }

  /** Runs a command of {@code adn cluster} in the host's home. */
  Cli.Outcome run(String host, String command, Object... values) {
    return cli.run(
        Terminal.words("cluster %s --home %s -o json", Terminal.words(command, values), home(host))
            .toArray());
  }

  Cli.Outcome init(String host, String etcdOption) {
    return run(host, "init --machine %s --listen %s " + etcdOption, host, listen(host));
  }

  String listen(String host) {
    return "127.0.0.1:" + portsOf(host).getFirst();
  }

  /** Founds etcd in a validator's home, starts that member, and creates the other homes. */
  void form(String first, String... others) {
    init(first, "--member " + member(first)).exitsWith(0);
    start(first);
    awaitWorking(first);
    for (String other : others) {
      add(first, other, "").exitsWith(0);
    }
  }

  Cli.Outcome add(String creator, String host, String options) {
    return run(
        creator,
        "add %s --out %s --listen %s --set %s --set %s" + options,
        host,
        home(host),
        listen(host),
        "adn.p2p.port=" + portsOf(host).get(1),
        "adn.rest.port=" + portsOf(host).get(2));
  }

  /** Runs {@code join} as far as it gets while the member is stopped. */
  Cli.Outcome beginJoin(String host, String options) {
    return run(host, "join --wait 0 --member %s" + options, member(host));
  }

  void join(String host) {
    beginJoin(host, " --yes").exitsWith(ExitCode.CANNOT_TELL);
    start(host);
    run(host, "join").exitsWith(0);
  }

  Process start(String host) {
    return startIn(host, home(host).resolve("etcd"));
  }

  Process startIn(String name, Path folder) {
    return processes.start(
        name,
        List.of("sh", "-c", "cd \"$0\" && exec etcd --config-file etcd.yml", folder.toString()),
        directory.resolve(name + "-etcd.log"));
  }

  void kill(String... hosts) {
    List.of(hosts).forEach(processes::kill);
  }

  void setFrozen(Process member, boolean frozen) {
    processes.freeze(member, frozen);
  }

  void loseData(String host) throws IOException {
    kill(host);
    Directories.delete(home(host).resolve("etcd/data"));
  }

  /** Opens a client with the certificate of a host's signer. */
  EtcdClient connect(String host) {
    return new EtcdClient(EtcdAccess.read(SignerHome.locate(home(host)).etcdFolder()));
  }

  JsonNode call(String host, String path, ObjectNode request) {
    EtcdClient client = connect(host);
    return client.call(endpoint(host), "/v3/" + path, request, CALL_TIMEOUT);
  }

  /** Returns whether etcd has taken a write through the host's member. */
  boolean tryPut(String host, String key, byte[] value) {
    try {
      return call(host, "kv/put", keyed(key).put("value", value)).has("header");
    } catch (Register.Unavailable refused) {
      return false;
    }
  }

  static ObjectNode keyed(String key) {
    return EtcdClient.request().put("key", key.getBytes(UTF_8));
  }

  MemberList list(String host) {
    EtcdClient client = connect(host);
    return client.listMembers(endpoint(host), CALL_TIMEOUT);
  }

  void awaitWorking(String host) {
    await(host + "'s member", () -> tryPut(host, "probe", new byte[1]));
  }

  static void await(String what, BooleanSupplier condition) {
    assertThat(Waiting.until(PATIENCE, Duration.ofMillis(200), condition)).as(what).isTrue();
  }

  @Override
  public void close() {
    processes.names().forEach(processes::kill);
    processes.close();
  }
}
