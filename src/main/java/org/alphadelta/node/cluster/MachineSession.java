package org.alphadelta.node.cluster;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.cluster.machine.MachineDirectory;
import org.alphadelta.node.root.SeatStatus;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.genesis.CertificateStore;
import org.postgresql.PGConnection;

/**
 * The database session in which a machine polls the seat (the right to sign) and writes its
 * heartbeat. It cannot write the validator's files or journal.
 *
 * @param process a random id of the running node process; empty if a command-line tool opened the
 *     session
 */
public record MachineSession(Connection open, String name, String process) {
  static final Duration PROBE_INTERVAL = Duration.ofMillis(50);

  private static final String SEEN =
      """
      INSERT INTO machine (name, process, node_key, host, port, joined, heights, trouble, votes, progress,
        checked_millis, beat, seen_at)
      VALUES (?, ?, ?, ?, ?, ?, ?::jsonb, ?, ?::jsonb, ?::jsonb,
        (SELECT CASE WHEN server = server_id() THEN ? ELSE 0 END FROM seat), 1, wall_clock())
      ON CONFLICT (name) DO UPDATE SET process = excluded.process, node_key = excluded.node_key,
        host = excluded.host, port = excluded.port, joined = excluded.joined,
        trouble = excluded.trouble, seen_at = excluded.seen_at, server = excluded.server,
        progress = excluded.progress, votes = machine.votes || excluded.votes,
        beat = machine.beat + 1, checked_millis = machine.checked_millis + excluded.checked_millis,
        heights = CASE WHEN machine.process = excluded.process
          THEN machine.heights || excluded.heights ELSE excluded.heights END
      WHERE machine.process IN (excluded.process, '') OR machine.beat = ?
      """;

  private static final String FIRST_VOTE =
      """
      UPDATE takeover SET missed = (SELECT min(greatest(0, ? - 1 - value::bigint))
        FROM machine, jsonb_each_text(votes) WHERE key = ?)
      WHERE epoch = (SELECT max(epoch) FROM takeover WHERE machine = ?) AND missed IS NULL
      """;

  private static final String TAKEOVERS =
      """
      SELECT epoch, machine, lead(machine) OVER (ORDER BY epoch DESC), reason,
        (1000 * extract(epoch FROM taken_at))::bigint, missed
      FROM takeover ORDER BY epoch DESC LIMIT 20
      """;

  /** The status that each running machine writes on every poll. {@link MachineRow} explains it. */
  record Heartbeat(
      PublicKey nodeKey,
      Optional<MachineDirectory.Listed> listed,
      Map<ChainId, Long> heights,
      String trouble,
      Map<ChainId, Long> votes,
      MachineRow.Progress progress) {}

  SeatPoll pollSeat() throws SQLException {
    return SeatPoll.read(open);
  }

  /**
   * Marks the database as rolled back, which pauses signing. Does nothing if the seat (the right to
   * sign) has changed since it was read as {@code seen}.
   *
   * @param epoch the highest value of the seat's change counter that this machine has seen; the
   *     counter is raised above it
   * @param machines the machines that must report their last signatures before signing resumes
   */
  void markRolledBack(Seat seen, long epoch, String reason, List<String> machines)
      throws SQLException {
    SigningRecovery.registerMachines(open, machines);
    Database.markRolledBack(open, seen, epoch, reason);
  }

  /**
   * Reports this machine's last signatures to the database, for recovery from a rollback. Returns
   * false while another process is registered under this machine's name.
   *
   * @param doubt identifies the rollback by the epoch at which it was detected
   * @param machines the validator's machines that this machine knows of; recovery waits for their
   *     reports too
   */
  boolean tryReportSignPositions(long doubt, List<String> signed, List<String> machines)
      throws SQLException {
    SigningRecovery.registerMachines(open, machines);
    String update =
        "UPDATE machine SET signed = ?, doubted = ?, told_to = server_id()"
            + " WHERE name = ? AND process = ?";
    return Sql.execute(open, update, String.join("\n", signed), doubt, name, process) == 1;
  }

  SigningRecovery readRecovery() throws SQLException {
    return SigningRecovery.read(open);
  }

  static <T> Map<String, T> keyByGenesisHash(Map<ChainId, T> chains) {
    Map<String, T> keyed = new TreeMap<>();
    chains.forEach((chain, value) -> keyed.put(chain.genesis().hex(), value));
    return keyed;
  }

  /**
   * Writes a heartbeat. Returns false if another running process has this machine's name.
   *
   * @param elapsedMillis the time since this process's last heartbeat
   * @param silentAt the count at which this machine's heartbeats have stopped, if they have.
   *     Another process loses the name if it has not gone on.
   */
  boolean tryWriteHeartbeat(Heartbeat beat, long elapsedMillis, Optional<Long> silentAt)
      throws SQLException {
    Optional<ListenAddress> address = beat.listed().map(MachineDirectory.Listed::address);
    int written =
        Sql.execute(
            open,
            SEEN,
            name,
            process,
            beat.nodeKey().hex(),
            address.map(ListenAddress::host).orElse(""),
            address.map(ListenAddress::port).orElse(0),
            beat.listed().filter(MachineDirectory.Listed::joined).isPresent(),
            MachineRow.toJson(keyByGenesisHash(beat.heights())),
            beat.trouble(),
            MachineRow.toJson(keyByGenesisHash(beat.votes())),
            MachineRow.toJson(beat.progress()),
            elapsedMillis,
            silentAt.orElse(-1L));
    return written == 1;
  }

  /**
   * What {@code adn cluster status} needs from a machine to judge a pause between signatures.
   *
   * @param obstacle what may keep this machine from signing, or empty
   */
  record Outlook(long blockIntervalMillis, String obstacle) {}

  /** Records that this machine has just sent a new vote, which its remote signer has signed. */
  void writeLastSignatureTime() throws SQLException {
    Sql.execute(open, "UPDATE machine SET signed_at = wall_clock() WHERE process = ?", process);
  }

  /**
   * Records what this machine's last takeover has cost. Call it before a heartbeat reports the
   * vote.
   */
  void writeHeightsMissedInTakeover(ChainId alpha, long height) throws SQLException {
    Sql.execute(open, FIRST_VOTE, height, alpha.genesis().hex(), name);
  }

  void writeSigningOutlook(Outlook outlook) throws SQLException {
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
  void releaseMachineName() throws SQLException {
    Sql.execute(open, "UPDATE machine SET process = '', port = 0 WHERE process = ?", process);
  }

  /**
   * Adds the age of the validator's last signature, and the latest takeovers, to a list of
   * machines.
   */
  SeatStatus.Roster readRoster(List<SeatStatus.Member> members) throws SQLException {
    return new SeatStatus.Roster(
        members,
        Sql.queryRow(
            open,
            "SELECT (1000 * signature_age())::bigint",
            row -> Optional.ofNullable(row.getObject(1, Long.class))),
        readTakeovers(open));
  }

  /** Returns the latest 20 takeovers, newest first. */
  static List<SeatStatus.Takeover> readTakeovers(Connection open) throws SQLException {
    return List.copyOf(Sql.queryRows(open, TAKEOVERS, MachineSession::parseTakeover));
  }

  private static SeatStatus.Takeover parseTakeover(ResultSet row) throws SQLException {
    return new SeatStatus.Takeover(
        row.getLong(1),
        Sql.toPrintable(row.getString(2)),
        Optional.ofNullable(row.getString(3)).map(Sql::toPrintable),
        Sql.toPrintable(row.getString(4)),
        row.getLong(5),
        Optional.ofNullable(row.getObject(6, Long.class)));
  }

  /**
   * Deletes the blocks that all machines but the absent ones have stored, and all but the newest
   * 100 of each chain.
   */
  void pruneSharedBlocks(List<String> absent) throws SQLException {
    Sql.execute(
        open, "SELECT forget_stored_blocks(?)", open.createArrayOf("text", absent.toArray()));
  }

  /** Subscribes to changes of the seat (the right to sign), for {@link #awaitSeatChange}. */
  public void subscribeToSeatChanges() throws SQLException {
    Sql.execute(open, "LISTEN seat");
  }

  /** Waits for a change of the seat (the right to sign). Returns false on timeout. */
  public boolean awaitSeatChange(Duration atMost) throws SQLException {
    return open.unwrap(PGConnection.class).getNotifications((int) atMost.toMillis()).length > 0;
  }

  /** Returns whether another machine has taken the seat after an epoch, or has been offered it. */
  boolean hasSeatGoneToOther(long epoch) throws SQLException {
    String query = "SELECT holder FROM seat WHERE epoch > ? AND holder || offered NOT IN ('', ?)";
    return !Sql.queryStrings(open, query, epoch, name).isEmpty();
  }

  /**
   * Like {@link #awaitSeatChange}, but also ends with the session of an epoch's holder, which
   * PostgreSQL does not announce.
   */
  public void awaitSeatChangeOrHolderDisconnect(long epoch, Duration atMost) throws SQLException {
    long end = System.nanoTime() + atMost.minus(PROBE_INTERVAL.dividedBy(2)).toNanos();
    boolean connected = true;
    while (connected && !awaitSeatChange(PROBE_INTERVAL) && System.nanoTime() - end < 0) {
      connected = Sql.queryRow(open, "SELECT seat_connected(?)", row -> row.getBoolean(1), epoch);
    }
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

  /**
   * Returns whether this session's machine has the seat. The row alone may name one that has lost
   * it.
   */
  public boolean holdsSeat() throws SQLException {
    SeatPoll poll = pollSeat();
    return poll.connected() && poll.seat().holder().equals(name);
  }

  /** Returns whether the seat still has this epoch, and its holder does not run its chains yet. */
  public boolean isHolderStillStarting(long epoch) throws SQLException {
    SeatPoll poll = pollSeat();
    return poll.seat().epoch() == epoch
        && poll.holder().filter(row -> row.progress().duties().isEmpty()).isPresent();
  }

  /** Returns the upgrade certificates that the validator's holders have stored, unverified. */
  List<UpgradeCertificate> readCertificates() throws SQLException {
    String query =
        """
        SELECT coalesce((SELECT string_agg(content, '' ORDER BY number) FROM block WHERE name = file.name), '') || last
        FROM file WHERE name LIKE 'signing/certificates/%.certificate' ORDER BY name""";
    return Sql.queryRows(open, query, row -> Sql.readBytes(row, 1)).stream()
        .flatMap(file -> CertificateStore.extractCertificateBytes(file).stream())
        .flatMap(content -> UpgradeCertificate.CODEC.decode(content).toOptional().stream())
        .toList();
  }

  /** Withdraws the request of {@link #askForSeat}. */
  public void withdrawSeatRequest() throws SQLException {
    Sql.execute(open, "UPDATE machine SET follows = NULL WHERE name = ?", name);
  }
}
