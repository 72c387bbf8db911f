package org.alphadelta.cli.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.crypto.TokenHost;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates a signer for a key in a real SoftHSM token. */
class SoftHsmIT {
  @TempDir private Path directory;

  @Test
  void eachWrongUriGetsOneLineAndTheRightOnePairsHalvesWhoseLabelsDiffer() throws Exception {
    TokenHost host = new TokenHost(directory);
    String uri = host.softHsm("adn", Actors.pair(1));
    host.relabelPublicKey();

    host.set(KeyLoader.PIN_VARIABLE, "654321");
    init(host, uri.replaceFirst("&pin-source.*", ""))
        .isRefused(2, "The PIN of token 'adn' is wrong");
    init(host, host.uri("id=%01", directory.resolve("none.so"))).isRefused(2, "Cannot load");
    Path unrelated = Path.of(System.getProperty("java.home"), "lib", "libzip.so");
    init(host, host.uri("id=%01", unrelated)).isRefused(2, "a library of another kind");
    init(host, uri.replace("token=adn", "token=other")).isRefused(2, "The module has 'adn'");
    init(host, uri.replace("object=validator", "id=%02")).isRefused(2, "no private key");
    assertThat(directory.resolve("signer")).doesNotExist();

    assertThat(init(host, uri).exitsWith(0).out())
        .startsWith("created a signer")
        .contains(Actors.v(1).hex());
  }

  private Cli.Outcome init(TokenHost host, String uri) throws Exception {
    return host.adn(
        Typed.words(
            "signer init --network testnet --home %s --key %s", directory.resolve("signer"), uri));
  }
}
