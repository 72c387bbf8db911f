package org.alphadelta.node.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.GenesisApi.ParameterFileJson;
import org.alphadelta.node.api.json.GovernanceApi.BallotJson;
import org.alphadelta.node.api.json.GovernanceApi.ChangesJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.node.api.json.GovernanceApi.ReadinessJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.VoteJson;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RivalJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.ClosedProposal;
import org.alphadelta.protocol.governance.DecisionOrder;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.Tally;

/** Routes for the proposals, votes and tallies in Alpha's state. */
public final class GovernanceRoutes {
  private final NodeClient client;
  private final ProposalChanges changes;

  public GovernanceRoutes(NodeClient client) {
    this.client = client;
    this.changes = new ProposalChanges(client.node()::readParameterFile);
  }

  /** The most closed proposals in one response, besides the approved one. */
  private static final int MAX_CLOSED = 100;

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get("/v1/proposals", "List the upgrade proposals", this::serveProposals)
            .withOperationId("listProposals", ProposalsJson.class)
            .withQuery(
                "skip", "The number of most recently closed proposals to leave out. Default: 0.")
            .withNetworkAndGenerationQueries(),
        proposalRoute("", "Get a proposal", (view, proposal) -> ProposalJson.of(proposal))
            .withOperationId("getProposal", ProposalJson.class),
        proposalRoute("/votes", "List a proposal's votes and readiness", GovernanceRoutes::votes)
            .withOperationId("listVotes", VotesJson.class),
        proposalRoute("/tally", "Get a proposal's tally and approval rules", this::tally)
            .withOperationId("getTally", TallyJson.class),
        proposalRoute(
                "/changes",
                "Compare a proposal's target chains with its source chains",
                this::compareChains)
            .withOperationId("getProposalChanges", ChangesJson.class),
        HttpOperation.get(
                "/v1/proposals/{proposal}/parameters/{chain}",
                "Get one of a proposal's two parameter files",
                this::serveParameterFile)
            .withOperationId("getProposalParameters", ParameterFileJson.class)
            .withNetworkAndGenerationQueries());
  }

  private Answer serveProposals(Call call) {
    long skip = call.queryNumber("skip", 0, 0, Integer.MAX_VALUE);
    LedgerView alpha = client.requireChain(call, ChainKind.ALPHA);
    return Answer.ok(page(alpha.state().governance(), alpha.height(), skip));
  }

  /** Returns the page of proposals that leaves out the {@code skip} most recently closed ones. */
  static ProposalsJson page(GovernanceState state, long height, long skip) {
    SortedMap<Hash, Proposal> page = new TreeMap<>();
    if (skip == 0) {
      state.openProposals().forEach(open -> page.put(open.id(), open));
      state.approvedProposal().ifPresent(approved -> page.put(approved.id(), approved));
    }
    state
        .newestClosed()
        .skip(skip)
        .limit(MAX_CLOSED)
        .map(ClosedProposal::proposal)
        .forEach(id -> page.put(id, state.proposal(id).orElseThrow()));
    Optional<Long> next = Optional.of(skip + MAX_CLOSED).filter(n -> n < state.closures().size());
    return new ProposalsJson(height, Json.mapList(page.values(), ProposalJson::of), next);
  }

  private HttpOperation proposalRoute(
      String suffix, String summary, BiFunction<LedgerView, Proposal, Record> response) {
    HttpOperation.Handler handler =
        call -> {
          Hash id = call.pathHash("proposal");
          LedgerView alpha = client.requireChain(call, ChainKind.ALPHA);
          return Answer.ok(response.apply(alpha, requireProposal(alpha, id)));
        };
    return HttpOperation.get("/v1/proposals/{proposal}" + suffix, summary, handler)
        .withNetworkAndGenerationQueries();
  }

  private static Proposal requireProposal(LedgerView view, Hash id) {
    Optional<Proposal> found = view.state().governance().proposal(id);
    String expected = "the id of a proposal on this chain";
    return found.orElseThrow(
        () ->
            Problem.of(Status.NOT_FOUND, "unknown-proposal", id.hex(), expected)
                .withDetail("This chain has no proposal " + id + ".")
                .withHint("GET /v1/proposals lists the proposals.")
                .toException());
  }

  private ChangesJson compareChains(LedgerView alpha, Proposal proposal) {
    Optional<Genesis> delta =
        client.findSiblingChain(alpha.chain(), ChainKind.DELTA).map(LedgerView::genesis);
    return changes.compare(proposal, electorate(alpha, proposal), alpha.genesis(), delta);
  }

  private Answer serveParameterFile(Call call) {
    Hash id = call.pathHash("proposal");
    ChainKind kind = call.chain();
    ProposalTerms terms = requireProposal(client.requireChain(call, ChainKind.ALPHA), id).terms();
    Cid cid = kind == ChainKind.ALPHA ? terms.alphaParams() : terms.deltaParams();
    return client
        .node()
        .readParameterFile(cid)
        .map(content -> Answer.immutable(new ParameterFileJson(cid.toString(), content)))
        .orElseGet(
            () ->
                Problem.of(Status.NOT_FOUND, "parameters-missing", cid.toString(), "a stored file")
                    .withDetail("This node does not have the parameter file " + cid + ".")
                    .withHint("A node fetches the files of a proposal while it is open.")
                    .toAnswer());
  }

  private static VotesJson votes(LedgerView view, Proposal proposal) {
    GovernanceState governance = view.state().governance();
    List<VoteJson> votes = new ArrayList<>();
    for (var vote : governance.votesOn(proposal.id()).entrySet()) {
      PublicKey voter = vote.getKey().voter();
      BallotJson cast = BallotJson.of(new Address(view.chain().network(), voter), vote.getValue());
      Optional<ReadinessJson> readiness =
          governance
              .readiness(proposal.id(), voter)
              .map(r -> ReadinessJson.of(proposal.terms(), r));
      votes.add(new VoteJson(cast, electorate(view, proposal).role(voter), readiness));
    }
    return new VotesJson(proposal.id(), view.height(), votes);
  }

  private TallyJson tally(LedgerView view, Proposal proposal) {
    Map<PublicKey, Long> seen = client.summaries().readLastSignedHeights(view);
    ChainParameters parameters = view.parametersAt(proposal.createdAtHeight());
    Tally tally =
        Tally.of(
            proposal,
            view.state().governance(),
            electorate(view, proposal),
            parameters.freeze(),
            view.height(),
            new TreeSet<>(seen.keySet()));
    return TallyJson.of(
        proposal,
        tally,
        proposal.freezeHeight(parameters),
        seen,
        proposal.status() == ProposalStatus.OPEN
            ? listRivals(view, proposal, parameters)
            : List.of());
  }

  /** All open proposals have the same voters and parameters, because a change lets them lapse. */
  private static List<RivalJson> listRivals(
      LedgerView view, Proposal proposal, ChainParameters parameters) {
    GovernanceState state = view.state().governance();
    Committee voters = electorate(view, proposal);
    return RivalJson.listFor(
        DecisionOrder.of(proposal),
        state.openProposals().stream()
            .filter(
                one -> Tally.canStillPass(one, state, voters, parameters.freeze(), view.height()))
            .map(
                one ->
                    new RivalJson.Contender(
                        ProposalJson.of(one), Approval.evaluate(one, state, voters).approved()))
            .toList(),
        new HeightForecast(
            view.height(),
            System.currentTimeMillis(),
            OptionalLong.of(parameters.blockIntervalMillis())));
  }

  /** Returns the committee that votes or voted on a proposal. It never changes under a vote. */
  private static Committee electorate(LedgerView view, Proposal proposal) {
    return view.committees().at(proposal.createdAtHeight());
  }
}
