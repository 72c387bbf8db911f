package org.alphadelta.chaos.sim;

import com.google.common.collect.Maps;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.cluster.Seat;
import org.alphadelta.cluster.SeatLost;
import org.alphadelta.cluster.SharedStore;
import org.alphadelta.cluster.SigningRecovery;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.CommittedBlock;

/**
 * A session with the simulated database. It belongs to the machine that has taken the right to sign
 * for a clustered validator.
 */
final class SimSession implements SharedStore {
  private static final int LATE_COMMIT_MILLIS = 300;

  private final VirtualTime time;
  private final SimDatabase database;
  private final Seat seat;
  private final int server;
  private boolean closed;
  private boolean silent;

  SimSession(VirtualTime time, SimDatabase database) {
    this.time = time;
    this.database = database;
    this.seat = database.tables().seat;
    this.server = database.server();
  }

  boolean holds() {
    return !closed && passesFence();
  }

  /**
   * Returns whether this session's machine has the right to sign for the validator, and also
   * appears alive to the validator's other machines.
   */
  boolean looksAlive() {
    return holds() && !silent;
  }

  /**
   * Marks this session's machine as paused, so that it appears dead to the validator's other
   * machines. The database session stays open.
   */
  void fallSilent() {
    silent = true;
  }

  void close() {
    closed = true;
  }

  private boolean passesFence() {
    return server == database.server() && seat.equals(database.tables().seat);
  }

  private SimDatabase.Tables tables() {
    if (!holds()) {
      close();
      throw new SeatLost("refused");
    }
    return database.tables();
  }

  private void commit(Consumer<SimDatabase.Tables> change) {
    tables();
    Optional<SimDatabase.Fault> fault = database.nextFault();
    if (fault.isEmpty()) {
      database.commit(change);
      return;
    }
    switch (fault.get()) {
      case LOST_BEFORE_COMMIT -> {}
      case LOST_AFTER_COMMIT -> database.commit(change);
      case GHOST ->
          time.after(
              new Draws(time.now()).below(LATE_COMMIT_MILLIS),
              () -> {
                if (passesFence()) {
                  database.commit(change);
                }
              });
    }
    close();
    throw new SeatLost(fault.get().name());
  }

  @Override
  public SortedMap<String, Entry> entries() {
    return new TreeMap<>(Maps.transformValues(tables().files, SimDatabase.File::entry));
  }

  @Override
  public Bytes read(String name, Entry entry) {
    ByteBuffer content = ByteBuffer.allocate((int) entry.size());
    blocks(name).forEach((number, block) -> content.put(number * BLOCK, block.toArray()));
    return Bytes.of(content.array());
  }

  private SortedMap<Integer, Bytes> blocks(String name) {
    return Optional.ofNullable(tables().files.get(name))
        .map(SimDatabase.File::blocks)
        .orElseGet(TreeMap::new);
  }

  @Override
  public void write(String name, Change change) {
    SortedMap<Integer, Bytes> blocks =
        change.whole() ? new TreeMap<>() : new TreeMap<>(blocks(name));
    blocks.putAll(change.blocks());
    commit(
        all ->
            all.files.put(
                name, new SimDatabase.File(new Entry(change.size(), change.position()), blocks)));
  }

  @Override
  public void share(ChainId chain, BlockBatch batch) {
    commit(
        all ->
            batch
                .committed()
                .forEach(one -> all.decided(chain).putIfAbsent(one.block().height(), one)));
  }

  @Override
  public Optional<CommittedBlock> block(ChainId chain, long height) {
    return Optional.ofNullable(tables().decided(chain).get(height));
  }

  @Override
  public boolean hasBlocks(ChainId chain, long above, long upTo) {
    return tables().decided(chain).subMap(above, false, upTo, true).size() == upTo - above;
  }

  @Override
  public SigningRecovery recollection() {
    return database.recollection();
  }

  @Override
  public void giveUp() {
    commit(all -> all.raise("", "", seat.doubt()));
  }

  @Override
  public SeatLost doubt(String reason) {
    commit(all -> all.doubt(reason, 0));
    return new SeatLost(reason);
  }

  @Override
  public void trust() {
    commit(all -> all.raise("", "", new Seat.Doubt("", 0, false, seat.epoch() + 1)));
  }
}
