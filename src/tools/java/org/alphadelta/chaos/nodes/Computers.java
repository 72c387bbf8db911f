package org.alphadelta.chaos.nodes;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.RunHistory;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Release;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ShellWord;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.Computer;

/**
 * The simulated computers whose power a scenario may cut: one for a node, and one for its signer. A
 * command runs on the computer of its {@code --home}, and the operator repeats it after a cut.
 */
public final class Computers implements Terminal.Host {
  private static final Duration BOOT = Duration.ofSeconds(2);

  /** Names the computer of a node or of its signer. */
  public record Place(String node, boolean isSigner) {}

  /** Decides when the power fails. It is called on the threads of processes and operators. */
  interface Listener {
    /** Returns whether the power fails at this sync. */
    boolean onSync(Place place, Computer.Sync sync);

    void onCommandSucceeded(Place place, List<String> command);
  }

  private final Path directory;
  private final EventLoop loop;
  private final RunHistory history;
  private final Map<Place, Computer> computers = new LinkedHashMap<>();
  private final Set<Path> restoredTwice = new HashSet<>();
  private Optional<Listener> listener = Optional.empty();

  /** {@code directory} is that of the run. */
  public Computers(Scenario scenario, Path directory, EventLoop loop, RunHistory history) {
    this.loop = loop;
    this.history = history;
    this.directory = directory.normalize();
    for (Rule rule : scenario.faults()) {
      HostFault.of(rule).filter(fault -> fault.has(Trait.CUTS_POWER)).stream()
          .flatMap(
              fault ->
                  fault.has(Trait.ALL_NODES)
                      ? Homes.names(scenario).stream()
                      : rule.node().stream())
          .flatMap(node -> Stream.of(new Place(node, false), new Place(node, true)))
          .forEach(place -> computers.computeIfAbsent(place, this::create));
    }
  }

  private Computer create(Place place) {
    return new Computer(
        directory, sync -> listener.isPresent() && listener.get().onSync(place, sync));
  }

  void setListener(Listener next) {
    listener = Optional.of(next);
  }

  public boolean hasRepeatedRestore(Path home) {
    return restoredTwice.contains(home);
  }

  public List<Place> places() {
    return List.copyOf(computers.keySet());
  }

  /**
   * Puts a process that has just been started on the computer of a home, if that can lose power.
   */
  void attachProcessToHomeComputer(Path home, Process process) {
    findPlace(home).map(computers::get).ifPresent(computer -> computer.attachProcess(process));
  }

  /** Cuts the power, records the writes that were lost, and returns the names of their files. */
  List<String> cutPower(Place place, Draws draws) {
    SortedMap<Path, String> lost = computer(place).cutPower(draws.state());
    List<Event.WritesLost.Write> writes =
        lost.entrySet().stream()
            .map(one -> new Event.WritesLost.Write(stableFileName(one.getKey()), one.getValue()))
            .distinct()
            .sorted(
                Comparator.comparing(Event.WritesLost.Write::path)
                    .thenComparing(Event.WritesLost.Write::loss))
            .toList();
    if (!writes.isEmpty()) {
      history.record(new Event.WritesLost(place.node(), place.isSigner(), writes));
    }
    return lost.keySet().stream().map(this::stableFileName).distinct().toList();
  }

  /** Names a file alike in every replay, without hashes and the digits of temporary names. */
  String stableFileName(Path file) {
    return directory
        .resolve("homes")
        .relativize(file.normalize())
        .toString()
        .replaceAll("[0-9a-f]{12,}", "*")
        .replaceAll("^$", "homes");
  }

  private Computer computer(Place place) {
    return Objects.requireNonNull(computers.get(place));
  }

  private Optional<Place> findPlace(Path home) {
    return Optional.of(owner(home)).filter(computers::containsKey);
  }

  private Place owner(Path home) {
    String folder =
        directory
            .resolve("homes")
            .relativize(home.toAbsolutePath().normalize())
            .getName(0)
            .toString();
    return new Place(folder.replaceFirst("\\..*", ""), folder.endsWith(".signer"));
  }

  /** Returns the files and directories of the run that a command names. */
  Stream<Path> runPathsNamedIn(List<String> command) {
    return command.stream()
        .filter(word -> word.startsWith("/"))
        .map(Path::of)
        .filter(path -> path.normalize().startsWith(directory));
  }

  /** Returns the machines and signers whose files a command names. */
  Stream<String> hostsNamedIn(List<String> command) {
    return runPathsNamedIn(command)
        .filter(path -> path.normalize().startsWith(directory.resolve("homes")))
        .map(this::owner)
        .map(place -> place.isSigner() ? Release.signerOf(place.node()) : place.node());
  }

  @Override
  public Terminal.Outcome run(
      Terminal terminal, List<String> words, Function<List<String>, Terminal.Outcome> command) {
    int home = words.indexOf("--home") + 1;
    long sinceMillis = loop.nowMillis();
    boolean done = false;
    try {
      Terminal.Outcome outcome = runRetryingAfterPowerCuts(terminal, words, command);
      done = outcome.exitCode() == ExitCode.DONE;
      return outcome;
    } finally {
      if (home > 0) {
        Event ended =
            new Event.CommandEnded(
                owner(Path.of(words.get(home))).node(),
                String.join(" ", words.subList(0, 2)),
                sinceMillis,
                done);
        loop.execute(() -> history.record(ended));
      }
    }
  }

  private Terminal.Outcome runRetryingAfterPowerCuts(
      Terminal terminal, List<String> words, Function<List<String>, Terminal.Outcome> command) {
    int home = words.indexOf("--home") + 1;
    Optional<Place> place = home == 0 ? Optional.empty() : findPlace(Path.of(words.get(home)));
    if (place.isEmpty()) {
      return command.apply(words);
    }
    List<Path> outputs = runPathsNamedIn(words).filter(Files::notExists).toList();
    Optional<Terminal.Outcome> outcome =
        computer(place.get()).runInNewProcess(words, () -> command.apply(words));
    if (outcome.isPresent()) {
      if (outcome.get().exitCode() == ExitCode.DONE) {
        listener.ifPresent(one -> one.onCommandSucceeded(place.get(), words));
      }
      return outcome.get();
    }
    // From here on, the operator follows "After a power cut" in docs/runbooks/README.md.
    terminal.comment("The power fails during: adn " + ShellWord.quote(words));
    Uninterruptibles.sleepUninterruptibly(BOOT);
    if (words.subList(0, 2).equals(List.of("backup", "restore"))) {
      restoredTwice.add(Path.of(words.get(home)));
      return runRetryingAfterPowerCuts(
          terminal, words.contains("--yes") ? words : Terminal.words("%s --yes", words), command);
    }
    outputs.stream().filter(Files::exists).forEach(path -> terminal.shell("rm -r %s", path));
    return runRetryingAfterPowerCuts(terminal, words, command);
  }
}
