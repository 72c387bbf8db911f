package org.alphadelta.operator.relaunch;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.AccountsCheck;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.StopReport.ChainEnd;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Validators 1 and 2 have survived as Alice and Bob, and 3 and 4 are lost. Alice's old home has two
 * blocks of each chain. Bob is only a key, and may be dishonest.
 */
@Tag("campaign")
class RelaunchTest extends RelaunchScene {
  private static final ChainParameters OLD_PARAMETERS =
      new ChainParameters(2_000, 50_000, 30_000, 3_000, 1_000_000, 3_000, 7, 1_900, 0, 0);
  private static final KeyPair PAYER = Actors.pair(5);
  private static final PublicKey PAYEE = Actors.v(6);

  private static final GenesisPair OLD =
      GenesisGenerator.generatePair(of(ALPHA), of(DELTA), Optional.empty());

  private final TestChains chains =
      new TestChains(
          List.of(GenesisGenerator.origin(OLD.alpha()), GenesisGenerator.origin(OLD.delta())));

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

  @BeforeEach
  void theOldNetworkDies() throws IOException {
    chains.alphaBlock(pay(chains.alpha, 100, "rent"));
    chains.alphaBlock();
    chains.deltaBlock(pay(chains.delta, 7_000, "car"));
    chains.deltaBlock();
    begin(OLD);
    store(chains);
    choose("");
  }

  @Test
  void theGenesisHasEachChainsOwnAccountsAndTheOldParameters() throws IOException {
    choose("memo-byte-fee = 3");
    GenesisPair pair = pair(found().json());

    for (ChainHead head : List.of(chains.alpha, chains.delta)) {
      GenesisParameters restarted = pair.of(head.kind()).parameters();
      var last = new AccountsRoot.Restart(head.chain(), new BlockId(2, head.hash()), 1);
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
    assertThat(alpha.at("/later_blocks/0/transfers/0/id").asString())
        .isEqualTo(transfer.id().hex());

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
  void aByzantineNodeCannotInventAPayment() throws IOException {
    Block next = chains.build(chains.alpha);
    SignedTransaction own = TestChains.sign(chains.alpha, bob, TestChains.pay(PAYEE, 1));
    var forged =
        List.of(
            new SignedTransaction(pay(chains.alpha, 900, "gift").transaction(), own.signature()));
    Header header = Records.with(next.header(), "transactionRoot", Block.transactionRoot(forged));
    report("bob", List.of(2), List.of(new Block(header, forged)), 2);

    JsonNode later = found().json().at("/restart/0/later_blocks/0");

    assertThat(later.path("hash").asString()).isEqualTo(header.hash().hex());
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
        files
            .readChunk(files.readOutline(accounts.root()).orElseThrow().parts().getFirst())
            .orElseThrow();
    AccountsCheck restart = new AccountsCheck(accounts);
    files.markValidated(accounts);

    assertThat(restart.checkAndCount(all).or(restart::checkFinalCount)).isEmpty();
    assertThat(new AccountsCheck(new AccountsRoot(accounts.root(), 2)).checkAndCount(all))
        .isPresent();
    assertThat(files.hasValidatedAccounts(new AccountsRoot(accounts.root(), 2))).isFalse();
    assertThat(
            GenesisGenerator.check(
                GenesisGenerator.generatePair(
                    pair.alpha().parameters(),
                    pair.delta().parameters(),
                    Optional.of(old.id().alpha()))))
        .isPresent();
  }

  @Test
  void theOldPinFileIsToldOfTheRelaunch() throws IOException {
    found().exitsWith(0);
    new Cli().run("genesis", "show", out(), "--pins", pins).isRefused(3, "network-restarted");

    pin(Pins.of(Pairs.successor(OLD, 4, 1)));
    new Cli().run("genesis", "show", out(), "--pins", pins).isRefused(3, "genesis-wrong-network");
    new Cli().run("genesis", "show", out(), "--pins", out().resolve("pins.json")).exitsWith(0);
  }

  private static SignedTransaction pay(ChainHead head, long amount, String key) {
    return TestChains.sign(head, PAYER, TestChains.payOnce(PAYEE, amount, key));
  }

  private static String address(int validator) {
    return new Address(NetworkId.TESTNET, Actors.v(validator)).toString();
  }

  private void choose(String more) throws IOException {
    choose(chains.alpha, chains.delta, more);
  }
}
