package org.alphadelta.app.siblings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SignerSetup;

/**
 * One validator of a {@link LiveNetwork} that runs on several machines through a remote signer.
 *
 * @param machines the validator's own home comes first
 * @param serve the arguments with which the signer runs
 */
public record LiveCluster(
    LiveNetwork network, List<LiveMember> machines, SignerSetup signer, List<String> serve) {

  /** Moves a stopped validator's key to a signer, adds machines, and starts only the signer. */
  public static LiveCluster form(LiveNetwork network, LiveMember first, int size)
      throws IOException {
    SignerSetup signer =
        new SignerSetup(
            network.directory().resolve(first.name() + "-signer"), OperatorCommands::json);
    String label = network.pair().network().toString();
    signer.run("init", "--network", label, "--from", first.home().toString(), "--yes");
    String link = signer.run("status").path("link_key").asText();
    List<LiveMember> machines = new ArrayList<>(List.of(first));
    for (int i = 1; i < size; i++) {
      machines.add(
          network.newcomer(
              first.name() + (char) ('a' + i),
              List.of("--signer", link, "--validator-key", first.key().hex())));
    }
    List<Integer> ports = Ports.free(size, first.p2pPort());
    List<String> nodes = new ArrayList<>();
    for (LiveMember machine : machines) {
      nodes.add(signer.configureNodeForSigner(machine.home()));
      Files.write(
          machine.home().resolve("config/adn.conf"),
          List.of(
              "adn.cluster.machine = " + machine.name(),
              "adn.cluster.port = " + ports.get(machines.indexOf(machine)),
              "adn.cluster.addresses = "
                  + ports.stream().map(port -> "\"127.0.0.1:" + port + "\"").toList()),
          StandardOpenOption.APPEND);
    }
    LiveCluster cluster =
        new LiveCluster(
            network, machines, signer, signer.command("serve", "--node", String.join(",", nodes)));
    cluster.startSigner();
    return cluster;
  }

  public LiveMember machine(int index) {
    return machines.get(index);
  }

  public void startSigner() {
    network.start(machine(0).name() + "-signer", Launch.ofBuiltJar().adn(serve, false));
  }
}
