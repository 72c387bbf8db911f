package org.alphadelta.testnet;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.alphadelta.cli.Table;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;

/** The result of a run, as a table for users and as JSON for scripts. */
record Summary(double seconds, long seed, List<Check> checks, List<Node> nodes) {
  /** The result of one check: its stable name, whether it passed, and the values behind it. */
  record Check(String name, boolean ok, String detail) {}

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

  @JsonProperty
  boolean passed() {
    return !checks.isEmpty() && checks.stream().allMatch(Check::ok);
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
    Table table = new Table().row("node", "vote", "network", "alpha", "delta", "REST");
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
    List<Check> failed = checks.stream().filter(check -> !check.ok()).toList();
    failed.forEach(check -> table.row("FAILED " + check.name() + ": " + check.detail()));
    String measured =
        String.format(Locale.ROOT, "%d checks, %.1f s, seed %d", checks.size(), seconds, seed);
    table.row(
        passed()
            ? "MISSION COMPLETE. All passed: " + measured
            : "MISSION FAILED: " + failed.size() + " of " + measured);
    return table.lines();
  }
}
