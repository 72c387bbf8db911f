package org.alphadelta.node.api.admin;

import static org.alphadelta.node.api.admin.AdminRoute.change;
import static org.alphadelta.node.api.admin.AdminRoute.readOnly;
import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.log.LogLevels;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.JournalApi.RecordsJson;
import org.alphadelta.node.api.json.JournalApi.StreamsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.PeersJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.RequestApi.AcceptedJson;
import org.alphadelta.node.api.json.RequestApi.ProposalRequestJson;
import org.alphadelta.node.api.json.RequestApi.RecordedVoteJson;
import org.alphadelta.node.api.json.RequestApi.SenderJson;
import org.alphadelta.node.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.node.api.json.RequestApi.VoteRequestJson;
import org.alphadelta.node.api.routes.ChainRoutes;
import org.alphadelta.node.api.routes.JournalPage;
import org.alphadelta.node.api.routes.LeftBehind;
import org.alphadelta.node.api.routes.NodeClient;
import org.alphadelta.node.api.routes.NodeResponses;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;

/**
 * The routes of the admin port, through which the operator makes the node sign transactions with
 * its validator key.
 */
public record AdminRoutes(NodePort node, AccessRoutes access) {

  private static final String MACHINE_QUERY =
      "The name of another machine of this validator, to read its journal instead.";
  private static final HttpOperation.Body SMALL =
      new HttpOperation.Body(List.of(Answer.JSON), 4 * 1024);
  private static final HttpOperation.Body TERMS =
      new HttpOperation.Body(List.of(Answer.JSON), ChainRoutes.BROADCAST_BYTES);
  private static final HttpOperation.Body PARAMETERS =
      new HttpOperation.Body(List.of(ChainRoutes.BINARY), GenesisParameters.MAX_FILE_BYTES);

  private static final HttpOperation.Body CERTIFICATE =
      new HttpOperation.Body(List.of(ChainRoutes.BINARY), UpgradeCertificate.MAX_BYTES);

  public List<HttpOperation> endpoints() {
    List<AdminRoute> routes = new ArrayList<>(validatorRoutes());
    routes.addAll(machineRoutes());
    routes.addAll(new LogRoutes(LogLevels.ofProcess()).routes());
    routes.addAll(access.routes());
    AdminDoor door = new AdminDoor(node::appendAudit, access.tokens().usage());
    List<HttpOperation> all = new ArrayList<>(Json.mapList(routes, door::toGuardedOperation));
    all.add(OpenApi.adminEndpoint(List.copyOf(all), door));
    return all;
  }

  /** Returns the routes that need the validator's keys or state. */
  private List<AdminRoute> validatorRoutes() {
    AdminPayments payments = new AdminPayments(node);
    List<AdminRoute> routes =
        List.of(
            change(
                Scope.GOVERN,
                AdminRoute.post("/votes", "Vote on a proposal", SMALL)
                    .withOperationId("castVote", RecordedVoteJson.class)
                    .withRequestType(VoteRequestJson.class),
                AdminRoutes::parseVote,
                this::castVote),
            change(
                Scope.GOVERN,
                post("submitProposal", "/proposals", "Submit a proposal", TERMS)
                    .withRequestType(ProposalRequestJson.class),
                AdminRoutes::parseProposal,
                (proposal, deadline) ->
                    signAndSubmit(new Payload.SubmitProposal(proposal.terms()), deadline)),
            change(
                Scope.GOVERN,
                post(
                    "withdrawProposal",
                    "/proposals/{proposal}/withdraw",
                    "Withdraw this validator's proposal",
                    HttpOperation.Body.NONE),
                call -> new AdminCommand.WithdrawProposal(call.pathHash("proposal")),
                (withdrawal, deadline) ->
                    signAndSubmit(new Payload.WithdrawProposal(withdrawal.id()), deadline)),
            change(
                Scope.PAY,
                LeftBehind.withAfterSplitQuery(
                        post(
                            "transfer",
                            "/transfers",
                            "Transfer credits, with an order that is idempotent or names from, sequence, max_fee and genesis_hash",
                            SMALL))
                    .withRequestType(TransferRequestJson.class),
                payments::parseOrder,
                payments::pay),
            readOnly(
                HttpOperation.get(
                        "/v1/admin/transfers/sender",
                        "Get the key that pays, and whether an idempotent order must name it",
                        payments::serveSender)
                    .withQuery("key_since", "The generation before which the order did not exist.")
                    .withOperationId("getSender", SenderJson.class)),
            change(
                Scope.GOVERN,
                post(
                    "pinParameters",
                    "/parameters",
                    "Store a parameter file and serve it to peers",
                    PARAMETERS),
                AdminRoutes::parseParameters,
                (pin, deadline) -> awaitResponse(node.pinParameters(pin.file(), deadline))),
            change(
                Scope.OPERATE,
                post(
                    "retryUpgrade",
                    "/upgrades/retry",
                    "Retry a blocked upgrade",
                    HttpOperation.Body.NONE),
                call -> new AdminCommand.RetryUpgrade(),
                (retry, deadline) -> awaitResponse(node.retryUpgrade(deadline))),
            // Like a Yes, this makes the validator leave its chain.
            change(
                Scope.GOVERN,
                post(
                        "followUpgrade",
                        "/upgrades/follow",
                        "Follow the upgrade that a certificate proves, without a Yes",
                        CERTIFICATE)
                    .withQuery(
                        "skip_closing",
                        "If true, the node leaves the source Delta without its closing block."),
                AdminRoutes::parseFollow,
                (follow, deadline) ->
                    awaitResponse(
                        node.followUpgrade(
                            follow.certificate(), follow.skipsClosing(), deadline))));
    return Stream.concat(
            routes.stream(), new ValidatorAdminRoutes(new NodeClient(node)).routes().stream())
        .toList();
  }

  private List<AdminRoute> machineRoutes() {
    return List.of(
        readOnly(
            HttpOperation.get("/v1/admin/status", "Get the node's status", this::serveStatus)
                .withOperationId("getAdminStatus", StatusJson.class)),
        readOnly(
            HttpOperation.get(
                    "/v1/admin/peers", "List the peers with their addresses", this::servePeers)
                .withOperationId("listAdminPeers", PeersJson.class)),
        readOnly(
            HttpOperation.get(
                    "/v1/admin/journal/streams", "List the journal's streams", this::serveStreams)
                .withQuery("machine", MACHINE_QUERY)
                .withOperationId("listAdminStreams", StreamsJson.class)),
        readOnly(
            JournalPage.withPagingQueries(
                    HttpOperation.get(
                        "/v1/admin/journal/streams/{stream}/records",
                        "List a stream's records as canonical bytes, for verification",
                        this::serveRecords))
                .withQuery("machine", MACHINE_QUERY)
                .withOperationId("listRecords", RecordsJson.class)));
  }

  private static HttpOperation post(
      String id, String path, String summary, HttpOperation.Body body) {
    return AdminRoute.post(path, summary, body).withOperationId(id, AcceptedJson.class);
  }

  private static AdminCommand.CastVote parseVote(Call call) {
    VoteRequestJson vote = call.parseBody(VoteRequestJson.class);
    return new AdminCommand.CastVote(vote.proposal(), vote.ballot());
  }

  private static AdminCommand.SubmitProposal parseProposal(Call call) {
    Bytes bytes = call.parseBody(ProposalRequestJson.class).terms();
    return new AdminCommand.SubmitProposal(
        ChainRoutes.requireDecoded(ProposalTerms.CODEC.decode(bytes)));
  }

  private static AdminCommand.PinParameters parseParameters(Call call) {
    return new AdminCommand.PinParameters(
        ChainRoutes.requireDecoded(GenesisParameters.CODEC.decode(call.body())));
  }

  private static AdminCommand.FollowUpgrade parseFollow(Call call) {
    return new AdminCommand.FollowUpgrade(
        ChainRoutes.requireDecoded(UpgradeCertificate.CODEC.decode(call.body())),
        call.queryFlag("skip_closing"));
  }

  private Answer castVote(AdminCommand.CastVote vote, RequestDeadline deadline) {
    CommandResult result = await(node.castVote(vote.id(), vote.ballot(), deadline));
    return switch (result) {
      case CommandResult.Accepted(Hash id) ->
          Answer.accepted(
              new RecordedVoteJson(
                  Optional.of(id), ownAddress(), Optional.empty(), Optional.empty()));
      case CommandResult.Recorded(Optional<String> waitsFor, boolean needsApproval) ->
          Answer.accepted(
              new RecordedVoteJson(
                  Optional.empty(), ownAddress(), waitsFor, Optional.of(needsApproval)));
      case CommandResult.Refused refused -> ChainRoutes.toResponse(refused, any -> false);
    };
  }

  /** Fails on a node without a validator key, which has refused every vote. */
  private Address ownAddress() {
    return new Address(node.network(), node.keys().orElseThrow().current().publicKey());
  }

  private Answer signAndSubmit(Payload payload, RequestDeadline deadline) {
    return awaitResponse(node.signAndSubmit(ChainKind.ALPHA, Draft.of(payload), deadline));
  }

  private static Answer awaitResponse(CompletionStage<CommandResult> result) {
    return ChainRoutes.toResponse(await(result), any -> false);
  }

  private Answer serveStatus(Call call) {
    return Answer.ok(NodeResponses.adminStatus(await(node.status())));
  }

  private Answer servePeers(Call call) {
    return Answer.ok(NodeResponses.peersWithAddresses(await(node.status())));
  }

  private Answer serveStreams(Call call) {
    return Answer.ok(StreamsJson.of(JournalPage.readStreams(node, call.queryParam("machine"))));
  }

  private Answer serveRecords(Call call) {
    JournalPage page = JournalPage.read(node, call, call.queryParam("machine"));
    return Answer.ok(
        new RecordsJson(
            page.stream(),
            page.nextSequence(),
            Json.mapList(page.records(), JournalRecord::canonical)));
  }
}
