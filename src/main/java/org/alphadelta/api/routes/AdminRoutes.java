package org.alphadelta.api.routes;

import static org.alphadelta.api.http.RouteTable.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Forwarding;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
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
  private static final String PIN_PARAMETERS = "pinParameters";
  private static final HttpOperation.Body SMALL =
      new HttpOperation.Body(List.of(Answer.JSON), 4 * 1024);
  private static final HttpOperation.Body TERMS =
      new HttpOperation.Body(List.of(Answer.JSON), ChainRoutes.BROADCAST_BYTES);
  private static final HttpOperation.Body PARAMETERS =
      new HttpOperation.Body(List.of(ChainRoutes.BINARY), GenesisParameters.MAX_FILE_BYTES);

  private static final HttpOperation.Body CERTIFICATE =
      new HttpOperation.Body(List.of(ChainRoutes.BINARY), UpgradeCertificate.MAX_BYTES);

  public List<HttpOperation> endpoints() {
    List<HttpOperation> all = new ArrayList<>(ofValidator());
    holder.ifPresent(
        to -> all.replaceAll(route -> route.handledBy(call -> forward(to, route, call))));
    all.addAll(ofMachine());
    all.addAll(access.endpoints());
    all.add(OpenApi.adminEndpoint(List.copyOf(all)));
    return all;
  }

  /** A parameter file also stays here, so that its only copy is not lost with the holder. */
  private static Answer forward(HolderPort to, HttpOperation route, Call call) {
    if (route.contract().id().equals(PIN_PARAMETERS)) {
      Answer stored = route.handler().handle(call);
      if (stored.status() != Status.ACCEPTED) {
        return stored;
      }
    }
    return Forwarding.send(to, call);
  }

  /** Returns the routes that need the validator's keys or state. They run on this node. */
  public List<HttpOperation> ofValidator() {
    List<HttpOperation> routes =
        List.of(
            post("castVote", "/votes", "Vote on a proposal", SMALL, this::vote)
                .accepting(VoteRequestJson.class),
            post("submitProposal", "/proposals", "Submit a proposal", TERMS, this::propose)
                .accepting(ProposalRequestJson.class),
            post(
                "withdrawProposal",
                "/proposals/{proposal}/withdraw",
                "Withdraw this validator's proposal",
                HttpOperation.Body.NONE,
                this::withdraw),
            HttpOperation.post("/v1/admin/transfers", "Transfer credits", SMALL, this::transfer)
                .named("transfer", AcceptedJson.class)
                .accepting(TransferRequestJson.class),
            post(
                PIN_PARAMETERS,
                "/parameters",
                "Store a parameter file and serve it to peers",
                PARAMETERS,
                call -> node.pinParameters(call.body(), deadline())),
            post(
                "retryUpgrade",
                "/upgrades/retry",
                "Retry a blocked upgrade",
                HttpOperation.Body.NONE,
                call -> node.retryUpgrade(deadline())),
            post(
                    "followUpgrade",
                    "/upgrades/follow",
                    "Follow the upgrade that a certificate proves, without a Yes",
                    CERTIFICATE,
                    this::follow)
                .with(
                    "skip_closing",
                    "If true, the node leaves the source Delta without its closing block."),
            HttpOperation.get(
                    "/v1/admin/holder/status",
                    "Get the status of the machine that signs",
                    this::status)
                .named("getHolderStatus", StatusJson.class));
    return Stream.concat(
            routes.stream(), new ValidatorAdminRoutes(new NodeClient(node)).endpoints().stream())
        .toList();
  }

  private List<HttpOperation> ofMachine() {
    List<HttpOperation> routes =
        List.of(
            HttpOperation.get("/v1/admin/status", "Get the node's status", this::status)
                .named("getAdminStatus", StatusJson.class),
            HttpOperation.get("/v1/admin/peers", "List the peers with their addresses", this::peers)
                .named("listAdminPeers", PeersJson.class),
            HttpOperation.get(
                    "/v1/admin/journal/streams", "List the journal's streams", this::streams)
                .named("listAdminStreams", StreamsJson.class),
            JournalPage.paged(
                    HttpOperation.get(
                        "/v1/admin/journal/streams/{stream}/records",
                        "List a stream's records as canonical bytes, for verification",
                        this::records))
                .named("listRecords", RecordsJson.class));
    return Stream.concat(routes.stream(), new LogRoutes(LogLevels.ofProcess()).endpoints().stream())
        .toList();
  }

  private static HttpOperation post(
      String id,
      String path,
      String summary,
      HttpOperation.Body body,
      Function<Call, CompletionStage<CommandResult>> command) {
    HttpOperation.Handler handler =
        call -> ChainRoutes.verdict(await(command.apply(call)), any -> false);
    return HttpOperation.post("/v1/admin" + path, summary, body, handler)
        .named(id, AcceptedJson.class);
  }

  private CompletionStage<CommandResult> vote(Call call) {
    VoteRequestJson vote = call.json(VoteRequestJson.class);
    return node.castVote(vote.proposal(), vote.ballot(), deadline());
  }

  private CompletionStage<CommandResult> propose(Call call) {
    Bytes bytes = call.json(ProposalRequestJson.class).terms();
    ProposalTerms terms = ChainRoutes.decoded(ProposalTerms.CODEC.decode(bytes));
    return node.submit(ChainKind.ALPHA, Draft.of(new Payload.SubmitProposal(terms)), deadline());
  }

  private CompletionStage<CommandResult> follow(Call call) {
    return node.followUpgrade(
        ChainRoutes.decoded(UpgradeCertificate.CODEC.decode(call.body())),
        call.flag("skip_closing"),
        deadline());
  }

  private CompletionStage<CommandResult> withdraw(Call call) {
    return node.submit(
        ChainKind.ALPHA, Draft.of(new Payload.WithdrawProposal(call.hash("proposal"))), deadline());
  }

  private Answer transfer(Call call) {
    TransferRequestJson transfer = call.json(TransferRequestJson.class);
    Optional<PublicKey> sender =
        transfer.from().map(text -> Call.key("from", node.network(), text));
    Optional<Long> sequence = transfer.sequence().map(number -> atLeast(0, "sequence", number));
    TransferPublic terms = payload(transfer);
    Optional<Long> maxFee =
        transfer
            .maxFee()
            .or(
                () ->
                    await(node.view(PairSelector.RUNNING, transfer.chain()))
                        .map(view -> fee(terms, view)));
    Draft draft =
        new Draft(
            transfer.genesisHash(), sender, sequence, maxFee.map(terms::withMaxFee).orElse(terms));
    return ChainRoutes.verdict(
        await(node.submit(transfer.chain(), draft, deadline())),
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

  static RequestDeadline deadline() {
    return RequestDeadline.after(Duration.ofSeconds(5));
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
