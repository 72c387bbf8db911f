package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.alphadelta.harness.Waiting;

/**
 * One running network of four, flooded with one kind after another. A joiner comes and people ask
 * during the first burst; then short bursts alternate with equally long silences, in which the tool
 * takes the same processor time, so that other load on this machine affects both alike.
 */
final class FloodTrial implements AutoCloseable {
  /**
   * The pace of each burst is compared with that of the silence before. In a shorter one too few
   * blocks are made, and the attackers' first handshakes would count for more than they cost.
   */
  private static final int LEAST_BURST_SECONDS = 3;

  /** Within this time after a flood a network must be as quick as before. */
  private static final Duration RECOVERY = Duration.ofSeconds(5);

  private static final Duration RECOVERY_STEP = Duration.ofMillis(1_500);
  private static final Duration PATIENCE = Duration.ofSeconds(300);
  private static final long FIRST_BLOCKS = 10;

  /** Evidence that is kept per offender and chain, times two chains. */
  private static final long MOST_EVIDENCE = 32;

  private final FloodResources arena;
  private final FloodMeter meter;
  private final Consumer<String> talk;
  private final Thread last;
  private double reference;
  private boolean sound = true;

  private FloodTrial(FloodResources arena, boolean whole, Consumer<String> talk) {

    this.arena = arena;
    this.meter = new FloodMeter(arena, whole ? arena.fourth() : arena.victims().getFirst());
    this.talk = talk;
    this.last = new Thread(arena.network()::close, "stop-nodes");
  }

  /** Founds and starts a network; {@code number} tells it from others of this run. */
  static FloodTrial start(FloodPlan plan, FloodKind.Network kind, int number, Consumer<String> talk)
      throws IOException {
    FloodResources arena = FloodResources.found(plan, plan.directory().resolve("network" + number));
    boolean whole = kind == FloodKind.Network.WHOLE;
    FloodTrial trial = new FloodTrial(arena, whole, talk);
    Runtime.getRuntime().addShutdownHook(trial.last);
    arena.network().archiveClasses();
    arena.victims().forEach(arena.network()::start);
    if (whole) {
      arena.network().start(arena.fourth());
    }
    FloodMeter meter = trial.meter;
    boolean begun =
        Waiting.until(PATIENCE, () -> meter.blocks() >= FIRST_BLOCKS || !meter.ended().isEmpty());
    List<String> ended = meter.ended();
    if (!begun || !ended.isEmpty()) {
      trial.close();
      throw new IllegalStateException(
          begun
              ? "ended before any flood: " + String.join(", ", ended)
              : "found no blocks in " + PATIENCE.toSeconds() + " s");
    }
    trial.reference = meter.pace(RECOVERY_STEP);
    return trial;
  }

  /** Whether the network is as it was, so that another kind can follow. */
  boolean isSound() {
    return sound;
  }

  /** {@code seconds}: for how long its bursts are measured. */
  FloodVerdict flood(FloodKind kind, int seconds) throws IOException {
    FloodEffort effort = new FloodEffort();
    List<String> problems = new ArrayList<>();
    meter.forgetPeaks();
    long begin = System.nanoTime();
    long handled;
    double joiner;
    long status;
    try (FloodBurst flood = new FloodBurst(arena, kind, arena.attack(kind, meter));
        FloodEffort.Measured measured = effort.burst()) {
      joiner = meter.joiner("joiner-" + kind);
      status = meter.status(problems);
      handled = flood.handled();
    }
    Paces paces = new Paces(0, 0, 0);
    double flooded = (System.nanoTime() - begin) / 1e9;
    if (meter.ended().isEmpty()) {
      paces = paces(kind, seconds, effort);
      handled += paces.handled();
      flooded += seconds;
    }
    double after = after(paces.before());
    inspect(kind, paces.before(), after, problems);
    talk.accept(
        String.format(Locale.ROOT, "%s: attackers took %.2f processors", kind, effort.share()));
    return new FloodVerdict(
        kind,
        flooded,
        handled,
        paces.before(),
        paces.during(),
        after,
        meter.resident(),
        joiner,
        status,
        problems);
  }

  private record Paces(double before, double during, long handled) {}

  private Paces paces(FloodKind kind, int seconds, FloodEffort effort) throws IOException {
    int bursts = Math.max(1, seconds / LEAST_BURST_SECONDS);
    Duration burst = Duration.ofSeconds(seconds).dividedBy(bursts);
    double before = 0;
    double during = 0;
    long handled = 0;
    for (int i = 0; i < bursts; i++) {
      FloodAttack attack = arena.attack(kind, meter);
      try (FloodEffort.Measured idle = effort.idle()) {
        before += meter.pace(burst) / bursts;
      }
      try (FloodBurst flood = new FloodBurst(arena, kind, attack);
          FloodEffort.Measured measured = effort.burst()) {
        during += meter.pace(burst) / bursts;
        handled += flood.handled();
      }
    }
    return new Paces(before, during, handled);
  }

  /** The first pace that is as good as before, or the last within the time to recover. */
  private double after(double before) {
    long begin = System.nanoTime();
    double pace;
    do {
      pace = meter.pace(RECOVERY_STEP);
    } while (pace < FloodVerdict.LEAST_AFTER * before
        && System.nanoTime() - begin + RECOVERY_STEP.toNanos() <= RECOVERY.toNanos());
    return pace;
  }

  /** What the figures do not tell: that a flood has done lasting harm. */
  private void inspect(FloodKind kind, double before, double after, List<String> problems) {
    List<String> ended = meter.ended();
    ended.forEach(node -> problems.add("ended: " + node));
    if (before < FloodVerdict.LEAST_DURING * reference) {
      problems.add(
          String.format(
              Locale.ROOT,
              "before: found %.2f, expected at least half of the first pace, %.2f",
              before,
              reference));
    }
    boolean together = ended.isEmpty() && meter.caughtUp();
    if (!together) {
      problems.add("a victim stays behind");
    }
    long evidence = meter.evidence();
    if (evidence > MOST_EVIDENCE || (kind == FloodKind.EVIDENCE && evidence == 0)) {
      problems.add("evidence: found " + evidence + ", expected some, up to " + MOST_EVIDENCE);
    }
    sound = together && after >= FloodVerdict.LEAST_DURING * reference;
  }

  @Override
  public void close() {
    arena.network().close();
    Runtime.getRuntime().removeShutdownHook(last);
  }
}
