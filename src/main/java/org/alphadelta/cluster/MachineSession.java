package org.alphadelta.cluster;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableMap;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.machine.MachinePort;
import org.alphadelta.actor.node.SeatStatus;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.wire.ListenAddress;
import org.postgresql.PGConnection;

/**
 * The database session in which a machine polls the seat (the right to sign) and writes its
 * heartbeat. It cannot write the validator's files or journal.
 *
 * @param process a random id of the running node process; empty if a command-line tool opened the
 *     session
 */
public record MachineSession(Connection open, String name, String process) implements SeatView {
  private static final String SEEN =
      """
      INSERT INTO machine (name, process, node_key, host, port, joined, heights, trouble, began_at, seen_at)
      VALUES (?, ?, ?, ?, ?, ?, ?::jsonb, ?, clock_timestamp(), clock_timestamp())
      ON CONFLICT (name) DO UPDATE SET process = excluded.process, node_key = excluded.node_key,
        host = excluded.host, port = excluded.port, joined = excluded.joined,
        trouble = excluded.trouble, seen_at = excluded.seen_at, server = excluded.server,
        heights = CASE WHEN machine.process = excluded.process
          THEN machine.heights || excluded.heights ELSE excluded.heights END,
        began_at = CASE WHEN machine.process = excluded.process
          THEN machine.began_at ELSE excluded.began_at END
      WHERE machine.process IN (excluded.process, '')
        OR machine.seen_at < clock_timestamp() - interval '3 s'
      """;

  private static final String ROSTER =
      """
      SELECT name, process <> '' AND seen_at > clock_timestamp() - interval '3 s', nullif(trouble, ''),
        (SELECT greatest(0, max(value::bigint - (own.heights ->> key)::bigint))
          FROM seat JOIN machine signing ON signing.name = holder, jsonb_each_text(signing.heights))
      FROM machine own ORDER BY name
      """;

  /** The query for another running machine that has the same node key and started earlier. */
  private static final String TWIN =
      """
      SELECT name FROM machine WHERE node_key = ? AND name <> ? AND process <> ''
        AND seen_at > clock_timestamp() - interval '3 s'
        AND began_at < coalesce((SELECT began_at FROM machine WHERE process = ? AND process <> ''), 'infinity')
      """;

  /**
   * The status that each running machine of a clustered validator writes to the database on every
   * poll.
   */
  record Heartbeat(
      PublicKey nodeKey,
      Optional<MachinePort.Listed> listed,
      Map<ChainId, Long> heights,
      String trouble) {}

  @Override
  public SeatPoll look() throws SQLException {
    return SeatPoll.at(open, name);
  }

  @Override
  public void doubt(Seat seen, long epoch, String reason, List<String> machines)
      throws SQLException {
    SigningRecovery.name(open, machines);
    Database.doubt(open, seen, epoch, reason);
  }

  @Override
  public boolean tell(long doubt, List<String> signed, List<String> machines) throws SQLException {
    SigningRecovery.name(open, machines);
    String update =
        "UPDATE machine SET signed = ?, doubted = ?, told_to = server_id()"
            + " WHERE name = ? AND (process = ? OR ? AND seen_at < clock_timestamp() - interval '3 s')";
    // A command reports for a machine whose process was killed.
    boolean isCommand = process.isEmpty();
    return Sql.execute(open, update, String.join("\n", signed), doubt, name, process, isCommand)
        == 1;
  }

  @Override
  public SigningRecovery recollection() throws SQLException {
    return SigningRecovery.of(open);
  }

  /** Writes a heartbeat. Returns false if another running process has this machine's name. */
  boolean beat(Heartbeat beat) throws SQLException {
    ObjectNode heights = JsonNodeFactory.instance.objectNode();
    beat.heights().forEach((chain, height) -> heights.put(chain.genesis().hex(), height));
    Optional<ListenAddress> address = beat.listed().map(MachinePort.Listed::address);
    int written =
        Sql.execute(
            open,
            SEEN,
            name,
            process,
            beat.nodeKey().hex(),
            address.map(ListenAddress::host).orElse(""),
            address.map(ListenAddress::port).orElse(0),
            beat.listed().filter(MachinePort.Listed::joined).isPresent(),
            heights.toString(),
            beat.trouble());
    return written == 1;
  }

  /**
   * What {@code adn cluster status} needs from a machine to judge a pause between signatures.
   *
   * @param obstacle what may keep this machine from signing, or empty
   */
  record Outlook(long blockIntervalMillis, String obstacle) {}

  /** Records that this machine has just sent a new vote, which its remote signer has signed. */
  void reportSignature() throws SQLException {
    Sql.execute(
        open, "UPDATE machine SET signed_at = clock_timestamp() WHERE process = ?", process);
  }

  /** Returns a text that changes whenever the validator signs. */
  String lastSignature() throws SQLException {
    return Sql.texts(open, "SELECT coalesce(last_signature()::text, '')").getFirst();
  }

  void publish(Outlook outlook) throws SQLException {
    Sql.execute(
        open,
        "UPDATE machine SET block_interval_millis = ?, obstacle = ? WHERE process = ?",
        outlook.blockIntervalMillis(),
        outlook.obstacle(),
        process);
  }

  /**
   * Removes this process's claim on the machine's name in the database. A restarted process can
   * then register under that name without waiting for the old heartbeat to expire.
   */
  void leave() throws SQLException {
    Sql.execute(open, "UPDATE machine SET process = '', port = 0 WHERE process = ?", process);
  }

  /**
   * Fails with exit code 2 if another running machine of this validator has the same node key and
   * started earlier.
   */
  void requireUniqueNodeKey(HomeLayout home, PublicKey nodeKey) throws SQLException {
    List<String> twins = Sql.texts(open, TWIN, nodeKey.hex(), name, process);
    if (!twins.isEmpty()) {
      throw OperatorError.usage(
          lenientFormat(
              "%s is also the node key of machine %s. Each machine needs its own; 'adn init' creates one.",
              home.nodeKey(), twins.getFirst()));
    }
  }

  List<MachinePort.Listed> listed() throws SQLException {
    return Sql.rows(
        open,
        "SELECT host, port, joined FROM machine WHERE port <> 0 AND seen_at > clock_timestamp() - interval '3 s'",
        row ->
            new MachinePort.Listed(
                new ListenAddress(row.getString(1), row.getInt(2)), row.getBoolean(3)));
  }

  List<ListenAddress> addresses() throws SQLException {
    return Sql.rows(
        open,
        "SELECT host, port FROM machine WHERE port <> 0 ORDER BY name",
        row -> new ListenAddress(row.getString(1), row.getInt(2)));
  }

  /** Returns all machines, and the age of the validator's last signature. */
  SeatStatus.Roster roster() throws SQLException {
    List<SeatStatus.Member> members = Sql.rows(open, ROSTER, MachineSession::member);
    String age = "SELECT (1000 * extract(epoch FROM clock_timestamp() - last_signature()))::bigint";
    return new SeatStatus.Roster(
        List.copyOf(members),
        Sql.row(open, age, row -> Optional.ofNullable(row.getObject(1, Long.class))),
        List.of());
  }

  private static SeatStatus.Member member(ResultSet row) throws SQLException {
    boolean runs = row.getBoolean(2);
    return new SeatStatus.Member(
        row.getString(1),
        runs,
        Optional.ofNullable(row.getString(3)).filter(any -> runs),
        row.getLong(4));
  }

  /** Returns the heights in the signing machine's last heartbeat, by genesis hash. */
  Map<Hash, Long> holderHeights() throws SQLException {
    return ImmutableMap.copyOf(
        Sql.rows(
            open,
            "SELECT key, value::bigint FROM seat JOIN machine ON name = holder, jsonb_each_text(heights)",
            row -> Map.entry(Hash.ofHex(row.getString(1)), row.getLong(2))));
  }

  void forgetStoredBlocks() throws SQLException {
    Sql.execute(open, "SELECT forget_stored_blocks()");
  }

  /** Subscribes to changes of the seat (the right to sign), for {@link #awaitChange}. */
  public void listen() throws SQLException {
    Sql.execute(open, "LISTEN seat");
  }

  /** Waits for a change of the seat (the right to sign). Returns false on timeout. */
  public boolean awaitChange(Duration atMost) throws SQLException {
    return open.unwrap(PGConnection.class).getNotifications((int) atMost.toMillis()).length > 0;
  }

  /**
   * Asks the machine that currently signs to stop cleanly and pass the seat (the right to sign) to
   * this session's machine.
   *
   * @param epoch the current value of the counter that increases whenever the seat is taken or
   *     released; the request lapses when the counter changes
   */
  public void askForSeat(long epoch) throws SQLException {
    Sql.execute(open, "UPDATE machine SET follows = ? WHERE name = ?", epoch, name);
  }

  /** Withdraws the request of {@link #askForSeat}. */
  public void withdrawRequest() throws SQLException {
    Sql.execute(open, "UPDATE machine SET follows = NULL WHERE name = ?", name);
  }
}
