package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.alphadelta.cli.JsonShape;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.VoteJson;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.client.Watch;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.protocol.governance.ProposalStatus;

/** Prints the count of an upgrade's votes, and the votes themselves. */
record VoteCount(
    ProposalLookup proposals,
    Supplier<ValidatorNames> names,
    BiConsumer<List<String>, Object> printer) {
  /** The key that the JSON has beside those of a tally. */
  private record Votes(Optional<List<VoteJson>> votes) {}

  void print(TallyJson tally) {
    Optional<VotesJson> votes =
        proposals.findSubresource(tally.proposalId(), "/votes", VotesJson.class);
    List<String> lines =
        new ArrayList<>(
            ProposalText.formatTally(
                tally, proposals.fetchRivals(tally), proposals.fetchForecast(tally.height())));
    votes.ifPresent(all -> lines.addAll(ProposalText.formatVotes(all, names.get())));
    printer.accept(
        lines,
        JsonShape.mergeWithNullDefaults(
            TallyJson.class, tally, new Votes(votes.map(VotesJson::votes))));
  }

  /** Prints the count whenever it changes, until the proposal is decided. */
  void watch(Hash proposal) throws IOException, InterruptedException {
    AtomicBoolean isStored = new AtomicBoolean();
    Watch.pollAndPrintChanges(
        tally -> tally.filter(json -> json.status() == ProposalStatus.OPEN).isEmpty(),
        () -> proposals.findSubresource(proposal, "/tally", TallyJson.class),
        tally -> tally.map(VoteCount::watchedFields).orElse(List.of()),
        tally -> {
          tally.ifPresent(this::print);
          isStored.set(tally.isPresent());
        });
    if (!isStored.get()) {
      UpgradeCertificateJson done =
          proposals
              .findUpgradeCertificate(proposal)
              .orElseThrow(() -> proposals.missingProposalError(proposal));
      printer.accept(
          List.of(ProposalLookup.describeActivation(done)),
          JsonShape.mergeWithNullDefaults(
              TallyJson.class,
              Map.of(
                  "proposal_id",
                  proposal,
                  "status",
                  ProposalStatus.APPROVED,
                  "activation_height",
                  done.activationHeight()),
              new Votes(Optional.empty())));
    }
  }

  /** Returns the parts of a tally that do not change with every block. */
  private static List<Object> watchedFields(TallyJson tally) {
    return List.of(
        tally.status(),
        tally.governors(),
        tally.publics(),
        tally.committed(),
        tally.divergent(),
        Json.mapList(
            tally.rivals().orElse(List.of()), one -> List.of(one.proposalId(), one.wouldWin())));
  }
}
