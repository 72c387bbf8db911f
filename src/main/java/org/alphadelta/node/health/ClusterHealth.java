package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;

/**
 * Whether a validator of several machines survives the loss of each. It has no addresses, because
 * it is public.
 *
 * @param self the name of the machine that has this view
 * @param singlePointsOfFailure the parts other than machines of which there is only one
 * @param otherLosses a sentence for a lost member of etcd, and one for lost remote signers
 */
public record ClusterHealth(
    String self,
    List<Machine> machines,
    List<String> singlePointsOfFailure,
    List<String> otherLosses) {
  private static final Set<String> LOSSES =
      Set.of(ConditionCode.ETCD_MEMBER_LOST.label(), ConditionCode.SIGNER_LOST.label());

  public ClusterHealth {
    machines = List.copyOf(machines);
  }

  /** {@code height} is that of the Alpha of {@code pair}. */
  public record Machine(
      String name, MachineState state, Optional<GenesisPairId> pair, long height) {}

  /** Compares the reports. A machine cannot know by itself that its validator has moved on. */
  static ClusterHealth of(
      String self, Map<String, MachineReport> reports, Optional<HealthSnapshot.Signer> signer) {
    Optional<GenesisPairId> newest =
        reports.values().stream()
            .filter(one -> one.knownState() != MachineState.NO_MEMBER)
            .flatMap(one -> one.pair().stream())
            .max(GenesisPairId.BY_SUCCESSION);
    List<Machine> machines = new ArrayList<>();
    reports.forEach(
        (name, report) -> {
          boolean isElsewhere =
              report.pair().isPresent() && newest.isPresent() && !report.pair().equals(newest);
          machines.add(
              new Machine(
                  name,
                  isElsewhere ? MachineState.OTHER_CHAINS : report.knownState(),
                  report.pair(),
                  report.height()));
        });
    return new ClusterHealth(
        self,
        machines,
        signer.map(HealthSnapshot.Signer::singlePointsOfFailure).orElse(List.of()),
        signer.stream()
            .flatMap(one -> one.problems().stream())
            .filter(problem -> LOSSES.contains(problem.code()))
            .map(MachineRules::describeProblem)
            .toList());
  }

  public MachineState ownState() {
    return machines.stream()
        .filter(one -> one.name().equals(self))
        .map(Machine::state)
        .findFirst()
        .orElse(MachineState.UNKNOWN);
  }

  private Stream<Machine> siblings() {
    return machines.stream().filter(one -> !one.name().equals(self));
  }

  Optional<String> findReadySibling() {
    return siblings()
        .filter(one -> one.state() == MachineState.READY)
        .map(Machine::name)
        .findFirst();
  }

  boolean hasSiblingOfUnknownState() {
    return siblings().anyMatch(one -> one.state() == MachineState.UNKNOWN);
  }

  boolean hearsNoSibling() {
    return siblings().allMatch(one -> one.state() == MachineState.UNKNOWN);
  }

  public Verdict survivesLossOf(Machine lost) {
    List<MachineState> rest =
        machines.stream().filter(one -> !one.equals(lost)).map(Machine::state).toList();
    if (rest.contains(MachineState.READY)) {
      return Verdict.YES;
    }
    return rest.contains(MachineState.UNKNOWN) ? Verdict.UNKNOWN : Verdict.NO;
  }

  /** Returns whether the validator survives the loss of any one machine, with all on its host. */
  public Verdict redundant() {
    if (!otherLosses.isEmpty()) {
      return Verdict.NO;
    }
    List<Verdict> each = machines.stream().map(this::survivesLossOf).toList();
    return Stream.of(Verdict.NO, Verdict.UNKNOWN)
        .filter(each::contains)
        .findFirst()
        .orElse(Verdict.YES);
  }

  private long countReady() {
    return machines.stream().filter(one -> one.state() == MachineState.READY).count();
  }

  /** Returns the verdicts and their reasons in one line, without a full stop. */
  public String sentence(Verdict signs) {
    String verdict =
        switch (signs) {
          case NO -> "the validator does not sign";
          case UNKNOWN -> "it is unknown whether the validator signs";
          case YES ->
              machines.stream()
                  .filter(one -> survivesLossOf(one) != Verdict.YES)
                  .findFirst()
                  .map(
                      last ->
                          lenientFormat(
                              "the validator signs, but %s not survive the loss of %s",
                              redundant() == Verdict.NO ? "would" : "may", last.name()))
                  .orElse(
                      otherLosses.isEmpty()
                          ? "the validator signs, and survives the loss of any one machine"
                          : "the validator signs, but may not survive the loss of another host");
        };
    return verdict + describeLosses().map(losses -> "; " + losses).orElse("");
  }

  /** Names each machine that is not ready, and each other part that is lost. */
  Optional<String> describeLosses() {
    return Stream.concat(
            machines.stream()
                .filter(one -> one.state() != MachineState.READY)
                .filter(one -> one.state() != MachineState.NO_MEMBER || countReady() > 0)
                .map(one -> one.name() + " " + one.state().phrase()),
            otherLosses.stream())
        .reduce((first, next) -> first + "; " + next);
  }

  /** If no machine is ready, this machine's other conditions give the cause. */
  Optional<Condition> detectLostMachines(long nowMillis) {
    if (countReady() == 0 || (countReady() > 1 && countReady() == machines.size())) {
      return Optional.empty();
    }
    ConditionCode code =
        countReady() == 1 ? ConditionCode.REDUNDANCY_LOST : ConditionCode.MACHINE_LOST;
    return Optional.of(
        Condition.of(code, Condition.NODE, nowMillis, sentence(Verdict.YES))
            .with("machines", machines.size()));
  }
}
