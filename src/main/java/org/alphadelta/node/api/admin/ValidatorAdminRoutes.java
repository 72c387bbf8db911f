package org.alphadelta.node.api.admin;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.node.api.admin.AdminRoute.change;
import static org.alphadelta.node.api.admin.AdminRoute.readOnly;
import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Refusals;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeRequestJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeVoteRequestJson;
import org.alphadelta.node.api.json.ValidatorApi.DepartureRequestJson;
import org.alphadelta.node.api.json.ValidatorApi.NextKeyJson;
import org.alphadelta.node.api.json.ValidatorApi.OutlookJson;
import org.alphadelta.node.api.json.ValidatorApi.OwnKeysJson;
import org.alphadelta.node.api.json.ValidatorApi.ParameterChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.SubmittedChangeJson;
import org.alphadelta.node.api.routes.CommitteeView;
import org.alphadelta.node.api.routes.NodeClient;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeOutlook;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The admin routes that change the validators. They add this node's quorum check to the chain's
 * rules, and pass the chain's rejections on unchanged.
 */
record ValidatorAdminRoutes(NodeClient client) {

  private static final HttpOperation.Body SMALL =
      new HttpOperation.Body(List.of(Answer.JSON), 4 * 1024);

  /** More than the transactions of one sender that a mempool holds. */
  private static final int MAX_PENDING = 2_000;

  List<AdminRoute> routes() {
    return List.of(
        governanceRoute(
            post(
                    "/application",
                    "Sign an application to join the committee",
                    HttpOperation.Body.NONE)
                .withOperationId("signApplication", ApplicationJson.class)
                .withQuery("name", "The name that the validator asks for. Default: none."),
            call ->
                new AdminCommand.SignApplication(
                    call.queryParam("name").map(ValidatorAdminRoutes::parseName)),
            this::signApplication),
        governanceRoute(
            post("/changes", "Propose a validator change", SMALL)
                .withOperationId("proposeValidatorChange", SubmittedChangeJson.class)
                .withRequestType(ChangeRequestJson.class),
            ValidatorAdminRoutes::parseChange,
            this::proposeChange),
        governanceRoute(
            post("/changes/{change}/vote", "Vote on a validator change", SMALL)
                .withOperationId("voteOnValidatorChange", SubmittedChangeJson.class)
                .withRequestType(ChangeVoteRequestJson.class),
            ValidatorAdminRoutes::parseVote,
            this::submitVote),
        governanceRoute(
            post("/next-key", "Store this validator's next key", HttpOperation.Body.NONE)
                .withOperationId("prepareNextKey", NextKeyJson.class),
            call -> new AdminCommand.PrepareNextKey(),
            (command, deadline) -> prepareNextKey()),
        governanceRoute(
            post("/rotation", "Switch this validator to its next key", HttpOperation.Body.NONE)
                .withOperationId("rotateKey", SubmittedChangeJson.class)
                .withQuery("saved", "Required: the next key, to confirm that you have saved it."),
            call -> new AdminCommand.RotateKey(call.queryParam("saved")),
            this::submitKeyRotation),
        governanceRoute(
            post("/departure", "Take this validator out of the committee", SMALL)
                .withOperationId("leaveCommittee", SubmittedChangeJson.class)
                .withRequestType(DepartureRequestJson.class),
            call ->
                new AdminCommand.LeaveCommittee(
                    call.parseBody(DepartureRequestJson.class).force().orElse(false)),
            this::submitLeaveRequest),
        readOnly(
            HttpOperation.get(
                    "/v1/admin/validators/keys",
                    "List this validator's keys, and why each is still needed",
                    this::serveOwnKeys)
                .withOperationId("listOwnKeys", OwnKeysJson.class)));
  }

  private static HttpOperation post(String path, String summary, HttpOperation.Body body) {
    return AdminRoute.post("/validators" + path, summary, body);
  }

  private static <C extends AdminCommand> AdminRoute governanceRoute(
      HttpOperation operation,
      Function<Call, C> parser,
      BiFunction<C, RequestDeadline, Record> action) {
    return change(
        Scope.GOVERN,
        operation,
        parser,
        (command, deadline) -> {
          try {
            return Answer.accepted(action.apply(command, deadline));
          } catch (SignerRefused e) {
            throw toException(e.rejection());
          } catch (SignerUnavailable e) {
            throw toException(
                Rejection.of(CommandResult.NOT_READY, String.valueOf(e.getMessage())));
          }
        });
  }

  private static AdminCommand.ProposeChange parseChange(Call call) {
    ChangeRequestJson asked = call.parseBody(ChangeRequestJson.class);
    return Labeled.of(AdminCommand.ProposeChange.Kind.class, asked.kind())
        .map(kind -> new AdminCommand.ProposeChange(kind, asked))
        .orElseThrow(
            () ->
                Problem.malformed(
                        "kind",
                        Call.truncate(asked.kind()),
                        "add, remove, replace, role or parameters")
                    .toException());
  }

  private static AdminCommand.VoteOnChange parseVote(Call call) {
    Hash id = call.pathHash("change");
    ChangeVoteRequestJson vote = call.parseBody(ChangeVoteRequestJson.class);
    if (vote.ballot() == Ballot.ABSTAIN) {
      throw Problem.malformed("ballot", vote.ballot().label(), "yes or no").toException();
    }
    return new AdminCommand.VoteOnChange(id, vote.ballot(), vote.force().orElse(false));
  }

  private Answer serveOwnKeys(Call call) {
    List<PublicKey> own = Json.mapList(requireKeys().all(), Signer::publicKey);
    LedgerView alpha = client.requireChain(call, ChainKind.ALPHA);
    return Answer.ok(KeyRetention.read(client, alpha, own).toJson());
  }

  private ApplicationJson signApplication(
      AdminCommand.SignApplication command, RequestDeadline deadline) {
    CommitteeView view = CommitteeView.ofRunning(client);
    ChainId chain = view.alpha().chain();
    Signer key = requireKeys().current();
    ChangeRules.checkNewKey(key.publicKey(), view.committee(), view.changes())
        .ifPresent(ValidatorAdminRoutes::throwRejection);
    AdminDoor.requireTimeLeft(deadline);
    return ApplicationJson.of(
        chain,
        Application.sign(
            chain, key.forCommand(deadline.remaining()), Optional.empty(), command.name()));
  }

  private static DisplayName parseName(String text) {
    return DisplayName.parse(text)
        .orElseThrow(
            () ->
                Problem.malformed(
                        "name", Call.truncate(text), Json.describeExpectedFormat(DisplayName.class))
                    .toException());
  }

  private SubmittedChangeJson proposeChange(
      AdminCommand.ProposeChange command, RequestDeadline deadline) {
    ChangeRequestJson asked = command.asked();
    CommitteeView view = CommitteeView.ofRunning(client);
    return submitChange(
        view,
        switch (command.kind()) {
          case ADD ->
              new ValidatorChange.Add(
                  requireValidApplication(asked, view),
                  requireField("role", asked.role()),
                  asked.rationale());
          case REMOVE ->
              new ValidatorChange.Remove(resolveValidator(asked, view), asked.rationale());
          case REPLACE ->
              new ValidatorChange.Replace(
                  resolveValidator(asked, view),
                  requireValidApplication(asked, view),
                  asked.rationale());
          case ROLE ->
              new ValidatorChange.SetRole(
                  resolveValidator(asked, view),
                  requireField("role", asked.role()),
                  asked.rationale());
          case PARAMETERS -> parseParameterChange(asked);
        },
        Optional.empty(),
        deadline);
  }

  private SubmittedChangeJson submitVote(AdminCommand.VoteOnChange vote, RequestDeadline deadline) {
    Hash id = vote.id();
    CommitteeView view = CommitteeView.ofRunning(client);
    ChangeProposal proposal = view.requireChange(id);
    Optional<ChangeOutlook> outlook =
        view.predictEffect(proposal).filter(one -> vote.ballot() == Ballot.YES);
    return response(
        view,
        id,
        decide(
            new Payload.VoteOnChange(id, vote.ballot()),
            checkQuorum(view, outlook, vote.isForced()),
            deadline),
        proposal.change(),
        outlook);
  }

  private NextKeyJson prepareNextKey() {
    requireMemberKey(CommitteeView.ofRunning(client));
    return new NextKeyJson(requireKeys().rotation().prepareNextKey().publicKey());
  }

  /** Makes no key, so that a repeated request cannot activate one that nobody has saved. */
  private SubmittedChangeJson submitKeyRotation(
      AdminCommand.RotateKey command, RequestDeadline deadline) {
    CommitteeView view = CommitteeView.ofRunning(client);
    PublicKey self = requireMemberKey(view);
    Signer newest = requireKeys().all().getLast();
    Optional<PublicKey> saved =
        command.saved().map(text -> Call.parseKey("saved", view.network(), text));
    if (saved.equals(Optional.of(self))) {
      throwRejection(Rejection.of("no-next-key", "The validator already signs with that key."));
    }
    if (!saved.equals(Optional.of(newest.publicKey()))) {
      throwRejection(
          Rejection.of(
              "key-not-saved",
              "Save the next key, and name it as 'saved'. `adn validator rotate-key` or POST /v1/admin/validators/next-key tells which it is."));
    }
    AdminDoor.requireTimeLeft(deadline);
    Application next =
        Application.sign(
            view.alpha().chain(), newest.forCommand(deadline.remaining()), Optional.of(self));
    return submitChange(view, new ValidatorChange.Rotate(self, next), Optional.empty(), deadline);
  }

  private PublicKey requireMemberKey(CommitteeView view) {
    if (requireKeys().findSignerIn(view.committee()).isEmpty()) {
      throwRejection(
          Rejection.of(
              "not-a-member",
              "This node holds no key of the committee, so it has none to rotate. Run `adn validator list`."));
    }
    return currentKey(view);
  }

  private SubmittedChangeJson submitLeaveRequest(
      AdminCommand.LeaveCommittee command, RequestDeadline deadline) {
    CommitteeView view = CommitteeView.ofRunning(client);
    ValidatorChange leave = new ValidatorChange.Leave(currentKey(view));
    return submitChange(
        view, leave, checkQuorum(view, view.predictEffect(leave), command.isForced()), deadline);
  }

  private static Optional<Rejection> checkQuorum(
      CommitteeView view, Optional<ChangeOutlook> outlook, boolean isForced) {
    return isForced
        ? Optional.empty()
        : outlook.flatMap(one -> one.checkQuorumSeen(view.network()));
  }

  /**
   * Submits a change. Its id depends on the sequence number that the signing machine chooses, which
   * the transaction's id reveals.
   */
  private SubmittedChangeJson submitChange(
      CommitteeView view,
      ValidatorChange change,
      Optional<Rejection> objection,
      RequestDeadline deadline) {
    ChainId chain = view.alpha().chain();
    PublicKey self = currentKey(view);
    Payload payload = new Payload.ProposeChange(change);
    CommandResult result = decide(payload, objection, deadline);
    if (result instanceof CommandResult.Recorded recorded) {
      throw unknownIdError(
          "The node has recorded this change before, and is still sending it."
              + recorded.waitsFor().map(what -> " It waits for " + what).orElse(""));
    }
    Hash transaction = ((CommandResult.Accepted) result).id();
    long first = view.alpha().state().account(self).nextSequence();
    long sequence =
        LongStream.range(first, first + MAX_PENDING)
            .filter(n -> new Transaction(chain, self, n, payload).id().equals(transaction))
            .findFirst()
            .orElseThrow(
                () ->
                    unknownIdError(
                        "The change was sent as transaction "
                            + transaction
                            + " while the validator's key or chain changed."));
    return response(
        view, change.id(chain, self, sequence), result, change, view.predictEffect(change));
  }

  /** The change may well be made, so this must not be a refusal. */
  private static ProblemException unknownIdError(String why) {
    return Problem.outcomeUnknown(why + " Run `adn proposal list` to see its id.").toException();
  }

  /** Returns the node's answer, unless that is a refusal. */
  private CommandResult decide(
      Payload payload, Optional<Rejection> objection, RequestDeadline deadline) {
    CommandResult result = await(client.node().decideChange(payload, objection, deadline));
    if (result instanceof CommandResult.Refused why) {
      throwRejection(Rejection.of(why.code(), why.found(), why.expected()));
    }
    return result;
  }

  private SubmittedChangeJson response(
      CommitteeView view,
      Hash id,
      CommandResult result,
      ValidatorChange change,
      Optional<ChangeOutlook> outlook) {
    return new SubmittedChangeJson(
        id,
        result instanceof CommandResult.Accepted(Hash transaction)
            ? Optional.of(transaction)
            : Optional.empty(),
        result instanceof CommandResult.Recorded recorded ? recorded.waitsFor() : Optional.empty(),
        Optional.of(result instanceof CommandResult.Recorded recorded && recorded.needsApproval()),
        new Address(view.network(), currentKey(view)),
        change.summary(key -> new Address(view.network(), key).toString()),
        outlook.map(one -> OutlookJson.of(view.network(), one)));
  }

  /** Returns this validator's current key. */
  private PublicKey currentKey(CommitteeView view) {
    return requireKeys()
        .findSignerIn(view.committee())
        .orElseGet(requireKeys()::current)
        .publicKey();
  }

  private ValidatorKeys requireKeys() {
    return client.node().keys().orElseThrow(ValidatorAdminRoutes::noKeyError);
  }

  private static ProblemException noKeyError() {
    return toException(
        Rejection.of(
            "no-validator-key",
            "This node runs without a validator key. Use the validator's node."));
  }

  private PublicKey resolveValidator(ChangeRequestJson asked, CommitteeView view) {
    String text = requireField("validator", asked.validator());
    try {
      return view.committee()
          .findByName(text)
          .map(Member::key)
          .orElseGet(() -> Call.parseKey("validator", view.network(), text));
    } catch (ProblemException unknown) {
      throw Problem.malformed(
              "validator",
              Call.truncate(text),
              "an address of " + view.network() + ", a key, or a name from `adn validator list`")
          .toException();
    }
  }

  private static Application requireValidApplication(ChangeRequestJson asked, CommitteeView view) {
    ApplicationJson json = requireField("application", asked.application());
    ChainId chain = view.alpha().chain();
    if (!json.chain().equals(ChainIdJson.of(chain))) {
      throwRejection(
          Rejection.of(
              "other-chain",
              lenientFormat(
                  "The application is for %s g%s with genesis %s, but this node runs %s g%s"
                      + " with genesis %s. Ask for a new one from a node of this chain.",
                  json.chain().network(),
                  json.chain().generation(),
                  json.chain().genesisHash().brief(),
                  chain.network(),
                  chain.generation(),
                  chain.genesis().brief())));
    }
    if (json.signature().length() != Signature.LENGTH
        || !json.application().verify(chain, Ed25519.verifier())) {
      throwRejection(
          Rejection.of(
              "bad-application",
              "The application's signature is not that of "
                  + json.address()
                  + ". It may have been edited. Ask for the unchanged output of `adn validator apply`."));
    }
    return json.application();
  }

  private static ValidatorChange parseParameterChange(ChangeRequestJson asked) {
    ParameterChangeJson values = requireField("parameters", asked.parameters());
    try {
      return new ValidatorChange.SetParameters(
          values.before().toParameters(), values.after().toParameters(), asked.rationale());
    } catch (IllegalArgumentException impossible) {
      throw Problem.malformed("parameters", "impossible values", "values that fit together")
          .withDetail("These parameters are impossible: " + impossible.getMessage() + ".")
          .toException();
    }
  }

  private static <T> T requireField(String field, Optional<T> value) {
    return value.orElseThrow(
        () ->
            Problem.malformed(field, "no field " + field, "one for this kind of change")
                .toException());
  }

  private static void throwRejection(Rejection why) {
    throw toException(why);
  }

  private static ProblemException toException(Rejection why) {
    return Problem.of(Refusals.status(why.code()), new CommandResult.Refused(why)).toException();
  }
}
