package org.alphadelta.testnet;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.standin.StandIns;
import org.alphadelta.protocol.governance.Progression;
import picocli.CommandLine.Option;

/** The options of {@code adn testnet run} that edit the shipped scenario {@code mission}. */
final class Plan {
  private static final int VALIDATORS = 5;
  private static final int MIN_VALIDATORS = 4;

  /** The Yes voters must be a quorum of the new chains before the newcomer has joined. */
  private static final int MIN_DEPARTING = 3;

  @Option(
      names = "--from",
      paramLabel = "NETWORK",
      description = "Network to upgrade: testnet or devnet (default: ${DEFAULT-VALUE}).")
  private NetworkId from = NetworkId.TESTNET;

  @Option(
      names = "--to",
      paramLabel = "NETWORK",
      description =
          "Network to upgrade to. For mainnet, the upgraded nodes exit and are restarted with the mainnet build of adn (default: ${DEFAULT-VALUE}).")
  private NetworkId to = NetworkId.TESTNET;

  @Option(
      names = "--validators",
      paramLabel = "M",
      description = "Number of validators before the upgrade (default: ${DEFAULT-VALUE}).")
  private int validators = VALIDATORS;

  @Option(
      names = "--stay",
      paramLabel = "N",
      description =
          "Number of validators that vote No and keep running the old chains. With 0, the old chains end (default: ${DEFAULT-VALUE}).")
  private int staying = 1;

  List<NetworkId> networks() {
    return List.of(from, to);
  }

  /** Returns one error line for each invalid or contradictory option. */
  List<String> listOptionErrors() {
    List<String> lines = new ArrayList<>();
    if (from == NetworkId.MAINNET) {
      lines.add("--from: " + from + " has no successor. Choose testnet or devnet.");
    } else if (!Progression.allowsUpgrade(from, 0, to, to == from ? 1 : 0)) {
      lines.add("--to: found " + to + ", expected " + from + " or a network that follows it");
    }
    if (validators < MIN_VALIDATORS || validators > StandIns.MAX_VALIDATORS) {
      lines.add(
          "--validators: found %s, expected %s to %s"
              .formatted(validators, MIN_VALIDATORS, StandIns.MAX_VALIDATORS));
    } else if (staying > validators - MIN_DEPARTING) {
      lines.add(
          "--stay: at least %s of the %s validators must move to the new chains. Lower --stay, or raise --validators."
              .formatted(MIN_DEPARTING, validators));
    }
    return lines;
  }

  Scenario scenario() {
    ScenarioSource shipped = ScenarioSource.shipped("mission");
    String text =
        overrides().withFallback(ConfigFactory.parseString(shipped.text())).root().render();
    return ChaosCatalog.builtIn().read(new ScenarioSource(shipped.name(), text), Set.of(Mode.REAL));
  }

  /**
   * One public validator votes Yes, and there are as many governors as the other Yes votes can
   * carry.
   */
  private Config overrides() {
    int yes = validators - staying - 1;
    int governors =
        IntStream.range(yes, validators)
            .filter(count -> Quorum.governanceThreshold(count) <= yes)
            .max()
            .orElseThrow();
    List<String> promoted = Defaults.validatorNames(governors, 1);
    List<String> no =
        Defaults.validatorNames(yes, validators - yes).stream()
            .filter(node -> !promoted.contains(node))
            .toList();
    String joiner = "v" + (validators + 1);
    return parseHocon(
        "network.starts-as = " + from,
        "network { governors = %s, validators = %s }".formatted(governors, validators - governors),
        // Each validator needs a few blocks for its vote and its readiness report.
        "network.parameters.voting-period = " + (10 + 4 * validators),
        "network.parameters.notice = " + (7 + validators),
        "operations = [",
        "{ does = transfer, node = v1 }",
        "{ does = propose, target = %s, promoted = %s, newcomers = [%s]"
            .formatted(to, promoted, joiner),
        "  min-governors = %s, min-public = 1 %s }"
            .formatted(yes, no.isEmpty() ? "" : ", no = " + no),
        "{ does = activate }",
        "{ does = join, node = %s, pins = latest, peers = %s }".formatted(joiner, promoted),
        "]");
  }

  private static Config parseHocon(String... lines) {
    return ConfigFactory.parseString(String.join("\n", lines));
  }
}
