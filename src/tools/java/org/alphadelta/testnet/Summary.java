package org.alphadelta.testnet;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;

/** The result of a run, as a table for users and as JSON for scripts. */
record Summary(double seconds, long seed, List<Check> checks, List<Node> nodes) {
  /** The result of one check: its stable name, its verdict, and a sentence with its values. */
  record Check(String name, Verdict verdict, String detail) {
    @JsonProperty("verdict")
    String label() {
      return verdict.label();
    }

    @JsonProperty
    boolean ok() {
      return verdict == Verdict.VALID;
    }

    /** Returns the check as a line of the story. Only trouble needs the name, for a report. */
    String line() {
      String sentence = detail.endsWith(".") ? detail : detail + ".";
      return switch (verdict) {
        case VALID -> "ok  " + sentence;
        case UNKNOWN, NOT_CHECKED -> "unknown  " + sentence + " (check " + name + ")";
        case INVALID -> "FAILED  " + sentence + " (check " + name + ")";
      };
    }
  }

  /** A node at the end of the run. {@code chains} is empty if it did not respond. */
  record Node(String name, String vote, Optional<Chains> chains, String rest, String home) {
    static Node of(LiveMember node, String vote, Optional<StatusJson> status) {
      return new Node(
          node.name(),
          vote,
          status.map(Chains::of),
          node.node().toString(),
          node.home().toString());
    }
  }

  /** The chains that a node runs, with their heights. */
  record Chains(NetworkId network, int generation, long alpha, long delta) {
    static Chains of(StatusJson status) {
      return new Chains(
          status.network(),
          status.generation(),
          height(status, ChainKind.ALPHA),
          height(status, ChainKind.DELTA));
    }

    private static long height(StatusJson status, ChainKind kind) {
      return status.chain(kind).map(ChainStatusJson::height).orElse(0L);
    }
  }

  /** Returns the worst verdict of the checks. */
  Verdict verdict() {
    return checks.stream()
        .map(Check::verdict)
        .max(Comparator.naturalOrder())
        .orElse(Verdict.UNKNOWN);
  }

  @JsonProperty("verdict")
  String label() {
    return verdict().label();
  }

  @JsonProperty
  boolean passed() {
    return verdict() == Verdict.VALID;
  }

  int exitCode() {
    return switch (verdict()) {
      case VALID -> ExitCode.DONE;
      case UNKNOWN, NOT_CHECKED -> ExitCode.CANNOT_TELL;
      case INVALID -> ExitCode.NO;
    };
  }

  /** Returns the address of the web console of the first node that has responded. */
  Optional<String> consoleUrl() {
    return nodes.stream()
        .filter(node -> node.chains().isPresent())
        .findFirst()
        .map(node -> node.rest() + "/");
  }

  /** Returns the table of nodes, followed by the verdict. */
  List<String> lines() {
    Table table = new Table();
    if (!nodes.isEmpty()) {
      table.row("node", "vote", "network", "alpha", "delta", "REST");
    }
    for (Node node : nodes) {
      node.chains()
          .ifPresentOrElse(
              chains ->
                  table.row(
                      node.name(),
                      node.vote(),
                      new Generation(chains.network(), chains.generation()),
                      chains.alpha(),
                      chains.delta(),
                      node.rest()),
              () -> table.row(node.name(), node.vote(), "-", "-", "-", node.rest()));
    }
    table.row("");
    checks.stream().filter(check -> !check.ok()).map(Check::line).forEach(table::row);
    long worst = checks.stream().filter(check -> check.verdict() == verdict()).count();
    String measured =
        String.format(
            Locale.ROOT,
            "%s, %.1f s, seed %d",
            Quantities.formatCount(checks.size(), "check"),
            seconds,
            seed);
    table.row(
        switch (verdict()) {
          case VALID -> "DEMO UPGRADE COMPLETE. All passed: " + measured;
          case UNKNOWN, NOT_CHECKED ->
              "DEMO UPGRADE UNKNOWN. No violation was found, but the run could not judge "
                  + worst
                  + " of "
                  + measured;
          case INVALID -> "DEMO UPGRADE FAILED: " + worst + " of " + measured;
        });
    if (verdict() == Verdict.UNKNOWN) {
      table.row("If this machine was busy, run it again when it is idle, or with --validators 4.");
    }
    return table.lines();
  }
}
