package org.alphadelta.chaos.nodes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.fault.Machines;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.Computers.Place;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.harness.simulator.Computer;

/**
 * The faults that cut the power of simulated {@link Computers}. Several threads call this class,
 * which is safe because the simulator runs one at a time.
 */
final class PowerCuts implements Machines, Computers.Listener {
  private static final int NAMED_FILES = 6;

  private record Cut(HostFault fault, Rule rule, Draws draws) {
    boolean followsSignature() {
      return rule.arguments().flag("after-next-signature");
    }
  }

  private final RunContext run;
  private final Computers computers;
  private final Function<String, SupervisedNode> nodes;
  private final Services services;

  /** The cuts that wait for their moment, each with the number of syncs that it has seen. */
  private final Map<Cut, Long> waiting = new LinkedHashMap<>();

  /** The faults that are on, and that keep their processes down once they have struck. */
  private final Set<Rule> lasting = new HashSet<>();

  PowerCuts(RunContext run, Function<String, SupervisedNode> nodes, Services services) {
    this.run = run;
    this.computers = run.computers();
    this.nodes = nodes;
    this.services = services;
    computers.setListener(this);
  }

  @Override
  public void inject(HostFault fault, Rule rule, Draws draws) {
    Cut cut = new Cut(fault, rule, draws);
    if (fault.isMomentary()) {
      waiting.put(cut, 0L);
      return;
    }
    lasting.add(rule);
    if (cut.followsSignature()) {
      waiting.put(cut, 0L);
    } else {
      targets(fault, rule).forEach(place -> cutPower(cut, place, ""));
    }
  }

  @Override
  public void lift(HostFault fault, Rule rule) {
    waiting.keySet().removeIf(cut -> cut.rule().equals(rule));
    if (lasting.remove(rule)) {
      targets(fault, rule).forEach(place -> restorePower(rule, place));
    }
  }

  void cancelWaitingCuts() {
    waiting.clear();
  }

  private List<Place> targets(HostFault fault, Rule rule) {
    return fault.has(Trait.ALL_NODES)
        ? computers.places().stream()
            .filter(
                place ->
                    !place.isSigner()
                        || run.scenario()
                            .firstStage()
                            .signerHosts(run.scenario().nodeOf(place.node()))
                            .contains(place.node()))
            .toList()
        : List.of(new Place(rule.node().orElseThrow(), fault.has(Trait.ON_SIGNER)));
  }

  private List<Cut> waitingAt(Place place) {
    return waiting.keySet().stream()
        .filter(cut -> cut.rule().node().equals(Optional.of(place.node())))
        .toList();
  }

  @Override
  public boolean onSync(Place place, Computer.Sync sync) {
    for (Cut cut : waitingAt(place)) {
      if (isMatchingSync(cut, place, sync)
          && waiting.merge(cut, 1L, Long::sum) >= cut.rule().arguments().number("sync").orElse(1)) {
        waiting.remove(cut);
        Place target = cut.followsSignature() ? new Place(place.node(), false) : place;
        String moment =
            (sync.command().isEmpty() ? "" : " during " + describeCommand(sync.command()))
                + (sync.isDone() ? " after" : " at")
                + " a sync of "
                + computers.stableFileName(sync.file());
        run.loop().execute(() -> cutPower(cut, target, moment));
        if (target.equals(place)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isMatchingSync(Cut cut, Place place, Computer.Sync sync) {
    String file = computers.stableFileName(sync.file());
    if (cut.followsSignature()) {
      return sync.isDone() && file.endsWith(".state");
    }
    Arguments arguments = cut.rule().arguments();
    return !sync.isDone()
        && file.contains(arguments.text("file").orElse(""))
        && (cut.fault().has(Trait.AT_SYNC)
            ? place.isSigner() == cut.fault().has(Trait.ON_SIGNER)
            : arguments.number("sync").isPresent() && matchesCommand(cut, sync.command()));
  }

  private static boolean matchesCommand(Cut cut, List<String> command) {
    return cut.fault().has(Trait.AT_COMMAND)
        && !command.isEmpty()
        && String.join(" ", command).startsWith(cut.rule().arguments().text("command").orElse(""));
  }

  private static String describeCommand(List<String> command) {
    return command.stream()
        .limit(2)
        .takeWhile(word -> !word.startsWith("-"))
        .collect(Collectors.joining(" ", "'adn ", "'"));
  }

  @Override
  public void onCommandSucceeded(Place place, List<String> command) {
    for (Cut cut : waitingAt(place)) {
      if (matchesCommand(cut, command)) {
        waiting.remove(cut);
        run.loop()
            .callAndWait(
                () -> {
                  cutPowerAndCheckOutputFiles(cut, place, command);
                  return true;
                });
      }
    }
  }

  /** Cuts the power after a command has reported success, and looks for its output. */
  private void cutPowerAndCheckOutputFiles(Cut cut, Place place, List<String> command) {
    List<Path> named = computers.runPathsNamedIn(command).filter(Files::exists).toList();
    cutPower(cut, place, " after " + describeCommand(command));
    for (Path path : named) {
      run.record(
          new Event.OutputSought(
              place.node(),
              describeCommand(command),
              computers.stableFileName(path),
              Files.exists(path)));
    }
  }

  private void cutPower(Cut cut, Place place, String moment) {
    String id = cut.rule().id();
    if (place.isSigner()) {
      services.runInBackground(() -> signerAt(place).killAndHoldDown(place.node(), id));
    } else {

      nodes.apply(place.node()).addStartHold(id);
      nodes.apply(place.node()).losePower();
      services.onArchivePowerLoss(place.node());
    }
    List<String> lost =
        computers.cutPower(place, cut.draws().of(place.node()).of(place.isSigner() ? 1 : 0));
    String action =
        (place.isSigner() ? "cuts the signer's power" : "cuts the power")
            + moment
            + describeLosses(lost);
    run.terminal().comment(place.node() + ": " + id + " " + action);
    run.record(new Event.RuleFired(id, place.node(), action, Optional.empty()));
    if (!lasting.contains(cut.rule())) {
      restorePower(cut.rule(), place);
    }
  }

  private static String describeLosses(List<String> files) {
    int more = files.size() - NAMED_FILES;
    return files.isEmpty()
        ? ""
        : ", and loses changes to "
            + files.stream().limit(NAMED_FILES).collect(Collectors.joining(", "))
            + (more > 0 ? " and " + more + " more" : "");
  }

  private void restorePower(Rule rule, Place place) {
    if (place.isSigner()) {
      services.runInBackground(() -> signerAt(place).release(place.node(), rule.id()));
    } else {
      nodes.apply(place.node()).releaseStartHold(rule.id());
    }
  }

  private SignerHost signerAt(Place place) {
    return services.signer(run.scenario().nodeOf(place.node())).orElseThrow();
  }
}
