package org.alphadelta.chaos.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.cluster.RollbackDetector;
import org.alphadelta.cluster.Seat;
import org.alphadelta.cluster.SeatPoll;
import org.alphadelta.cluster.SeatView;
import org.alphadelta.cluster.SharedStore;
import org.alphadelta.cluster.SigningRecovery;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.CommittedBlock;

/**
 * An in-memory model of the database that the machines of one validator share. Transactions run
 * serially, and only the machine with the right to sign may write signatures. The database can drop
 * connections, commit late, restart and roll back.
 */
final class SimDatabase {
  /**
   * How long after a database restart the validator's machines wait for each other. A machine may
   * take over signing within this time only if all machines have polled the restarted database.
   */
  private static final long GRACE_MILLIS = 3_000;

  /** The maximum number of writes that the simulated database loses when it is rolled back. */
  static final int HISTORY = 40;

  /**
   * The faults that can hit a write to the simulated database. Each fault also closes the writer's
   * database session.
   */
  enum Fault implements Labeled {
    LOST_BEFORE_COMMIT,
    LOST_AFTER_COMMIT,
    /** The write is delayed, and reaches the database after its sender has given up. */
    GHOST
  }

  record File(SharedStore.Entry entry, SortedMap<Integer, Bytes> blocks) {}

  private record Told(long doubt, int server, List<String> signed) {}

  /** The database's durable state. */
  static final class Tables {
    Seat seat = new Seat("", 0, "", "", "", new Seat.Doubt("", 0, false, 0), "");
    final SortedMap<String, File> files = new TreeMap<>();
    private final Map<ChainId, NavigableMap<Long, CommittedBlock>> decided = new LinkedHashMap<>();
    private final SortedMap<String, Told> told = new TreeMap<>();
    private final SortedMap<String, Long> checkedMillis = new TreeMap<>();
    private long log;

    /** The server on which the seat was last taken. */
    private int server;

    NavigableMap<Long, CommittedBlock> decided(ChainId chain) {
      return decided.computeIfAbsent(chain, any -> new TreeMap<>());
    }

    /**
     * Assigns the right to sign to the machine {@code holder}, or to nobody if the name is empty.
     * Also raises the epoch, a counter that identifies each such assignment. The database then
     * rejects writes from the machine that signed before.
     */
    void raise(String holder, String token, Seat.Doubt doubt) {
      seat = new Seat("", Math.max(seat.epoch() + 1, doubt.since()), token, holder, "", doubt, "");
    }

    void doubt(String reason, long above) {
      raise(
          "",
          "",
          new Seat.Doubt(reason, Math.max(seat.epoch(), above) + 1, false, seat.doubt().trusted()));
    }

    private Tables copy() {
      Tables copy = new Tables();
      copy.seat = seat;
      copy.files.putAll(files);
      decided.forEach((chain, blocks) -> copy.decided(chain).putAll(blocks));
      copy.told.putAll(told);
      copy.checkedMillis.putAll(checkedMillis);
      copy.log = log;
      copy.server = server;
      return copy;
    }
  }

  private final VirtualTime time;
  private final List<String> machines;
  private final Deque<Tables> history = new ArrayDeque<>();
  private final Set<String> looked = new TreeSet<>();
  private final Map<String, Long> beatAt = new TreeMap<>();
  private Tables tables = new Tables();
  private Optional<SimSession> holder = Optional.empty();
  private int server;
  private int timeline;
  private long startsAt;
  private int tokens;
  private int writesToFault;
  private Fault fault = Fault.GHOST;
  private Runnable struck = () -> {};

  SimDatabase(VirtualTime time, List<String> machines) {
    this.time = time;
    this.machines = List.copyOf(machines);
  }

  Tables tables() {
    return tables;
  }

  /**
   * Returns how often the database has restarted. A database session is valid only until the next
   * restart.
   */
  int server() {
    return server;
  }

  boolean answers() {
    return time.now() >= startsAt;
  }

  void commit(Consumer<Tables> change) {
    history.addLast(tables.copy());
    if (history.size() > HISTORY) {
      history.removeFirst();
    }
    change.accept(tables);
    tables.log++;
  }

  /**
   * Schedules a fault for the n-th database write from now, where n is {@code writes}. Zero cancels
   * a scheduled fault.
   */
  void strike(int writes, Fault kind, Runnable whenStruck) {
    writesToFault = writes;
    fault = kind;
    struck = whenStruck;
  }

  /** Moves a fault that is still waiting to the next write. */
  void strikeNextWrite() {
    writesToFault = Math.min(writesToFault, 1);
  }

  Optional<Fault> nextFault() {
    if (writesToFault == 0 || --writesToFault > 0) {
      return Optional.empty();
    }
    struck.run();
    return Optional.of(fault);
  }

  /**
   * Takes the database down for {@code millis} and undoes its last {@code forgotten} writes. If
   * {@code failover} is set, the database also returns with a new timeline number, as a promoted
   * PostgreSQL standby does.
   */
  void restart(long millis, int forgotten, boolean failover) {
    for (int i = 0; i < forgotten && !history.isEmpty(); i++) {
      tables = history.removeLast();
    }
    server++;
    timeline += failover ? 1 : 0;
    startsAt = time.now() + millis;
    looked.clear();
  }

  /** Returns a backup of the database, for {@link #restore}. */
  Tables backup() {
    return tables.copy();
  }

  /** Restarts the database from a backup, on the same timeline or on a new one. */
  void restore(Tables backup, boolean newTimeline) {
    restart(0, 0, newTimeline);
    history.clear();
    tables = backup;
  }

  SimSession take(String machine) {
    commit(
        all -> {
          all.raise(machine, String.valueOf(++tokens), all.seat.doubt());
          all.server = server;
        });
    holder = Optional.of(new SimSession(time, this));
    return holder.get();
  }

  private List<String> signed() {
    List<String> signed = new ArrayList<>();
    tables.files.forEach(
        (name, file) -> file.entry().position().ifPresent(last -> signed.add(name + " " + last)));
    return signed;
  }

  SigningRecovery recollection() {
    SortedMap<String, List<String>> told = new TreeMap<>();
    tables.told.forEach(
        (name, one) -> {
          if (one.doubt() == tables.seat.doubt().since() && one.server() == server) {
            told.put(name, one.signed());
          }
        });
    return new SigningRecovery(
        tables.seat,
        signed(),
        told,
        machines.stream().filter(name -> !told.containsKey(name)).toList());
  }

  /** Records the heartbeat that a machine writes after each poll. */
  void beat(String machine) {
    if (tables.server == server) {
      tables.checkedMillis.merge(machine, time.now() - beatAt.getOrDefault(machine, 0L), Long::sum);
    }
    beatAt.put(machine, time.now());
  }

  /** Returns why the seat is vacant, without the delays of real machines. */
  Optional<String> vacancy() {
    boolean waits = looked.size() < machines.size() && time.now() < startsAt + GRACE_MILLIS;
    boolean free = !waits && holder.filter(SimSession::looksAlive).isEmpty();
    return free ? Optional.of("it was free") : Optional.empty();
  }

  SeatView view(String machine) {
    return new SeatView() {
      @Override
      public String process() {
        return machine;
      }

      @Override
      public SeatPoll look() {
        looked.add(machine);
        return new SeatPoll(
            tables.seat,
            new RollbackDetector(
                "", String.valueOf(timeline), tables.seat.epoch(), tables.log, signed(), machines),
            String.valueOf(server),
            new SeatPoll.Checked(
                String.valueOf(tables.server), new TreeMap<>(tables.checkedMillis)),
            true,
            "",
            holder.filter(SimSession::holds).isPresent(),
            0,
            List.of());
      }

      @Override
      public void doubt(Seat seen, long epoch, String reason, List<String> known) {
        commit(all -> all.doubt(reason, epoch));
      }

      @Override
      public boolean tell(long doubt, List<String> signed, List<String> known) {
        commit(all -> all.told.put(machine, new Told(doubt, server, signed)));
        return true;
      }

      @Override
      public SigningRecovery recollection() {
        return SimDatabase.this.recollection();
      }
    };
  }
}
