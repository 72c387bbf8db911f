package org.alphadelta.api.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.alphadelta.actor.chain.LedgerView;
import org.alphadelta.actor.node.PairName;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Json;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.ChainJson;
import org.alphadelta.api.json.LastSeen;
import org.alphadelta.api.json.NodeJson;
import org.alphadelta.api.json.ProposalJson;
import org.alphadelta.api.json.TallyJson;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.governance.CastBallot;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.Tally;
import org.alphadelta.governance.VoteKey;

/** Routes for proposals, votes and tallies in Alpha's state, and for the validators. */
public final class GovernanceRoutes {
  private final NodeClient client;

  public GovernanceRoutes(NodeClient client) {
    this.client = client;
  }

  public List<Operation> endpoints() {
    return List.of(
        Operation.get("/v1/proposals", "All proposals of this chain", this::proposals).ofPair(),
        Operation.get("/v1/proposals/{proposal}", "One proposal", this::proposal).ofPair(),
        Operation.get(
                "/v1/proposals/{proposal}/votes", "Who voted what, and who is ready", this::votes)
            .ofPair(),
        Operation.get(
                "/v1/proposals/{proposal}/tally",
                "What is needed, what is missing, and what both sides tolerate after the split",
                this::tally)
            .ofPair(),
        Operation.get(
            "/v1/validators",
            "The validators of both chains at the next height",
            this::validators));
  }

  private CompletionStage<Answer> proposals(Call call) {
    return client.chain(
        call,
        ChainKind.ALPHA,
        view -> {
          ObjectNode json = Json.object();
          json.set("height", Json.number(view.height()));
          json.set(
              "proposals",
              Json.array(governance(view).proposals().values(), ProposalJson::proposal));
          return Answer.ok(json);
        });
  }

  /** Answers with something about the proposal that a request names. */
  private CompletionStage<Answer> ofProposal(
      Call call, BiFunction<LedgerView, Proposal, JsonNode> content) {
    Hash id = call.hash("proposal");
    return client.chain(
        call,
        ChainKind.ALPHA,
        view -> Answer.ok(content.apply(view, present(governance(view), id))));
  }

  private CompletionStage<Answer> proposal(Call call) {
    return ofProposal(call, (view, proposal) -> ProposalJson.proposal(proposal));
  }

  private CompletionStage<Answer> votes(Call call) {
    return ofProposal(call, GovernanceRoutes::votes);
  }

  private static ObjectNode votes(LedgerView view, Proposal proposal) {
    GovernanceState governance = governance(view);
    SortedMap<VoteKey, CastBallot> votes = governance.votesOn(proposal.id());
    Committee electorate = electorate(view);
    ObjectNode json = Json.object();
    json.put("proposal_id", proposal.id().hex());
    json.set("height", Json.number(view.height()));
    json.set(
        "votes",
        Json.array(
            votes.entrySet(),
            entry -> {
              PublicKey voter = entry.getKey().voter();
              ObjectNode vote = ProposalJson.vote(view.chain().network(), voter, entry.getValue());
              vote.set("role", Json.optional(electorate.role(voter), Json::text));
              vote.set(
                  "readiness",
                  Json.optional(
                      governance.readiness(proposal.id(), voter),
                      attested -> ProposalJson.readiness(proposal.terms(), attested)));
              return vote;
            }));
    return json;
  }

  private CompletionStage<Answer> tally(Call call) {
    return ofProposal(call, GovernanceRoutes::tally);
  }

  private static JsonNode tally(LedgerView view, Proposal proposal) {
    Map<PublicKey, Long> seen = LastSeen.of(view);
    ChainParameters parameters = view.genesis().parameters().chain();
    Tally tally =
        Tally.of(
            proposal,
            governance(view),
            electorate(view),
            parameters.freeze(),
            view.height(),
            new TreeSet<>(seen.keySet()));
    return TallyJson.tally(proposal, tally, proposal.freezeHeight(parameters), seen);
  }

  private CompletionStage<Answer> validators(Call call) {
    return client
        .node()
        .read(PairName.RUNNING, ChainKind.ALPHA, GovernanceRoutes::validators)
        .thenCombine(
            client.node().read(PairName.RUNNING, ChainKind.DELTA, GovernanceRoutes::validators),
            (alpha, delta) -> {
              ObjectNode json = Json.object();
              json.set("alpha", Json.optional(alpha, found -> found));
              json.set("delta", Json.optional(delta, found -> found));
              return Answer.ok(json);
            });
  }

  private static JsonNode validators(LedgerView view) {
    Map<PublicKey, Long> seen = LastSeen.of(view);
    Committee committee = view.nextCommittee();
    ObjectNode json = Json.object();
    json.set("chain", ChainJson.chain(view.chain()));
    json.set("height", Json.number(view.height() + 1));
    json.put("tolerates", NodeJson.tolerance(committee.tolerates()));
    json.set(
        "validators",
        Json.array(
            committee.members(),
            member -> {
              ObjectNode validator = ChainJson.member(view.chain().network(), member);
              validator.set("last_seen", LastSeen.json(seen, member.key()));
              return validator;
            }));
    return json;
  }

  private static GovernanceState governance(LedgerView view) {
    return view.state().governance();
  }

  /** C: the electorate of Alpha is the committee of its genesis, also after a split. */
  private static Committee electorate(LedgerView view) {
    return view.genesis().parameters().committee();
  }

  private static Proposal present(GovernanceState governance, Hash id) {
    Optional<Proposal> found = governance.proposal(id);
    return found.orElseThrow(
        () ->
            Problem.of(
                    Status.NOT_FOUND,
                    "unknown-proposal",
                    id.hex(),
                    "the id of a proposal of this chain")
                .withHint("GET /v1/proposals lists them")
                .exception());
  }
}
