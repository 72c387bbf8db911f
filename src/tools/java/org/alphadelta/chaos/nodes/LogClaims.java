package org.alphadelta.chaos.nodes;

import static org.alphadelta.chaos.nodes.NodeAudit.expect;

import com.google.common.collect.Iterables;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.history.MergedLog;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cluster.SeatHandoff;

/** Compares the lines of a simulated honest node's log with each other, and with the blocks. */
record LogClaims(Scenario scenario, String node, Collection<ObservedChain> chains) {
  /** Work takes no virtual time, so a slower stop has waited for a timeout. */
  private static final long STOP_MILLIS = 4_000;

  private static final long SUMMARY_MILLIS = 60_000;
  private static final long SLACK_MILLIS = 5_000;
  private static final Pattern SUMMARY =
      Pattern.compile(
          "chain.summary (\\w+) g(\\d+): \\S+ at height (\\d+), validators (\\d+); last minute: blocks (\\S+), transactions (\\S+), .*");
  private static final Pattern ENDED =
      Pattern.compile("condition.ended (\\S+) .* after (-?\\d+) (\\w+).*");

  /** Throws {@link MissionFailed} at the first line that is untrue or overdue. */
  void check(MergedLog log) {
    boolean keepsTime =
        scenario.faults().stream()
            .noneMatch(rule -> rule.does().matches("clock-jump|pause|slow-fsync|hung-disk"));
    Map<String, Long> lastMillis = new HashMap<>();
    for (MergedLog.Line line : Iterables.filter(log.lines(), one -> one.source().equals(node))) {
      String text = line.text();
      if (text.startsWith("node.starting ")) {
        lastMillis.clear();
      }
      ToLongFunction<String> since =
          code -> keepsTime ? line.millis() - lastMillis.getOrDefault(code, line.millis()) : 0;
      Matcher summary = SUMMARY.matcher(text);
      Matcher ended = ENDED.matcher(text);
      String subject = "whether '" + text + "' ";
      if (text.startsWith("node.stopped ")) {
        expect(
            subject + "came late",
            since.applyAsLong("node.stopping")
                > STOP_MILLIS + (scenario.isInCluster(node) ? SeatHandoff.TIMEOUT.toMillis() : 0),
            false);
      } else if (summary.matches()) {
        expect(
            subject + "fits the blocks",
            chains.stream().anyMatch(chain -> fits(summary, chain)),
            true);
        long age = since.applyAsLong("node.starting");
        expect(subject + "came early", age > 0 && age < SUMMARY_MILLIS - SLACK_MILLIS, false);
      } else if (ended.matches() && keepsTime && lastMillis.containsKey("node.starting")) {
        long millis =
            Long.parseLong(ended.group(2)) * (ended.group(3).equals("s") ? 1_000 : 60_000);
        expect(
            subject + "fits the process",
            lastMillis.containsKey("condition.started")
                && millis >= 0
                && millis <= since.applyAsLong("node.starting") + SLACK_MILLIS,
            true);
      }
      lastMillis.put(text.substring(0, Math.max(0, text.indexOf(' '))), line.millis());
    }
  }

  private static boolean fits(Matcher summary, ObservedChain chain) {
    long height = Long.parseLong(summary.group(3));
    long first = height - Long.parseLong(summary.group(5)) + 1;
    if (!chain.id().kind().label().equals(summary.group(1))
        || chain.id().generation() != Integer.parseInt(summary.group(2))
        || first < 1) {
      return false;
    }
    // Liars may fork a chain after its split, and a lost disk may have had the only copy of a
    // block.
    return height > chain.split().orElse(chain.height())
        || (chain.committee(height + 1).size() == Integer.parseInt(summary.group(4))
            && LongStream.rangeClosed(first, height)
                    .mapToObj(chain::block)
                    .flatMap(Optional::stream)
                    .mapToLong(one -> one.block().transactions().size())
                    .sum()
                == Long.parseLong(summary.group(6)));
  }
}
