package org.alphadelta.operator.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.cli.Cli;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Idempotency keys as they come out of spreadsheets and editors. */
@Tag("slow")
class InvisibleKeyTest extends WalletFixture {
  @ParameterizedTest
  @CsvSource({
    "order-17%s, 000D",
    "%sorder-17, FEFF",
    "order%s17, 00A0",
    "order%s17, 0009",
    "order%s17, 200B",
    "order%s17, 2065",
    "order%s17, 2800",
    "order%s17, 3164",
    "order%s17, FFF0",
    "order%s17, E0041",
    "%sorder-17, 0020",
    "order-17%s, 0020"
  })
  void aKeyWithAnInvisibleCharacterIsRefusedByName(String form, String hex) {
    String key = form.formatted(Character.toString(Integer.parseInt(hex, 16)));
    pay(key).isRefused(2, "U+" + hex);
    assertThat(node.offered).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"order 17", "Bestellung-ü", "注文 17"})
  void spacesAndLettersInsideAKeyStayValid(String key) throws IOException {
    assertThat(pay(key).json().at("/payload/nonce").asString())
        .isEqualTo(Receipt.nonceOf(key).hex());
  }

  @ParameterizedTest
  @CsvSource({
    "order-17%s, 000D, true",
    "order-17%s, 000D, false",
    "%sorder-17, FEFF, false",
    "'\uFEFForder-17%s', 000D, false",
    "order-17%s, 0020, false",
    "%sorder-17, 0020, false"
  })
  void aKeyThatHasPaidWithSuchACharacterDoesNotPayAgain(String form, String hex, boolean keepsIt)
      throws IOException {
    String key = form.formatted(Character.toString(Integer.parseInt(hex, 16)));
    SignedTransaction paid = payEarlier(250, key);

    assertThat(pay(keepsIt ? key : "order-17").json().path("transaction").asString())
        .isEqualTo(paid.id().hex());
    assertThat(node.offered).isEmpty();
  }

  /** Either is the other's cancellation, after which the customer gets a refund. */
  @Test
  void aKeyThatHasPaidOtherTermsWithSuchACharacterIsUsedUp() {
    payEarlier(1, "order-17\r");

    pay("order-17").isRefused(3, "has already paid");
    assertThat(node.offered).isEmpty();
  }

  @Test
  void aKeyThatHasPaidInBothFormsReportsItsOwnPayment() throws IOException {
    payEarlier(1, "order-17\r");
    SignedTransaction own = payEarlier(250, "order-17");

    assertThat(pay("order-17").json().path("transaction").asString()).isEqualTo(own.id().hex());
  }

  private SignedTransaction payEarlier(long amount, String key) {
    SignedTransaction paid =
        TestChains.sign(
            node.chains().alpha,
            ScriptedNode.KEY,
            TestChains.payOnce(ScriptedNode.TO.key(), amount, key));
    node.chains().alphaBlock(paid);
    return paid;
  }

  @ParameterizedTest
  @CsvSource({"m\u00FCller, mu\u0308ller", "mu\u0308ller, m\u00FCller"})
  void aKeyWhoseAccentsAreEncodedOtherwiseDoesNotPayAgain(String first, String repeat) {
    pay(first).exitsWith(0);
    pay(repeat).exitsWith(0);
    assertThat(node.received()).isEqualTo(250);
  }

  @Test
  void anOfflineSignatureIsRefusedToo() throws IOException {
    Path genesis = directory.resolve("genesis.pair");
    Path file = directory.resolve("pay.tx");
    node.type("genesis export %s", genesis).exitsWith(0);
    node.user()
        .type(
            "tx sign %s --key %s --genesis %s --sequence 0 --chain alpha --to %s --amount 1 --idempotency-key %s",
            file, node.key, genesis, ScriptedNode.TO, "order-17\r")
        .isRefused(2, "U+000D");
    assertThat(file).doesNotExist();
  }

  private Cli.Outcome pay(String key) {
    return node.type(
        "tx transfer -o json --wait --chain alpha --amount 250 --key %s --to %s --idempotency-key %s",
        node.key, ScriptedNode.TO, key);
  }
}
