package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.log.LogCode;

/** Searches the logs of honest nodes for errors that a node survives, and no other check sees. */
final class LogAudit {
  /** No peer may cause these lines. */
  private static final List<LogCode> OWN_ERRORS =
      List.of(
          LogCode.NODE_THREAD_FAILED,
          LogCode.NODE_UNCLEAN_STOP,
          LogCode.HTTP_REQUEST_FAILED,
          LogCode.GENESIS_CACHE_DAMAGED,
          LogCode.STORAGE_READ_FAILED,
          LogCode.STORAGE_WRITE_FAILED,
          LogCode.STORAGE_PRUNING_FAILED,
          LogCode.STORAGE_INDEXING_FAILED,
          LogCode.STORAGE_SNAPSHOT_SKIPPED,
          LogCode.LIBRARY_MESSAGE,
          LogCode.LIBRARY_OUTPUT);

  /** These lines say that somebody has lied. */
  private static final List<LogCode> ACCUSATIONS =
      List.of(
          LogCode.CHAIN_BLOCK_REJECTED,
          LogCode.CHAIN_BLOCK_FAILED,
          LogCode.CHAIN_OLD_FAULT,
          LogCode.PEER_BAD_DATA,
          LogCode.PEER_BANNED,
          LogCode.PEER_ADDRESS_FILE,
          LogCode.GENESIS_UNUSABLE,
          LogCode.GENESIS_INHERITANCE_DISPUTED,
          LogCode.GENESIS_ATTESTED_TWICE,
          LogCode.GENESIS_CERTIFICATE_INVALID,
          LogCode.GENESIS_RIVAL_CERTIFICATE,
          LogCode.GENESIS_RIVAL_HISTORY,
          LogCode.UPGRADE_REFUSED);

  private static final Pattern COMPLAINT =
      Pattern.compile("peer\\..*(: |this node closed the connection \\()(malformed|misbehaved).*");

  private LogAudit() {}

  static void ofAll(RunContext run) {
    List<String> honest =
        Homes.names(run.scenario()).stream().filter(run.homes().roster()::isHonest).toList();
    try {
      MergedLog log = MergedLog.of(run.homes().directory().resolveSibling(""));
      of(run.scenario(), honest, log).forEach(run::record);
      for (String node : honest) {
        Optional<String> flaw =
            NodeAudit.flaw(
                () -> new LogClaims(run.scenario(), node, run.facts().chains()).check(log));
        run.record(new Event.Inspected(node, "log.true", flaw.isEmpty(), flaw.orElse("")));
      }
      StepTimes.of(run.scenario(), honest, log).forEach(run::record);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns an inspection for each of these honest nodes whose disk has worked. */
  static List<Event.Inspected> of(Scenario scenario, List<String> nodes, MergedLog log) {
    boolean hasLies =
        !scenario.byzantine().isEmpty()
            || scenario.faults().stream()
                .anyMatch(
                    rule -> rule.does().matches("corrupt|flipped-bit|restored-disk|clock-jump"));
    return nodes.stream()
        .filter(
            node ->
                scenario.faults().stream()
                    .noneMatch(rule -> breaksDisk(rule) && scenario.targets(rule).contains(node)))
        .map(
            node -> {
              Optional<String> error =
                  log.lines().stream()
                      .filter(
                          line ->
                              line.source().equals(node) && !hasTrueCause(line.text(), scenario))
                      .filter(
                          line -> !outranSnapshot(line, scenario) && !waitedForDisk(line, scenario))
                      .filter(line -> has(line, OWN_ERRORS) || (!hasLies && accuses(line)))
                      .map(line -> "it logged " + line.text())
                      .findFirst();
              return new Event.Inspected(node, "log.clean", error.isEmpty(), error.orElse(""));
            })
        .toList();
  }

  /**
   * A duplicated response is unsolicited, and after a restart the old network has other governors.
   */
  private static boolean hasTrueCause(String line, Scenario scenario) {
    return line.endsWith(" timed out")
        || (line.startsWith("peer.untrusted-") && line.contains(Outsider.HOST))
        || line.endsWith(": the node is stopping")
        || ((line.contains("frame-unasked") || line.endsWith("(malformed)"))
            && scenario.faults().stream().anyMatch(rule -> rule.does().equals("duplicate")))
        || (line.startsWith(LogCode.GENESIS_CERTIFICATE_INVALID.code())
            && scenario.life().stream().anyMatch(one -> one.kind() == Operation.Kind.RESTART));
  }

  /** A node that catches up may prune the block of a snapshot that it is still writing. */
  private static boolean outranSnapshot(MergedLog.Line line, Scenario scenario) {
    return line.text().contains("its blocks were pruned before it was written")
        && scenario.deployment().pruned().contains(scenario.nodeOf(line.source()));
  }

  /** A node cannot stop in time while its disk hangs. */
  private static boolean waitedForDisk(MergedLog.Line line, Scenario scenario) {
    return line.text()
            .matches(".*(Coordinated shutdown phase .* timed out.*|cleanly: .*TimeoutException)")
        && scenario.faults().stream()
            .anyMatch(
                rule ->
                    rule.does().equals(HostFault.HUNG_DISK.label())
                        && scenario.targets(rule).contains(line.source()));
  }

  static boolean breaksDisk(Rule rule) {
    return rule.does().matches("full-disk|io-error|failed-fsync|fail-at-sync|torn-write");
  }

  private static boolean accuses(MergedLog.Line line) {
    return has(line, ACCUSATIONS) || COMPLAINT.matcher(line.text()).matches();
  }

  private static boolean has(MergedLog.Line line, List<LogCode> codes) {
    return line.isWarning()
        && codes.stream().anyMatch(code -> line.text().startsWith(code.code() + " "));
  }
}
