package org.alphadelta.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.alphadelta.ExampleWallet;
import org.alphadelta.NodeJs;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.api.json.GenesisApi;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.SignedHistory;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Holds the test vectors of {@code docs/tasks/write-a-wallet.md} against the code, and the example
 * wallet against the vectors. Run with {@code -Dadn.docs.write=true} to regenerate the vectors'
 * file.
 */
@Tag("slow")
class WalletVectorsTest {
  private static final Path VECTORS = Path.of("examples/wallet/vectors.json");
  private static final Path PAGE = Path.of("docs/tasks/write-a-wallet.md");
  private static final int ACTIVATION = 32;

  /** The first key of RFC 8032, section 7.1. */
  private static final Bytes SEED =
      Bytes.ofHex("9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60");

  private static final KeyPair KEY = KeyPair.ofSeed(SEED);

  /** A later generation, so that the genesis header has all its fields. */
  private static final GenesisPair PAIR = Pairs.successor(Pairs.testnet(4), 4, 1000);

  /** A name in a text block of the page, and its value, which may continue on indented lines. */
  private static final Pattern QUOTED = Pattern.compile("(?m)^(/\\S+) +(\\S+(?:\\n +\\S+)*)");

  @Test
  void theVectorsAreWhatTheNodeComputes() throws IOException {
    String vectors = vectors().toPrettyString().replace("\" : ", "\": ") + "\n";
    if (Boolean.getBoolean("adn.docs.write")) {
      Files.writeString(VECTORS, vectors);
    }
    assertThat(VECTORS).content(UTF_8).isEqualTo(vectors);
  }

  @Test
  void thePageQuotesTheVectors() throws IOException {
    JsonNode vectors = Json.parse(Files.readString(VECTORS));
    List<MatchResult> quoted = QUOTED.matcher(Files.readString(PAGE)).results().toList();
    assertThat(quoted).hasSizeGreaterThan(10);
    for (MatchResult value : quoted) {
      assertThat(value.group(2).replaceAll("\\s", ""))
          .as(value.group(1))
          .isEqualTo(vectors.at(value.group(1)).asString());
    }
  }

  @Test
  void theExampleWalletAgreesWithTheVectorsAndRefusesLies(@TempDir Path directory)
      throws IOException {
    ExampleWallet.install(directory);
    NodeJs.Result result = NodeJs.run(List.of(directory.resolve("test.mjs").toString()));
    assertThat(result.exit()).as(result.output()).isZero();
  }

  private static ObjectNode vectors() {
    ObjectNode all = JsonNodeFactory.instance.objectNode();
    ObjectNode addresses =
        all.putObject("key")
            .put("seed", SEED.hex())
            .put("public_key", KEY.publicKey().hex())
            .putObject("addresses");
    for (NetworkId network : NetworkId.values()) {
      addresses.put(network.label(), new Address(network, KEY.publicKey()).toString());
    }
    ChainId mainnet = new ChainId(NetworkId.MAINNET, 0, ChainKind.DELTA, PAIR.delta().hash());
    all.putArray("transfers")
        .add(
            transfer(
                PAIR.alpha().header().chain(), 0, new TransferPublic(v(2), 250).withMaxFee(101)))
        .add(
            transfer(
                mainnet,
                300,
                new TransferPublic(v(2), Long.MAX_VALUE - 1, Bytes.utf8("invoice 42"))
                    .withMaxFee(0)));
    addAmounts(all.putArray("amounts"));
    all.set("idempotent", idempotent());
    all.set("chains", Json.toTree(GenesisApi.PairJson.of(PAIR.id())));
    ObjectNode genesis = all.putObject("genesis");
    for (ChainKind kind : ChainKind.values()) {
      ObjectNode json = (ObjectNode) Json.toTree(GenesisApi.GenesisJson.of(PAIR.of(kind)));
      genesis.set(kind.toString(), json.retain("header", "committee"));
    }
    addBlocks(all);
    addChanged(all.putObject("changed"));
    return all;
  }

  /** Adds a transfer of the largest amount for each length of a varint, from 1 to 9 bytes. */
  private static void addAmounts(ArrayNode amounts) {
    for (int length = 1; length <= 9; length++) {
      long largest = Long.MAX_VALUE >>> (7 * (9 - length));
      TransferPublic payload = new TransferPublic(v(2), largest).withMaxFee(0);
      amounts.add(transfer(PAIR.alpha().header().chain(), 0, payload));
    }
  }

  /** Adds two validator changes of Alpha, and a block that the last committee has certified. */
  private static void addChanged(ObjectNode json) {
    SignedHistory history =
        new SignedHistory(Pairs.chains(PAIR).alphaBlock().block(), PAIR.committee())
            .to(1, 2, 3, 5)
            .to(2, 3, 5);
    ArrayNode changes = json.putArray("changes");
    history.changes().forEach(change -> changes.add(change.canonical().hex()));
    json.put("height", "21").put("certified", history.block(21).canonical().hex());
  }

  /** Returns a transfer that uses every field, and the proof of its receipt. */
  private static ObjectNode idempotent() {
    String key = "Müller 17";
    var payload =
        new TransferPublic(v(2), 250, Bytes.utf8("rent"), Receipt.nonceOf(key), 1200, true, 205);
    TestChains chains = Pairs.chains(PAIR);
    Pairs.include(chains, 1, TestChains.pay(KEY.publicKey(), 500));
    chains.alphaBlock(TestChains.sign(chains.alpha, KEY, payload));
    ChainState state = chains.alpha.state();
    StateProof proof =
        state
            .prove(
                Mappings.receiptStateKey(
                    state.network(), state.kind(), KEY.publicKey(), payload.nonce()))
            .orElseThrow();
    return transfer(chains.alpha.chain(), 0, payload)
        .put("idempotency_key", key)
        .put("nonce", payload.nonce().hex())
        .put("last_valid_height", Long.toString(payload.lastValidHeight()))
        .put("idempotent", true)
        .put("terms", Receipt.hashRecipientAmountAndMemo(payload).hex())
        .put("receipt", proof.value().orElseThrow().hex())
        .put("state_root", state.root().hex())
        .put("proof", proof.canonical().hex());
  }

  private static ObjectNode transfer(ChainId chain, long sequence, TransferPublic payload) {
    SignedTransaction signed = TestChains.sign(chain, KEY, sequence, payload);
    return JsonNodeFactory.instance
        .objectNode()
        .put("network", chain.network().label())
        .put("generation", chain.generation())
        .put("chain", chain.kind().toString())
        .put("genesis_hash", chain.genesis().hex())
        .put("sequence", Long.toString(sequence))
        .put("recipient", new Address(chain.network(), v(2)).toString())
        .put("amount", Long.toString(payload.amount()))
        .put("memo", payload.memo().hex())
        .put("max_fee", Long.toString(payload.maxFee()))
        .put("transaction", signed.transaction().canonical().hex())
        .put("signing_bytes", signed.transaction().signingBytes().hex())
        .put("signature", signed.signature().bytes().hex())
        .put("id", signed.id().hex())
        .put("signed", signed.canonical().hex());
  }

  /**
   * Adds a block with three transfers, an empty Delta block, a block after an upgrade, and the
   * proof of the first block under the split.
   */
  private static void addBlocks(ObjectNode all) {
    ArrayNode blocks = all.putArray("blocks");
    TestChains chains = Pairs.chains(PAIR);
    SignedTransaction[] three =
        IntStream.rangeClosed(1, 3)
            .mapToObj(
                i ->
                    TestChains.sign(
                        chains.alpha, Actors.pair(i), TestChains.pay(KEY.publicKey(), i)))
            .toArray(SignedTransaction[]::new);
    blocks.add(block(chains.alphaBlock(three), chains.alpha));
    blocks.add(block(chains.deltaBlock(), chains.delta));
    ProposalTerms terms = Pairs.terms(PAIR, Pairs.successor(PAIR, 3, 1), ACTIVATION);
    chains.upgrade(Records.with(terms, "readinessRequired", false), List.of(1, 2, 3));
    Optional<SplitProof> split =
        SplitProof.of(chains.alphaBlocks.getLast(), chains.alpha.committee(), chains.alpha.state());
    blocks.add(
        block(chains.alphaBlock(), chains.alpha)
            .put("split", split.orElseThrow().canonical().hex()));
    long first = blocks.get(0).path("height").asLong();
    all.put("ancestor", TestChains.prove(chains.alphaBlocks, first, ACTIVATION).canonical().hex());
  }

  private static ObjectNode block(CertifiedBlock block, ChainHead after) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("chain", after.kind().toString())
            .put("height", Long.toString(after.height()))
            .put("hash", after.hash().hex())
            .put("transaction_root", block.block().header().transactionRoot().hex())
            .put("state_root", after.state().root().hex())
            .put("certified", block.canonical().hex());
    ArrayNode transfers = json.putArray("transfers");
    block.block().transactions().forEach(signed -> transfers.add(signed.id().hex()));
    ChainState state = after.state();
    json.putArray("accounts")
        .add(account(state, v(1)))
        .add(account(state, absent(state, StateProof.Other.class)))
        .add(account(state, absent(state, StateProof.Nothing.class)));
    return json;
  }

  /** Returns a key without an account, whose proof ends in this way. */
  private static PublicKey absent(ChainState state, Class<? extends StateProof.End> end) {
    return IntStream.range(0, 1000)
        .mapToObj(i -> new PublicKey(Sha256.plain(Bytes.utf8("absent " + i)).bytes()))
        .filter(key -> end.isInstance(proof(state, key).end()))
        .findFirst()
        .orElseThrow();
  }

  private static StateProof proof(ChainState state, PublicKey owner) {
    return state.prove(TestChains.accountKey(state.kind(), owner)).orElseThrow();
  }

  private static ObjectNode account(ChainState state, PublicKey owner) {
    Account account = state.account(owner);
    return JsonNodeFactory.instance
        .objectNode()
        .put("address", new Address(state.network(), owner).toString())
        .put("exists", state.findAccount(owner).isPresent())
        .put("balance", Long.toString(account.balance()))
        .put("next_sequence", Long.toString(account.nextSequence()))
        .put("proof", proof(state, owner).canonical().hex());
  }
}
