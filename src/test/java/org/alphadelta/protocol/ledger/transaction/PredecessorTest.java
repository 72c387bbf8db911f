package org.alphadelta.protocol.ledger.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PredecessorTest {
  private static final KeyPair KEY = Actors.pair(1);
  private static final Payload.TransferPublic ONCE = TestChains.payOnce(Actors.v(2), 5, "a");

  private final List<GenesisHeader> known = new ArrayList<>();
  private final GenesisHeader first = found(NetworkId.DEVNET, 0, Optional.empty(), false);

  static Stream<Payload> otherPayments() {
    return Stream.of(
        Records.with(ONCE, "amount", 6L),
        Records.with(ONCE, "recipient", Actors.v(3)),
        Records.with(ONCE, "memo", Bytes.utf8("b")),
        Records.with(ONCE, "nonce", Receipt.nonceOf("b")),
        Records.with(ONCE, "lastValidHeight", 9L),
        Records.with(ONCE, "idempotent", false),
        ONCE.withMaxFee(1));
  }

  @ParameterizedTest
  @MethodSource("otherPayments")
  void onlyTheSequenceNumberMayDiffer(Payload other) {
    Predecessor earlier = new Predecessor(TestChains.sign(first.chain(), KEY, 0, ONCE), List.of());
    assertThat(covers(earlier, first, ONCE)).isTrue();
    assertThat(covers(earlier, first, other)).isFalse();
  }

  @Test
  void onlyAnIdempotentTransferThatTheKeyHasSignedHasASuccessor() {
    Payload plain = Records.with(ONCE, "idempotent", false);
    SignedTransaction foreign = TestChains.sign(first.chain(), Actors.pair(2), 0, ONCE);
    var forged =
        new SignedTransaction(
            new Transaction(first.chain(), KEY.publicKey(), 0, ONCE), foreign.signature());

    assertThat(
            covers(
                new Predecessor(TestChains.sign(first.chain(), KEY, 0, plain), List.of()),
                first,
                plain))
        .isFalse();
    assertThat(covers(new Predecessor(foreign, List.of()), first, ONCE)).isFalse();
    assertThat(covers(new Predecessor(forged, List.of()), first, ONCE)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "ALPHA, true, DEVNET, true, 0, true",
    "DELTA, true, DEVNET, true, 0, true",
    "ALPHA, false, DEVNET, true, 0, false",
    "DELTA, false, DEVNET, true, 0, false",
    "DELTA, true, DEVNET, false, 0, false",
    "DELTA, true, TESTNET, true, 0, false",
    "DELTA, true, DEVNET, true, 9, false"
  })
  void anOrderCrossesOnlyUpgradesThatKeepItsReceipts(
      ChainKind kind,
      boolean middleInherits,
      NetworkId network,
      boolean lastInherits,
      long lastValidHeight,
      boolean crosses) {
    GenesisHeader middle = found(NetworkId.DEVNET, 1, Optional.of(first.hash()), middleInherits);
    GenesisHeader last = found(network, 2, Optional.of(middle.hash()), lastInherits);
    Payload terms = Records.with(ONCE, "lastValidHeight", lastValidHeight);
    GenesisHeader source = of(kind, first);
    GenesisHeader target = of(kind, last);

    var earlier =
        new Predecessor(
            TestChains.sign(source.chain(), KEY, 0, terms), List.of(target, middle, source));

    assertThat(covers(earlier, target, terms)).isEqualTo(crosses);
  }

  @Test
  void aHostileNodeCannotInventTheWay() {
    GenesisHeader middle = found(NetworkId.DEVNET, 1, Optional.of(first.hash()), false);
    GenesisHeader last = found(NetworkId.DEVNET, 2, Optional.of(middle.hash()), true);
    GenesisHeader source = of(ChainKind.DELTA, first);
    GenesisHeader target = of(ChainKind.DELTA, last);
    SignedTransaction signed = TestChains.sign(source.chain(), KEY, 0, ONCE);
    GenesisHeader forged =
        Records.with(of(ChainKind.DELTA, middle), "stateRoot", GenesisHeader.INHERITED);

    assertThat(covers(new Predecessor(signed, List.of(target, forged, source)), target, ONCE))
        .isFalse();
    assertThat(covers(new Predecessor(signed, List.of()), target, ONCE)).isFalse();
  }

  @Test
  void anOrderStaysOnItsKindOfChain() {
    GenesisHeader next = found(NetworkId.DEVNET, 1, Optional.of(first.hash()), true);
    assertThat(Predecessor.findUpgrades(known, first.hash(), next.chain()))
        .contains(List.of(next, first));
    assertThat(Predecessor.findUpgrades(known, first.hash(), of(ChainKind.DELTA, next).chain()))
        .isEmpty();
  }

  private static boolean covers(Predecessor earlier, GenesisHeader chain, Payload payload) {
    return earlier.isSucceededBy(
        new Transaction(chain.chain(), KEY.publicKey(), 7, payload), Ed25519.verifier());
  }

  private GenesisHeader found(
      NetworkId network, int generation, Optional<Hash> predecessor, boolean inherits) {
    Hash any = Sha256.plain(Bytes.EMPTY);
    var alpha =
        new GenesisHeader(
            network,
            generation,
            ChainKind.ALPHA,
            predecessor,
            any,
            any,
            inherits ? GenesisHeader.INHERITED : any,
            3,
            Optional.empty());
    known.addAll(List.of(alpha, of(ChainKind.DELTA, alpha)));
    return alpha;
  }

  private static GenesisHeader of(ChainKind kind, GenesisHeader alpha) {
    return kind == ChainKind.ALPHA
        ? alpha
        : new GenesisHeader(
            alpha.network(),
            alpha.generation(),
            kind,
            alpha.predecessor(),
            alpha.parameters(),
            alpha.committee(),
            alpha.stateRoot(),
            3,
            Optional.of(new BlockId(0, alpha.hash())));
  }
}
