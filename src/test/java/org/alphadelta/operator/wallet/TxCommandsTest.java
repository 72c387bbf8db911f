package org.alphadelta.operator.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Tests what the wallet commands check and print. {@code LostTransactionIT} and {@code
 * SuccessionIT} run them against real nodes.
 */
@Tag("slow")
class TxCommandsTest extends WalletFixture {
  private static final Address FROM = new Address(NetworkId.TESTNET, ScriptedNode.KEY.publicKey());
  private static final Address TO = ScriptedNode.TO;

  private final Cli cli = new Cli();

  @Test
  void anAbbreviatedIdFindsATransactionButProvesNothing() {
    node.chains().alphaBlock(signed(0));
    String brief = signed(0).id().brief();

    assertThat(node.type("tx show " + brief).exitsWith(0).out()).contains(signed(0).id().hex());
    node.type("tx show " + signed(1).id().brief()).isRefused(4, "whole id");
    node.type("tx show %s --pins %s", brief, node.pins).isRefused(2, "forged");
  }

  @Test
  void aPlainKeySendsAllThatTheFeeLeaves() throws IOException {
    JsonNode sent = node.pay("key", "--amount 886 --memo hi").json();

    assertThat(sent.path("sender").asString()).isEqualTo(FROM.toString());
    assertThat(sent.path("fee").asLong()).isEqualTo(114);
    assertThat(sent.at("/payload/max_fee").asLong()).isEqualTo(114);
    assertThat(sent.path("new_account_fee").asLong()).isEqualTo(100);
    assertThat(sent.at("/payload/last_valid_height").asLong()).isEqualTo(4 + 9000);
    assertThat(node.offered).hasSize(1);
    assertThat(cli.run("keys", "list", node.key).exitsWith(0).out()).contains(FROM.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "--to TO --amount 891, 3, 890",
    "--to TO --amount 9223372036854775807, 3, 890",
    "--to TO --amount 9223372036854775808, 2, 9223372036854775807",
    "--to TO --amount 0, 2, --amount",
    "--to TO --amount 1 --timeout=60, 2, unit",
    "--to TO --amount 1 --key-since 30, 2, generation",
    "--to TO --amount 1 --max-fee 109, 3, --max-fee 110",
    "--to TO --amount 1 --max-fee 109 --sequence 3, 3, --max-fee 110",
    "--to TO --amount 1 --sequence 2, 3, is 3",
    "--to TO --amount 1 --sequence 4, 3, is 3",
    "--to TO --amount 1 --last-valid-height 4, 3, --last-valid-height",
    "--to TO --amount 1 --last-valid-height -1, 2, --last-valid-height",
    "--to TO --amount 1 --idempotency-key=, 2, --idempotency-key",
    "--to TOq --amount 1, 2, --to",
    "--to ELSEWHERE --amount 1, 2, mainnet"
  })
  void aMistakeGetsOneLineAndNothingIsSent(String options, int exitCode, String says) {
    node.available = Optional.of(new Account(1000, 3));
    String elsewhere = new Address(NetworkId.MAINNET, TO.key()).toString();

    node.type(
            "tx transfer --chain alpha --key %s "
                + options.replace("TO", TO.toString()).replace("ELSEWHERE", elsewhere),
            node.key)
        .isRefused(exitCode, says);
    assertThat(node.offered).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"key, 4", "home, 3"})
  void onlyTheOwnNodesRefusalIsFinal(String signer, int exitCode) {
    node.refuse("insufficient-balance", kept -> {});

    node.pay(signer, "--amount 1").isRefused(exitCode, "insufficient-balance");
    assertThat(node.offered).hasSize(1);
  }

  @Test
  void aUsedSequenceNumberShowsItsTransferAndIsNoSuccess() throws IOException {
    String first = node.pay("key", "--amount 1 --wait").json().path("transaction").asString();

    assertThat(node.pay("key", "--amount 1 --wait --sequence 0").exitsWith(3).out())
        .contains(first);
    assertThat(node.offered).hasSize(1);
  }

  @Test
  void aFileIsSignedAndShownOfflineAndAChangedOneIsRefused() throws IOException {
    Path genesis =
        Files.write(directory.resolve("genesis.pair"), ScriptedNode.FIRST.canonical().toArray());
    Path file = directory.resolve("pay.tx");
    String sign = "tx sign %s --key %s --genesis %s --sequence 3 --chain alpha --amount 1 --to %s";

    cli.type(sign, file, node.key, genesis, new Address(NetworkId.DEVNET, TO.key()))
        .isRefused(2, "devnet");
    cli.type(sign, file, node.key, genesis, TO).exitsWith(0);
    cli.type(sign, directory.resolve("next.tx"), node.key, genesis, TO).exitsWith(0);
    assertThat(((Payload.TransferPublic) SignedFile.read(file).transaction().payload()).maxFee())
        .isEqualTo(110);
    assertThat(SignedFile.read(file).id())
        .isNotEqualTo(SignedFile.read(directory.resolve("next.tx")).id());
    assertThat(cli.run("tx", "show", file).exitsWith(0).out()).contains(TO.toString());

    send(new SignedTransaction(signed(3).transaction(), signed(4).signature()))
        .isRefused(3, "signature");
  }

  @Test
  void aFileThatIsInABlockIsReportedWithItsFeeAndNotSentAgain() throws IOException {
    node.chains().alphaBlock(signed(0), signed(1));
    node.chains().alphaBlock(signed(2));

    assertThat(send(signed(0)).json().path("fee").asLong()).isEqualTo(110);
    assertThat(send(signed(1)).json().path("fee").asLong()).isEqualTo(10);
    assertThat(send(signed(2)).json().path("fee").asLong()).isEqualTo(10);
    node.oldestState = 6;
    assertThat(send(signed(2)).json().path("fee_is_exact").asBoolean()).isFalse();
    assertThat(node.offered).isEmpty();
  }

  @Test
  void aNodeThatBuildsItsIndexTakesAFileOnceAndNeverDeniesIt() throws IOException {
    Path file = Files.write(directory.resolve("pay.tx"), signed(0).canonical().toArray());
    node.indexing = Optional.of(ChainKind.ALPHA);

    node.type("tx send %s", file).exitsWith(0);
    assertThat(node.type("tx send %s -o json", file).json().path("height").asLong()).isEqualTo(5);
    node.chains().alphaTo(10);
    node.oldestState = 9;
    assertThat(node.type("tx send %s -o json", file).json().path("height").asLong()).isEqualTo(5);
    node.oldestBlock = 9;
    node.type("tx send %s", file).exitsWith(4);
    assertThat(node.offered).hasSize(1);
  }

  @Test
  void afterAnUpgradeOnlyABlockUpToTheSplitCounts() throws IOException {
    TestChains old = node.chains();
    old.alphaBlock(signed(0));
    node.upgrade(true);
    old.alphaBlock(signed(1));

    assertThat(send(signed(0)).json().path("proven").asBoolean()).isTrue();
    assertThat(send(signed(1)).exitsWith(3).out()).contains("after-split");
    assertThat(send(signed(2)).exitsWith(3).out()).contains("chain-left");
    for (String pins : List.of("", " --pins " + node.pins)) {
      assertThat(node.type("tx show -o json " + signed(1).id() + pins).exitsWith(3).out())
          .contains("after-split");
      assertThat(node.type("block show 25 --generation 0" + pins).exitsWith(0).out())
          .doesNotContain("after the split");
      assertThat(node.type("block show 26 --generation 0" + pins).exitsWith(3).out())
          .contains("after the split");
    }
    assertThat(node.offered).isEmpty();
  }

  private static SignedTransaction signed(long sequence) {
    return TestChains.sign(
        ScriptedNode.FIRST.id().chain(ChainKind.ALPHA),
        ScriptedNode.KEY,
        sequence,
        TestChains.pay(TO.key(), 1));
  }

  /** Sends the canonical bytes, as another wallet would write them. */
  private Cli.Outcome send(SignedTransaction signed) throws IOException {
    Path file = Files.write(directory.resolve("other.tx"), signed.canonical().toArray());
    return node.type("tx send %s --wait --pins %s -o json", file, node.pins);
  }
}
