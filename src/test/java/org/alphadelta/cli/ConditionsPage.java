package org.alphadelta.cli;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.condition.ConditionCode;

/** Generates docs/reference/conditions.md. */
final class ConditionsPage {
  private static final String INTRODUCTION =
      """
      # Conditions

      A condition is a state of a node that its operator should know about. A healthy node has none. This page lists every
      condition. It is generated from the code.

      The node evaluates all conditions once a second, and shows the result in these places:

      | where | what |
      |---|---|
      | `adn status` | the active conditions with their next steps, the most urgent first |
      | `GET /v1/node/conditions`, `/v1/node/status`, `/readyz?verbose` | the same as JSON, with numbers and validators ([REST API](rest.md)) |
      | `/metrics` | the gauge `adn_condition`, which is 1 for each active code |
      | the log | a line at the start, with the next step, and a line at the end |
      | the journal | an event at the start and at the end; `adn journal explain` tells the troubles among them as incidents |

      Act on a `critical` condition now, and on a `warning` before it does harm. An `info` is not a fault. Permanent facts, such as a
      committee that is too small to tolerate a fault, are not conditions; the status shows them in its other lines.

      A cause is reported once: with `signer-away`, there is no `not-signing`. A stall, or an effect that is more urgent than its cause,
      stays a condition with its own alert. Its field `cause` then names the other code, and the status and the console show it below that.

      A condition has a subject: a chain, a folder on a volume, a proposal id, or the whole node. It starts when its cause has lasted
      for the time in the column "starts", and ends when the cause has been gone for the time in the column "ends". A restart ends all
      conditions; those whose cause is still there start again. For a stopped node, `adn status --home` still checks the disks.

      The log and the journal record `signer-away` and `signer-refuses` as soon as the node sees them, because even a
      second without a signer can cost a height. While the journal's disk is unusable, events wait in memory, and keep their times.

      The journal is never pruned, so the rate of these events is limited. Each code may start 20 times at once, and then once in five minutes.
      Conditions that have lasted for 10 s have a second allowance of that size, so that many brief ones cannot hide an outage. A start beyond the
      limit is recorded late, or only counted if the condition ends first. The status and the metrics are never limited.

      ## Does it sign?

      `adn status`, the console and `health` in `/v1/node/status` also give two verdicts. Each is `yes`, `no` or `unknown`.

      | verdict | metric | `no` if |
      |---|---|---|
      | signs | `adn_validator_signs` | the node has seen no vote of its validator for 10 blocks and 5 s, or a stalled height lacks that vote |
      | can sign | `adn_machine_can_sign` | this machine lacks its key, its signer or etcd, is refused, or hangs |

      "Signs" follows the votes that this node and its siblings have seen, because a commit certificate leaves out distant validators.
      It is `unknown` while the node sees no voting: just after a start, when it is cut off, or while it catches up.

      In a stall, the verdict is `yes` if the validator has voted at that height and the missing validators are too few for a quorum of their own.
      This trusts the validators that the node still hears. A dishonest one may vote with the missing ones, so that the chain goes on without the node.
      The health is `critical` in either case.

      The health is `critical` as soon as a verdict is `no`, even before a condition has started, and `adn status` then exits with 3. While the node catches up, it is `warning`.

      ## Conditions in the status

      """;

  private static final String JOURNAL_ONLY =
      """

      ## Conditions in the journal only

      These conditions help to [explain missed heights and stalls](../monitoring/reading-the-journal.md). They are in the journal and the log, but have no
      place in the status and no alert. The node can report the first six only when they are over, and the last two need no action by themselves.
      It checks its clocks and disks once a second, so a time may be off by that much.

      """;

  private ConditionsPage() {}

  static String text() {
    return INTRODUCTION
        + formatTable(ConditionCode.codesShownInStatus())
        + JOURNAL_ONLY
        + formatTable(
            Stream.of(ConditionCode.values()).filter(code -> !code.isShownInStatus()).toList());
  }

  private static String formatTable(List<ConditionCode> codes) {
    StringBuilder page =
        new StringBuilder(
            "| code | severity | when | starts | ends | next step |\n|---|---|---|---|---|---|\n");
    for (ConditionCode code : codes) {
      page.append(
          "| `%s` | %s | %s | %s s | %s s | %s [Runbook](../%s) |\n"
              .formatted(
                  code,
                  code.severity(),
                  code.meaning(),
                  code.delayBeforeRaising().toSeconds(),
                  code.delayBeforeClearing().toSeconds(),
                  code.nextStep().replaceAll("(?<![a-z])'([^']+)'", "`$1`"),
                  code.runbookPath().substring("docs/".length())));
    }
    return page.toString();
  }
}
