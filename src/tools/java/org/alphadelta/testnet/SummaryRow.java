package org.alphadelta.testnet;

import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.governance.Ballot;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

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
  static SummaryRow of(Participant node, StatusPoll poll, String journal) {
    Optional<Generation> running =
        poll.of(node.name()).map(s -> new Generation(s.network(), s.generation()));
    List<Chain> chains =
        Json.list(
            List.of(ChainKind.ALPHA, ChainKind.DELTA),
            kind ->
                running
                    .flatMap(generation -> poll.chain(node.name(), generation, kind))
                    .map(c -> new Chain(String.valueOf(c.height()), c.genesisHash().hex()))
                    .orElse(Chain.UNKNOWN));
    return new SummaryRow(
        node.name(),
        node.vote().map(Ballot::label).orElse("none"),
        running.map(g -> g.network().label()).orElse(""),
        running.map(Generation::number).orElse(-1),
        chains.getFirst(),
        chains.getLast(),
        journal,
        node.rest(),
        node.home().toString());
  }
}
