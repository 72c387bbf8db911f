package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationList;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.node.runtime.UpgradeStep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationsGeneratorTest {
  private static final ChaosCatalog CATALOG = ChaosCatalog.builtIn();

  @Test
  void drawsScenariosThatReadBackEqualAndMustSucceed() {
    check(10);
  }

  @Test
  @Tag("full")
  @Tag("long")
  void soDoThousandsOfSeeds() {
    check(4_000);
  }

  private static void check(int seeds) {
    Catalog names = CATALOG.names();
    for (int seed = 0; seed < seeds; seed++) {
      Scenario scenario = OperationsGenerator.draw(names, seed, seed % 3 == 2);
      String text = ScenarioWriter.write(scenario);
      assertThat(read(text))
          .as(text)
          .isEqualTo(scenario)
          .isEqualTo(OperationsGenerator.draw(names, seed, seed % 3 == 2));
      assertThat(NetworkRun.refusals(scenario.withRules(List.of()))).as(text).isEmpty();
      assertThat(
              4
                  * scenario
                      .expectedStageAfter(scenario.operations().size())
                      .forecast()
                      .past()
                      .size())
          .isGreaterThanOrEqualTo(3 * scenario.operations().size());
      assertThat(Tolerance.isTolerable(scenario)).as(text).isTrue();
      assertThat(scenario.expectedStageAfter(scenario.operations().size()).hasQuorum()).isTrue();
      // One machine of a cluster may stay down for a whole operation.
      assertThat(scenario.faults())
          .filteredOn(fault -> fault.duration().isEmpty())
          .allMatch(
              fault ->
                  fault.does().equals("command-power-loss")
                      || (Set.of("kill", "host-kill").contains(fault.does())
                          && scenario.hasSiblings(fault.node().orElseThrow())));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      true  | {does=stop, node=v1}      | seed=1
      false | {does=stop, node=v1}      | byzantine.v4=[{does=mute}]
      false | {does=leave, node=v1}     | byzantine.v4=[{does=mute}]
      true  | {does=remove, node=v4}    | byzantine.v4=[{does=mute}]
      true  | {does=upgrade, no=v1}     | seed=1
      false | {does=upgrade, no=v1}     | byzantine.v4=[{does=mute}]
      true  | {does=upgrade, no=v4}     | byzantine.v4=[{does=mute}]
      true  | {does=lose-disk, node=v1} | seed=1
      false | {does=lose-disk, node=v1} | network.governors=1
      true  | {does=lose-disk, node=v1} | network {governors=3, remote-signers=v1}
      false | {does=lose-disk, node=v1} | byzantine.v4=[{does=mute}]
          false | {does=lose-disk, node=v1} | network {governors=2, pruned=[v2]}
          true  | {does=propose, no=v1}, {does=stop, node=v2}, {does=activate}, {does=start, node=v2} | seed=1
      """)
  void countsStoppedAndLyingValidatorsAgainstEveryQuorum(
      boolean holds, String scenario, String rest) {
    assertThat(Tolerance.isTolerable(read("operations=[" + scenario + "], " + rest)))
        .isEqualTo(holds);
  }

  @ParameterizedTest
  @CsvSource({"false, 4", "true, 8"})
  void oftenGivesOrdersThroughAnUpgradeThatCarriesThem(boolean hasCluster, int least) {
    Stream<List<OperationCall>> drawn =
        IntStream.range(0, 60)
            .mapToObj(
                seed -> OperationsGenerator.draw(CATALOG.names(), seed, hasCluster).operations());
    assertThat(
            drawn.filter(
                all ->
                    all.getFirst().arguments().flag("admin")
                        && all.get(1).upgrade().filter(one -> one.inherits()).isPresent()))
        .hasSizeGreaterThanOrEqualTo(least);
  }

  @Test
  void drawsScenariosWithRivalTransfersThatReadBackEqual() {
    for (int seed = 0; seed < 5; seed++) {
      Scenario scenario = RivalScenario.draw(CATALOG.names(), seed);
      assertThat(read(ScenarioWriter.write(scenario))).isEqualTo(scenario);
      assertThat(Features.plannedPairs(scenario)).contains("rival-transfers + wait");
    }
  }

  @Test
  @Tag("slow")
  void drawsLostDisksAndRestoresAtEachMomentOfAHandover() {
    Set<String> drawn = new TreeSet<>();
    for (int seed = 1; seed <= 50; seed++) {
      Scenario scenario = OperationsGenerator.drawAroundHandover(CATALOG.names(), seed);
      assertThat(read(ScenarioWriter.write(scenario))).isEqualTo(scenario);
      assertThat(Tolerance.isTolerable(scenario)).isTrue();
      drawn.addAll(Features.plannedPairs(scenario));
    }

    assertThat(drawn).contains("old-pins + lose-disk");
    for (String moment : List.of("proposed", "at-activation", "mainnet")) {
      assertThat(drawn).contains(moment + " + lose-disk", moment + " + restore");
    }
  }

  @Test
  @Tag("slow")
  void drawsClustersInPairsAndBehindSentries() {
    List<Scenario> drawn =
        IntStream.range(0, 40)
            .mapToObj(seed -> OperationsGenerator.draw(CATALOG.names(), seed, true))
            .toList();
    for (Scenario scenario : drawn) {
      assertThat(read(ScenarioWriter.write(scenario))).isEqualTo(scenario);
      assertThat(NetworkRun.refusals(scenario)).isEmpty();
      assertThat(Tolerance.isTolerable(scenario)).isTrue();
    }
    assertThat(drawn)
        .anyMatch(one -> one.network().clustered().size() == 2)
        .anyMatch(one -> !one.network().signers().redundant().isEmpty())
        .anyMatch(one -> one.deployment().sentries().keySet().stream().anyMatch(one::hasSiblings));
    assertThat(drawn)
        .filteredOn(one -> one.network().clustered().stream().anyMatch(one.firstStage()::usesEtcd))
        .hasSizeBetween(12, 28);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          faults = [{ does = signer-kill, node = v1b }] | node = v1
          faults = [{ does = wipe, node = v2 }] | network.clustered
          operations = [{ does = fail-over, node = v2 }] | network.clustered
          """)
  void saysWhatDoesNotFitACluster(String line, String advice) {
    String text =
        "network { clustered = v1, remote-signers = v1 }, operations = [{ does = wait }]\n" + line;
    assertThatThrownBy(() -> CATALOG.read(new ScenarioSource("scenario", text), Set.of(Mode.SIM)))
        .hasMessageContaining(advice);
  }

  private static Scenario read(String text) {
    return CATALOG.read(new ScenarioSource("scenario", text), Set.of());
  }

  @Test
  @Tag("campaign")
  void drawsEveryOperationCommitteeSizeAndKindOfTrouble() {
    Catalog names = CATALOG.names();
    List<Scenario> scenarios =
        LongStream.range(0, 600)
            .mapToObj(seed -> OperationsGenerator.draw(names, seed, seed % 3 == 2))
            .toList();
    assertThat(scenarios)
        .map(scenario -> scenario.network().members().size())
        .containsOnly(1, 2, 3, 4, 5, 6, 7);
    assertThat(scenarios)
        .flatMap(Scenario::operations)
        .map(OperationCall::name)
        .contains("drill")
        .containsAll(
            OperationList.builtIn().stream()
                .filter(one -> one.weight() > 0)
                .map(one -> one.type().entry().name())
                .toList());
    Set<String> drawn = new TreeSet<>();
    scenarios.forEach(scenario -> drawn.addAll(traits(scenario)));
    assertThat(drawn)
        .contains(
            "proposed + set-parameters",
            "proposed + remove",
            "proposed + add",
            "proposed + propose",
            "proposed + lapse",
            "trading + upgrade",
            "lagging + pay",
            "halted + refusal",
            "bare-quorum + upgrade",
            "bare-quorum + join",
            "votes-on-threshold + upgrade",
            "votes-one-short + rejection",
            "crash-after-activated + upgrade",
            "crash-after-alpha-stable + upgrade",
            "hot-accounts + upgrade",
            "busy + upgrade",
            "upgrade after a rejection",
            "follow among 3",
            "byzantine with a signer",
            "sentries with partition",
            "sentries with drop",
            "refused set-parameters",
            "refused role",
            "refused upgrade",
            "refused follow",
            "power-loss + upgrade",
            "total-power-loss + upgrade",
            "command-power-loss + backup",
            "command-power-loss + restore",
            "power-loss-at-sync",
            "flood",
            "admin pay",
            "admin pay on a cluster",
            "frozen disk",
            "signer-power-loss",
            "signer-power-loss-at-sync");
    EnumSet.complementOf(EnumSet.of(UpgradeStep.ANNOUNCED))
        .forEach(step -> assertThat(drawn).contains("outage at " + step));
    assertThat(drawn)
        .containsAll(
            Stream.of(HostFault.values())
                .filter(
                    fault ->
                        fault.has(Trait.CLUSTER)
                            || fault == HostFault.HUNG_DISK
                            || fault == HostFault.SUSPEND)
                .filter(fault -> !fault.has(Trait.DRAWN_APART))
                .map(HostFault::label)
                .toList());
  }

  private static Set<String> traits(Scenario scenario) {
    Set<String> traits = new TreeSet<>(Features.plannedPairs(scenario));
    Stage model = scenario.expectedStageAfter(0);
    boolean rejected = false;
    for (OperationCall operation : scenario.operations()) {
      String kind = operation.name();
      traits.add(kind + " among " + model.committee().members().size());
      if (operation.arguments().flag("admin")) {
        traits.add("admin pay" + (scenario.hasSiblings(operation.node()) ? " on a cluster" : ""));
      }
      if (operation.willBeRefusedOrStall(model)) {
        traits.add("refused " + kind);
      } else if (!operation.willSucceed(model)) {
        rejected |= kind.equals("upgrade");
      } else if (rejected) {
        traits.add(kind + " after a rejection");
      }
      model = operation.expectedAfter(model);
    }
    if (scenario.byzantine().stream().anyMatch(scenario.network()::hasSigner)) {
      traits.add("byzantine with a signer");
    }
    scenario.rules().stream()
        .filter(rule -> rule.actor().isPresent())
        .forEach(lie -> traits.add(lie.does()));
    for (Rule fault : scenario.faults()) {
      if (fault.arguments().flag("every-access")) {
        traits.add("frozen disk");
      }
      traits.add(
          (scenario.deployment().sentries().isEmpty() ? "" : "sentries with ") + fault.does());
      long together =
          scenario.faults().stream().filter(one -> one.during().equals(fault.during())).count();
      fault
          .at()
          .flatMap(Trigger::step)
          .filter(any -> together > 1 || fault.does().equals("total-power-loss"))
          .ifPresent(step -> traits.add("outage at " + step));
    }
    return traits;
  }

  /** The guide takes the best of its candidates, which now and then lacks an operation. */
  @Test
  @Tag("full")
  void fiveScenariosInARowSeldomLackAnEssentialOperation() {
    Set<String> essential =
        Set.of(
            "upgrade",
            "join",
            "restart",
            "pay",
            "set-parameters",
            "add",
            "replace",
            "handover",
            "staying");
    int chances = 0;
    int missed = 0;
    for (int seed = 1; seed <= 10; seed++) {
      FeatureGuide guide =
          new FeatureGuide(CATALOG.names(), any -> true, seed, FeatureGuide.Clusters.NONE);
      List<Scenario> scenarios =
          Stream.generate(() -> guide.plan().getFirst().scenario()).limit(12).toList();
      for (int first = 0; first + 5 <= scenarios.size(); first++) {
        Set<String> lacking = new HashSet<>(essential);
        scenarios.subList(first, first + 5).stream()
            .flatMap(one -> Features.plannedPairs(one).stream())
            .forEach(pair -> lacking.remove(pair.substring(pair.lastIndexOf(' ') + 1)));
        chances += essential.size();
        missed += lacking.size();
      }
    }
    assertThat(missed).as("missed operations, of %s", chances).isLessThan(chances / 50);
  }

  @Test
  void shrinkingRemovesPairedOperationsArgumentsFoundersAndSentries() {
    Scenario scenario =
        read(
            "network {relays=false, sentries.v1=[s1]}, operations=[{does=stop, node=v2}, {does=upgrade, kept=v2}, {does=start, node=v2}]");
    Failure failure =
        new Failure(
            scenario,
            new Result(Verdict.INVALID, "", List.of(), List.of(), List.of()),
            "no-crash",
            false,
            3);
    assertThat(OperationReductions.candidatesWithoutOneOperation(failure))
        .map(Scenario::operations)
        .contains(scenario.operations().subList(1, 2));
    assertThat(OperationReductions.candidatesWithoutOneArgument(failure))
        .singleElement()
        .matches(one -> one.operations().get(1).arguments().values().isEmpty());
    assertThat(Reductions.withoutValidator(failure))
        .anyMatch(one -> one.network().members().equals(List.of("v1", "v2", "v3")));
    assertThat(Reductions.candidatesWithoutOptionalPart(failure))
        .anyMatch(one -> one.deployment().sentries().isEmpty());
  }

  @Test
  void shrinkingPutsAClusterOnFewerMachines() {
    Scenario scenario =
        read(
            "network {clustered=v1, machines=3}, operations=[{does=wait}], faults=[{does=kill, node=v1b}, {does=machines-cut, node=v1b}]");
    Failure failure =
        new Failure(
            scenario, new Result(Verdict.INVALID, "", List.of(), List.of()), "no-crash", false, 1);
    assertThat(Reductions.candidatesWithoutOptionalPart(failure))
        .contains(
            read("network.machines=3, operations=[{does=wait}], faults=[{does=kill, node=v1}]"))
        .anyMatch(one -> one.deployment().machines() == 2);
  }
}
