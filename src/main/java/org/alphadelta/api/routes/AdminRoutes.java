package org.alphadelta.api.routes;

import static org.alphadelta.api.http.RouteTable.await;
import static org.alphadelta.api.routes.AdminRoute.change;
import static org.alphadelta.api.routes.AdminRoute.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Forwarding;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.AccessApi.Scope;
import org.alphadelta.api.json.JournalApi.RecordsJson;
import org.alphadelta.api.json.JournalApi.StreamsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.PeersJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.api.json.RequestApi.AcceptedJson;
import org.alphadelta.api.json.RequestApi.ProposalRequestJson;
import org.alphadelta.api.json.RequestApi.TransferRequestJson;
import org.alphadelta.api.json.RequestApi.VoteRequestJson;
import org.alphadelta.chain.LedgerView;
import org.alphadelta.cluster.machine.HolderPort;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.ledger.Draft;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.Payload.TransferPublic;
import org.alphadelta.log.LogLevels;
import org.alphadelta.node.NodePort;
import org.alphadelta.node.PairSelector;
import org.alphadelta.runtime.CommandResult;
import org.alphadelta.runtime.RequestDeadline;

/**
 * The routes of the admin port, through which the operator makes the node sign transactions with
 * its validator key. Each route belongs either to the validator or to this machine.
 *
 * @param holder present in a cluster, where it takes all requests for the validator
 */
public record AdminRoutes(NodePort node, Optional<HolderPort> holder, AccessRoutes access) {

  private static final HttpOperation.Body SMALL =
      new HttpOperation.Body(List.of(Answer.JSON), 4 * 1024);
  private static final HttpOperation.Body TERMS =
      new HttpOperation.Body(List.of(Answer.JSON), ChainRoutes.BROADCAST_BYTES);
  private static final HttpOperation.Body PARAMETERS =
      new HttpOperation.Body(List.of(ChainRoutes.BINARY), GenesisParameters.MAX_FILE_BYTES);

  private static final HttpOperation.Body CERTIFICATE =
      new HttpOperation.Body(List.of(ChainRoutes.BINARY), UpgradeCertificate.MAX_BYTES);

  /** Returns the operations of this machine's port, which journal in this machine's journal. */
  public List<HttpOperation> endpoints() {
    List<AdminRoute> routes = new ArrayList<>(ofValidator());
    holder.ifPresent(to -> routes.replaceAll(route -> forwarded(to, route)));
    routes.addAll(ofMachine());
    routes.addAll(new LogRoutes(LogLevels.ofProcess()).routes());
    routes.addAll(access.routes());
    AdminDoor door = new AdminDoor(events -> node.audit(events, false), access.tokens().refusals());
    List<HttpOperation> all = new ArrayList<>(Json.list(routes, door::guard));
    all.add(OpenApi.adminEndpoint(List.copyOf(all), door));
    return all;
  }

  /** Returns the operations of a cluster's holder, which journal in the validator's journal. */
  public List<HttpOperation> holderEndpoints() {
    AdminDoor door = new AdminDoor(events -> node.audit(events, true), new ScopeRefusals());
    return Json.list(ofValidator(), door::guard);
  }

  private static AdminRoute forwarded(HolderPort to, AdminRoute route) {
    return switch (route) {
      case AdminRoute.Query query ->
          new AdminRoute.Query(
              query.scope(), query.operation().handledBy(call -> Forwarding.send(to, call)));
      case AdminRoute.Change change ->
          new AdminRoute.Change(
              change.scope(),
              change.operation(),
              call -> {
                AdminRoute.Parsed here = change.parser().apply(call);
                return new AdminRoute.Parsed(here.command(), () -> forward(to, here, call));
              });
    };
  }

  /** A parameter file also stays here, so that its only copy is not lost with the holder. */
  private static Answer forward(HolderPort to, AdminRoute.Parsed here, Call call) {
    if (here.command() instanceof AdminCommand.PinParameters) {
      Answer stored = here.action().get();
      if (stored.status() != Status.ACCEPTED) {
        return stored;
      }
    }
    return Forwarding.send(to, call);
  }

  /** Returns the routes that need the validator's keys or state. They run on this node. */
  private List<AdminRoute> ofValidator() {
    List<AdminRoute> routes =
        List.of(
            change(
                Scope.GOVERN,
                post("castVote", "/votes", "Vote on a proposal", SMALL)
                    .accepting(VoteRequestJson.class),
                AdminRoutes::parseVote,
                (vote, deadline) -> verdict(node.castVote(vote.id(), vote.ballot(), deadline))),
            change(
                Scope.GOVERN,
                post("submitProposal", "/proposals", "Submit a proposal", TERMS)
                    .accepting(ProposalRequestJson.class),
                AdminRoutes::parseProposal,
                (proposal, deadline) ->
                    submit(new Payload.SubmitProposal(proposal.terms()), deadline)),
            change(
                Scope.GOVERN,
                post(
                    "withdrawProposal",
                    "/proposals/{proposal}/withdraw",
                    "Withdraw this validator's proposal",
                    HttpOperation.Body.NONE),
                call -> new AdminCommand.WithdrawProposal(call.hash("proposal")),
                (withdrawal, deadline) ->
                    submit(new Payload.WithdrawProposal(withdrawal.id()), deadline)),
            change(
                Scope.PAY,
                post("transfer", "/transfers", "Transfer credits", SMALL)
                    .accepting(TransferRequestJson.class),
                this::parseTransfer,
                this::transfer),
            change(
                Scope.GOVERN,
                post(
                    "pinParameters",
                    "/parameters",
                    "Store a parameter file and serve it to peers",
                    PARAMETERS),
                call -> new AdminCommand.PinParameters(call.body()),
                (pin, deadline) -> verdict(node.pinParameters(pin.content(), deadline))),
            change(
                Scope.OPERATE,
                post(
                    "retryUpgrade",
                    "/upgrades/retry",
                    "Retry a blocked upgrade",
                    HttpOperation.Body.NONE),
                call -> new AdminCommand.RetryUpgrade(),
                (retry, deadline) -> verdict(node.retryUpgrade(deadline))),
            // Like a Yes, this makes the validator leave its chain.
            change(
                Scope.GOVERN,
                post(
                        "followUpgrade",
                        "/upgrades/follow",
                        "Follow the upgrade that a certificate proves, without a Yes",
                        CERTIFICATE)
                    .with(
                        "skip_closing",
                        "If true, the node leaves the source Delta without its closing block."),
                AdminRoutes::parseFollow,
                (follow, deadline) ->
                    verdict(
                        node.followUpgrade(follow.certificate(), follow.skipsClosing(), deadline))),
            read(
                HttpOperation.get(
                        "/v1/admin/holder/status",
                        "Get the status of the machine that signs",
                        this::status)
                    .named("getHolderStatus", StatusJson.class)));
    return Stream.concat(
            routes.stream(), new ValidatorAdminRoutes(new NodeClient(node)).routes().stream())
        .toList();
  }

  private List<AdminRoute> ofMachine() {
    return List.of(
        read(
            HttpOperation.get("/v1/admin/status", "Get the node's status", this::status)
                .named("getAdminStatus", StatusJson.class)),
        read(
            HttpOperation.get("/v1/admin/peers", "List the peers with their addresses", this::peers)
                .named("listAdminPeers", PeersJson.class)),
        read(
            HttpOperation.get(
                    "/v1/admin/journal/streams", "List the journal's streams", this::streams)
                .named("listAdminStreams", StreamsJson.class)),
        read(
            JournalPage.paged(
                    HttpOperation.get(
                        "/v1/admin/journal/streams/{stream}/records",
                        "List a stream's records as canonical bytes, for verification",
                        this::records))
                .named("listRecords", RecordsJson.class)));
  }

  private static HttpOperation post(
      String id, String path, String summary, HttpOperation.Body body) {
    return AdminRoute.post(path, summary, body).named(id, AcceptedJson.class);
  }

  private static AdminCommand.CastVote parseVote(Call call) {
    VoteRequestJson vote = call.json(VoteRequestJson.class);
    return new AdminCommand.CastVote(vote.proposal(), vote.ballot());
  }

  private static AdminCommand.SubmitProposal parseProposal(Call call) {
    Bytes bytes = call.json(ProposalRequestJson.class).terms();
    return new AdminCommand.SubmitProposal(ChainRoutes.decoded(ProposalTerms.CODEC.decode(bytes)));
  }

  private static AdminCommand.FollowUpgrade parseFollow(Call call) {
    return new AdminCommand.FollowUpgrade(
        ChainRoutes.decoded(UpgradeCertificate.CODEC.decode(call.body())),
        call.flag("skip_closing"));
  }

  private AdminCommand.Transfer parseTransfer(Call call) {
    TransferRequestJson transfer = call.json(TransferRequestJson.class);
    Optional<PublicKey> sender =
        transfer.from().map(text -> Call.key("from", node.network(), text));
    Optional<Long> sequence = transfer.sequence().map(number -> atLeast(0, "sequence", number));
    TransferPublic terms = payload(transfer);
    return new AdminCommand.Transfer(
        transfer.chain(),
        new Address(node.network(), terms.recipient()),
        terms,
        transfer.maxFee().isPresent(),
        sender,
        sequence,
        transfer.genesisHash());
  }

  private Answer submit(Payload payload, RequestDeadline deadline) {
    return verdict(node.submit(ChainKind.ALPHA, Draft.of(payload), deadline));
  }

  private static Answer verdict(CompletionStage<CommandResult> result) {
    return ChainRoutes.verdict(await(result), any -> false);
  }

  private Answer transfer(AdminCommand.Transfer transfer, RequestDeadline deadline) {
    TransferPublic terms = transfer.terms();
    TransferPublic priced =
        transfer.hasMaxFee()
            ? terms
            : await(node.view(PairSelector.RUNNING, transfer.chain()))
                .map(view -> terms.withMaxFee(fee(terms, view)))
                .orElse(terms);
    Draft draft = new Draft(transfer.genesis(), transfer.sender(), transfer.sequence(), priced);
    return ChainRoutes.verdict(
        await(node.submit(transfer.chain(), draft, deadline)),
        id -> missedSplit(transfer.chain(), id));
  }

  private static long fee(TransferPublic transfer, LedgerView view) {
    return transfer.fee(view.parameters(), view.state().existing(transfer.recipient()).isEmpty());
  }

  /** Asks no actor, because the answer to an accepted transfer must not fail. */
  private boolean missedSplit(ChainKind kind, Hash id) {
    return node.feed().chains().reversed().stream()
        .filter(chain -> chain.wasCurrent() && chain.view().chain().kind() == kind)
        .limit(1)
        .anyMatch(chain -> chain.view().missedSplit(id));
  }

  private TransferPublic payload(TransferRequestJson transfer) {
    long amount = atLeast(1, "amount", transfer.amount());
    PublicKey recipient = Call.key("to", node.network(), transfer.to());
    Bytes memo = transfer.memo().orElse(Bytes.EMPTY);
    if (memo.length() > TransferPublic.MAX_MEMO_BYTES) {
      throw Problem.malformed(
              "memo",
              memo.length() + " bytes",
              "at most " + TransferPublic.MAX_MEMO_BYTES + " bytes")
          .exception();
    }
    Bytes nonce = transfer.nonce().orElse(Bytes.EMPTY);
    boolean idempotent = transfer.idempotent().orElse(false);
    if ((idempotent || !nonce.isEmpty()) && nonce.length() != TransferPublic.NONCE_BYTES) {
      throw Problem.malformed(
              "nonce", nonce.length() + " bytes", TransferPublic.NONCE_BYTES + " bytes")
          .exception();
    }
    long lastValidHeight = atLeast(0, "last_valid_height", transfer.lastValidHeight().orElse(0L));
    long maxFee = atLeast(0, "max_fee", transfer.maxFee().orElse(0L));
    return new TransferPublic(recipient, amount, memo, nonce, lastValidHeight, idempotent, maxFee);
  }

  private static long atLeast(long least, String name, long value) {
    return Call.number(name, Long.toString(value), least, Long.MAX_VALUE);
  }

  private Answer status(Call call) {
    return Answer.ok(NodeResponses.adminStatus(await(node.status())));
  }

  private Answer peers(Call call) {
    return Answer.ok(NodeResponses.peersWithAddresses(await(node.status())));
  }

  private Answer streams(Call call) {
    return Answer.ok(StreamsJson.of(await(node.journal().streams())));
  }

  private Answer records(Call call) {
    JournalPage page = JournalPage.read(node, call);
    return Answer.ok(
        new RecordsJson(
            page.stream(), page.next(), Json.list(page.records(), JournalRecord::canonical)));
  }
}
