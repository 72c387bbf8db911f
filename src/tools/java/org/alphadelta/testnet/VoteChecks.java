package org.alphadelta.testnet;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.GovernanceApi.BallotJson;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.RuleJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.StateApi.StateValueJson;
import org.alphadelta.chaos.real.Scene;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.governance.Ballot;

/**
 * Inspects what the nodes say about the mission's proposal.
 *
 * @param voted the stage after the votes
 */
record VoteChecks(Inspector check, Scene scene, Stage voted, Hash id, long activation) {
  private List<String> yes() {
    return voted.proposed().orElseThrow().yes();
  }

  private String witness() {
    return voted.committee().members().getLast();
  }

  /** Runs before the first vote. {@code listed} is the genesis from a full list of members. */
  void submitted(GenesisPairId listed) {
    check
        .log()
        .step(
            "votes",
            "v1 proposes to upgrade %s to %s at Alpha height %s"
                .formatted(
                    check.generation(PairName.SOURCE),
                    check.generation(PairName.TARGET),
                    activation));
    check.expect(
        "votes.genesis",
        scene.pair(PairName.TARGET),
        listed,
        "the derived genesis is " + listed.alpha().brief() + " and " + listed.delta().brief());
    TermsJson terms =
        stored(witness(), "network_upgrade_proposals/" + id.hex(), ProposalJson.class).terms();
    GenesisPairId named =
        new GenesisPairId(
            terms.targetNetwork(),
            terms.targetGeneration(),
            terms.alphaExpectedHash(),
            terms.deltaExpectedHash());
    check.expect(
        "votes.proposal",
        List.of(named, terms.activationHeight()),
        List.of(listed, activation),
        "proposal %s upgrades to %s at height %s"
            .formatted(id.brief(), check.generation(PairName.TARGET), activation));
    tally("votes.open", tally(), List.of(), 0);
    fetched(yes().subList(1, yes().size()));
    check
        .log()
        .step(
            "votes",
            String.join(", ", yes())
                + " vote Yes; No votes: "
                + voted.proposed().orElseThrow().operation().arguments().list("no"));
  }

  private void fetched(List<String> voters) {
    check
        .log()
        .step(
            "votes",
            voters + " fetch both parameter files from their peers and rebuild the genesis");
    for (String voter : voters) {
      scene.await(
          "the parameter files on " + voter,
          () ->
              Optional.of(scene.node(voter))
                  .filter(
                      node ->
                          node.has("governor", "parameters-pinned")
                              && node.has("governor", "genesis-rebuilt")));
      check.succeeds(
          "votes.rebuilt." + voter,
          scene.terminal().type("proposal verify %s --home %s", id.hex(), scene.node(voter).home()),
          "the rebuilt genesis matches the proposal");
    }
    scene.inspected(
        "votes.parameters",
        true,
        "both files were fetched and verified by " + voters.size() + " voters");
  }

  /** Runs when blocks hold all votes and readiness reports. */
  void counted() {
    long height = scene.height(ChainName.ALPHA);
    check.fact(
        "all votes on " + witness(),
        facts -> facts.agreed(ChainName.ALPHA, height, List.of(witness())));
    TallyJson tally = tally();
    check.expect(
        "votes.ready",
        List.of(tally.committed().size(), tally.divergent()),
        List.of(yes().size(), List.of()),
        yes().size()
            + " validators attested the expected genesis hashes, 0 attested different hashes");
    tally("votes.tally", tally, yes(), voted.committee().governors().size());
    List<String> members = voted.committee().members();
    Map<String, Ballot> found =
        Maps.toMap(
            members,
            node ->
                stored(
                        "v1",
                        "upgrade_votes/" + id.hex() + ":" + scene.node(node).address(),
                        BallotJson.class)
                    .ballot());
    check.expect(
        "votes.ballots",
        found,
        Maps.toMap(members, node -> yes().contains(node) ? Ballot.YES : Ballot.NO),
        found.toString());
    if (voted.isClustered("v1")) {
      check.succeeds(
          "cluster.preflight",
          scene
              .terminal()
              .type(
                  "upgrade preflight %s --home %s",
                  id.hex(), scene.machines("v1").getLast().home()),
          "exit code 0 on a standby machine");
    }
  }

  private TallyJson tally() {
    return check.get(witness(), "/v1/proposals/" + id.hex() + "/tally", TallyJson.class);
  }

  /** Once the governors have voted, only the rule of their 67 % may be unmet. */
  private void tally(String name, TallyJson tally, List<String> yes, int governorsVoted) {
    long needed = Quorum.governanceNeeded(voted.committee().governors().size());
    long approving = yes.stream().filter(voted.committee().governors()::contains).count();
    String form =
        "governors %s Yes and %s No, public validators %s Yes; %s needed, %s missing; the proposal %s pass";
    String found =
        form.formatted(
            tally.governors().yes(),
            tally.governors().no(),
            tally.publics().yes(),
            tally.needed(),
            tally.missing(),
            tally.canStillPass() ? "can" : "cannot");
    String expected =
        form.formatted(
            approving,
            governorsVoted - approving,
            yes.size() - approving,
            needed,
            Math.max(0, needed - approving),
            "can");
    List<String> unmet =
        tally.rules().stream().filter(rule -> !rule.ok()).map(RuleJson::name).toList();
    List<String> allowed = approving < needed ? List.of("governors_yes") : List.of();
    check.expect(
        name,
        List.of(found, unmet),
        List.of(expected, governorsVoted == 0 ? unmet : allowed),
        found);
  }

  private <T extends StateValueJson> T stored(String node, String entry, Class<T> type) {
    return scene.await(
        entry + " on " + node,
        () ->
            scene
                .node(node)
                .ask("/network/program/credits.alpha/mapping/" + entry)
                .flatMap(json -> Json.readEntry(json.toString(), type).value()));
  }
}
