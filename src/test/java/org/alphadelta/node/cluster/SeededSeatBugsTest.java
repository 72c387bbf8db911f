package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.simulator.Sandbox;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeds bugs in a cluster's schema and sources, and expects whole simulated nodes to break a
 * certain promise with each. {@code -Dseat-bugs.only=REGEX} selects bugs by name.
 *
 * <p>All source bugs are compiled in together, each behind a switch, so they share one warm
 * sandbox. {@link SeededDatabaseBugsTest} has the bugs that cannot show here.
 */
@Tag("full")
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
class SeededSeatBugsTest {

  private static final Map<Story, String> WITHOUT_BUGS = new EnumMap<>(Story.class);

  @TempDir private static Path classes;
  @TempDir private Path directory;

  @SuppressWarnings("ImmutableEnumChecker") // A script has no state.
  enum Story {
    LATE_SIGNATURE(SeatSafetyIT::new, SeatSafetyIT::aSignatureThatArrivesAfterATakeoverIsRefused),
    LATE_DECISION(SeatSafetyIT::new, SeatSafetyIT::aDecisionThatArrivesAfterATakeoverIsRefused),
    REPEATED_EPOCH(SeatSafetyIT::new, SeatSafetyIT::anEpochThatARestoreRepeatsHasOneHolder),
    RESTORED_ROWS(SeatSafetyIT::new, SeatSafetyIT::aLogThatHasLostAWriteIsNotContinued),
    LATE_LEAVE(SeatSafetyIT::new, SeatSafetyIT::aMachineCannotLeaveOnceAnotherHasSigned),
    STALE(SeatSafetyIT::new, SeatSafetyIT::aMachineThatWasDownDoesNotSignOnARestoredDatabase),
    PROMOTION(SeatSafetyIT::new, SeatSafetyIT::aWitnessDoesNotSignOnAPromotedStandby),
    GRACE(SeatSafetyIT::new, SeatSafetyIT::aWitnessWaitsForAMachineThatKnowsMore),
    FREEZE(
        SeatFailoverIT::new,
        SeatFailoverIT::aFrozenOrKilledHolderIsReplacedWhateverTheDatabasesClockSays),
    FAILED_WRITE(SeatFailoverIT::new, SeatFailoverIT::aFailedWriteCostsOnlyTheEpoch),
    ABSENCE(SeatFailoverIT::new, SeatFailoverIT::aMachineThatWasDownGetsItsBlocksFromTheDatabase),
    SLOW_DISK(SeatFailoverIT::new, SeatFailoverIT::aHolderThatFallsBehindIsReplaced),
    HALT(SeatFailoverIT::new, SeatFailoverIT::aHungHolderIsReplacedAfterAllTriesAreSpent),
    PEERS(SurvivorIT::new, SurvivorIT::aNewHolderKeepsItsPeersAndAFormerOneIsNoMember),
    UNANSWERED(SurvivorIT::new, SurvivorIT::aForwardedRequestWithoutAnAnswerIsNotRepeated),
    SLOWEST_VOTER(AnyMachineIT::new, AnyMachineIT::aStandbyShowsThatItsValidatorVotes);

    private final BiConsumer<Path, String> script;

    <T extends OnSimulatedCluster> Story(Supplier<T> create, ThrowingConsumer<T> test) {
      script =
          (homes, schemaChange) -> {
            T cluster = create.get();
            cluster.directory = homes;
            cluster.schemaChange = schemaChange;
            test.accept(cluster);
          };
    }
  }

  @SuppressWarnings("ImmutableEnumChecker") // An edit is a record of constants.
  enum Bug {
    FILES_UNFENCED(Story.LATE_SIGNATURE, SeatSafetyIT.REFUSED, "DROP TRIGGER seat ON adn.file"),
    JOURNAL_UNFENCED(
        Story.LATE_DECISION, SeatSafetyIT.REFUSED, "DROP TRIGGER seat ON adn.event_journal"),
    NO_TOKEN(
        Story.REPEATED_EPOCH,
        SeatSafetyIT.REFUSED,
        inFunction(
            "require_seat",
            "IS DISTINCT FROM held.epoch || ':' || held.token",
            "NOT LIKE held.epoch || ':%'")),
    NO_COMPARE_AND_SET(
        Story.RESTORED_ROWS,
        SeatSafetyIT.REFUSED,
        inFunction("write_file", " AND version = seen", "")),
    EARLY_DELETION(
        Story.ABSENCE,
        OnSimulatedCluster.SIGNS_AGAIN,
        inFunction("forget_stored_blocks", "min(coalesce", "max(coalesce")),
    REFUSED_WRITE_PASSED_OVER(
        Story.LATE_SIGNATURE,
        SeatSafetyIT.UNSIGNED,
        "node.cluster.SharedDisk",
        "catch (SeatLost lost) {",
        "@ if (BUG) return;"),
    RETRY_IN_THE_SAME_EPOCH(
        Story.FAILED_WRITE,
        SeatFailoverIT.OUTLIVES,
        "node.cluster.HeldSeat",
        "close(); lost.complete(reason);",
        "if (!BUG) { @ }"),
    HALT_IN_ANY_EPOCH(
        Story.LATE_LEAVE,
        SeatSafetyIT.ONE_OWNER,
        "node.cluster.HeldSeat",
        "execute(update",
        "@ + (BUG ? \" OR true\" : \"\")"),
    STALE_MACHINE_VOUCHES(
        Story.STALE, SeatSafetyIT.SIGNS_ONCE, "node.cluster.SeatWatch", "!vouched", "!BUG && @"),
    UNCHECKED_POLL_VOUCHES(
        Story.STALE,
        SeatSafetyIT.SIGNS_ONCE,
        "node.cluster.Witness",
        "poll.isServerCheckedForRollback()",
        "BUG || @"),
    FORGETFUL_DATABASE_BELIEVED(
        Story.PROMOTION,
        SeatSafetyIT.SIGNS_ONCE,
        "node.cluster.SeatWatch",
        "forgotten.isPresent()",
        "!BUG && @"),
    NO_GRACE(
        Story.GRACE,
        SeatSafetyIT.SIGNS_ONCE,
        "node.cluster.Heartbeats",
        "hasPendingRollbackChecks(poll)",
        "!BUG && @"),
    ENDED_SESSION_IGNORED(
        Story.FAILED_WRITE,
        OnSimulatedCluster.SIGNS_AGAIN,
        "node.cluster.Heartbeats",
        "!poll.connected()",
        "!BUG && @"),
    SILENCE_IGNORED(
        Story.FREEZE,
        OnSimulatedCluster.SIGNS_AGAIN,
        "node.cluster.Heartbeats",
        "!mayBeRunning(holder)",
        "!BUG && @"),
    MISSED_VOTES_IGNORED(
        Story.SLOW_DISK,
        SeatFailoverIT.REPLACED,
        "node.cluster.TakeoverRule",
        "height < floor + MISSED_HEIGHTS",
        "BUG || @"),
    STALL_IGNORED(
        Story.HALT,
        SeatFailoverIT.TRIES,
        "node.cluster.TakeoverRule",
        "!duty.owesVote()",
        "BUG || @"),
    STUCK_HOLDER_IGNORED(
        Story.HALT,
        OnSimulatedCluster.SIGNS_AGAIN,
        "node.cluster.TakeoverRule",
        "!stuck.isEmpty()",
        "!BUG && @"),
    ENDLESS_TRIES(
        Story.HALT,
        SeatFailoverIT.AT_MOST_ONCE,
        "node.cluster.TakeoverRule",
        "height <= tried.getOrDefault(key, -1L)",
        "!BUG && @"),
    NO_WATCHDOG(
        Story.HALT,
        OnSimulatedCluster.SIGNS_AGAIN,
        "node.runtime.Watchdog",
        "sampleOperations();",
        "if (!BUG) @"),
    PROVEN_CONNECTIONS_KEPT(
        Story.PEERS,
        SurvivorIT.ONE_MEMBER,
        "node.p2p.mesh.Peers",
        "connector.closeAll();",
        "if (!BUG) @"),
    REQUEST_REPEATED(
        Story.UNANSWERED,
        SurvivorIT.NOT_REPEATED,
        "node.cluster.machine.HolderRoute",
        ".orElse(",
        "@BUG ? Unanswered.NO_HOLDER : "),
    VOTES_NOT_SHARED(
        Story.SLOWEST_VOTER,
        AnyMachineIT.SHOWS_VOTES,
        "node.cluster.machine.StatusExchange",
        "own.holds()",
        "!BUG && @");

    private final Story story;
    private final String promise;
    private final String schemaChange;
    private final Optional<SourceEdit> edit;

    Bug(Story story, String promise, String schemaChange) {
      this.story = story;
      this.promise = promise;
      this.schemaChange = schemaChange;
      this.edit = Optional.empty();
    }

    /** {@link SourceEdit#behindSwitch} explains {@code instead}. */
    Bug(Story story, String promise, String type, String found, String instead) {

      this.story = story;
      this.promise = promise;
      this.schemaChange = "";
      this.edit = Optional.of(SourceEdit.edit(type, found, instead).behindSwitch(name()));
    }
  }

  private static String inFunction(String name, String found, String instead) {
    return "DO $do$ BEGIN EXECUTE replace(pg_get_functiondef('adn.%s'::regproc), $$%s$$, $$%s$$); END $do$"
        .formatted(name, found, instead);
  }

  @BeforeAll
  static void compileAllBugs() throws IOException {
    OnSimulatedCluster.requirePostgres();
    EditedProduct.of(Stream.of(Bug.values()).flatMap(bug -> bug.edit.stream()).toList())
        .writeTo(classes);
  }

  static Stream<Bug> chosen() {
    return Stream.of(Bug.values())
        .filter(bug -> bug.name().matches(System.getProperty("seat-bugs.only", ".*")));
  }

  @ParameterizedTest
  @MethodSource("chosen")
  void itsStoryPassesWithoutTheBugAndBreaksThePromiseWithIt(Bug bug) {
    assertThat(WITHOUT_BUGS.computeIfAbsent(bug.story, story -> failure(story, "sound", "")))
        .isEmpty();
    assertThat(failure(bug.story, bug.name(), bug.schemaChange)).contains("[" + bug.promise + "]");
  }

  private String failure(Story story, String bug, String schemaChange) {
    SourceEdit.switchOn(bug);
    return Sandbox.with(List.of(classes))
        .run(
            Long.getLong("adn.seed", 1),
            Trial.class,
            List.of(story.name(), directory.resolve(bug).toString(), schemaChange));
  }

  /** Returns the failed assertion of a story, or an empty text. */
  static final class Trial implements Function<List<String>, String> {
    @Override
    public String apply(List<String> arguments) {
      try {
        Story.valueOf(arguments.get(0)).script.accept(Path.of(arguments.get(1)), arguments.get(2));
        return "";
      } catch (AssertionError broken) {
        return Throwables.getStackTraceAsString(broken);
      }
    }
  }
}
