package org.alphadelta.cli.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.actor.Pairs;
import org.alphadelta.api.json.ChainApi;
import org.alphadelta.api.json.ChainApi.TransactionJson;
import org.alphadelta.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.api.json.GenesisApi.GenesisJson;
import org.alphadelta.api.json.GenesisApi.ParametersJson;
import org.alphadelta.api.json.StateApi;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.FakeNode;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.client.ProofCase;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.SignedHistory;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.SplitProof;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.ledger.tree.StateKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests what the wallet commands check before they send. {@code LostTransactionIT} and {@code
 * SuccessionIT} run them against real nodes.
 */
@Tag("slow")
class TxCommandsTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);
  private static final ChainId ALPHA = PAIR.id().chain(ChainKind.ALPHA);
  private static final Bytes SEED = Sha256.plain(Bytes.utf8("a wallet")).bytes();
  private static final KeyPair KEY = KeyPair.ofSeed(SEED);
  private static final Address FROM = new Address(NetworkId.TESTNET, KEY.publicKey());
  private static final Address TO = new Address(NetworkId.TESTNET, Actors.v(9));
  private static final String BROADCAST = "POST /network/transaction/broadcast";

  @TempDir private Path directory;

  private final Cli cli = new Cli();
  private FakeNode node;
  private Path key;

  private record Next(Hash hash, int size) {}

  /** The fee is 10, plus 2 for each byte of a memo, plus 100 for a new account. */
  @BeforeEach
  void servesASenderWithAThousandCreditsAndSequenceThree() throws IOException {
    byte[] pkcs8 = Bytes.ofHex("302e020100300506032b657004220420" + SEED.hex()).toArray();
    key = directory.resolve("plain.key");
    String label = "PRIVATE KEY-----\n";
    HomeFiles.write(
        key,
        "-----BEGIN " + label + Base64.getEncoder().encodeToString(pkcs8) + "\n-----END " + label,
        true);
    node = new FakeNode();
    serve(PAIR);
    node.on(
            "GET /testnet/alpha/mempool/account/" + FROM + "?generation=0",
            new AccountJson(1000, 3))
        .on(
            "GET /testnet/alpha/committee/latest?generation=0",
            new Next(PAIR.committee().hash(), 4))
        .on(BROADCAST, 202, "{}");
  }

  @AfterEach
  void stopsTheNode() {
    node.close();
  }

  @Test
  void aPlainKeySendsAllThatTheFeeLeaves() throws IOException {
    JsonNode sent = transfer("--to " + TO + " --amount 886 --memo hi -o json").json();

    assertThat(sent.path("sender").asText()).isEqualTo(FROM.toString());
    assertThat(sent.path("sequence").asLong()).isEqualTo(3);
    assertThat(sent.path("fee").asLong()).isEqualTo(114);
    assertThat(sent.path("new_account_fee").asLong()).isEqualTo(100);
    assertThat(broadcasts()).isEqualTo(1);
    assertThat(cli.run("keys", "show", key).exitsWith(0).out()).contains(FROM.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "--to TO --amount 891, 3, 890",
    "--to TO --amount 9223372036854775807, 3, 890",
    "--to TO --amount 9223372036854775808, 2, 9223372036854775807",
    "--to TO --amount 0, 2, --amount",
    "--to TO --amount 1 --sequence 2, 3, --sequence 3",
    "--to TO --amount 1 --sequence 4, 3, --sequence 3",
    "--to TOq --amount 1, 2, --to",
    "--to ELSEWHERE --amount 1, 2, mainnet"
  })
  void aMistakeGetsOneLineAndNothingIsSent(String options, int exitCode, String says) {
    String elsewhere = new Address(NetworkId.MAINNET, TO.key()).toString();

    transfer(options.replace("TO", TO.toString()).replace("ELSEWHERE", elsewhere))
        .isRefused(exitCode, says);

    assertThat(broadcasts()).isZero();
  }

  @Test
  void aValidatorChangeIsNotTakenForAnUpgrade() {
    SignedHistory changed = ProofCase.real(ProofCase.ALPHA);
    Address anybody = new Address(NetworkId.TESTNET, PublicKey.of(new byte[PublicKey.LENGTH]));
    node.on(
            "GET /testnet/alpha/committee/latest?generation=0",
            new Next(changed.committee().hash(), 3))
        .on(
            "GET /network" + Balance.path(ChainKind.ALPHA, anybody) + "?proof=true",
            new ProofCase.Head(changed, 25).entry())
        .on("GET /network/alpha/block/25", ChainApi.BlockJson.of(changed.block(25)));

    assertThat(transfer("--to " + TO + " --amount 1").exitsWith(0).err()).doesNotContain("warning");
  }

  @Test
  void aChainThatHasEndedGetsNothing() {
    node.on(
        "GET /testnet/alpha/committee/latest?generation=0", new Next(Committee.EMPTY.hash(), 0));

    transfer("--to " + TO + " --amount 1").isRefused(3, ALPHA.toString());

    assertThat(broadcasts()).isZero();
  }

  @Test
  void aRefusedOrUnansweredTransferIsNotSignedAgain() {
    node.on(BROADCAST, 409, "{}");
    transfer("--to " + TO + " --amount 1").isRefused(3, "409");
    node.on(BROADCAST, 503, "{}");
    transfer("--to " + TO + " --amount 1").isRefused(5, signed(3).id().hex());

    assertThat(broadcasts()).isEqualTo(2);
  }

  @Test
  void aFileIsSignedAndShownOfflineAndAChangedOneIsRefused() throws IOException {
    Path genesis = Files.write(directory.resolve("genesis.pair"), PAIR.canonical().toArray());
    Path file = directory.resolve("pay.tx");
    String sign = "tx sign %s --key %s --genesis %s --sequence 3 --chain alpha --amount 1 --to %s";
    cli.type(sign, file, key, genesis, new Address(NetworkId.DEVNET, TO.key()))
        .isRefused(2, "devnet");
    cli.type(sign, file, key, genesis, TO).exitsWith(0);

    assertThat(SignedFile.read(file)).isEqualTo(signed(3));
    assertThat(cli.run("tx", "show", file).exitsWith(0).out()).contains(TO.toString());
    assertThat(node.asked()).isEmpty();

    SignedFile.write(
        directory.resolve("changed.tx"),
        new SignedTransaction(signed(3).transaction(), signed(4).signature()));
    cli.run("tx", "send", directory.resolve("changed.tx"), "--node", node.url())
        .isRefused(3, "signature");
  }

  @Test
  void aFileThatIsInABlockIsReportedAndNotSentAgain() throws IOException {
    include(signed(2), 5);

    assertThat(send(signed(2)).json().path("height").asLong()).isEqualTo(5);
    assertThat(broadcasts()).isZero();
  }

  @Test
  void anIncludedTransferShowsTheFeeThatItPaid() throws IOException {
    record Block(List<TransactionJson> transactions) {}
    node.on(
        "GET /testnet/alpha/block/5?generation=0",
        new Block(List.of(TransactionJson.of(signed(1)), TransactionJson.of(signed(2)))));
    include(signed(1), 5);
    include(signed(2), 5);
    // While the state before the block is missing, the most that it can have cost is shown.
    assertThat(send(signed(2)).json().path("fee").asLong()).isEqualTo(110);

    String account = "GET /testnet" + Balance.path(ChainKind.ALPHA, TO);
    node.on(account + "?generation=0&proof=true&height=4", 200, "{}");

    assertThat(send(signed(1)).json().path("fee").asLong()).isEqualTo(110);
    assertThat(send(signed(2)).json().path("fee").asLong()).isEqualTo(10);
  }

  @Test
  void afterAnUpgradeOnlyABlockUpToTheSplitCounts() throws IOException {
    GenesisPair next = Pairs.successor(PAIR, 3, 1000);
    TestChains chains = Pairs.chains(PAIR);
    chains.upgrade(
        Records.with(Pairs.terms(PAIR, next, 40), "readinessRequired", false), List.of(1, 2, 3));
    ChainHead head = chains.alpha;
    Address nobody = new Address(NetworkId.TESTNET, PublicKey.of(new byte[PublicKey.LENGTH]));
    StateKey at = new StateKey("credits.alpha", Mappings.ACCOUNT, nobody.toString());
    Optional<SplitProof> split =
        SplitProof.of(chains.alphaBlocks.getLast(), head.committee(), head.state());
    node.on(
        "GET /testnet" + Balance.path(ChainKind.ALPHA, nobody) + "?generation=0&proof=true",
        new StateApi.Version(ALPHA, 41, head.hash(), head.state().root(), split, 0)
            .entry(head.state().prove(at).orElseThrow(), true));
    serve(next);
    include(signed(1), 40);
    include(signed(2), 41);

    send(signed(1)).exitsWith(0);
    send(signed(2)).isRefused(3, "--sequence 2");
    send(signed(3)).isRefused(3, "--sequence 3");
    assertThat(broadcasts()).isZero();
  }

  private void serve(GenesisPair pair) {
    GenesisJson json = GenesisJson.of(pair.alpha());
    ParametersJson prices = new ParametersJson(400, 0, 25, 12, 5, 1000, 0, 10, 2, 100);
    node.on("GET /network/genesis?chain=alpha", Records.with(json, "parameters", prices));
  }

  private void include(SignedTransaction signed, long height) {
    node.on(
        "GET /testnet/alpha/transaction/" + signed.id() + "?generation=0",
        TransactionStatusJson.included(height, signed.id(), 0, TransactionJson.of(signed)));
  }

  private static SignedTransaction signed(long sequence) {
    return TestChains.sign(ALPHA, KEY, sequence, TestChains.pay(TO.key(), 1));
  }

  /** Sends the canonical bytes, as another wallet would write them. */
  private Cli.Outcome send(SignedTransaction signed) throws IOException {
    Path file = Files.write(directory.resolve("other.tx"), signed.canonical().toArray());
    return cli.run("tx", "send", file, "--node", node.url(), "--wait", "-o", "json");
  }

  private Cli.Outcome transfer(String options) {
    return cli.type("tx transfer --chain alpha --key %s --node %s " + options, key, node.url());
  }

  private long broadcasts() {
    return node.asked().stream().filter(request -> request.startsWith(BROADCAST)).count();
  }
}
