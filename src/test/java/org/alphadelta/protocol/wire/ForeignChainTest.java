package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dialer runs testnet g1. */
class ForeignChainTest {
  private static final Wanted WANTED = new Wanted.Pair(pair(NetworkId.TESTNET, 1, "own"));

  private static GenesisPairId pair(NetworkId network, int generation, String name) {
    Hash alpha = Sha256.plain(Bytes.utf8(name));
    return new GenesisPairId(network, generation, alpha, Sha256.plain(alpha.bytes()));
  }

  @ParameterizedTest
  @CsvSource({
    "DEVNET, 5, false",
    "TESTNET, 0, false",
    "TESTNET, 1, false",
    "TESTNET, 2, true",
    "MAINNET, 0, true"
  })
  void onlyALaterGenerationMayBeAMissedUpgrade(NetworkId network, int generation, boolean isLater) {
    var refusal =
        new HandshakeMessage.Refusal(
            RefusalCode.WRONG_GENESIS,
            "found",
            "expected",
            Optional.of(pair(network, generation, "other")),
            List.of());

    assertThat(ForeignChain.of(refusal, WANTED).map(ForeignChain::mayBeLater)).contains(isLater);
  }

  @ParameterizedTest
  @CsvSource({"DEVNET, false", "MAINNET, true"})
  void onlyALaterNetworkMayBeAMissedUpgrade(NetworkId network, boolean isLater) {
    var refusal = HandshakeMessage.Refusal.wrongNetwork(WANTED, List.of(network));

    assertThat(ForeignChain.of(refusal, WANTED))
        .contains(new ForeignChain(network.label(), isLater));
  }
}
