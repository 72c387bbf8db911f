package org.alphadelta.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.consensus.SourceEdit;
import org.alphadelta.consensus.engine.EditedProduct;
import org.alphadelta.store.disk.FileDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects known bugs into the schema or the sources, one at a time, and checks that an existing
 * test catches each of them.
 */
@Tag("full")
class SeededSeatBugsTest extends OnPostgres {
  private static final String WAITS = "aTakeOverWaitsForAWriteThatHasBegun";
  private static final String AROUND = "theRoleOfTheNodesCannotGetAroundTheSeat";
  private static final String SEAT = "cluster.SeatIT#";

  private static final String SIMULATION =
      "chaos.search.CampaignTest#noLostWriteOfADatabaseMakesAValidatorForgetASignature";
  private static final String HISTORY =
      """
      CREATE TABLE history AS SELECT epoch FROM seat;
      CREATE FUNCTION append() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
        'BEGIN INSERT INTO history VALUES (new.epoch); RETURN NULL; END';
      CREATE TRIGGER append AFTER UPDATE ON seat FOR EACH ROW EXECUTE FUNCTION append();
      CREATE TABLE machine (\
      """;

  @TempDir private Path directory;

  static List<Arguments> inTheSchema() {
    return List.of(
        arguments("KEY SHARE", WAITS, Map.of("FOR SHARE", "FOR KEY SHARE")),
        arguments("unlocked SELECT", WAITS, Map.of(" FOR SHARE", "")),
        arguments(
            "append-only seat",
            WAITS,
            Map.of(
                "CREATE TABLE machine (",
                HISTORY,
                "FROM seat FOR SHARE",
                "FROM seat WHERE epoch = (SELECT epoch FROM history ORDER BY 1 DESC LIMIT 1 FOR"
                    + " SHARE)")),
        arguments(
            "AFTER trigger",
            "aWriteThatBeginsDuringATakeOverWaitsForItAndIsRefused",
            Map.of("seat BEFORE", "seat AFTER")),
        arguments(
            "no token",
            AROUND,
            Map.of(
                "IS DISTINCT FROM held.epoch || ':' || held.token",
                "IS NULL OR current_setting('adn.seat') NOT LIKE held.epoch || ':%'")),
        arguments(
            "timeline from pg_control",
            "aHolderThatMerelyReconnectsToAPromotedStandbyWritesNothing",
            Map.of(
                "pg_walfile_name(pg_current_wal_insert_lsn())",
                "(pg_control_checkpoint()).redo_wal_file")),
        arguments(
            "no compare-and-set",
            "aWholeFileThatMissedAWriteIsRefused",
            Map.of(" AND version = seen", "")),
        arguments(
            "early deletion",
            "aBlockStaysUntilEveryMachineStoresIt",
            Map.of("min(coalesce", "max(coalesce")),
        arguments(
            "settings check skipped",
            "aSessionThatDoesNotWaitForTheDiskWritesNothing",
            Map.of("'remote_apply')", "'remote_apply', 'off')")),
        arguments("journal unfenced", AROUND, Map.of(", 'event_journal', 'event_tag'", "")),
        arguments("a temporary table for a seat", AROUND, Map.of("adn, pg_temp", "adn")),
        arguments(
            "positions may fall",
            "aSignatureIsNeverForgotten",
            Map.of("(new.position > old.position) IS NOT TRUE", "false")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void inTheSchema(String mistake, String test, Map<String, String> edits) throws Exception {
    Path from = Path.of("src", "main", "resources", Schema.MIGRATIONS);
    for (String name : new FileDisk().list(from)) {
      String sql = Files.readString(from.resolve(name));
      for (Map.Entry<String, String> edit : edits.entrySet()) {
        sql = sql.replace(edit.getKey(), edit.getValue());
      }
      Files.writeString(directory.resolve(name), sql);
    }
    server().dropSchema();
    migrate("filesystem:" + directory);
    new Machine(directory, "m0", server().port()).fill();
    SeatIT story = new SeatIT();
    story.useMachinesIn(directory);
    fails(story, test);
  }

  static List<Arguments> inTheSources() {
    return List.of(
        arguments(
            "retry in the same epoch",
            SEAT + "afterOneFailureNothingIsTriedInThatEpoch",
            new SourceEdit(HeldSeat.class, "close(); lost.complete(reason); return", "return")),
        arguments(
            "read before the take-over's commit",
            SEAT + "whoTakesTheSeatSeesAWriteThatItHadToWaitFor",
            new SourceEdit(
                Database.class,
                "endSessions(connection, epoch);",
                """
                if (machine().equals("m2")) {
                  Connection early = watch();
                  early.createStatement().execute("SET idle_in_transaction_session_timeout = 0");
                  early.createStatement().execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM file");
                  return new HeldSeat(early, raise(connection, epoch, validator.hex(), machine(), claim));
                }
                """)),
        arguments(
            "a cancelled commit counts",
            SEAT + "aCommitThatWasCancelledReleasesNoSignatureAndIsKnownAfterwards",
            new SourceEdit(
                SharedStore.class, "Replication.requireConfirmed(write.getWarnings());", "")),
        arguments(
            "a halt in any epoch",
            SEAT + "aFormerHolderCannotHaltTheSeat",
            new SourceEdit(
                HeldSeat.class,
                "halted = ? WHERE epoch = ? AND",
                "halted = ? WHERE true OR epoch = ? AND")),
        arguments(
            "a stale machine vouches for a new server",
            SIMULATION,
            new SourceEdit(SeatWatch.class, "if (!vouched)", "if (false)")),
        arguments(
            "an unchecked poll vouches for itself",
            "cluster.WitnessTest#aNewProcessVouchesForNothingUntilTheServerIsChecked",
            new SourceEdit(Witness.class, "if (poll.isChecked())", "if (true)")),
        arguments(
            "no time to check a new server",
            "cluster.HeartbeatsTest#everyMachineGetsThreeSecondsToCheckANewServer",
            new SourceEdit(Heartbeats.class, "if (awaitsChecks(poll))", "if (false)")),
        arguments(
            "endless tries in a halt",
            "cluster.TakeoverRuleTest#inAnHourOfAHaltEachMachineTakesTheSeatOnce",
            new SourceEdit(TakeoverRule.class, "height <= tried.getOrDefault(key, -1L)", "false")),
        arguments(
            "a refused write is passed over",
            SIMULATION,
            new SourceEdit(
                SharedDisk.class,
                "throw new DiskFailure(\"write\", file, new IOException(lost.getMessage(), lost));",
                "")),
        arguments(
            "a database that forgot is believed",
            SEAT + "aWitnessNoticesASignatureThatWasLostBetweenTwoHeartbeats",
            new SourceEdit(SeatWatch.class, "if (forgotten.isPresent())", "if (false)")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void inTheSources(String mistake, String test, SourceEdit edit) throws Exception {
    String[] name = test.split("#", 2);
    Class<?> type = EditedProduct.of(List.of(edit)).loadClass("org.alphadelta." + name[0]);
    Object story = open(type.getDeclaredConstructor()).newInstance();
    if (!test.startsWith(SEAT)) {
      fails(story, name[1]);
      return;
    }
    open(type.getDeclaredField("directory")).set(story, directory);
    open(type.getSuperclass().getDeclaredMethod("startServer")).invoke(story);
    try {
      open(type.getDeclaredMethod("empty")).invoke(story);
      fails(story, name[1]);
    } finally {
      open(type.getSuperclass().getDeclaredMethod("stopServer")).invoke(story);
    }
  }

  /** Expects the test to fail on an assertion, not because the bug breaks everything. */
  private static void fails(Object story, String test) throws NoSuchMethodException {
    Method method = open(story.getClass().getDeclaredMethod(test));
    assertThatThrownBy(() -> method.invoke(story)).cause().isInstanceOf(AssertionError.class);
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }
}
