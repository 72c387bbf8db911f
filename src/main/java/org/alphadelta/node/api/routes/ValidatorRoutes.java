package org.alphadelta.node.api.routes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.json.ChainApi;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ChainValidatorsJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeListJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeTallyJson;
import org.alphadelta.node.api.json.ValidatorApi.CommitteeMemberJson;
import org.alphadelta.node.api.json.ValidatorApi.NamesJson;
import org.alphadelta.node.api.json.ValidatorApi.OutlookJson;
import org.alphadelta.node.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.PairSelector;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChanges;

/** Routes that list the validators and their changes. */
public record ValidatorRoutes(NodeClient client) {
  /** The most changes in one response. */
  static final int PAGE = 50;

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(
                "/v1/validators",
                "List the validators and the parameters of both chains",
                this::serveValidators)
            .withOperationId("listValidators", ValidatorsJson.class),
        HttpOperation.get(
                "/v1/validators/names",
                "List the names of present and former validators",
                this::serveNames)
            .withOperationId("listValidatorNames", NamesJson.class),
        HttpOperation.get(
                "/v1/validators/changes",
                "List the validator changes, newest first",
                this::serveChanges)
            .withOperationId("listValidatorChanges", ChangeListJson.class)
            .withQuery("status", "Only the changes with this status, such as open or effective.")
            .withQuery("kind", "Only the changes of this kind, such as add or parameters.")
            .withQuery("skip", "The number of changes to leave out. Default: 0.")
            .withNetworkAndGenerationQueries(),
        HttpOperation.get(
                "/v1/validators/changes/{change}",
                "Get a validator change with its tally and this node's quorum check",
                this::serveChange)
            .withOperationId("getValidatorChange", ChangeDetailJson.class)
            .withNetworkAndGenerationQueries());
  }

  private Answer serveValidators(Call call) {
    Optional<CommitteeView> alpha =
        client
            .findView(PairSelector.RUNNING, ChainKind.ALPHA)
            .map(view -> CommitteeView.of(client, view, call.turn()));
    NetworkId network = client.node().network();
    ValidatorChanges changes = alpha.map(CommitteeView::changes).orElse(ValidatorChanges.EMPTY);
    return Answer.ok(
        new ValidatorsJson(
            alpha.map(view -> listMembers(view.alpha(), view)),
            alpha.flatMap(
                view ->
                    client
                        .findView(PairSelector.RUNNING, ChainKind.DELTA)
                        .map(delta -> listMembers(delta, view))),
            changes.scheduled().map(one -> ChangeJson.of(network, one)),
            Json.mapList(changes.openChanges(), one -> ChangeJson.of(network, one))));
  }

  private Answer serveNames(Call call) {
    return Answer.ok(NamesJson.of(client.node().network(), client.node().names()));
  }

  private List<Address> findSimilarlyNamed(ChangeProposal proposal, NetworkId network) {
    return proposal.change().newName().filter(name -> proposal.status().isPending()).stream()
        .flatMap(name -> client.node().names().keys(name::resembles).stream())
        .map(key -> new Address(network, key))
        .toList();
  }

  private ChainValidatorsJson listMembers(LedgerView chain, CommitteeView view) {
    NetworkId network = chain.chain().network();
    Map<PublicKey, Long> lastSeen = client.summaries().readLastSignedHeights(chain);
    ValidatorChanges changes = view.changes();
    return new ChainValidatorsJson(
        ChainIdJson.of(chain.chain()),
        chain.height() + 1,
        ChainApi.formatTolerance(view.quorumMargin(chain)),
        chain.nextCommittee().governorBound(),
        Json.mapList(
            chain.nextCommittee().members(),
            member ->
                new CommitteeMemberJson(
                    new Address(network, member.key()),
                    member.key(),
                    member.role(),
                    new Address(network, member.id().firstKey()),
                    changes
                        .findChangeThatAdded(member.key())
                        .flatMap(ChangeProposal::effectiveHeight)
                        .orElse(1L),
                    Optional.ofNullable(lastSeen.get(member.key())),
                    view.seen().contains(member.key()),
                    member.name())),
        ParametersJson.of(chain.parameters()));
  }

  private Answer serveChanges(Call call) {
    long skip = call.queryNumber("skip", 0, 0, Integer.MAX_VALUE);
    Optional<ChangeStatus> status = call.queryParam("status").map(ValidatorRoutes::parseStatus);
    Optional<String> kind = call.queryParam("kind");
    LedgerView alpha = client.requireChain(call, ChainKind.ALPHA);
    List<ChangeJson> found =
        alpha
            .state()
            .governance()
            .changes()
            .newestFirst(status)
            .filter(one -> kind.isEmpty() || kind.get().equals(one.change().kind()))
            .skip(skip)
            .limit(PAGE + 1)
            .map(one -> ChangeJson.of(alpha.chain().network(), one))
            .toList();
    return Answer.ok(
        new ChangeListJson(
            alpha.height(),
            found.subList(0, Math.min(PAGE, found.size())),
            found.size() > PAGE ? Optional.of(skip + PAGE) : Optional.empty()));
  }

  private static ChangeStatus parseStatus(String text) {
    return Labeled.of(ChangeStatus.class, text)
        .orElseThrow(
            () ->
                Problem.malformed(
                        "status",
                        Call.truncate(text),
                        Json.describeExpectedFormat(ChangeStatus.class))
                    .toException());
  }

  private Answer serveChange(Call call) {
    Hash id = call.pathHash("change");
    CommitteeView view = CommitteeView.read(client, call);
    ChangeProposal proposal = view.requireChange(id);
    ChainId chain = view.alpha().chain();
    Optional<LedgerView> delta = client.findSiblingChain(chain, ChainKind.DELTA);
    return Answer.ok(
        new ChangeDetailJson(
            view.alpha().height(),
            ChangeJson.of(chain.network(), proposal),
            Optional.of(proposal)
                .filter(one -> one.status() == ChangeStatus.OPEN && !one.change().needsNoVotes())
                .map(one -> ChangeTallyJson.of(chain.network(), one, view.committee())),
            view.predictEffect(proposal).map(outlook -> OutlookJson.of(chain.network(), outlook)),
            findSimilarlyNamed(proposal, chain.network()),
            delta.flatMap(one -> findDifferingDeltaParameters(one, proposal, view)),
            delta
                .flatMap(
                    one -> view.changes().lastDeltaHeightBeforeChange(proposal, one.committees()))
                .map(closing -> closing + 1)));
  }

  /** Only a genesis that was made by hand gives Delta parameters of its own. */
  private static Optional<ParametersJson> findDifferingDeltaParameters(
      LedgerView delta, ChangeProposal proposal, CommitteeView view) {
    ChainParameters own = view.committee().parametersOr(delta.genesis().parameters().chain());
    return proposal.status().isPending()
            && proposal.change() instanceof ValidatorChange.SetParameters set
            && !set.before().equals(own)
        ? Optional.of(ParametersJson.of(own))
        : Optional.empty();
  }
}
