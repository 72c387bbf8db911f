package org.alphadelta.app.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.Runbook;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.BlockTrigger;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Simulated;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Types the first upgrade of {@code docs/tasks/upgrade-a-network.md}, without its change of
 * network. The chains have no default parameter, and their balances are no longer those of their
 * genesis.
 */
@NotInMainnetBuild
@Simulated
class UpgradeRunbookIT {
  private static final Runbook PAGE = new Runbook(Path.of("docs/tasks/upgrade-a-network.md"));
  private static final String RICH = new Address(SoleValidator.NETWORK, Actors.v(1)).toString();
  private static final String PAID = new Address(SoleValidator.NETWORK, Actors.v(2)).toString();

  @TempDir private Path directory;
  private SoleValidator validator;
  private String proposal = "";

  @Test
  void typedAsWrittenItKeepsEveryBalanceAndParameter() {
    List<String> options = new ArrayList<>(ChainTiming.ON_DEMAND.options(SoleValidator.NETWORK));
    options.addAll(List.of("--transfer-fee", "3", "--memo-byte-fee", "4"));
    options.addAll(List.of("--new-account-fee", "5", "--account", RICH + "=2000000"));
    // The JSON of a genesis leaves out its bytes if it lists more than a thousand accounts.
    for (int i = 0; i < 1_000; i++) {
      PublicKey owner = new PublicKey(Sha256.plain(Bytes.utf8("owner " + i)).bytes());
      options.add("--account=" + new Address(SoleValidator.NETWORK, owner) + "=1");
    }
    try (SoleValidator sole = SoleValidator.create(directory, SoleValidator.NETWORK, options)) {
      validator = sole;
      sole.start();
      sole.startDelta();
      pay("alpha", 70);
      pay("delta", 800);
      JsonNode before = get("/network/genesis");

      PAGE.commands().stream()
          .takeWhile(command -> !command.contains("mainnet"))
          .map(command -> command.replaceAll(" --network testnet| --activate-in \\w+", ""))
          .forEach(this::type);

      JsonNode after = get("/network/genesis");
      assertThat(after.path("generation").asInt()).isEqualTo(1);
      for (String chain : List.of("alpha", "delta")) {
        for (String kept : List.of("parameters", "committee", "header/delta_min_alpha_blocks")) {
          assertThat(after.at("/" + chain + "/" + kept))
              .isEqualTo(before.at("/" + chain + "/" + kept));
        }
        assertThat(balance(chain, RICH, 1)).isEqualTo(2_000_000);
        assertThat(balance(chain, PAID, 1)).isEqualTo(chain.equals("alpha") ? 70 : 800);
        assertThat(balance(chain, sole.address(), 1)).isEqualTo(balance(chain, sole.address(), 0));
        assertThat(get("/network/" + chain + "/supply").path("accounts"))
            .isEqualTo(get("/network/" + chain + "/supply?generation=0").path("accounts"));
      }
      theProposalCanStillBeVerified();
    }
  }

  private void theProposalCanStillBeVerified() {
    JsonNode verified =
        SoleValidator.command(
            "proposal", "show", "--verify", proposal, "--node", validator.node().rest());
    assertThat(verified.path("status").asString()).isEqualTo("approved");
    assertThat(verified.at("/changes/differences")).isEmpty();
    assertThat(verified.at("/changes/old/delta/supply").asLong())
        .isEqualTo(4_001_000 - 3 - 5)
        .isEqualTo(get("/network/delta/supply").path("supply").asLong());
  }

  private void type(String command) {
    awaitTurnOf(command);
    String[] words =
        Stream.of(Runbook.arguments(command.replaceFirst(" (yes|propose) ", " $1 --yes ")))
            .map(this::filled)
            .toArray(String[]::new);
    Adn.Outcome outcome = Adn.run(words);
    System.out.println("$ " + command + "\n" + outcome.err() + outcome.out());
    assertThat(outcome.exitCode()).as("%s%n%s", command, outcome).isZero();
    assertThat(outcome.err() + outcome.out()).as(command).doesNotContainIgnoringCase("drops all");
    if (command.startsWith("adn upgrade propose")) {
      proposal = validator.newestProposal(0).path("proposal_id").asString();
    }
  }

  private String filled(String word) {
    return switch (word) {
      case "node1" -> validator.home().toString();

      case "ID" -> proposal;
      case "ADDRESS" -> PAID;
      default -> word;
    };
  }

  /** Lets the time pass that a reader would wait before this command. */
  private void awaitTurnOf(String command) {
    if (command.startsWith("adn upgrade status --watch")) {
      validator.until(
          "/v1/proposals/" + proposal + "/tally",
          tally -> !tally.body().path("committed").isEmpty());
      activate();
    }
  }

  private void activate() {
    String target = get("/v1/proposals/" + proposal).path("alpha_expected_hash").asString();
    ChainId alpha = new ChainId(SoleValidator.NETWORK, 1, ChainKind.ALPHA, Hash.ofHex(target));
    NodeHttpClient node = NodeHttpClient.at(URI.create(validator.node().rest()));
    validator.runTo(get("/v1/proposals/" + proposal).path("activation_height").asLong());
    validator.until("/devnet/alpha/height/latest?generation=1", open -> open.status() == 200);
    assertThat(balance("alpha", RICH, 1)).isEqualTo(2_000_000);
    try (BlockTrigger trigger = BlockTrigger.start(alpha, List.of(node), BlockTrigger.FAST)) {
      trigger.runTo(ChainTiming.DELTA_GATE + 1);
      validator.until("/devnet/delta/block/1?generation=1", block -> block.status() == 200);
    }
  }

  private void pay(String chain, long amount) {
    String line = "tx transfer --home %s --chain %s --to %s --amount %s --wait";
    SoleValidator.command(Typed.words(line, validator.home(), chain, PAID, amount));
  }

  private long balance(String chain, String address, int generation) {
    String path = "/devnet/program/credits." + chain + "/mapping/account/" + address;
    return get(path + "?generation=" + generation).at("/value/balance").asLong();
  }

  private JsonNode get(String path) {
    SoleValidator.Answer answer = validator.get(path);
    assertThat(answer.status()).as("%s: %s", path, answer).isEqualTo(200);
    return answer.body();
  }
}
