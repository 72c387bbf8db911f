package org.alphadelta.harness;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.alphadelta.core.Digits;
import org.alphadelta.harness.SimulatedDatabase.Fate;
import org.alphadelta.harness.SimulatedDatabase.Mishap;
import org.alphadelta.harness.simulator.PostgresMessage;
import org.alphadelta.harness.simulator.RealDatabase;

/**
 * One connection to a {@link SimulatedDatabase}. A real session executes each request in no virtual
 * time. All that takes time, or that PostgreSQL does asynchronously, happens here: waits for locks,
 * timeouts, notifications, and the end of a session.
 */
final class SimulatedSession {
  private static final long MIN_COMMIT_NANOS = 200_000;
  private static final long MAX_COMMIT_NANOS = 2_000_000;
  private static final Duration WAIT_STEP = Duration.ofMillis(5);
  private static final Duration NEVER = Duration.ofDays(1);

  /** What the nodes' TCP settings add up to. */
  private static final Duration KEEPALIVES = Duration.ofSeconds(5);

  private static final String LOCK_TIMEOUT = "lock_timeout";
  private static final String IDLE_TIMEOUT = "idle_in_transaction_session_timeout";
  private static final Pattern TIMEOUT = Pattern.compile("(\\w+_timeout) ?= ?'?(\\d+)s");
  private static final List<String> WRITES =
      List.of("INSERT ", "UPDATE ", "DELETE ", "write_file(", "forget_stored_blocks(");

  /** No real lock is released while a request runs, so a real wait can only time out. */
  private static final String PREPARATION =
      "SET lock_timeout = 200; SET " + IDLE_TIMEOUT + " = 0; LISTEN seat; LISTEN terminate";

  /** Takes the place of the standbys' probes. Its first four bytes are a process id. */
  private static final PostgresMessage SEAT_ENDED =
      PostgresMessage.of(PostgresMessage.NOTIFICATION, "\0\0\0\0seat", "");

  private final SimulatedDatabase server;
  private final Socket client;
  private final String machine;
  private final Map<String, String> prepared = new HashMap<>();
  private final Map<String, Duration> timeouts = new HashMap<>();
  private final List<PostgresMessage> notifications = new ArrayList<>();
  private Optional<RealDatabase.Backend> backend = Optional.empty();
  private boolean hasSeat;
  private boolean isInTransaction;
  private boolean isIdle;
  private boolean listens;
  private boolean hasVanished;

  SimulatedSession(SimulatedDatabase server, Socket client, String machine) {
    this.server = server;
    this.client = client;
    this.machine = machine;
  }

  void serve() {
    try {
      DataInputStream in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
      logIn(PostgresMessage.readStartup(in));
      while (true) {
        client.setSoTimeout(isInTransaction ? (int) timeout(IDLE_TIMEOUT).toMillis() : 0);
        isIdle = true;
        sendNotifications();
        List<PostgresMessage> request =
            PostgresMessage.readThrough(
                in,
                one -> one.type() == PostgresMessage.SYNC || one.type() == PostgresMessage.QUERY);
        isIdle = false;
        answer(request);
      }
    } catch (SocketTimeoutException idle) {
      terminate("25P03", "idle-in-transaction timeout");
    } catch (IOException ended) {
      if (hasVanished) {
        Uninterruptibles.sleepUninterruptibly(isInTransaction ? timeout(IDLE_TIMEOUT) : KEEPALIVES);
      }
    } finally {
      end();
    }
  }

  private void logIn(Map<String, String> parameters) throws IOException {
    noteTimeouts(parameters.getOrDefault("options", ""));
    RealDatabase.Backend real = server.real.connect(parameters);
    backend = Optional.of(real);
    send(real.greeting());
    real.query(PREPARATION);
  }

  private void noteTimeouts(String settings) {
    TIMEOUT
        .matcher(settings)
        .results()
        .forEach(one -> timeouts.put(one.group(1), Duration.ofSeconds(Digits.toInt(one.group(2)))));
  }

  private Duration timeout(String name) {
    return timeouts.getOrDefault(name, NEVER);
  }

  private void answer(List<PostgresMessage> request) throws IOException {
    String sql = extractSql(request);
    boolean commits =
        isInTransaction
            ? sql.equals("COMMIT")
            : !sql.startsWith("BEGIN") && WRITES.stream().anyMatch(sql::contains);
    Optional<Fate> fate =
        server.askFaultsForFate(new SimulatedDatabase.Request(machine, hasSeat, sql, commits));
    applyFault(fate, Mishap.LATE_REQUEST, Mishap.LOST_REQUEST);
    if (commits) {
      Uninterruptibles.sleepUninterruptibly(
          Duration.ofNanos(
              ThreadLocalRandom.current().nextLong(MIN_COMMIT_NANOS, MAX_COMMIT_NANOS)));
      waitWhile(NEVER, server::isWaitingForStandby);
    }
    if (sql.contains("UPDATE seat")) {
      // Each fenced write locks the seat's row until its transaction ends.
      waitWhile(
          timeout(LOCK_TIMEOUT),
          () -> server.sessions.stream().anyMatch(one -> !one.equals(this) && one.isInTransaction));
    }
    List<PostgresMessage> answer = execute(request);
    if (commits) {
      server.recordWriteAndVacuumIfDue();
    } else if (sql.startsWith("SET ")) {
      noteTimeouts(sql);
    }
    hasSeat |= sql.contains("set_config('adn.seat'");
    listens |= sql.startsWith("LISTEN ");
    applyFault(fate, Mishap.LATE_ANSWER, Mishap.LOST_ANSWER);
    send(answer);
  }

  private String extractSql(List<PostgresMessage> request) {
    List<String> statements = new ArrayList<>();
    for (PostgresMessage one : request) {
      List<String> texts = one.texts(0, 2);
      switch (one.type()) {
        case PostgresMessage.PARSE -> prepared.put(texts.getFirst(), texts.getLast());
        case PostgresMessage.BIND -> statements.add(prepared.getOrDefault(texts.getLast(), ""));
        case PostgresMessage.QUERY -> statements.add(texts.getFirst());
        default -> {}
      }
    }
    return String.join("; ", statements);
  }

  private void applyFault(Optional<Fate> fate, Mishap late, Mishap lost) {
    if (fate.isPresent() && List.of(late, lost).contains(fate.get().mishap())) {
      Uninterruptibles.sleepUninterruptibly(fate.get().delay());
      if (fate.get().mishap() == lost) {
        end();
      }
    }
  }

  private void waitWhile(Duration most, BooleanSupplier condition) {
    long end = System.nanoTime() + most.toNanos();
    while (!client.isClosed() && condition.getAsBoolean() && System.nanoTime() < end) {
      Uninterruptibles.sleepUninterruptibly(WAIT_STEP);
    }
  }

  private List<PostgresMessage> execute(List<PostgresMessage> request) throws IOException {
    RealDatabase.Backend real = backend.orElseThrow(SocketException::new);
    // A transaction keeps the state of its start, because a failed one would refuse the command.
    List<PostgresMessage> all =
        new ArrayList<>(
            isInTransaction ? List.of() : PostgresMessage.command(server.formatSetStateSql()));
    int added = all.size();
    all.addAll(request);
    List<PostgresMessage> answer = new ArrayList<>();
    List<PostgresMessage> sent = new ArrayList<>();
    for (PostgresMessage one : real.exchange(all)) {
      if (one.type() != PostgresMessage.NOTIFICATION) {
        answer.add(one);
      } else if (ByteBuffer.wrap(one.body()).getInt() == real.pid()) {
        // Only a session's own notifications arrive at a known moment, which is its commit.
        sent.add(one);
      }
    }
    List.copyOf(server.sessions).forEach(session -> sent.forEach(session::onNotification));
    isInTransaction = answer.getLast().body()[0] != 'I';
    return answer.subList(added, answer.size());
  }

  private void onNotification(PostgresMessage notification) {
    List<String> channelAndPayload = notification.texts(Integer.BYTES);
    if (channelAndPayload.getFirst().equals("terminate")) {
      if (backend
          .filter(own -> own.pid() == Digits.toInt(channelAndPayload.getLast()))
          .isPresent()) {
        terminate("57P01", "administrator command");
      }
    } else if (listens) {
      notifications.add(notification);
      sendNotifications();
    }
  }

  private void sendNotifications() {
    if (isIdle && !notifications.isEmpty()) {
      send(notifications);
      notifications.clear();
    }
  }

  private void send(List<PostgresMessage> messages) {
    try {
      PostgresMessage.write(messages, client.getOutputStream());
    } catch (IOException gone) {
      // The next read ends the session.
    }
  }

  private void terminate(String state, String cause) {
    if (isIdle) {
      send(List.of(PostgresMessage.fatal(state, "terminating connection due to " + cause)));
    }
    end();
  }

  boolean isInTransaction() {
    return isInTransaction;
  }

  void hideDisconnectIfFrom(String vanished) {
    hasVanished |= machine.equals(vanished);
  }

  /** Closes the connection, and rolls back its transaction. */
  void end() {
    server.sessions.remove(this);
    backend.ifPresent(RealDatabase.Backend::close);
    backend = Optional.empty();
    Relay.close(client);
    if (hasSeat) {
      hasSeat = false;
      List.copyOf(server.sessions).forEach(session -> session.onNotification(SEAT_ENDED));
    }
  }
}
