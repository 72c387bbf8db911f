package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.ShortRun;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.HostFault;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.OperationList;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.Trigger;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.node.runtime.UpgradeStep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifeGeneratorTest {
  private static final ChaosCatalog CATALOG = ChaosCatalog.builtIn();

  @Test
  void drawsLivesThatReadBackEqualAndMustSucceed() {
    check(10);
  }

  @Test
  @Tag("full")
  void soDoThousandsOfSeeds() {
    check(ShortRun.size(4_000, 50));
  }

  private static void check(int seeds) {
    Catalog names = CATALOG.names();
    for (int seed = 0; seed < seeds; seed++) {
      Scenario life = LifeGenerator.draw(names, seed, seed % 3 == 2);
      String text = ScenarioWriter.write(life);
      assertThat(read(text))
          .as(text)
          .isEqualTo(life)
          .isEqualTo(LifeGenerator.draw(names, seed, seed % 3 == 2));
      assertThat(NetworkRun.refusals(life.withRules(List.of()))).as(text).isEmpty();
      assertThat(4 * life.expectedStageAfter(life.life().size()).forecast().past().size())
          .isGreaterThanOrEqualTo(3 * life.life().size());
      assertThat(Tolerance.isTolerable(life)).as(text).isTrue();
      assertThat(life.expectedStageAfter(life.life().size()).hasQuorum()).isTrue();
      assertThat(life.faults())
          .allMatch(
              fault -> fault.duration().isPresent() || fault.does().equals("command-power-loss"));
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
  void countsStoppedAndLyingValidatorsAgainstEveryQuorum(boolean holds, String life, String rest) {
    assertThat(Tolerance.isTolerable(read("life=[" + life + "], " + rest))).isEqualTo(holds);
  }

  @Test
  void drawsLivesWithRivalTransfersThatReadBackEqual() {
    for (int seed = 0; seed < 5; seed++) {
      Scenario life = RivalLife.draw(CATALOG.names(), seed);
      assertThat(read(ScenarioWriter.write(life))).isEqualTo(life);
      assertThat(Features.plannedPairs(life)).contains("rival-transfers + wait");
    }
  }

  @Test
  @Tag("slow")
  void drawsLostDisksAndRestoresAtEachMomentOfAHandover() {
    Set<String> drawn = new TreeSet<>();
    for (int seed = 1; seed <= 50; seed++) {
      Scenario life = LifeGenerator.drawAroundHandover(CATALOG.names(), seed);
      assertThat(read(ScenarioWriter.write(life))).isEqualTo(life);
      assertThat(Tolerance.isTolerable(life)).isTrue();
      drawn.addAll(Features.plannedPairs(life));
    }

    assertThat(drawn).contains("old-pins + lose-disk");
    for (String moment : List.of("proposed", "at-activation", "mainnet")) {
      assertThat(drawn).contains(moment + " + lose-disk", moment + " + restore");
    }
  }

  private static Scenario read(String text) {
    return CATALOG.read(new ScenarioSource("life", text), Set.of());
  }

  @Test
  @Tag("campaign")
  void drawsEveryOperationCommitteeSizeAndKindOfTrouble() {
    Catalog names = CATALOG.names();
    List<Scenario> lives =
        LongStream.range(0, 600)
            .mapToObj(seed -> LifeGenerator.draw(names, seed, seed % 3 == 2))
            .toList();
    assertThat(lives)
        .map(life -> life.network().members().size())
        .containsOnly(1, 2, 3, 4, 5, 6, 7);
    assertThat(lives)
        .flatMap(Scenario::life)
        .map(Operation::name)
        .contains("drill")
        .containsAll(
            OperationList.builtIn().stream()
                .filter(one -> one.weight() > 0)
                .map(one -> one.type().name())
                .toList());
    Set<String> drawn = new TreeSet<>();
    lives.forEach(life -> drawn.addAll(traits(life)));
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
            "upgrade after a rejection",
            "follow among 3",
            "liar with a signer",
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
            "flood-slot-grab",
            "admin pay",
            "admin pay on a cluster",
            "frozen disk",
            "frozen disk of holder",
            "frozen disk of standby",
            "signer-power-loss",
            "signer-power-loss-at-sync");
    EnumSet.complementOf(EnumSet.of(UpgradeStep.ANNOUNCED))
        .forEach(step -> assertThat(drawn).contains("outage at " + step));
    HostFault.usableInRules()
        .filter(
            fault ->
                fault.needsCluster() || fault == HostFault.HUNG_DISK || fault == HostFault.SUSPEND)
        .filter(fault -> !LifeTrouble.LEFT_TO_FAIL_OVER.contains(fault))
        .forEach(fault -> assertThat(drawn).contains(fault.label()));
  }

  private static Set<String> traits(Scenario life) {
    Set<String> traits = new TreeSet<>(Features.plannedPairs(life));
    Stage model = life.expectedStageAfter(0);
    boolean rejected = false;
    for (Operation operation : life.life()) {
      String kind = operation.name();
      traits.add(kind + " among " + model.committee().members().size());
      if (operation.arguments().flag("admin")) {
        traits.add("admin pay" + (life.isInCluster(operation.node()) ? " on a cluster" : ""));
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
    if (life.byzantine().stream().anyMatch(life.network()::hasSigner)) {
      traits.add("liar with a signer");
    }
    life.rules().stream()
        .filter(rule -> rule.actor().isPresent())
        .forEach(lie -> traits.add(lie.does()));
    for (Rule fault : life.faults()) {
      if (fault.arguments().flag("every-access")) {
        traits.add(
            "frozen disk" + life.targetMachineRole(fault).map(role -> " of " + role).orElse(""));
      }
      traits.add((life.deployment().sentries().isEmpty() ? "" : "sentries with ") + fault.does());
      long together =
          life.faults().stream().filter(one -> one.during().equals(fault.during())).count();
      fault
          .at()
          .flatMap(Trigger::step)
          .filter(any -> together > 1 || fault.does().equals("total-power-loss"))
          .ifPresent(step -> traits.add("outage at " + step));
    }
    return traits;
  }

  @Test
  @Tag("full")
  void anyFiveLivesOfASearchHaveTheEssentialOperations() {
    LifeGuide guide = new LifeGuide(CATALOG.names(), any -> true, 1, LifeGuide.Clusters.NONE);
    List<Scenario> lives =
        Stream.generate(() -> guide.plan().getFirst().scenario()).limit(12).toList();
    for (int first = 0; first + 5 <= lives.size(); first++) {
      assertThat(lives.subList(first, first + 5))
          .flatMap(Features::plannedPairs)
          .map(pair -> pair.substring(pair.lastIndexOf(' ') + 1))
          .contains("upgrade", "join", "restart", "pay", "set-parameters")
          .contains("add", "replace", "handover", "staying");
    }
  }

  @Test
  void shrinkingRemovesPairedOperationsArgumentsFoundersAndSentries() {
    Scenario life =
        read(
            "network {relays=false, sentries.v1=[s1]}, life=[{does=stop, node=v2}, {does=upgrade, kept=v2}, {does=start, node=v2}]");
    Failure failure =
        new Failure(
            life,
            new Result(Verdict.INVALID, "", List.of(), List.of(), List.of()),
            "no-crash",
            false,
            3);
    assertThat(LifeReductions.candidatesWithoutOneOperation(failure))
        .map(Scenario::life)
        .contains(life.life().subList(1, 2));
    assertThat(LifeReductions.candidatesWithoutOneArgument(failure))
        .singleElement()
        .matches(one -> one.life().get(1).arguments().values().isEmpty());
    assertThat(Reductions.withoutValidator(failure))
        .anyMatch(one -> one.network().members().equals(List.of("v1", "v2", "v3")));
    assertThat(Reductions.candidatesWithoutOptionalPart(failure))
        .anyMatch(one -> one.deployment().sentries().isEmpty());
  }

  @Test
  @Tag("full")
  void skippingTheClusteredLivesChangesNoOther() {
    LifeGuide whole = new LifeGuide(CATALOG.names(), any -> true, 1, LifeGuide.Clusters.SOME);
    LifeGuide part = new LifeGuide(CATALOG.names(), any -> true, 1, LifeGuide.Clusters.SOME);
    List<Scenario> seen = new ArrayList<>();
    part.skipClusteredLives(seen::add);
    for (int i = 0; i < 3; i++) {
      seen.add(part.plan().getFirst().scenario());
    }
    assertThat(seen)
        .isEqualTo(Stream.generate(() -> whole.plan().getFirst().scenario()).limit(4).toList())
        .map(life -> life.network().clustered().isEmpty())
        .containsExactly(true, true, false, true);
  }

  @Test
  void shrinkingPutsAClusterOnFewerMachines() {
    Scenario life =
        read(
            "network {clustered=v1, machines=3}, life=[{does=wait}], faults=[{does=kill, node=v1, machine=holder}, {does=database-cut, node=v1b}]");
    Failure failure =
        new Failure(
            life, new Result(Verdict.INVALID, "", List.of(), List.of()), "no-crash", false, 1);
    assertThat(Reductions.candidatesWithoutOptionalPart(failure))
        .contains(read("network.machines=3, life=[{does=wait}], faults=[{does=kill, node=v1}]"))
        .anyMatch(one -> one.deployment().machines() == 2);
  }
}
