package org.alphadelta.testnet;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;

/** Edits a shipped scenario as the options say. */
record Plan(MissionFlags flags, ChainParameterFlags numbers, Optional<ScenarioStep> until) {
  /** Late nodes stop this many blocks before the activation, because Alpha is slow without them. */
  private static final int LATE_BLOCKS = 25;

  /** The runner puts an activation off by at most this many blocks. */
  private static final int SPARE_BLOCKS = 100;

  boolean includes(ScenarioStep step) {
    return step.compareTo(until.orElse(step)) <= 0;
  }

  /** Returns one error line for each invalid or contradictory option. */
  List<String> impossible() {
    List<String> lines = new ArrayList<>(flags.impossible());
    lines.addAll(numbers.impossible(flags.size(), SPARE_BLOCKS));
    flags.settings.stream()
        .filter(setting -> !setting.contains("="))
        .forEach(setting -> lines.add("--set: found " + setting + ", expected KEY=VALUE"));
    if (flags.changeValidators && until.isPresent()) {
      lines.add("--change-validators cannot be combined with --until.");
    }
    return lines;
  }

  /** Returns the upgrade of the mission, even if the run ends before it. */
  Optional<Operation> upgrade() {
    return new Plan(flags, numbers, Optional.empty())
        .scenario().life().stream().filter(one -> one.kind() == Operation.Kind.PROPOSE).findFirst();
  }

  Scenario scenario() {
    String name = flags.changeValidators ? "changing-validators" : "mission";
    Config shipped = ConfigFactory.parseString(ScenarioSource.shipped(name).text());
    List<Config> life = new ArrayList<>(shipped.getConfigList("life"));
    Map<String, Object> network = numbers.network(flags.size());
    network.put("starts-as", flags.from.label());
    List<String> settings = new ArrayList<>(shipped.getStringList("network.settings"));
    flags.settings.forEach(
        given -> settings.removeIf(own -> given.startsWith(own.split("=", 2)[0])));
    settings.addAll(flags.settings);
    network.put("settings", settings);
    if (flags.changeValidators) {
      life.removeIf(one -> one.hasPath("target") && flags.from == NetworkId.MAINNET);
      life.replaceAll(
          one -> one.hasPath("target") ? hocon("target = " + flags.to).withFallback(one) : one);
    } else {
      shipped = deployment().withFallback(shipped);
      life = mission(life);
    }
    Config edited =
        ConfigFactory.parseMap(network)
            .atKey("network")
            .withFallback(shipped)
            .withValue(
                "life", ConfigValueFactory.fromIterable(life.stream().map(Config::root).toList()));
    return ChaosCatalog.builtIn()
        .read(new ScenarioSource(name, edited.root().render()), Set.of(Mode.REAL));
  }

  private Config deployment() {
    return hocon(
        "network.governors = " + governors(),
        "network.validators = " + (flags.size() - governors()),
        flags.endsInMainnet() && flags.stay() == 0 ? "network.archives = " + flags.size() : "",
        flags.cluster ? "network { clustered = [v1], machines = 3 }" : "",
        flags.remoteSigner ? "network { remote-signers = [v1], tokens = [v1] }" : "",
        flags.remoteSigner && includes(ScenarioStep.TRANSFER)
            ? "faults = [{ does = signer-kill, node = v1, during = 2 }]"
            : "");
  }

  /** The shipped life is a transfer, the proposal, the activation, and then the joiner's part. */
  private List<Config> mission(List<Config> shipped) {
    if (!includes(ScenarioStep.TRANSFER)) {
      return operations("wait, blocks = 0");
    }
    List<Config> life = new ArrayList<>(shipped.subList(0, 1));
    if (flags.remoteSigner) {
      life.addAll(operations("transfer, node = v2", "wait, blocks = 0"));
    }
    if (includes(ScenarioStep.VOTES)) {
      life.add(votes().withFallback(shipped.get(1).withoutPath("no").withoutPath("newcomers")));
    }
    if (includes(ScenarioStep.SPLIT)) {
      life.addAll(
          flags.late
              ? late()
              : flags.cluster ? operations("activate, fails-over = v1") : shipped.subList(2, 3));
    }
    if (includes(ScenarioStep.JOINER) && !flags.late && !flags.oneShort) {
      for (Config one : shipped.subList(3, shipped.size())) {
        life.add(
            hocon("node = " + joiner(), one.hasPath("peers") ? "peers = " + promoted() : "")
                .withFallback(one));
      }
    }
    return life;
  }

  private Config votes() {
    return hocon(
        "target = " + flags.to,
        "promoted = " + promoted(),
        "min-governors = " + yes(),
        no().isEmpty() ? "" : "no = " + no(),
        flags.late ? "" : "newcomers = " + List.of(joiner()),
        flags.listedAccounts ? "accounts = listed" : "");
  }

  /** v2 and the No voters miss the upgrade, and v3 is later started from a stale copy. */
  private List<Config> late() {
    List<String> life = new ArrayList<>(List.of("backup, node = v3, copy = true"));
    life.add(
        "wait, blocks = 0" + (numbers.hasNotice() ? "" : ", before-activation = " + LATE_BLOCKS));
    no().forEach(node -> life.add("stop, node = " + node));
    life.addAll(
        List.of(
            "stop, node = v2",
            "activate",
            "start, node = v2, without-parameters = " + flags.endsInMainnet(),
            "restore, node = v3, copy = true"));
    no().forEach(node -> life.add("start, node = " + node));
    life.add("join, stays = true, node = " + joiner());
    return operations(life.toArray(String[]::new));
  }

  /** Returns so many governors that the upgrade would fail with one Yes vote fewer. */
  private int governors() {
    int yes = flags.size() - flags.stay() - 1;
    return IntStream.range(yes, flags.size())
        .filter(count -> Quorum.governanceNeeded(count) <= yes)
        .max()
        .orElseThrow();
  }

  /** Returns the number of governors that vote Yes. They are the first ones. */
  private long yes() {
    return flags.oneShort
        ? Quorum.governanceNeeded(governors()) - 1
        : flags.size() - flags.stay() - 1L;
  }

  /** Returns the one public validator that votes Yes. */
  private List<String> promoted() {
    return Defaults.names(governors(), 1);
  }

  private List<String> no() {
    return Defaults.names(0, flags.size()).stream()
        .skip(yes())
        .filter(node -> !promoted().contains(node))
        .toList();
  }

  private String joiner() {
    return "v" + (flags.size() + 1);
  }

  private static List<Config> operations(String... each) {
    return Stream.of(each).map(one -> hocon("does = " + one)).toList();
  }

  private static Config hocon(String... lines) {
    return ConfigFactory.parseString(String.join("\n", lines));
  }
}
