package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.chaos.behavior.Behavior;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Directories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ChaosRunTest {
  private static final String TINY =
      "network.delta-starts-at = never, load.transfers-per-second = 0, end.height = 3\n";

  private static final class WithheldPrecommits implements Behavior {
    @Override
    public void sending(Message message, Context context) {
      if (message.kind() == MessageKind.PRECOMMIT) {
        message.drop();
      }
    }
  }

  private static final class Restless implements Behavior {
    @Override
    public void start(Context context) {
      context.fired("starts");
      again(context);
    }

    private static void again(Context context) {
      context.after(Duration.ZERO, () -> again(context));
    }
  }

  private static final class NoBlocks implements Property {
    @Override
    public String name() {
      return "no-blocks";
    }

    @Override
    public String description() {
      return "No block is final.";
    }

    @Override
    public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
      findings.violation("There is a block.");
    }
  }

  public record Blocks(boolean areAllowed) implements Property {
    public Blocks() {
      this(false);
    }

    @Override
    public String name() {
      return "blocks";
    }

    @Override
    public String description() {
      return "A block is final only if that is allowed.";
    }

    @Override
    public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
      if (!areAllowed) {
        findings.violation("There is a block.");
      }
    }
  }

  public record AtMost(long blocks) implements Property {
    public AtMost() {
      this(0);
    }

    @Override
    public String name() {
      return "at-most-" + blocks;
    }

    @Override
    public String description() {
      return "No chain has more blocks than that.";
    }

    @Override
    public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
      if (run.chains().stream().anyMatch(chain -> chain.height() > blocks)) {
        findings.violation("There are too many blocks.");
      }
    }
  }

  private static ChaosRun onEngine(String text) {
    return ChaosRun.text(text).on(Mode.ENGINE);
  }

  private static Scenario tiny() {
    return ChaosCatalog.builtIn().read(new ScenarioSource("tiny", TINY), Set.of());
  }

  @Test
  void runsAScenarioWithTheTestsOwnBehaviour() {
    Result result =
        onEngine(TINY + "byzantine.v4 = [{ does = withheld-precommits }]")
            .with(WithheldPrecommits::new)
            .assertValid();

    assertThat(result.rules().getFirst().fired()).isPositive();
  }

  @Test
  @Tag("campaign")
  void aSimulationChecksAPropertyThatIsNotPublic() {
    Result result = ChaosRun.text(TINY).checking(NoBlocks::new).assertVerdict(Verdict.INVALID);

    assertThat(result.violatedProperties())
        .extracting(Result.PropertyResult::name)
        .containsExactly("no-blocks");
  }

  @Test
  @Tag("full")
  void aSimulationChecksAPropertyWhoseBaseClassIsInAnotherJar(@TempDir Path directory)
      throws Exception {
    Path base =
        Files.writeString(
            directory.resolve("Base.java"),
            """
            public abstract class Base implements org.alphadelta.chaos.check.Property {
              public String name() { return "derived"; }
              public String description() { return "A library has most of this."; }
            }
            """);
    Path derived =
        Files.writeString(
            directory.resolve("Derived.java"), "public class Derived extends Base {}");
    Path library = SourceFiles.compileAmong(List.of(base)).getFirst();
    Supplier<Property> property =
        Extensions.of(SourceFiles.compileAmong(List.of(derived, library)))
            .find(Property.class)
            .getFirst();

    assertThat(ChaosRun.text(TINY).checking(property).assertValid().properties())
        .extracting(Result.PropertyResult::name)
        .contains("derived");
  }

  @Test
  @Tag("campaign")
  void aSimulationThatOnlyItsOwnInstanceOfAPropertyStopsSaysSo(@TempDir Path directory) {
    ChaosRun run = ChaosRun.text(TINY).checking(() -> new Blocks(true));

    assertThatThrownBy(() -> run.run(directory))
        .isInstanceOf(OperatorError.class)
        .hasMessageContainingAll("'blocks'", "constructor without parameters");
  }

  @Test
  @Tag("full")
  void aSimulationSaysSoEvenIfItsInstanceHasAnotherName(@TempDir Path directory) {
    ChaosRun run = ChaosRun.text(TINY).checking(() -> new AtMost(1_000));

    assertThatThrownBy(() -> run.run(directory))
        .isInstanceOf(OperatorError.class)
        .hasMessageContainingAll("'at-most-0'", "constructor without parameters");
  }

  @Test
  void checksAPropertyThatHasNoClassFile() {
    Supplier<Property> proxy =
        () -> {
          Property real = new NoBlocks();
          return Reflection.newProxy(
              Property.class, (self, method, arguments) -> method.invoke(real, arguments));
        };

    onEngine(TINY).checking(proxy).assertVerdict(Verdict.INVALID);
  }

  @Test
  void aSimulationNamesABehaviourThatItCannotCreate(@TempDir Path directory) {
    ChaosRun run =
        ChaosRun.text(TINY + "byzantine.v4 = [{ does = withheld-precommits }]")
            .with(WithheldPrecommits::new);

    assertThat(catchThrowable(() -> run.run(directory)))
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining("Cannot create " + WithheldPrecommits.class.getName());
  }

  @Test
  void aPathThatNamesAClassGivesNoOther(@TempDir Path directory) throws IOException {
    Path source =
        Files.writeString(
            directory.resolve("Others.java"),
            """
            import org.alphadelta.chaos.behavior.Behavior;
            import org.alphadelta.chaos.check.Property;

            public class Others {
              public record Quiet() implements Behavior {}

              public record Victim(String node) implements Behavior {}

              public static class Strict implements Property {
                public String name() { return "strict"; }
                public String description() { return "Another test checks this."; }
              }
            }
            """);
    Path classes = SourceFiles.compileAmong(List.of(source)).getFirst();
    Function<String, ChaosCatalog> only =
        name -> ChaosCatalog.builtIn().withJars(List.of(Path.of(classes + "#Others$" + name)));

    assertThat(only.apply("Quiet").properties()).isEmpty();
    assertThat(only.apply("Quiet").names().find("quiet")).isPresent();
    assertThat(only.apply("Strict").properties()).hasSize(1);
    assertThat(catchThrowable(() -> only.apply("Victim"))).hasMessageContaining("Cannot create");
    assertThat(catchThrowable(() -> only.apply("Typo"))).hasMessageContaining("Cannot load");
  }

  @Test
  void aFailureHasTheFindingAndKeepsTheReport() {
    Throwable failure = catchThrowable(onEngine(TINY).checking(NoBlocks::new)::assertValid);

    assertThat(failure)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(
            "no-blocks", "There is a block.", " chaos replay ", "#" + NoBlocks.class.getName());
    Path report =
        Path.of(
            String.valueOf(failure.getMessage()).replaceAll("(?s).*\nReport +([^\n]+).*", "$1"));
    assertThat(report).isRegularFile();
    Directories.delete(report.resolveSibling(""));
  }

  @Test
  void theEngineStandsInForWholeNodesThatCannotRunAScenario(@TempDir Path directory) {
    Outcome run =
        ChaosRun.text(
                TINY
                    + "network.remote-signers = v1\nfaults = [{ does = power-loss, node = v1, at.height = 2, for = 1s }]")
            .run(directory);

    assertThat(run.mode()).isEqualTo(Mode.ENGINE);
    assertThat(run.verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void aSingleValidatorThatRestartsIsValid() {
    onEngine(
            "network.governors = 1, end.height = 6\n"
                + "faults = [{ does = kill, node = v1, at.height = 4, for = 1s }]")
        .assertValid();
  }

  @Test
  void aCalmPeriodThatComesBeforeARuleIsNamedAsTheCause(@TempDir Path directory)
      throws IOException {
    Outcome run =
        onEngine(TINY + "calm.at-latest = 1ms, faults = [{ does = drop, at.height = 3 }]")
            .run(directory);

    assertThat(run.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(run.result().summary()).contains("calm.at-latest");
  }

  @Test
  void aTimerThatRepeatsAtOnceDoesNotStopVirtualTime() {
    onEngine(TINY + "byzantine.v4 = [{ does = restless }]").with(Restless::new).assertValid();
  }

  @Test
  void codeThatDoesNotReturnIsAnError() {
    Semaphore never = new Semaphore(0);

    assertThatThrownBy(
            () ->
                Watchdog.runWithStepTimeout(
                    Duration.ofMillis(10),
                    step -> {
                      never.acquireUninterruptibly();
                      return 0;
                    }))
        .isInstanceOf(OperatorError.class);
    never.release();
  }

  @Test
  void codeThatLoopsIsAnError() {
    AtomicBoolean ends = new AtomicBoolean();

    assertThatThrownBy(
            () ->
                Watchdog.runWithStepTimeout(
                    Duration.ofMillis(20),
                    step -> {
                      while (!ends.get()) {
                        Thread.onSpinWait();
                      }
                      return 0;
                    }))
        .isInstanceOf(OperatorError.class);
    ends.set(true);
  }

  @Test
  void anErrorInTheScenarioHasItsLine() {
    assertThatThrownBy(onEngine(TINY + "sead = 1")::assertValid)
        .isInstanceOf(OperatorError.class)
        .hasMessageStartingWith("scenario:2: ");
  }

  @Test
  void anInterruptedRunHasAWholeHistoryAndIsUnknown(@TempDir Path directory) throws IOException {
    AtomicBoolean interrupted = new AtomicBoolean();
    ScenarioRunner runner =
        new ScenarioRunner(
            ChaosCatalog.builtIn(),
            entry -> interrupted.compareAndSet(false, entry.event() instanceof Event.BlockStored),
            interrupted::get,
            note -> {});
    RunDirectory files = new RunDirectory(directory);

    assertThat(runner.run(tiny(), Mode.ENGINE, files).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(Files.readAllLines(files.history()).getLast()).contains("run-ended", "interrupted");
    assertThat(files.report()).isRegularFile();
  }

  @Test
  void differentVerdictsInTheTwoModesAreAFailure() {
    Outcome valid = outcome(Mode.ENGINE, Verdict.VALID);
    List<Outcome> differing = List.of(valid, outcome(Mode.REAL, Verdict.UNKNOWN));

    assertThat(Batch.describeSimVersusRealMismatches(differing)).hasSize(1);
    assertThat(Batch.exitCode(differing)).isEqualTo(ExitCode.NO);
    assertThat(Batch.exitCode(List.of(valid, outcome(Mode.REAL, Verdict.VALID)))).isZero();
    assertThat(Batch.exitCode(List.of(valid, outcome(Mode.ENGINE, Verdict.UNKNOWN))))
        .isEqualTo(ExitCode.CANNOT_TELL);
  }

  @Test
  void aPropertyThatWasNotCheckedIsNeverShownAsValid() {
    var idle = new Result.PropertyResult("agreement", "", Verdict.NOT_CHECKED, 0, List.of());
    Outcome run =
        new Outcome(
            tiny(),
            Mode.ENGINE,
            new Result(Verdict.VALID, "", List.of(idle), List.of()),
            Optional.empty(),
            "");
    assertThat(run.toJson().at("/properties/0/verdict").asString()).isEqualTo("not-checked");
    assertThat(ResultText.lines(run.toJson(), true))
        .anyMatch(line -> line.matches(" *not checked.*agreement"));
    assertThat(JunitFile.of(List.of(run))).contains("skipped=\"1\"", "\"agreement\"><skipped");
  }

  private static Outcome outcome(Mode mode, Verdict verdict) {
    return new Outcome(
        tiny(), mode, new Result(verdict, "", List.of(), List.of()), Optional.empty(), "");
  }

  @Test
  void aReplayLineSurvivesTheShell() {
    assertThat(new RunDirectory(Path.of("/my runs/it's")).replayCommand(List.of(Path.of("/a.jar"))))
        .endsWith(" chaos replay '/my runs/it'\\''s' --with /a.jar");
  }
}
