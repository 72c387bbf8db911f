package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.harness.Directories;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.GenesisApi.AttestationJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.GovernanceApi.BallotJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.VoteJson;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.JournalApi.RecordsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeListJson;
import org.alphadelta.node.api.json.ValidatorApi.NameJson;
import org.alphadelta.node.api.json.ValidatorApi.NamesJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.access.NameLookup;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.founding.GenesisFolder;
import org.alphadelta.operator.proposal.SentryAdvice;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.signing.JournalAnchorFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tests the commands that use a node: the requests they send, their output, and the exit code for
 * each response.
 */
@Tag("slow")
class NodeCommandsTest {
  private static final String ID = "5f".repeat(32);
  private static final String TOKEN = "t".repeat(40);
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir static Path template;
  private static String address = "";

  @TempDir Path directory;

  private final Cli cli = new Cli();
  private StubServer node;
  private HomeLock lock;
  private Path home;

  @BeforeAll
  static void makesAHome() throws IOException {
    address = Cli.init(template, "testnet");
  }

  @BeforeEach
  void startsANodeInAHome() throws Exception {
    node = new StubServer();
    home = directory.resolve("home");

    Directories.copy(template, home);
    Files.writeString(
        home.resolve("config/adn.conf"),
        "adn.rest.port = " + node.port() + "\n",
        StandardOpenOption.APPEND);
    Files.createDirectories(home.resolve("run"));
    lock = ((HomeLock.Taken) HomeLock.tryAcquire(new HomeLayout(home))).lock();
    AdminFile.write(
        home.resolve("run/admin.json"),
        node.port(),
        TOKEN,
        URI.create(node.url()),
        Optional.empty());
  }

  @AfterEach
  void stopsTheNode() {
    node.close();
    lock.close();
  }

  @Test
  void statusAsksTheAdminPortOfAHomeAndThePublicPortOfANode() {
    StatusJson status = Responses.status("sample");
    node.on("GET /v1/admin/status", status).on("GET /v1/node/status", status);

    assertThat(cli.run("status", "--home", home).out())
        .contains(
            "height 17", "tolerates sample", "can sign", "one governor owns", "phase      sample")
        .startsWith("WARNING    sample: sample");
    assertThat(cli.run("status", "--node", node.url(), "-o", "json").out())
        .contains("\"height\" : \"17\"");
    assertThat(node.asked().get(0)).startsWith("GET /v1/admin/status Bearer " + TOKEN);
    assertThat(node.asked().getLast()).startsWith("GET /v1/node/status -");
  }

  @Test
  void theStatusOfANodeWithoutVerdictsSaysThatItHasNoConditions() {
    ObjectNode status = (ObjectNode) Json.toTree(Responses.status("sample"));
    status.remove("health");
    status.putArray("conditions");
    ((ObjectNode) status.at("/chains/0")).remove("signs");
    node.on("GET /v1/node/status", 200, status.toString());

    assertThat(cli.run("status", "--node", node.url()).exitsWith(0).out())
        .contains("no conditions", "height 17")
        .doesNotContain("can sign");
  }

  @Test
  void theNamesOfARunningNodeComeFromItsStoresUnlessItsAnswerIsComplete() {
    HomeLayout layout = new HomeLayout(home);
    Address own = Address.ofAnyNetwork(address).orElseThrow();
    String names =
        "{\"names\":[{\"address\":\"" + address + "\",\"name\":\"alice\",\"earlier_key\":false}]}";
    assertThat(NameLookup.askNodeOrReadHome(layout)).isEqualTo(NameLookup.readFromHome(layout));
    node.on("GET /v1/validators/names", 200, names);
    assertThat(NameLookup.askNodeOrReadHome(layout).format(own)).contains("alice", "this node");
    node.on("GET /v1/validators/names", 200, names.replace("false", "true"));
    assertThat(NameLookup.askNodeOrReadHome(layout)).isEqualTo(NameLookup.readFromHome(layout));
  }

  @Test
  void aVoteIsSentToTheNodeThatSigns() {
    countVotes();

    Cli.Outcome voted = cli.run("proposal", "vote", ID, "no", "--home", home).exitsWith(0);
    assertThat(voted.out().strip()).isEqualTo("transaction " + ID + " in block 7");
    assertThat(node.asked())
        .filteredOn(request -> request.startsWith("POST"))
        .containsExactly(
            "POST /v1/admin/votes Bearer %s {\"proposal\":\"%s\",\"ballot\":\"no\"}"
                .formatted(TOKEN, ID));
  }

  @Test
  void aValidatorBehindSentriesIsToldWhereTheyDoNotFollow() throws IOException, ConfigException {
    countVotes();
    Path config = home.resolve("config/adn.conf");
    Files.writeString(
        config,
        "\nadn.p2p.sentries = [\"" + Actors.v(1).hex() + "@10.0.0.11:4130\"]\n",
        StandardOpenOption.APPEND);

    assertThat(cli.run("proposal", "vote", ID, "no", "--home", home).exitsWith(0).err())
        .contains("adn.genesis.follow = chain");
    NodeConfig loaded = ConfigLoader.load(new HomeLayout(home), Map.of(), Map.of());
    assertThat(
            SentryAdvice.findYesVoteWarning(loaded, NetworkId.MAINNET, NetworkId.TESTNET::equals))
        .isPresent();
    assertThat(
            SentryAdvice.findYesVoteWarning(loaded, NetworkId.TESTNET, NetworkId.TESTNET::equals))
        .isEmpty();
  }

  @Test
  void aYesThatCannotBeVerifiedIsNotSent() {
    countVotes();

    assertThat(run("proposal vote ID yes --yes --home HOME").exitCode()).isNotZero();
    assertThat(node.asked()).noneMatch(request -> request.startsWith("POST"));
  }

  @Test
  void aYesVoteNeedsConfirmation() {
    countVotes();

    Cli.Outcome alone = run("proposal vote ID yes --force --home HOME").exitsWith(6);
    assertThat(alone.err()).contains("cannot be changed").contains("--yes");

    new Cli()
        .answering("n")
        .run("proposal", "vote", ID, "yes", "--force", "--home", home)
        .exitsWith(6);
    cli.run("proposal", "withdraw", ID, "--home", home).exitsWith(6);
    assertThat(node.asked()).noneMatch(request -> request.startsWith("POST"));

    new Cli()
        .answering("y")
        .run("proposal", "vote", ID, "yes", "--force", "--home", home)
        .exitsWith(0);
    assertThat(
            cli.type("proposal vote %s yes --force --home %s --yes", ID, home).exitsWith(0).err())
        .startsWith("warning: ")
        .contains(ID);
  }

  @Test
  void aYesIsPrecededByTheChangesAndFirstOfAllByALossOfBalances() throws IOException {
    GenesisPair source = Pairs.testnet(4);
    GenesisPair target = Pairs.successor(source, 3, 7);
    TestChains chains = Pairs.chains(source);
    Hash id = Pairs.propose(chains, 1, Pairs.terms(source, target, 40));
    Proposal open = chains.alpha.state().governance().proposal(id).orElseThrow();
    serveGenesis(source);
    countVotes()
        .on("GET /v1/proposals/" + ID, ProposalJson.of(open))
        .on(
            "GET /testnet/alpha/committee/latest?generation=0",
            new CommitteeAtJson(
                ChainIdJson.of(chains.alpha.chain()),
                open.createdAtHeight(),
                CommitteeJson.of(NetworkId.TESTNET, source.committee()),
                source.committee().canonical()));

    Cli.Outcome early = run("proposal vote ID yes --force --yes --home HOME").exitsWith(0);
    assertThat(early.errLines().get(1)).as("after the failed proof").contains("DROPS ALL BALANCES");
    assertThat(early.err()).contains(Responses.address(4).toString());

    for (ChainKind kind : ChainKind.values()) {
      new ParameterStore(new FileDisk(), new HomeLayout(home))
          .write(target.of(kind).parameters().canonical());
    }
    assertThat(run("proposal vote ID yes --force --home HOME").exitsWith(6).err())
        .contains("21 credits");
  }

  @Test
  void anAbbreviatedIdIsCompletedUnlessItIsAmbiguous() {
    String rival = "5f".repeat(4) + "00".repeat(28);
    serveUpgrades(ID, rival);
    countVotes();

    refused(run("proposal vote 5f5f5f5f yes --yes --home HOME"), 2, rival);
    refused(run("proposal vote abcd yes --yes --home HOME"), 3, "unknown-proposal");
    assertThat(node.asked()).noneMatch(request -> request.startsWith("POST"));

    assertThat(run("proposal vote 5F5F5F5F5F... yes --force --yes --home HOME").exitsWith(0).err())
        .contains(ID);
    assertThat(node.asked())
        .filteredOn(request -> request.startsWith("POST"))
        .singleElement()
        .asString()
        .contains(ID);
  }

  @Test
  void afterAnUpgradeTheProposalIsReadFromTheOldChain() {
    serveUpgrades(ID);
    node.on(
        "GET /v1/proposals/" + ID + "/tally?network=testnet&generation=0",
        Responses.tally("rule", true));

    assertThat(run("proposal show 5f5f5f5f --votes --home HOME").exitsWith(0).out())
        .contains("needed 3");
  }

  @Test
  void aWatchDoesNotRepeatTheTallyForEveryBlock() {
    String request = "GET /v1/proposals/" + ID + "/tally";
    TallyJson open = Responses.tally("rule", true);
    node.on(request, open);
    var watch =
        CompletableFuture.supplyAsync(
            () -> run("proposal show ID --watch --home HOME"), task -> new Thread(task).start());

    for (TallyJson next :
        List.of(
            Records.with(open, "height", 8L),
            Records.with(open, "status", ProposalStatus.REJECTED))) {
      long polls = node.asked().stream().filter(asked -> asked.contains("/tally")).count();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () ->
                  node.asked().stream().filter(asked -> asked.contains("/tally")).count() > polls);
      node.on(request, next);
    }

    assertThat(watch.join().exitsWith(0).out()).doesNotContain("at height 8:").contains("rejected");
  }

  @Test
  void withoutTheOldChainTheCertificateEndsAWatch() throws IOException {
    serveUpgrades(ID);

    JsonNode last = run("proposal show ID --watch --home HOME -o json").json();

    assertThat(last.path("status").asString()).isEqualTo("approved");
    assertThat(last.propertyNames())
        .containsExactlyElementsOf(Iterables.concat(Json.keys(TallyJson.class), List.of("votes")));
    refused(run("proposal show ID --votes --home HOME"), 4, "height 45");
  }

  @Test
  void validatorsHaveNamesInTextOnly() {
    Address carol = Responses.address(3);
    node.on(
        "GET /v1/validators/names",
        new NamesJson(List.of(new NameJson(carol, new DisplayName("carol"), false))));
    node.on("GET /v1/proposals/" + ID + "/tally", Responses.tally(address, true));

    assertThat(run("proposal show ID --votes --node " + node.url()).out())
        .contains("divergent carol (" + carol.brief() + ")");
    assertThat(run("proposal show ID --votes -o json --node " + node.url()).out())
        .doesNotContain("carol");
    assertThat(run("proposal show ID --votes --home HOME").out())
        .contains(address + " (this node)");
    assertThat(run("keys list --home HOME").out()).contains(address).doesNotContain("this node");
  }

  @Test
  void anAbbreviatedIdMustBeUniqueAmongUpgradesAndChanges() {
    Hash rival = Hash.ofHex("5f".repeat(4) + "00".repeat(28));
    serveUpgrades(ID);
    var change =
        new ChangeProposal(
            rival,
            new ValidatorChange.Remove(Actors.v(2), Optional.empty()),
            Actors.v(1),
            1,
            9,
            List.of(),
            List.of(),
            0,
            ChangeStatus.OPEN,
            0);
    node.on(
        "GET /v1/validators/changes?skip=0",
        new ChangeListJson(1, List.of(ChangeJson.of(NetworkId.TESTNET, change)), Optional.empty()));

    refused(run("proposal vote 5f5f5f5f yes --yes --home HOME"), 2, rival.hex());
  }

  @Test
  void aTallySaysHowFarItsHeightsAre() {
    node.on("GET /v1/proposals/" + ID + "/tally", Responses.tally("rule", true))
        .on(
            "GET /v1/validators",
            200,
            "{\"alpha\":{\"parameters\":{\"block_interval_millis\":600000}}}");

    assertThat(run("proposal show ID --votes --home HOME").out())
        .contains("30 (in about 4 h, at ", "40 (in about 6 h, at ");
  }

  /** Serves certificates of upgrades of testnet g0 at height 45, with these proposal ids. */
  private void serveUpgrades(String... ids) {
    GenesisPair pair = Pairs.testnet(4);
    ChainIdJson chain = ChainIdJson.of(pair.id().chain(ChainKind.ALPHA));
    List<UpgradeCertificateJson> upgrades =
        Json.mapList(
            List.of(ids),
            id ->
                new UpgradeCertificateJson(
                    chain, Hash.ofHex(id), 45, Responses.ID, chain, 3, 3, Bytes.EMPTY));
    node.on(
        "GET /network/genesis/certificate",
        new GenesisCertificateJson(PairJson.of(pair.id()), List.of(), upgrades));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          409 | voting-over  |      | 3 | voting-over: details
          409 | yes-is-final | wait | 3 | yes-is-final: details (wait)
          422 |              |      | 3 | status 422
          401 | no-token     |      | 5 | token
          503 | starting     |      | 5 | starting: details
          503 | not-ready    |      | 3 | not-ready: details
          422 | not-ready    |      | 3 | not-ready: details
          500 | bug          |      | 1 | bug: details
          202 |              |      | 5 | JSON
          """)
  void mapsEachHttpStatusToAnExitCode(
      int status, String code, String hint, int exitCode, String says) {
    String body =
        code == null
            ? "no json"
            : Json.write(Responses.problem(status, code, "details", Optional.ofNullable(hint)))
                .utf8();
    node.on("POST /v1/admin/votes", status, body);

    refused(cli.run("proposal", "vote", ID, "abstain", "--home", home), exitCode, says);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "proposal vote ID no",
        "proposal withdraw ID --yes",
        "tx transfer --chain alpha --to ADDRESS --amount 1"
      })
  void aStoppedNodeIsUnreachable(String command) throws Exception {
    Files.delete(home.resolve("run/admin.json"));

    refused(run(command + " --home " + home), 5, "adn start --home " + home);

    Files.writeString(
        home.resolve("run/admin.json"),
        "{\"port\":1,\"token\":\"t\",\"pid\":" + ProcessHandle.current().pid() + "}");
    refused(run(command + " --home " + home), 5, "http://127.0.0.1:1");
    Files.writeString(home.resolve("run/admin.json"), "{\"port\":");
    refused(run(command + " --home " + home), 2, "admin.json");
  }

  @ParameterizedTest
  @ValueSource(strings = {"proposal vote ID no", "account history ADDRESS"})
  void aCopyOfAHomeDoesNotReachTheNodeOfTheOriginal(String command) throws Exception {
    Path copy = directory.resolve("copy");
    Directories.copy(home, copy);

    refused(run(command + " --home " + copy), 5, "adn start --home " + copy);
    Files.delete(copy.resolve("run/admin.json"));
    refused(run(command + " --home " + copy), 5, "adn start --home " + copy);
  }

  @ParameterizedTest
  @CsvSource({"expired, 4", "chain-left, 4", "sequence-used, 3"})
  void aDroppedVoteEndsTheWait(String reason, int exitCode) {
    node.on("POST /v1/admin/votes", 202, recordedVote())
        .on(
            "GET /network/alpha/transaction/" + ID,
            TransactionStatusJson.dropped(Rejection.of(reason, "Why.")));

    refused(run("proposal vote ID no --home HOME"), exitCode, reason);
  }

  @Test
  void aVoteThatTimesOutExitsWithFour() {
    node.on("POST /v1/admin/votes", 202, recordedVote());

    refused(run("proposal vote ID no --home HOME --timeout 0"), 4, "may still count");
  }

  @Test
  void aVoteThatNeedsApprovalEndsAtOnceUnlessToldToWait() {
    node.on(
        "POST /v1/admin/votes",
        202,
        "{\"voter\":\"%s\",\"waits_for\":\"its approval.\",\"needs_approval\":true}"
            .formatted(address));

    String vote = "proposal vote ID yes --force --yes --timeout 0 --home HOME";
    assertThat(run(vote).exitsWith(0).out()).contains("its approval");
    refused(run(vote + " --wait"), 4, "is final");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tx transfer --chain alpha --to axtest1qq --amount 1 --home HOME  | 'axtest1qq'
          tx transfer --chain beta --to ADDRESS --amount 1 --home HOME     | alpha, delta
          tx transfer --chain alpha --to ADDRESS --amount 0 --home HOME    | --amount
          tx transfer --chain alpha --to ADDRESS --amount x --home HOME    | '--amount'
          proposal vote 12 yes --home HOME                                 | '12'
          proposal vote ID maybe --home HOME                               | yes, no, abstain
          proposal show ID                                                 | --node
          """)
  void malformedArgumentsAreUsageErrors(String command, String says) {
    refused(run(command), 2, says);
    assertThat(node.asked()).isEmpty();
  }

  @Test
  void aTallySaysWhatIsNeeded() {
    node.on("GET /v1/proposals/" + ID + "/tally", Responses.tally("governors_yes", true));

    Cli.Outcome tally = cli.run("proposal", "show", "--votes", ID, "--home", home);

    assertThat(tally.out())
        .contains(
            "needed 3, missing 1, can still pass",
            "no   governors that voted yes: have 2, need 3",
            "divergent " + Responses.address(3),
            "target chain tolerates 1: 0 of its 5",
            "source chain tolerates none",
            "stays " + Responses.address(1) + " governor, last signed height 7",
            "stays " + Responses.address(2) + " public, has not signed");
    assertThat(cli.type("proposal show %s --votes --node %s -o json", ID, node.url()).out())
        .contains("\"can_still_pass\" : true");
  }

  @Test
  void theCountComesWithEachVote() throws IOException {
    TallyJson tally = Responses.tally("rule", true);
    Hash id = tally.proposalId();
    BallotJson cast = new BallotJson(Responses.address(4), Ballot.NO, 6, id, 0);
    node.on("GET /v1/proposals/" + ID + "/tally", tally)
        .on(
            "GET /v1/proposals/" + id + "/votes",
            new VotesJson(id, 7, List.of(new VoteJson(cast, Optional.empty(), Optional.empty()))));

    assertThat(run("proposal show ID --votes --home HOME").exitsWith(0).out())
        .containsSubsequence("needed 3", Responses.address(4).toString(), "no", "at height 6");
    JsonNode json = run("proposal show ID --votes --home HOME -o json").json();
    assertThat(json.at("/needed").asInt()).isEqualTo(3);
    assertThat(json.at("/votes/0/ballot").asString()).isEqualTo("no");
    refused(run("proposal show ID --votes --verify --home HOME"), 2, "--votes");
  }

  @Test
  void anUnknownProposalIsRefused() {
    refused(cli.run("proposal", "show", "--votes", ID, "--home", home), 3, "unknown-proposal");
  }

  @Test
  void submitPinsBothParameterFilesBeforeItProposes() throws Exception {
    GenesisPair source = Pairs.testnet(4);
    ChainId alpha = source.id().chain(ChainKind.ALPHA);
    Path terms = draft(source);
    ProposalTerms drafted = InputFile.read(terms, ProposalTerms.CODEC);
    Transaction body = new Transaction(alpha, Actors.v(1), 7, new Payload.SubmitProposal(drafted));
    TransactionJson sent =
        TransactionJson.of(new SignedTransaction(body, Actors.pair(1).sign(body.signingBytes())));
    node.on("GET /network/alpha/transaction/" + ID, TransactionStatusJson.pending(sent, 1000));
    node.on("POST /v1/admin/parameters", 202, "{\"id\":\"" + ID + "\"}")
        .on("POST /v1/admin/proposals", 202, "{\"id\":\"" + ID + "\"}");

    Cli.Outcome submitted =
        cli.type(
                "proposal submit %s --yes --home %s --params %s",
                terms, home, directory.resolve("next"))
            .exitsWith(0);

    assertThat(submitted.errLines().getFirst()).contains("DROPS ALL BALANCES");
    assertThat(submitted.out()).contains(drafted.id(alpha, Actors.v(1), 7).hex());
    assertThat(node.asked().stream().filter(one -> one.startsWith("POST")).toList().get(2))
        .contains(InputFile.read(terms, ProposalTerms.CODEC).canonical().hex());
    refused(
        cli.run("proposal", "submit", terms, "--home", home),
        4,
        InputFile.read(terms, ProposalTerms.CODEC).alphaParams().toString());
  }

  @Test
  void verifyTakesTheChainFromItsHomeAndNotFromTheNode() throws Exception {
    serveGenesis(genesis());
    Files.copy(directory.resolve("genesis/pins.json"), home.resolve("config/pins.json"));
    refused(cli.run("proposal", "show", "--verify", ID, "--home", home), 3, "no genesis");
  }

  @Test
  void fetchWithPinsRequiresAttestations() throws Exception {
    GenesisPair source = genesis();
    serveGenesis(source);
    Path pins = directory.resolve("genesis/pins.json");
    node.on(
        "GET /network/genesis/certificate",
        new GenesisCertificateJson(PairJson.of(source.id()), List.of(), List.of()));

    refused(
        cli.type(
            "genesis export %s --node %s --pins %s", directory.resolve("none"), node.url(), pins),
        3,
        "0 of 1");
    assertThat(directory.resolve("none")).doesNotExist();
    KeyPair governor =
        KeyFile.read(
            home.resolve("keys/validator.key"), Passphrase.read(home.resolve("keys/passphrase")));
    AttestationJson signed = AttestationJson.of(Pairs.attestation(source, governor));
    node.on(
        "GET /network/genesis/certificate",
        new GenesisCertificateJson(PairJson.of(source.id()), List.of(signed), List.of()));

    cli.type("genesis export %s --node %s --pins %s", directory.resolve("got"), node.url(), pins)
        .exitsWith(0);
    assertThat(InputFile.read(directory.resolve("got"), GenesisPair.CODEC)).isEqualTo(source);
  }

  @Test
  void theJournalOfARunningNodeIsVerifiedThroughItsAdminPort() throws Exception {
    serveJournal(journal(genesis()));

    Cli.Outcome verified = cli.run("journal", "verify", "--home", home).exitsWith(0);
    assertThat(verified.out()).contains("ok: 2 events in 1 stream", "--checkpoint");
    assertThat(cli.run("journal", "streams", "--home", home).out()).contains("genesis", "2 events");
    assertThat(cli.run("journal", "show", "genesis", "--home", home).out().lines()).hasSize(2);
    refused(cli.run("journal", "show", "nothing", "--home", home), 3, "genesis");
  }

  @Test
  void verifyExitsWithThreeForABrokenLinkAndFourForUnknownEvents() throws Exception {
    List<String> records = journal(genesis());
    serveJournal(records.subList(1, 2));

    Cli.Outcome wrong = cli.run("journal", "verify", "--home", home, "-o", "json").exitsWith(3);
    assertThat(JSON.readTree(wrong.out()).path("verdict").asString()).isEqualTo("wrong");
    serveRecords(1, records);

    new Cli()
        .codecs(org.alphadelta.journal.EventCodecs.of(List.of()))
        .run("journal", "verify", "--home", home)
        .exitsWith(4);
  }

  @Test
  void verifyExitsWithFourWithoutAJournal() {
    lock.close();
    refused(cli.run("journal", "verify", "--home", home), 4, "journal-missing");
  }

  /** Serves these records from the fake node, and gives its home a pin file and an anchor. */
  private void serveJournal(List<String> records) throws Exception {
    node.on("GET /v1/admin/journal/streams", 200, "{\"streams\":[\"genesis\"]}");
    serveRecords(1, records);
    serveRecords(3, List.of());
    Files.createDirectories(home.resolve("journal"));
    Files.copy(directory.resolve("genesis/pins.json"), home.resolve("config/pins.json"));
    JournalAnchorFile.create(new FileDisk(), new HomeLayout(home), JournalAnchor.EMPTY.canonical())
        .close();
  }

  private void serveRecords(int from, List<String> records) {
    node.on(
        "GET /v1/admin/journal/streams/genesis/records?from=" + from + "&limit=500",
        new RecordsJson("genesis", from + records.size(), Json.mapList(records, Bytes::ofHex)));
  }

  private static List<String> journal(GenesisPair pair) {
    List<GenesisEvent> events =
        List.of(
            new GenesisEvent.CacheQuarantined(pair.id(), "a missing end"),
            new GenesisEvent.CacheQuarantined(pair.id(), "a flipped bit"));
    return Histories.stream("genesis", events).stream().map(r -> r.canonical().hex()).toList();
  }

  private GenesisPair genesis() throws Exception {

    run("genesis create --network testnet --generation 0 --governor ADDRESS --out "
            + directory.resolve("genesis"))
        .exitsWith(0);
    return InputFile.read(directory.resolve("genesis/genesis.pair"), GenesisPair.CODEC);
  }

  /** Serves chains that take proposals, and writes a file of terms apart from its genesis. */
  private Path draft(GenesisPair source) throws IOException {
    ChainIdJson alpha = ChainIdJson.of(source.id().chain(ChainKind.ALPHA));
    long height = source.alpha().header().deltaMinAlphaBlocks();
    serveGenesis(source);
    node.on(
            "GET /network/alpha/height/latest",
            new HeadJson(alpha, height, source.alpha().hash(), Optional.empty()))
        .on(
            "GET /testnet/alpha/committee/latest?generation=0",
            new CommitteeAtJson(
                alpha,
                height,
                CommitteeJson.of(NetworkId.TESTNET, source.committee()),
                source.committee().canonical()));
    GenesisPair target = Pairs.successor(source, 3, 7);
    GenesisFolder.create(directory.resolve("next"), target);
    return Files.write(
        directory.resolve("upgrade.terms"), Pairs.terms(source, target, 40).canonical().toArray());
  }

  private void serveGenesis(GenesisPair pair) {
    node.on("GET /network/genesis", GenesisPairJson.of(pair));
  }

  private Cli.Outcome run(String line) {
    return cli.run(
        Stream.of(line.strip().split(" +"))
            .map(
                w ->
                    w.replace("ADDRESS", address)
                        .replaceAll("^ID$", ID)
                        .replaceAll("^HOME$", home.toString()))
            .toArray());
  }

  /** Lets the node take a vote, and show it in a block. */
  private StubServer countVotes() {
    Address voter = Address.ofAnyNetwork(address).orElseThrow();
    List<VoteJson> votes =
        Stream.of(Ballot.values())
            .map(ballot -> new BallotJson(voter, ballot, 7, Hash.ofHex(ID), 0))
            .map(cast -> new VoteJson(cast, Optional.empty(), Optional.empty()))
            .toList();
    return node.on("POST /v1/admin/votes", 202, recordedVote())
        .on("GET /v1/proposals/" + ID + "/votes", new VotesJson(Hash.ofHex(ID), 7, votes));
  }

  private String recordedVote() {
    return "{\"id\":\"%s\",\"voter\":\"%s\"}".formatted(ID, address);
  }

  private static void refused(Cli.Outcome outcome, int exitCode, String says) {
    outcome.exitsWith(exitCode);
    assertThat(outcome.err()).contains(says);
    assertThat(outcome.errLines().get(outcome.errLines().size() - 1)).startsWith("adn: ");
    assertThat(outcome.out()).isEmpty();
  }

  @Test
  void anErrorKeepsTheCodeOfTheNodesAnswer() {
    Answer building =
        Problem.of(Status.UNAVAILABLE, "index-building", "a gap", "an index").toAnswer();
    node.on("GET /v1/admin/status", 503, building.body().utf8());
    NodeHttpClient client = NodeHttpClient.forAdminPort(node.port(), "token");
    assertThatThrownBy(() -> client.get("/v1/admin/status"))
        .isInstanceOfSatisfying(
            OperatorError.class,
            e ->
                assertThat(e)
                    .matches(NodeHttpClient::isNotReady)
                    .matches(NodeHttpClient::isIndexUnavailable));
    client.shutdown();
  }

  @Test
  void aRevokedTokenIsRefused() {
    node.on("GET /v1/admin/status", 401, "");
    NodeHttpClient client = NodeHttpClient.forAdminPort(node.port(), "adn_revoked");
    assertThatThrownBy(() -> client.get("/v1/admin/status"))
        .isInstanceOfSatisfying(OperatorError.class, e -> assertThat(e.exitCode()).isEqualTo(3));
    client.shutdown();
  }
}
