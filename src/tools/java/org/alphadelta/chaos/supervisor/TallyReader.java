package org.alphadelta.chaos.supervisor;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.TallyServed.Tally;
import org.alphadelta.chaos.history.Event.TallyServed.Votes;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.json.GovernanceApi.ElectorateJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * Records tallies while validators vote on an upgrade. For each block with a vote or a readiness
 * report, it asks only the first honest node that has stored it, so that the cost does not grow
 * with the number of nodes.
 */
final class TallyReader {
  private final RunContext run;
  private final Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);

  TallyReader(RunContext run) {
    this.run = run;
  }

  void onEvent(Event event) {
    if (event instanceof Event.BlockStored(String node, ChainName chain, CommittedBlock stored)
        && run.facts().isHonest(node)
        && stored.block().height() > heights.getOrDefault(chain, 0L)) {
      heights.put(chain, stored.block().height());
      stored.block().transactions().stream()
          .flatMap(signed -> findProposal(signed.transaction().payload()).stream())
          .distinct()
          .forEach(
              id ->
                  run.loop()
                      .runInBackground(
                          "tally of " + node, () -> fetchAndRecordTally(node, chain, id)));
    }
  }

  private static Optional<Hash> findProposal(Payload payload) {
    return switch (payload) {
      case Payload.CastVote vote -> Optional.of(vote.proposal());
      case Payload.AttestReadiness report -> Optional.of(report.proposal());
      case Payload.TransferPublic other -> Optional.empty();
      case Payload.SubmitProposal other -> Optional.empty();
      case Payload.WithdrawProposal other -> Optional.empty();
      case Payload.ProposeChange other -> Optional.empty();
      case Payload.VoteOnChange other -> Optional.empty();
      case Payload.ConfirmSync other -> Optional.empty();
    };
  }

  private void fetchAndRecordTally(String node, ChainName chain, Hash proposal) {
    ChainId id = run.homes().id(chain);
    String path =
        "/v1/proposals/%s/tally?network=%s&generation=%s"
            .formatted(proposal.hex(), id.network(), id.generation());
    run.homes()
        .node(node)
        .member()
        .ask(path, TallyJson.class)
        .map(json -> new Event.TallyServed(node, chain, json.height(), proposal, toTally(json)))
        .ifPresent(served -> run.loop().execute(() -> run.record(served)));
  }

  private static Tally toTally(TallyJson json) {
    return new Tally(toVotes(json.governors()), toVotes(json.publics()), json.committed().size());
  }

  private static Votes toVotes(ElectorateJson json) {
    return new Votes(json.yes(), json.no(), json.abstain());
  }
}
