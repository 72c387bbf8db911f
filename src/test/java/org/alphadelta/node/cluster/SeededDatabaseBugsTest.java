package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeds the bugs that {@link SeededSeatBugsTest} cannot show, and expects {@link SeatIT} to catch
 * each. They need real row locks, replication or server settings, or a statement that no node
 * sends.
 */
@Tag("full")
class SeededDatabaseBugsTest extends OnPostgres {
  private static final String WAITS = "aTakeOverWaitsForAWriteThatHasBegun";
  private static final String AROUND = "theRoleOfTheNodesCannotGetAroundTheSeat";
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
            "timeline from pg_control",
            "aHolderThatMerelyReconnectsToAPromotedStandbyWritesNothing",
            Map.of(
                "pg_walfile_name(pg_current_wal_insert_lsn())",
                "(pg_control_checkpoint()).redo_wal_file")),
        arguments(
            "settings check skipped",
            "aSessionThatDoesNotWaitForTheDiskWritesNothing",
            Map.of("'remote_apply')", "'remote_apply', 'off')")),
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
            "read before the take-over's commit",
            "whoTakesTheSeatSeesAWriteThatItHadToWaitFor",
            new SourceEdit(
                Database.class,
                "terminateHolderSessions(connection, epoch);",
                """
                if (machine().equals("m2")) {
                  Connection early = openSession();
                  early.createStatement().execute("SET idle_in_transaction_session_timeout = 0");
                  early.createStatement().execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM file");
                  return new HeldSeat(early, assignSeat(connection, epoch, validator.hex(), machine(), claim), macs());
                }
                """)),
        arguments(
            "a cancelled commit counts",
            "aCommitThatWasCancelledReleasesNoSignatureAndIsKnownAfterwards",
            new SourceEdit(
                SharedStore.class, "Replication.requireConfirmed(write.getWarnings());", "")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void inTheSources(String mistake, String test, SourceEdit edit) throws Exception {
    Class<?> type = EditedProduct.of(List.of(edit)).loadClass(SeatIT.class.getName());
    Object story = open(type.getDeclaredConstructor()).newInstance();
    open(type.getDeclaredField("directory")).set(story, directory);
    open(type.getSuperclass().getDeclaredMethod("startServer")).invoke(story);
    try {
      open(type.getDeclaredMethod("empty")).invoke(story);
      fails(story, test);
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
