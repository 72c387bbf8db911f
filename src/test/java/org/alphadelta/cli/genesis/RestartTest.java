package org.alphadelta.cli.genesis;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.InputFile;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.AccountsCheck;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisAccount;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.StopReport;
import org.alphadelta.genesis.StopReport.ChainEnd;
import org.alphadelta.governance.Actors;
import org.alphadelta.governance.Application;
import org.alphadelta.harness.Directories;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Validators 1 and 2 have survived as Alice and Bob, and 3 and 4 are lost. Alice's old home has two
 * blocks of each chain. Bob is only a key, and may be dishonest.
 */
class RestartTest {
  private static final ChainParameters OLD_PARAMETERS =
      new ChainParameters(2_000, 50_000, 30_000, 3_000, 1_000_000, 3_000, 7, 1_900, 0, 0);
  private static final KeyPair PAYER = Actors.pair(5);
  private static final PublicKey PAYEE = Actors.v(6);

  @TempDir private static Path homes;

  private final GenesisPair old = GenesisGenerator.pair(of(ALPHA), of(DELTA), Optional.empty());
  private final TestChains chains =
      new TestChains(
          List.of(GenesisGenerator.origin(old.alpha()), GenesisGenerator.origin(old.delta())));
  private final List<Object> reports = new ArrayList<>();

  @TempDir private Path directory;
  private KeyPair bob = Actors.pair(7);
  private int runs;

  private static GenesisParameters of(ChainKind kind) {
    return GenesisParameters.of(
        NetworkId.TESTNET,
        0,
        kind,
        OLD_PARAMETERS,
        0,
        Actors.committee(4, 0),
        List.of(new GenesisAccount(PAYER.publicKey(), 10_000)));
  }

  @BeforeAll
  static void aliceCreatesHerNewHome() throws IOException {
    Cli.init(homes.resolve("new"), "testnet");
  }

  @BeforeEach
  void theOldNetworkDies() throws IOException {
    chains.alphaBlock(pay(chains.alpha, 100, "rent"));
    chains.alphaBlock();
    chains.deltaBlock(pay(chains.delta, 7_000, "car"));
    chains.deltaBlock();
    Directories.copy(homes.resolve("new"), directory.resolve("old"));
    HomeLayout home = new HomeLayout(directory.resolve("old"));
    new ChainDirectory(new FileDisk(), home, old.id()).ensure(old);
    for (ChainKind kind : ChainKind.values()) {
      try (LevelBlockStore store = LevelBlockStore.open(home.blocks(old.id(), kind))) {
        ChainHead head = ChainHead.genesis(store.initialize(GenesisGenerator.origin(old.of(kind))));
        for (CertifiedBlock block : kind == ALPHA ? chains.alphaBlocks : chains.deltaBlocks) {
          LedgerStep step = Ledger.apply(head, block, chains.view, TestChains.VERIFIER);
          head = ((LedgerStep.Applied) step).storeIn(store);
        }
      }
    }
    choose("");
    report("alice", List.of(1), List.of());
    report("bob", List.of(2), List.of());
  }

  @Test
  void theGenesisHasEachChainsOwnAccountsAndTheOldParameters() throws IOException {
    choose("memo-byte-fee = 3");
    GenesisPair pair = pair(found().json());

    for (ChainHead head : List.of(chains.alpha, chains.delta)) {
      GenesisParameters restarted = pair.of(head.kind()).parameters();
      var last = new AccountsRoot.Restart(head.chain(), new Anchor(2, head.hash()), 1);
      assertThat(restarted.stored())
          .contains(new AccountsRoot(head.state().accountsRoot(), 2, Optional.of(last)));
      assertThat(restarted.chain()).isEqualTo(Records.with(OLD_PARAMETERS, "memoByteFee", 3L));
    }
    assertThat(new Cli().run("genesis", "show", out()).exitsWith(0).out())
        .contains(chains.delta.hash().hex(), "2, with a supply of 9,993 credits");
  }

  @Test
  void restartsFromDifferentBlocksDifferEvenWithTheSameAccounts() throws IOException {
    GenesisPair first = pair(found().json());
    report("exchange", List.of(), List.of(chains.alphaBlock().block()), 1, 3, 4);
    choose("");

    GenesisPair second = pair(found().json());

    assertThat(second.alpha().header().stateRoot()).isEqualTo(first.alpha().header().stateRoot());
    assertThat(second.id().alpha()).isNotEqualTo(first.id().alpha());
  }

  @Test
  void anybodysLaterBlockOverridesTheChoiceAndNamesWhoHidIt() throws IOException {
    Block paid = chains.deltaBlock(pay(chains.delta, 500, "deposit")).block();
    report("exchange", List.of(), List.of(paid), 2, 3, 4);

    assertThat(refused(3))
        .contains("restart.delta = 3 " + paid.hash().hex(), address(2) + " has precommitted delta")
        .doesNotContain(address(1));

    choose("");
    assertThat(pair(found().json()).delta().header().stateRoot())
        .isEqualTo(paid.header().stateRoot());
  }

  @Test
  void aPrecommittedBlockIsShownUntilTheReportsTogetherCertifyIt() throws IOException {
    SignedTransaction transfer = pay(chains.alpha, 55, "late");
    Block next = chains.build(chains.alpha, transfer);
    report("alice", List.of(1), List.of(next), 1, 3);

    JsonNode alpha = found().json().at("/restart/0");
    assertThat(alpha.path("stopped")).hasSize(2);
    assertThat(alpha.at("/later_blocks/0/precommits")).hasSize(2);
    assertThat(alpha.at("/later_blocks/0/transfers/0/id").asText()).isEqualTo(transfer.id().hex());

    report("bob", List.of(2), List.of(next), 2);
    assertThat(refused(3))
        .contains("restart.alpha = 3 " + next.hash().hex())
        .doesNotContain("omits", "invalid signature");
  }

  @Test
  void aPrecommitOfAForgottenRoundFramesNobody() throws IOException {
    Block next = chains.build(chains.alpha);
    Vote last = new Vote(VoteType.PRECOMMIT, 3, 9, Optional.of(next.hash()), Actors.v(1));
    var votes =
        List.of(new SignedVote(last, Actors.pair(1).sign(last.signingBytes(chains.alpha.chain()))));
    write(
        "alice",
        new StopReport(
            List.of(ChainEnd.of(chains.alpha.chain(), List.of(), votes, List.of(Actors.pair(1)))),
            false));
    report("bob", List.of(2), List.of(next), 1);

    assertThat(found().exitsWith(0).err()).doesNotContain("omits", "invalid signature");
  }

  @Test
  void forgedVotesAndStrangersCountForNothing() throws IOException {
    Block next = chains.build(chains.alpha);
    List<SignedVote> votes = new ArrayList<>(precommits(next, 2, 5, 6));
    precommits(next, 3, 4)
        .forEach(one -> votes.add(new SignedVote(one.vote(), votes.getFirst().signature())));
    var stopped = List.of(new VoteSignature(Actors.v(3), votes.getFirst().signature()));
    write(
        "bob",
        new StopReport(
            List.of(new ChainEnd(chains.alpha.chain(), List.of(next), votes, stopped)), false));

    Cli.Outcome built = found();
    assertThat(built.err()).contains("invalid signature");
    JsonNode alpha = built.json().at("/restart/0");

    assertThat(alpha.at("/later_blocks/0/precommits").toString())
        .isEqualTo("[\"" + address(2) + "\"]");
    assertThat(alpha.path("stopped").toString()).isEqualTo("[\"" + address(1) + "\"]");
  }

  @Test
  void aLiarCannotInventAPayment() throws IOException {
    Block next = chains.build(chains.alpha);
    SignedTransaction own = TestChains.sign(chains.alpha, bob, TestChains.pay(PAYEE, 1));
    var forged =
        List.of(
            new SignedTransaction(pay(chains.alpha, 900, "gift").transaction(), own.signature()));
    Header header = Records.with(next.header(), "transactionRoot", Block.transactionRoot(forged));
    report("bob", List.of(2), List.of(new Block(header, forged)), 2);

    JsonNode later = found().json().at("/restart/0/later_blocks/0");

    assertThat(later.path("hash").asText()).isEqualTo(header.hash().hex());
    assertThat(later.path("transfers")).isEmpty();
  }

  @Test
  void theChoiceMustBeTheEndOfTheOwnHome() throws IOException {
    String end = "restart.alpha = 2 " + chains.alpha.hash().hex();
    chains.alpha = chains.alphaHeads.get(1);
    choose("");
    assertThat(refused(3)).contains(end);

    chains.alpha = chains.alphaHeads.get(2);
    chains.alphaTo(4);
    choose("");
    assertThat(refused(4)).contains("founding file names alpha block 4");
  }

  @Test
  void aBlockBeyondTheNextAlsoOverrides() throws IOException {
    chains.alphaTo(4);
    report("exchange", List.of(), List.of(chains.alphaBlocks.getLast().block()), 2, 3, 4);

    assertThat(refused(4)).contains("exchange certifies alpha block 4");
  }

  @Test
  void deltaMayNotReferToALaterAlphaBlock() throws IOException {
    ChainHead chosen = chains.alpha;
    chains.alphaBlock();
    report("bob", List.of(2), List.of(chains.deltaBlock().block()), 2, 3, 4);
    chains.alpha = chosen;
    choose("");

    assertThat(refused(4)).contains("refers to Alpha block 3");
  }

  @Test
  void aForkOrAnotherNetworkIsRefused() throws IOException {
    ChainHead parent = chains.alphaHeads.get(1);
    report("exchange", List.of(), List.of(chains.build(parent, pay(parent, 1, "fork"))), 2, 3, 4);
    assertThat(refused(3)).contains("another alpha block 2");

    write("exchange", new StopReport(List.of(), false));
    assertThat(refused(3)).contains("says nothing about");

    ChainId later = new ChainId(NetworkId.TESTNET, 1, ALPHA, chains.alpha.hash());
    List<SignedVote> votes = precommits(chains.alphaBlocks.getFirst().block(), 2);
    write(
        "exchange",
        new StopReport(List.of(ChainEnd.of(later, List.of(), votes, List.of())), false));
    assertThat(refused(3)).contains("has votes on testnet g1");
  }

  @Test
  void noFoundersReportCanBeLeftOutOrReplaced() throws IOException {
    apply();
    report("bob", List.of(2), List.of(chains.build(chains.alpha)), 2);

    build().isRefused(3, "bob.json was not signed for");
  }

  @Test
  void noOldKeyMayReturn() throws IOException {
    bob = Actors.pair(2);

    assertThat(refused(3)).contains("bob", "a validator key of the old network");
  }

  @Test
  void nobodyAppliesBeforeTheStopOrForMoreCredits() throws IOException {
    new Cli()
        .type(
            "validator apply --founding %s --name alice --home %s",
            file("founding"), homes.resolve("new"))
        .isRefused(2, "adn signer stop");
    write("alice", new StopReport(List.of(), true));
    applyAlice().isRefused(3, "remote signer");
    choose("credits.bob = 9");
    applyAlice().isRefused(2, "credits");
  }

  @Test
  void onlyARestartMayHaveReceipts() throws IOException {
    GenesisPair pair = pair(found().json());
    AccountsRoot accounts = pair.alpha().parameters().stored().orElseThrow();
    StateFiles files = new StateFiles(new FileDisk(), out().resolve("state"));
    StateChunk all =
        files.chunk(files.outline(accounts.root()).orElseThrow().parts().getFirst()).orElseThrow();
    AccountsCheck restart = new AccountsCheck(accounts);
    files.checked(accounts);

    assertThat(restart.add(all).or(restart::end)).isEmpty();
    assertThat(new AccountsCheck(new AccountsRoot(accounts.root(), 2)).add(all)).isPresent();
    assertThat(files.has(new AccountsRoot(accounts.root(), 2))).isFalse();
    assertThat(
            GenesisGenerator.check(
                GenesisGenerator.pair(
                    pair.alpha().parameters(),
                    pair.delta().parameters(),
                    Optional.of(old.id().alpha()))))
        .isPresent();
  }

  private static SignedTransaction pay(ChainHead head, long amount, String key) {
    return TestChains.sign(head, PAYER, TestChains.payOnce(PAYEE, amount, key));
  }

  private static String address(int validator) {
    return new Address(NetworkId.TESTNET, Actors.v(validator)).toString();
  }

  private static List<SignedVote> precommits(Block block, Integer... validators) {
    CommitCertificate all =
        TestChains.certify(
                block.header().chain(), block, Stream.of(validators).map(Actors::v).toList())
            .certificate();
    return all.signatures().stream()
        .map(one -> new SignedVote(all.vote(one.validator()), one.signature()))
        .toList();
  }

  private void report(String name, List<Integer> keys, List<Block> blocks, Integer... precommitted)
      throws IOException {
    List<ChainEnd> ends = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      List<Block> own = blocks.stream().filter(one -> one.header().chain().kind() == kind).toList();
      List<SignedVote> votes =
          own.stream().flatMap(one -> precommits(one, precommitted).stream()).toList();
      ends.add(
          ChainEnd.of(old.id().chain(kind), own, votes, keys.stream().map(Actors::pair).toList()));
    }
    write(name, new StopReport(ends, false));
  }

  private void write(String name, StopReport report) throws IOException {
    reports.addAll(List.of("--stopped", Files.write(file(name), report.canonical().toArray())));
  }

  /** Names the newest blocks of {@link #chains} in the founding file. */
  private void choose(String more) throws IOException {
    Files.write(
        file("founding"),
        List.of(
            "network = testnet",
            "governors = alice, bob",
            FoundingFile.Restart.line(
                ALPHA, new Anchor(chains.alpha.height(), chains.alpha.hash())),
            FoundingFile.Restart.line(
                DELTA, new Anchor(chains.delta.height(), chains.delta.hash())),
            more));
  }

  private Cli.Outcome applyAlice() throws IOException {
    Files.deleteIfExists(file("alice.json"));
    return new Cli()
        .type(
            "validator apply --founding %s --name alice --home %s --stopped %s --out %s",
            file("founding"), homes.resolve("new"), file("alice"), file("alice.json"));
  }

  private void apply() throws IOException {
    applyAlice().exitsWith(0);
    ChainId id =
        FoundingFile.read(file("founding")).id(InputFile.read(file("bob"), StopReport.CODEC));
    Application signed = Application.sign(id, bob, Optional.empty(), DisplayName.parse("bob"));
    Files.write(file("bob.json"), Json.write(ApplicationJson.of(id, signed)).toArray());
  }

  private Cli.Outcome found() throws IOException {
    apply();
    return build();
  }

  private Cli.Outcome build() {
    runs++;
    List<Object> words =
        new ArrayList<>(List.of("genesis", "found", "--yes", "-o", "json", file("founding")));
    words.addAll(List.of(file("alice.json"), file("bob.json"), "--old-home", file("old")));
    words.addAll(List.of("--home", homes.resolve("new"), "--out", out()));
    words.addAll(reports);
    return new Cli().run(words.toArray());
  }

  private String refused(int exitCode) throws IOException {
    Cli.Outcome outcome = found().exitsWith(exitCode);
    assertThat(out()).doesNotExist();
    return outcome.err();
  }

  private GenesisPair pair(JsonNode found) throws IOException {
    return InputFile.read(
        Path.of(found.path("directory").asText(), "genesis.pair"), GenesisPair.CODEC);
  }

  private Path out() {
    return file("genesis" + runs);
  }

  private Path file(String name) {
    return directory.resolve(name);
  }
}
