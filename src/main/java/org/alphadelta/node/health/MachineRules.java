package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.core.condition.Condition.NODE;
import static org.alphadelta.core.condition.ConditionCode.CLOCK_WRONG;
import static org.alphadelta.core.condition.ConditionCode.DISK_LOW;
import static org.alphadelta.core.condition.ConditionCode.FILE_DESCRIPTORS_LOW;
import static org.alphadelta.core.condition.ConditionCode.HEAP_LOW;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.health.HealthSnapshot.Usage;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.protocol.ledger.BlockAge;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.disk.FreeSpaceCheck;

/** The conditions of the machine: its disks, heap, file descriptors, clock and signer. */
public final class MachineRules {
  private static final int LOW_PERCENT = 90;
  private static final int ENOUGH_PERCENT = 80;
  private static final int DISK_MARGIN_PERCENT = 5;

  private MachineRules() {}

  static Stream<Condition> evaluate(
      HealthSnapshot facts, BiPredicate<ConditionCode, String> active) {
    long now = facts.nowMillis();
    List<Condition> found = new ArrayList<>();
    for (HealthSnapshot.Volume volume : facts.machine().volumes()) {
      detectLowDisk(volume, active.test(DISK_LOW, volume.folder()), now).ifPresent(found::add);
    }
    Usage heap = facts.machine().heap();
    if (isNearLimit(heap, active.test(HEAP_LOW, NODE))) {
      found.add(
          Condition.of(
                  HEAP_LOW, NODE, now, describeUsage(heap, "MiB of heap") + " after a collection")
              .with("used_mib", heap.used())
              .with("limit_mib", heap.limit()));
    }
    Usage files = facts.machine().descriptors();
    if (isNearLimit(files, active.test(FILE_DESCRIPTORS_LOW, NODE))) {
      found.add(
          Condition.of(FILE_DESCRIPTORS_LOW, NODE, now, describeUsage(files, "file descriptors"))
              .with("used", files.used())
              .with("limit", files.limit()));
    }
    facts
        .machine()
        .hang()
        .filter(Hang::isStuck)
        .map(
            hang ->
                Condition.of(
                    ConditionCode.NODE_STUCK, NODE, now - 1000L * hang.seconds(), hang.sentence()))
        .ifPresent(found::add);
    detectClockSkew(facts).ifPresent(found::add);
    detectFutureBlock(facts).ifPresent(found::add);
    facts.cluster().flatMap(cluster -> cluster.detectLostMachines(now)).ifPresent(found::add);
    facts
        .machine()
        .signer()
        .flatMap(signer -> detectSignerProblem(signer, now))
        .ifPresent(found::add);
    facts
        .machine()
        .signer()
        .filter(HealthSnapshot.Signer::connected)
        .flatMap(MachineRules::findRefusal)
        .map(
            why ->
                Condition.of(
                    ConditionCode.SIGNER_REFUSES,
                    NODE,
                    now,
                    why.sentence().replaceFirst("[.]$", "")))
        .ifPresent(found::add);
    facts.machine().signer().stream()
        .flatMap(signer -> signer.problems().stream())
        .flatMap(problem -> toCondition(problem, now).stream())
        .forEach(found::add);
    return found.stream();
  }

  /**
   * A signer is busy while it cannot use etcd. That has critical conditions of its own, which start
   * and end at other moments. Only a full etcd has none.
   */
  private static Optional<Rejection> findRefusal(HealthSnapshot.Signer signer) {
    boolean mayBeFull =
        signer.problems().stream()
            .anyMatch(problem -> problem.code().equals(ConditionCode.ETCD_NEAR_QUOTA.label()));
    return signer
        .refusal()
        .filter(why -> mayBeFull || !why.code().equals(SignerMessage.Refused.BUSY));
  }

  private static Optional<Condition> toCondition(Rejection problem, long now) {
    return ConditionCode.ofSigner(problem.code())
        .map(code -> Condition.of(code, NODE, now, describeProblem(problem)));
  }

  /** Returns a problem's first sentence. The condition has advice of its own. */
  static String describeProblem(Rejection problem) {
    return problem.message().replaceFirst("[.]( .*)?$", "");
  }

  private static Optional<Condition> detectSignerProblem(HealthSnapshot.Signer signer, long now) {
    if (!signer.connected()) {
      return Optional.of(
          Condition.of(ConditionCode.SIGNER_AWAY, NODE, now, "no signer is connected"));
    }
    List<String> requests = signer.awaitingApproval();
    return requests.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Condition.of(
                    ConditionCode.APPROVAL_NEEDED,
                    NODE,
                    now,
                    requests.getLast().replaceFirst("[.]$", ""))
                .with("requests", requests.size()));
  }

  /** Judges one volume. This is the only rule that also applies to a stopped node. */
  public static Optional<Condition> detectLowDisk(
      HealthSnapshot.Volume volume, boolean active, long nowMillis) {
    long margin = active ? volume.warnBelowMib() * DISK_MARGIN_PERCENT / 100 : 0;
    if (volume.freeMib() >= volume.warnBelowMib() + margin) {
      return Optional.empty();
    }
    String sentence =
        lenientFormat(
            "the disk of %s is %s: %s MiB are free, and the node stops below %s MiB",
            volume.folder(),
            volume.freeMib() < FreeSpaceCheck.FLOOR_MIB ? "full" : "filling up",
            volume.freeMib(),
            FreeSpaceCheck.FLOOR_MIB);
    return Optional.of(
        Condition.of(DISK_LOW, volume.folder(), nowMillis, sentence)
            .with("free_mib", volume.freeMib())
            .with("warn_below_mib", volume.warnBelowMib()));
  }

  private static boolean isNearLimit(Usage usage, boolean active) {
    int percent = active ? ENOUGH_PERCENT : LOW_PERCENT;
    return usage.limit() > 0 && 100.0 * usage.used() / usage.limit() > percent;
  }

  private static String describeUsage(Usage usage, String what) {
    return usage.used() + " of " + usage.limit() + " " + what + " are in use";
  }

  private static Optional<Condition> detectClockSkew(HealthSnapshot facts) {
    return facts.chains().stream()
        .map(HealthSnapshot.Chain::clockAheadMillis)
        .filter(ahead -> Math.abs(ahead) > BlockExecutor.MAX_DRIFT_MILLIS)
        .findFirst()
        .map(
            ahead ->
                Condition.of(
                        CLOCK_WRONG,
                        NODE,
                        facts.nowMillis(),
                        lenientFormat(
                            "this machine's clock is %s s %s the other validators' clocks",
                            Math.abs(ahead) / 1000, ahead > 0 ? "ahead of" : "behind"))
                    .with("ahead_seconds", ahead / 1000));
  }

  /**
   * A block that is ahead only of this machine's slow clock is left to {@link #detectClockSkew}.
   */
  private static Optional<Condition> detectFutureBlock(HealthSnapshot facts) {
    return facts.chains().stream()
        .map(chain -> chain.freshness().ageMillis() - Math.min(0, chain.clockAheadMillis()))
        .filter(elapsed -> BlockAge.of(elapsed).isEmpty())
        .min(Long::compare)
        .map(
            elapsed ->
                Condition.of(
                        ConditionCode.BLOCK_FROM_FUTURE,
                        NODE,
                        facts.nowMillis(),
                        "the newest block is dated "
                            + Durations.format(-elapsed)
                            + " in the future, so its age is unknown")
                    .with("ahead_seconds", -elapsed / 1000));
  }
}
