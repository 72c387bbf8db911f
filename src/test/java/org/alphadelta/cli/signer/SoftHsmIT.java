package org.alphadelta.cli.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.TokenHost;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.harness.Launch;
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

  /** ipkcs11wrapper 1.0.9 cuts the first two bytes off such a key. */
  @Test
  void aBarePublicKeyThatLooksLikeAHeaderIsLoadedAfterAnotherKey() throws Exception {
    KeyPair key = KeyPair.ofSeed(Bytes.of(ByteBuffer.allocate(32).putInt(28, 11_538).array()));
    assertThat(key.publicKey().hex()).startsWith("041e");
    TokenHost host = new TokenHost(directory);
    String uri = host.softHsm("first", key);
    host.storeBare(key.publicKey());
    init(host, uri).exitsWith(0);
    Path signer = directory.resolve("signer");
    host.adn(
            Typed.words(
                "signer add-key --home %s --key %s",
                signer, host.softHsm("second", Actors.pair(2))))
        .exitsWith(0);

    host.set("ADN_LOG", "INFO");
    String[] serve =
        Typed.words("signer serve --home %s --node %s", signer, Actors.v(3).hex() + "@127.0.0.1:1");
    Path log = directory.resolve("log");
    Process process =
        host.process(Launch.ofBuiltJar().adn(List.of(serve), false))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      String lines =
          await()
              .atMost(Duration.ofMinutes(1))
              .until(() -> Files.readString(log), text -> text.contains(key.publicKey().hex()));
      assertThat(lines).doesNotContain(LogCode.SIGNER_KEY_UNUSABLE.code());
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }

  private Cli.Outcome init(TokenHost host, String uri) throws Exception {
    return host.adn(
        Typed.words(
            "signer init --network testnet --home %s --key %s", directory.resolve("signer"), uri));
  }
}
