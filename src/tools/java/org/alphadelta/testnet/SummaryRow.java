package org.alphadelta.testnet;

import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.LiveMember;

/**
 * One node's row in the final table of a test run and in {@code summary.json}. The heights and
 * hashes describe the chains that the node currently runs. They are empty if the node did not
 * respond.
 */
record SummaryRow(
    String name,
    String vote,
    String network,
    int generation,
    Chain alpha,
    Chain delta,
    String journal,
    String rest,
    String home) {
  /** One chain's newest height and genesis hash. */
  record Chain(String height, String genesisHash) {
    static final Chain UNKNOWN = new Chain("", "");
  }

  /** Creates a row from the node's last status. */
  static SummaryRow of(LiveMember node, String vote, Optional<StatusJson> status, String journal) {
    List<Chain> chains =
        Json.list(
            List.of(ChainKind.values()),
            kind ->
                status.stream()
                    .flatMap(
                        s ->
                            s.chains().stream()
                                .filter(
                                    c ->
                                        c.chain() == kind
                                            && c.network() == s.network()
                                            && c.generation() == s.generation()))
                    .findFirst()
                    .map(c -> new Chain(String.valueOf(c.height()), c.genesisHash().hex()))
                    .orElse(Chain.UNKNOWN));
    return new SummaryRow(
        node.name(),
        vote,
        status.map(s -> s.network().label()).orElse(""),
        status.map(StatusJson::generation).orElse(-1),
        chains.getFirst(),
        chains.getLast(),
        journal,
        node.node().toString(),
        node.home().toString());
  }
}
