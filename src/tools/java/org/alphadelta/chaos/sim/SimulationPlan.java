package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The scenario that a seed selects: the number of validators, the Byzantine behaviours, the fault
 * rates, and whether an honest validator is restored from an old backup.
 *
 * @param minBlockIntervalMillis the minimum interval between Alpha blocks, or 0 for none. Byzantine
 *     validators ignore it.
 */
public record SimulationPlan(
    long seed,
    int heights,
    int validators,
    List<Misbehavior> byzantine,
    int lossPercent,
    int duplicatePercent,
    int longDelayPermille,
    boolean partitions,
    int crashPercent,
    int diskErrorPercent,
    boolean restores,
    boolean clustered,
    long minBlockIntervalMillis) {
  private static final int[] SIZES = {4, 5, 6, 7, 10, 13};

  /** One in this many seeds has only one to three validators, all of them honest. */
  private static final int SMALL_EVERY = 10;

  /**
   * One in this many seeds runs the scenario that tries to make a validator forget its lock. See
   * {@link #hidesLocks}.
   */
  private static final int HIDDEN_LOCK_EVERY = 12;

  private static final int HIDDEN_LOCK_SEED = 6;

  public SimulationPlan {
    byzantine = List.copyOf(byzantine);
  }

  /**
   * Returns whether this scenario tries to make a validator forget its consensus lock. A Byzantine
   * validator lets only that validator see a polka, so no other node knows of the lock. The
   * validator then loses power between two fsync calls.
   */
  boolean hidesLocks() {
    return byzantine.contains(Misbehavior.LONE_POLKA);
  }

  /**
   * Returns how many faulty validators the committee could tolerate in addition to those that this
   * scenario already has.
   */
  int spared() {
    return (validators - 1) / 3 - byzantine.size() - (restores ? 1 : 0);
  }

  /**
   * Returns whether the validator with this index is Byzantine. Byzantine validators have the
   * highest indices. The index does not determine a validator's place in the proposer order.
   */
  boolean byzantine(int index) {
    return index >= validators - byzantine.size();
  }

  public static SimulationPlan of(long seed, int heights) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
    int validators = size(seed);
    int faults = (validators - 1) / 3;
    int most = random.nextInt(4) == 0 ? random.nextInt(faults + 1) : faults;
    boolean restores = faults > 0 && random.nextInt(5) == 0;
    int bad = restores ? Math.min(most, faults - 1) : most; // a restored node counts as faulty
    Misbehavior[] all = Misbehavior.values();
    Misbehavior one = all[random.nextInt(all.length)];
    boolean mixed = random.nextInt(3) == 0;
    List<Misbehavior> byzantine = new ArrayList<>();
    for (int i = 0; i < bad; i++) {
      byzantine.add(mixed ? all[random.nextInt(all.length)] : one);
    }
    if (validators == SIZES[0] && Math.floorMod(seed, HIDDEN_LOCK_EVERY) == HIDDEN_LOCK_SEED) {
      return hiddenLockScenario(seed, heights);
    }
    return new SimulationPlan(
        seed,
        heights,
        validators,
        byzantine,
        random.nextInt(31),
        random.nextInt(21),
        random.nextInt(21),
        random.nextInt(3) > 0,
        random.nextInt(41),
        random.nextInt(4) == 0 ? 10 : 0,
        restores,
        false,
        0);
  }

  private static SimulationPlan hiddenLockScenario(long seed, int heights) {
    return new SimulationPlan(
        seed,
        heights,
        SIZES[0],
        List.of(Misbehavior.LONE_POLKA),
        0,
        0,
        0,
        false,
        10,
        0,
        false,
        false,
        0);
  }

  /** Returns this plan with only the first {@code most} Byzantine validators. */
  SimulationPlan withByzantine(int most) {
    return changed(most, clustered, minBlockIntervalMillis);
  }

  /**
   * Returns a copy of this plan. If {@code several} is true, each honest validator runs on several
   * machines, and otherwise on one.
   */
  SimulationPlan onMachines(boolean several) {
    return changed(byzantine.size(), several, minBlockIntervalMillis);
  }

  SimulationPlan withMinBlockInterval(long millis) {
    return changed(byzantine.size(), clustered, millis);
  }

  private SimulationPlan changed(int most, boolean several, long intervalMillis) {
    return new SimulationPlan(
        seed,
        heights,
        validators,
        byzantine.subList(0, most),
        lossPercent,
        duplicatePercent,
        longDelayPermille,
        partitions,
        crashPercent,
        diskErrorPercent,
        restores,
        several,
        intervalMillis);
  }

  private static int size(long seed) {
    return Math.floorMod(seed, SMALL_EVERY) == 0
        ? 1 + (int) Math.floorMod(seed / SMALL_EVERY, 3L)
        : SIZES[(int) Math.floorMod(seed, (long) SIZES.length)];
  }

  String describe() {
    return validators
        + " validators, byzantine "
        + byzantine.stream().map(Misbehavior::label).toList()
        + ", loss "
        + lossPercent
        + " %, duplicates "
        + duplicatePercent
        + " %, long delays "
        + longDelayPermille
        + " per mille, partitions "
        + partitions
        + ", crashes "
        + crashPercent
        + " %, disk errors "
        + diskErrorPercent
        + " %, restores a backup "
        + restores;
  }
}
