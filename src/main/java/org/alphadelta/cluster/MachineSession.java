package org.alphadelta.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
      SELECT name, process <> '' AND seen_at > clock_timestamp() - interval '3 s', trouble = '',
        (SELECT greatest(0, max(value::bigint - (own.heights ->> key)::bigint))
          FROM seat JOIN machine signing ON signing.name = holder, jsonb_each_text(signing.heights)),
        (1000 * extract(epoch FROM clock_timestamp() - last_signature()))::bigint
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
    return SigningRecovery.tell(this, doubt, signed, machines);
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
    try (PreparedStatement seen = open.prepareStatement(SEEN)) {
      seen.setString(1, name);
      seen.setString(2, process);
      seen.setString(3, beat.nodeKey().hex());
      seen.setString(4, address.map(ListenAddress::host).orElse(""));
      seen.setInt(5, address.map(ListenAddress::port).orElse(0));
      seen.setBoolean(6, beat.listed().filter(MachinePort.Listed::joined).isPresent());
      seen.setString(7, heights.toString());
      seen.setString(8, beat.trouble());
      return seen.executeUpdate() == 1;
    }
  }

  /**
   * What {@code adn cluster status} needs from a machine to judge a pause between signatures.
   *
   * @param obstacle what may keep this machine from signing, or empty
   */
  record Outlook(long blockIntervalMillis, String obstacle) {}

  /** Records that this machine has just sent a new vote, which its remote signer has signed. */
  void reportSignature() throws SQLException {
    try (PreparedStatement update =
        open.prepareStatement(
            "UPDATE machine SET signed_at = clock_timestamp() WHERE process = ?")) {
      update.setString(1, process);
      update.executeUpdate();
    }
  }

  /** Returns a text that changes whenever the validator signs. */
  String lastSignature() throws SQLException {
    try (Statement query = open.createStatement();
        ResultSet row = query.executeQuery("SELECT coalesce(last_signature()::text, '')")) {
      row.next();
      return row.getString(1);
    }
  }

  void publish(Outlook outlook) throws SQLException {
    try (PreparedStatement update =
        open.prepareStatement(
            "UPDATE machine SET block_interval_millis = ?, obstacle = ? WHERE process = ?")) {
      update.setLong(1, outlook.blockIntervalMillis());
      update.setString(2, outlook.obstacle());
      update.setString(3, process);
      update.executeUpdate();
    }
  }

  /**
   * Removes this process's claim on the machine's name in the database. A restarted process can
   * then register under that name without waiting for the old heartbeat to expire.
   */
  void leave() throws SQLException {
    try (PreparedStatement update =
        open.prepareStatement("UPDATE machine SET process = '', port = 0 WHERE process = ?")) {
      update.setString(1, process);
      update.executeUpdate();
    }
  }

  /**
   * Fails with exit code 2 if another running machine of this validator has the same node key and
   * started earlier.
   */
  void requireUniqueNodeKey(HomeLayout home, PublicKey nodeKey) throws SQLException {
    try (PreparedStatement query = open.prepareStatement(TWIN)) {
      query.setString(1, nodeKey.hex());
      query.setString(2, name);
      query.setString(3, process);
      try (ResultSet row = query.executeQuery()) {
        if (row.next()) {
          throw OperatorError.usage(
              home.nodeKey()
                  + " is also the node key of machine "
                  + row.getString(1)
                  + ". Each machine needs its own; 'adn init' creates one.");
        }
      }
    }
  }

  List<MachinePort.Listed> listed() throws SQLException {
    try (PreparedStatement query =
            open.prepareStatement(
                "SELECT host, port, joined FROM machine WHERE port <> 0 AND seen_at >"
                    + " clock_timestamp() - interval '3 s'");
        ResultSet row = query.executeQuery()) {
      List<MachinePort.Listed> listed = new ArrayList<>();
      while (row.next()) {
        listed.add(
            new MachinePort.Listed(
                new ListenAddress(row.getString(1), row.getInt(2)), row.getBoolean(3)));
      }
      return listed;
    }
  }

  /** Returns all machines, and the age of the validator's last signature. */
  SeatStatus.Roster roster() throws SQLException {
    try (Statement query = open.createStatement();
        ResultSet row = query.executeQuery(ROSTER)) {
      List<SeatStatus.Member> members = new ArrayList<>();
      Optional<Long> signed = Optional.empty();
      while (row.next()) {
        boolean runs = row.getBoolean(2);
        members.add(
            new SeatStatus.Member(
                row.getString(1), runs, runs && row.getBoolean(3), row.getLong(4)));
        signed = Optional.ofNullable(row.getObject(5, Long.class));
      }
      return new SeatStatus.Roster(List.copyOf(members), signed);
    }
  }

  /** Returns the heights in the signing machine's last heartbeat, by genesis hash. */
  Map<Hash, Long> holderHeights() throws SQLException {
    try (Statement query = open.createStatement();
        ResultSet row =
            query.executeQuery(
                "SELECT key, value::bigint FROM seat JOIN machine ON name = holder,"
                    + " jsonb_each_text(heights)")) {
      Map<Hash, Long> heights = new TreeMap<>();
      while (row.next()) {
        heights.put(Hash.ofHex(row.getString(1)), row.getLong(2));
      }
      return heights;
    }
  }

  void forgetStoredBlocks() throws SQLException {
    execute("SELECT forget_stored_blocks()");
  }

  /** Subscribes to changes of the seat (the right to sign), for {@link #awaitChange}. */
  public void listen() throws SQLException {
    execute("LISTEN seat");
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
    try (PreparedStatement ask =
        open.prepareStatement("UPDATE machine SET follows = ? WHERE name = ?")) {
      ask.setLong(1, epoch);
      ask.setString(2, name);
      ask.executeUpdate();
    }
  }

  /** Withdraws the request of {@link #askForSeat}. */
  public void withdrawRequest() throws SQLException {
    try (PreparedStatement update =
        open.prepareStatement("UPDATE machine SET follows = NULL WHERE name = ?")) {
      update.setString(1, name);
      update.executeUpdate();
    }
  }

  private void execute(String sql) throws SQLException {
    try (Statement command = open.createStatement()) {
      command.execute(sql);
    }
  }
}
