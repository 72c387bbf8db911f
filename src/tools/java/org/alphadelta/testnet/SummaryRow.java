package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Ballot;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * One node in the final table. Heights and hashes are those of the generation it runs; empty when
 * it did not answer.
 */
record SummaryRow(
    String name,
    Optional<Ballot> vote,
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

  /** From the node's last status. */
  static SummaryRow of(Participant participant, StatusPoll round, String journal) {
    Optional<JsonNode> status = round.of(participant.name());
    int generation = status.map(s -> s.path("generation").asInt(-1)).orElse(-1);
    String network = status.map(s -> Assertions.text(s, "network")).orElse("");
    return new SummaryRow(
        participant.name(),
        participant.vote(),
        network,
        generation,
        chain(participant, round, network, generation, ChainKind.ALPHA),
        chain(participant, round, network, generation, ChainKind.DELTA),
        journal,
        participant.rest(),
        participant.home().toString());
  }

  private static Chain chain(
      Participant participant, StatusPoll round, String network, int generation, ChainKind kind) {
    return NetworkId.ofLabel(network)
        .flatMap(id -> round.chain(participant.name(), new Generation(id, generation), kind))
        .map(c -> new Chain(Assertions.text(c, "height"), Assertions.text(c, "genesis_hash")))
        .orElse(Chain.UNKNOWN);
  }
}
