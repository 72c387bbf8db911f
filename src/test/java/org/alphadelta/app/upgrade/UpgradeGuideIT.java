package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Runbook;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Terminal;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Types {@code docs/tasks/upgrade-a-network.md} as it is written, from a devnet through a testnet
 * to mainnet. After every step, each node restarts with the build that {@code deploy/adn-run}
 * chooses, and a validator pays on its admin port.
 */
@NotInMainnetBuild
@Simulated
class UpgradeGuideIT {
  private static final Runbook GUIDE = new Runbook(Path.of("docs/tasks/upgrade-a-network.md"));
  private static final PublicKey PAYEE = Actors.v(1);

  /**
   * A block counts as an hour, but a transaction makes one at once. So the guide's days are short.
   */
  private static final ChainTiming TIMING = new ChainTiming(3_600_000, 24);

  @TempDir private Path directory;

  private int payments;

  @Test
  void theGuideLeadsFromDevnetToMainnet() throws IOException {
    LiveNetwork network = LiveNetwork.found(directory, 2, TIMING);
    Operators operators =
        new Operators(
            network,
            network.newcomer("observer1", List.of("--observer")),
            Terminal.open(directory.resolve("typed.sh"), command -> {}));
    List<String> trusted = operators.readConfigurations();
    operators.nodes().forEach(operators::start);
    operators.awaitBothChains(operators.nodes());

    for (String command : GUIDE.promptedCommands()) {
      operators.type(command);
      operators.restartAllAndPay();
    }

    assertThat(operators.chains.network()).isEqualTo(NetworkId.MAINNET);
    for (LiveMember node : operators.nodes()) {
      for (ChainKind kind : ChainKind.values()) {
        await("every payment at " + node.name(), () -> mainnetBalance(node, kind) == payments);
      }
      operators.terminalOf(node).adn("journal verify --home %s", node.home());
    }
    assertThat(operators.readConfigurations()).as("nobody has edited a file").isEqualTo(trusted);
  }

  private static long mainnetBalance(LiveMember node, ChainKind kind) {
    Address payee = new Address(NetworkId.MAINNET, PAYEE);
    return node.ask("/mainnet/program/credits." + kind + "/mapping/account/" + payee)
        .map(account -> account.at("/value/balance").asLong())
        .orElse(0L);
  }

  /** The readers of the guide, with their service managers. */
  private final class Operators {
    private final LiveNetwork network;
    private final LiveMember observer;
    private final Terminal terminal;
    private GenesisPairId chains;
    private String proposal = "";

    Operators(LiveNetwork network, LiveMember observer, Terminal terminal) {
      this.network = network;
      this.observer = observer;
      this.terminal = terminal;
      this.chains = network.pair();
    }

    List<LiveMember> nodes() {
      return Stream.concat(network.members().stream(), Stream.of(observer)).toList();
    }

    /** Lets the right operators type a command, after the wait that the guide describes. */
    void type(String command) {
      if (command.startsWith("adn upgrade propose")) {
        LiveMember proposer = network.members().getFirst();
        typeOn(proposer, command);
        proposal = awaitOpenProposal();
      } else if (command.contains("observer1")) {
        typeOn(observer, command);
        handOverIfAsked(observer);
      } else {
        if (command.startsWith("adn upgrade status") || command.startsWith("adn status")) {
          activateIfOpen();
        }
        network.members().forEach(validator -> typeOn(validator, command));
      }
    }

    private void typeOn(LiveMember node, String command) {
      List<String> words = new ArrayList<>();
      for (String word : Runbook.arguments(command)) {
        words.add(
            switch (word) {
              case "node1", "observer1" -> node.home().toString();
              case "ID" -> proposal;
              default -> word;
            });
      }
      if (List.of("propose", "vote", "follow").contains(words.get(1))) {
        words.add("--yes"); // the answer to the question
      }
      Terminal.Outcome outcome = terminalOf(node).type(words, new StringWriter());
      System.out.println(node.name() + "$ " + command + "\n" + outcome.err() + outcome.out());
      outcome.orThrow();
    }

    private String awaitOpenProposal() {
      for (LiveMember node : nodes()) {
        await("the proposal at " + node.name(), () -> findOpenProposal(node).isPresent());
      }
      return findOpenProposal(observer).orElseThrow().path("proposal_id").asString();
    }

    private Optional<JsonNode> findOpenProposal(LiveMember node) {
      return node.ask("/v1/proposals")
          .map(all -> all.at("/proposals/0"))
          .filter(newest -> newest.path("status").asString().equals("open"));
    }

    private void activateIfOpen() {
      LiveMember first = network.members().getFirst();
      Optional<JsonNode> open = findOpenProposal(first);
      if (open.isEmpty()) {
        return;
      }
      GenesisPairId source = chains;
      network
          .trigger(source.chain(ChainKind.ALPHA))
          .runTo(open.get().path("activation_height").asLong());
      for (LiveMember validator : network.members()) {
        await("the move of " + validator.name(), () -> !currentChains(validator).equals(source));
      }
      chains = currentChains(first);
      network.members().forEach(this::handOverIfAsked);
      awaitBothChains(network.members());
    }

    private void handOverIfAsked(LiveMember node) {
      if (chains.network() == NetworkId.MAINNET) {
        await("the exit of " + node.name(), () -> !network.isAlive(node));
        assertThat(network.exitCode(node)).contains(ExitCode.OTHER_BUILD);
        start(node);
      }
    }

    void restartAllAndPay() {
      network.stop(nodes());
      nodes().forEach(this::start);
      awaitBothChains(network.members());
      await("the observer", () -> observer.newestHeight() >= 0);
      LiveMember payer = network.members().get(payments++ % network.members().size());
      for (ChainKind kind : ChainKind.values()) {
        terminalOf(payer)
            .adn(
                "tx transfer --home %s --chain %s --to %s --amount 1 --wait",
                payer.home(), kind, new Address(chains.network(), PAYEE));
      }
    }

    void awaitBothChains(List<LiveMember> some) {
      network
          .trigger(chains.chain(ChainKind.ALPHA))
          .advanceAndAwaitHeight(ChainTiming.DELTA_GATE + 1);
      String delta = "/" + chains.network() + "/delta/height/latest";
      some.forEach(node -> await("Delta at " + node.name(), () -> node.ask(delta).isPresent()));
    }

    void start(LiveMember node) {
      network.start(node, Map.of("ADN_BUILD", chooseBuild(node)));
    }

    Terminal terminalOf(LiveMember node) {
      return terminal.with("ADN_BUILD", chooseBuild(node));
    }

    private String chooseBuild(LiveMember node) {
      return SystemCommand.run(
              List.of(
                  "sh",
                  Path.of("deploy/adn-run").toAbsolutePath().toString(),
                  "--build",
                  node.home().toString()))
          .strip();
    }

    private GenesisPairId currentChains(LiveMember node) {
      return new ChainPointer(new FileDisk(), new HomeLayout(node.home())).read().orElseThrow();
    }

    List<String> readConfigurations() throws IOException {
      List<String> texts = new ArrayList<>();
      for (LiveMember node : nodes()) {
        HomeLayout home = new HomeLayout(node.home());
        texts.add(Files.readString(home.config()) + Files.readString(home.pins()));
      }
      return texts;
    }
  }
}
