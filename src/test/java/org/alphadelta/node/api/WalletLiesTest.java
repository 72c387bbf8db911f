package org.alphadelta.node.api;

import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.ExampleWallet;
import org.alphadelta.NodeJs;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.FeedApi.InclusionProofJson;
import org.alphadelta.node.api.json.GenesisApi.AttestationJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.client.ProofCase;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prepares the answers of nodes for wallet-lies.mjs, which has the lies and the assertions. */
@Tag("campaign")
class WalletLiesTest {
  private static final String SCRIPT = "wallet-lies.mjs";
  private static final int ACTIVATION = 33;
  private static final Bytes SEED = Bytes.ofHex("07".repeat(32));
  private static final KeyPair PAYER = KeyPair.ofSeed(SEED);
  private static final GenesisPair NEXT = Pairs.successor(PAIR, 3, 1);
  private static final List<Integer> YES = List.of(1, 2, 3);
  private static final TransferPublic KEYED = payment("keyed", true);

  private final TestChains chains = Pairs.chains(PAIR);
  private final Map<ChainKind, SplitProof> splits = new HashMap<>();
  private final Map<String, Object> nodes = new HashMap<>();
  private final Map<String, Object> statuses = new HashMap<>();

  @Test
  void theExampleWalletReportsOnlyItsOwnTransferThatCounts(@TempDir Path directory)
      throws IOException {
    CertifiedBlock paid = payTwice();
    Header rival = splitAndPayAgain(paid);
    var cases =
        ProofCase.all()
            .map(
                one ->
                    Map.of(
                        "name",
                        one.name(),
                        "pins",
                        PinFile.format(one.pins()),
                        "verdict",
                        one.verdict(),
                        "nodes",
                        Json.mapList(one.nodes(), ProofCase.Node::responses)));
    AncestorProof real = TestChains.prove(chains.alphaBlocks, paid.block().height(), ACTIVATION);
    var proofs =
        Map.of(
            "split", real.canonical(),
            "forged", Records.with(real, "ancestor", BlockId.of(rival)).canonical(),
            "paid",
                TestChains.prove(
                        chains.alphaBlocks, paid.block().height(), paid.block().height() + 1)
                    .canonical());
    var audits =
        IntStream.range(0, paid.block().transactions().size()).mapToObj(i -> status(paid, i));
    var all =
        Map.of(
            "cases",
            cases.toList(),
            "address",
            ProofCase.ADDRESS,
            "pins",
            PinFile.format(Pins.of(PAIR)),
            "seed",
            SEED,
            "nodes",
            nodes,
            "statuses",
            statuses,
            "proofs",
            proofs,
            "audits",
            audits.toList());
    ExampleWallet.install(directory);
    Files.write(directory.resolve("nodes.json"), Json.write(all).toArray());
    Path script =
        Files.write(
            directory.resolve(SCRIPT), Resources.toByteArray(Resources.getResource(SCRIPT)));

    NodeJs.Result result = NodeJs.run(List.of(script.toString()));

    assertThat(result.exit()).as(result.output()).isZero();
  }

  /** Returns the block of the first payment, which is the last of five transactions. */
  private CertifiedBlock payTwice() {
    Pairs.include(chains, 1, TestChains.pay(PAYER.publicKey(), 900));
    chains.deltaBlock();
    nodes.put("early", responses(PAIR, chains, List.of()));
    CertifiedBlock paid =
        chains.alphaBlock(
            Stream.concat(Stream.of(1, 2, 3, 4).map(Actors::pair), Stream.of(PAYER))
                .map(key -> TestChains.sign(chains.alpha, key, payment("plain", false)))
                .toArray(SignedTransaction[]::new));
    statuses.put("plain", status(paid, 4));
    statuses.put(
        "keyed", status(chains.alphaBlock(TestChains.sign(chains.alpha, PAYER, KEYED)), 0));
    nodes.put("paid", responses(PAIR, chains, List.of()));
    TestChains reset = Pairs.chains(NEXT);
    reset.deltaBlock();
    nodes.put(
        "reset", responses(NEXT, reset, List.of(Pairs.certificate(PAIR, NEXT, ACTIVATION, YES))));
    return paid;
  }

  /**
   * Returns a rival of an old block, which the founders sign with the payment that missed the
   * split.
   */
  private Header splitAndPayAgain(CertifiedBlock old) {
    chains.upgrade(
        Records.with(Pairs.terms(PAIR, NEXT, ACTIVATION), "readinessRequired", false), YES);
    CertifiedBlock closing = chains.deltaBlock();
    nodes.put("ended", responses(PAIR, chains, List.of()));
    assertThat(closing.block().header().upgrade()).isPresent();
    splits.put(
        ChainKind.ALPHA,
        SplitProof.of(chains.alphaBlocks.getLast(), chains.alpha.committee(), chains.alpha.state())
            .orElseThrow());
    CertifiedBlock late =
        chains.alphaBlock(TestChains.sign(chains.alpha, PAYER, payment("late", false)));
    statuses.put("late", status(late, 0));
    nodes.put("split", responses(PAIR, chains, List.of()));
    Header rival =
        Records.with(
            old.block().header(), "transactionRoot", late.block().header().transactionRoot());
    statuses.put(
        "forged",
        status(
            TestChains.certify(
                rival.chain(),
                new Block(rival, late.block().transactions()),
                PAIR.committee().keys()),
            0));
    return rival;
  }

  private static TransferPublic payment(String name, boolean idempotent) {
    return new TransferPublic(
        Actors.v(2), 25, Bytes.EMPTY, Receipt.nonceOf(name), 0, idempotent, 500);
  }

  private static TransactionStatusJson status(CertifiedBlock certified, int index) {
    Block block = certified.block();
    return TransactionStatusJson.included(
            block.height(),
            block.hash(),
            index,
            TransactionJson.of(block.transactions().get(index)),
            Optional.empty())
        .withChainAndProof(
            block.header().chain(),
            Optional.of(InclusionProofJson.of(CommittedBlock.of(certified)).apply(index)));
  }

  /** Returns each body by its path, like {@link ProofCase.Node#responses}. */
  private Map<String, String> responses(
      GenesisPair pair, TestChains of, List<UpgradeCertificate> upgrades) {
    Map<String, String> all = new HashMap<>();
    var certificates =
        new GenesisCertificateJson(
            PairJson.of(pair.id()),
            Json.mapList(Pairs.attestations(pair, 1, 3), AttestationJson::of),
            Json.mapList(upgrades, UpgradeCertificateJson::of));
    all.put("/network/genesis/certificate", Json.write(certificates).utf8());
    all.put("/network/genesis", Json.write(GenesisPairJson.of(pair)).utf8());
    all.put("/network/genesis?canonical=true", pair.canonical().hex());
    addHead(all, of.alpha, of.alphaBlocks.getLast());
    addHead(all, of.delta, of.deltaBlocks.getLast());
    return all;
  }

  private void addHead(Map<String, String> all, ChainHead head, CertifiedBlock block) {
    ChainKind kind = head.kind();
    all.put(
        "/network/" + kind + "/block/" + head.height() + "?canonical=true",
        block.canonical().hex());
    var version =
        new StateApi.Version(
            head.chain(),
            head.height(),
            head.hash(),
            head.state().root(),
            Optional.ofNullable(splits.get(kind)),
            0);
    for (StateKey at :
        List.of(
            TestChains.accountKey(kind, PAYER.publicKey()),
            TestChains.accountKey(kind, KEYED.recipient()),
            TestChains.accountKey(kind, PAIR.committee().keys().getFirst()),
            Mappings.receiptStateKey(
                head.chain().network(), kind, PAYER.publicKey(), KEYED.nonce()))) {
      all.put(
          "/network/program/" + at.program() + "/mapping/account/" + at.key(),
          Json.write(version.toEntryJson(head.state().prove(at).orElseThrow(), true)).utf8());
    }
  }
}
