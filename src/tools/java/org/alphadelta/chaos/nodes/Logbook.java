package org.alphadelta.chaos.nodes;

import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Diagnosis;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Durations;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Address;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;

/**
 * Writes the runner's own log, and keeps the newest command and statuses for a {@link Diagnosis}.
 * They stay out of the history, because paths and free disk space differ in a replay. Thread-safe.
 */
public final class Logbook implements Terminal.Echo {
  /** The threads that carry out the operations. Payers type their commands on other threads. */
  public static final String OPERATORS = "operators";

  private static final String RUNNING = "still running";
  private static final int MAX_OUTPUT_LINES = 30;
  private static final int MAX_LINE_LENGTH = 1_000;

  /** A running node is asked for its status about once a second. */
  private static final long SILENT_MILLIS = 3_000;

  private record Typed(long millis, String line, String ending, Supplier<List<String>> output) {}

  private record Answer(long millis, StatusJson status) {}

  private final Scenario scenario;
  private final Path directory;
  private final Scheduler clock;
  private final Map<String, Answer> answers = new HashMap<>();

  /** Every machine that has run, with a phrase if it is down. */
  private final Map<String, Optional<String>> outages = new TreeMap<>();

  /** The state at the end of each operation, by the index of that entry of the history. */
  private final Map<Long, Diagnosis> afterOperations = new HashMap<>();

  private Optional<Diagnosis> atEnd = Optional.empty();
  private Roster roster = new Roster(List.of());
  private int operation;
  private Optional<Typed> command = Optional.empty();
  private boolean haveOperatorsTyped;

  public Logbook(Scenario scenario, Path directory, Scheduler clock) {
    this.scenario = scenario;
    this.directory = directory;
    this.clock = clock;
  }

  public synchronized void onEntry(Entry entry) {
    Event event = entry.event();
    if (event instanceof Event.RunStarted e) {
      roster = e.roster();
    } else if (event instanceof Event.KeyAdded e) {
      roster = roster.afterEvent(e);
    } else if (event instanceof Event.OperationStarted e) {
      beginPhase(
          e.number(),
          "Operation " + e.number() + ": " + scenario.operations().get(e.number() - 1).describe());
    } else if (event instanceof Event.OperationEnded) {
      afterOperations.put(entry.index(), diagnosis(entry.millis()));
    } else if (event instanceof Event.CalmStarted) {
      beginPhase(0, "The calm period");
    } else if (event instanceof Event.RuleStarted e) {
      log("rule.started " + e.rule());
    } else if (event instanceof Event.RuleEnded e) {
      log("rule.ended " + e.rule());
    } else if (event instanceof Event.NodeStarted e) {
      outages.put(e.node(), Optional.empty());
      answers.remove(e.node());
    } else if (event instanceof Event.NodeStopped e) {
      String why = " (" + e.cause().label() + (e.detail().isEmpty() ? "" : ": " + e.detail()) + ")";
      outages.put(
          e.node(), Optional.of("down since " + Durations.formatExact(clock.nowMillis()) + why));
      log("process.ended " + e.node() + why);
    }
  }

  private void beginPhase(int number, String title) {
    operation = number;
    command = Optional.empty();
    haveOperatorsTyped = false;
    log(MergedLog.PHASE + title);
  }

  public synchronized void onStatus(String node, StatusJson status) {
    answers.put(node, new Answer(clock.nowMillis(), status));
  }

  /** Returns the last status that each machine has sent since its last start. */
  public synchronized Map<String, StatusJson> statuses() {
    return new TreeMap<>(Maps.transformValues(answers, Answer::status));
  }

  @Override
  public void typed(String line) {
    log("command.typed " + line);
    rememberCommand(line, RUNNING, List::of);
  }

  @Override
  public synchronized void running(StringWriter err) {
    command.ifPresent(
        last -> rememberCommand(last.line(), RUNNING, () -> excerpt(err.toString()).toList()));
  }

  @Override
  public void ended(Terminal.Outcome outcome) {
    List<String> output = Stream.of(outcome.out(), outcome.err()).flatMap(this::excerpt).toList();
    String ending = "exit code " + outcome.exitCode();
    boolean isDone = outcome.exitCode() == ExitCode.DONE;
    List<String> lines =
        new ArrayList<>(output.stream().map(line -> "command.output | " + line).toList());
    if (!isDone) {
      lines.add("command.failed " + ending + ": " + outcome.line());
    }
    write(isDone ? "INFO" : "WARN", lines);
    rememberCommand(
        outcome.line(), outcome.line().endsWith("&") ? "in the background" : ending, () -> output);
  }

  private Stream<String> excerpt(String output) {
    List<String> lines =
        relativizePaths(output)
            .lines()
            .filter(line -> !line.isBlank())
            .map(line -> Ascii.truncate(line, MAX_LINE_LENGTH, "..."))
            .toList();
    return Diagnosis.excerpt(lines, MAX_OUTPUT_LINES).stream();
  }

  /** A command of another thread does not displace one of the operators. */
  private synchronized void rememberCommand(
      String line, String ending, Supplier<List<String>> output) {
    boolean isOperator = Thread.currentThread().getName().equals(OPERATORS);
    haveOperatorsTyped |= isOperator;
    if (operation > 0 && (isOperator || !haveOperatorsTyped)) {
      String shown = Terminal.abbreviate(relativizePaths(line));
      command = Optional.of(new Typed(clock.nowMillis(), shown, ending, output));
    }
  }

  /** Logs a line, which begins with a code as the lines of a node do. */
  public void log(String line) {
    write("INFO", List.of(line));
  }

  private void write(String level, List<String> lines) {
    String head = Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + level + "  ";
    String text =
        lines.stream()
            .map(line -> head + relativizePaths(line) + "\n")
            .collect(Collectors.joining());
    try {
      Files.write(
          directory.resolve("logs").resolve(MergedLog.RUNNER + ".log"),
          text.getBytes(StandardCharsets.UTF_8),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String relativizePaths(String text) {
    return text.replace(directory + "/", "");
  }

  /** Notes that the scenario is over. Call it before the nodes are stopped. */
  public synchronized void onScenarioEnded() {
    atEnd = Optional.of(diagnosis(clock.nowMillis()));
    beginPhase(0, "The shutdown and the audit");
  }

  /** Adds the state after the operation that has decided the verdict, or else at the end. */
  public synchronized Result addDiagnosis(Result result) {
    return result.withDiagnosisUnlessValid(
        result.properties().stream()
            .filter(property -> property.verdict() == result.verdict())
            .flatMap(property -> property.findings().stream())
            .findFirst()
            .map(finding -> afterOperations.get(finding.entry()))
            .or(() -> atEnd));
  }

  public synchronized Diagnosis diagnosis(long millis) {
    List<Diagnosis.Node> nodes = new ArrayList<>();
    outages.forEach((name, outage) -> nodes.add(diagnoseNode(name, outage, millis)));
    return new Diagnosis(
        millis,
        operation,
        command.map(
            last ->
                new Diagnosis.Command(
                    last.millis(), last.line(), last.ending(), last.output().get())),
        nodes);
  }

  /** Calls the validators in a condition by their names in the scenario. */
  private String describeCondition(ConditionJson condition) {
    String text = relativizePaths(condition.sentence());
    for (Address validator : condition.validators()) {
      text = text.replace(validator.toString(), roster.nameOf(validator.key()));
    }
    return text;
  }

  private Diagnosis.Node diagnoseNode(String name, Optional<String> outage, long millis) {
    Answer answer = answers.get(name);
    if (answer == null) {
      return new Diagnosis.Node(
          name, outage.orElse("has sent no status since its start"), List.of());
    }
    StatusJson status = answer.status();
    Optional<String> silence =
        millis - answer.millis() > SILENT_MILLIS
            ? Optional.of("silent since " + Durations.formatExact(answer.millis()))
            : Optional.empty();
    String chains =
        status.chains().stream()
            .map(
                one ->
                    "%s/%s/%s at %s (%s)"
                        .formatted(
                            one.network(),
                            one.generation(),
                            one.chain().label(),
                            one.height(),
                            one.activity()))
            .collect(Collectors.joining(", "));
    return new Diagnosis.Node(
        name,
        outage
                .or(() -> silence)
                .map(why -> why + "; before that ")
                .orElse(
                    millis > answer.millis()
                        ? "as of " + Durations.formatExact(answer.millis()) + ": "
                        : "")
            + (chains.isEmpty() ? status.phase() : chains),
        status.conditions().stream()
            .map(
                one ->
                    new Diagnosis.Condition(
                        one.severity(),
                        one.code(),
                        describeCondition(one),
                        relativizePaths(one.nextStep())))
            .toList());
  }
}
