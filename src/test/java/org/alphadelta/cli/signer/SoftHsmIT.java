package org.alphadelta.cli.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.crypto.Passphrase;
import org.alphadelta.crypto.QuickKeys;
import org.alphadelta.governance.Actors;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.SignerSetup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses a real SoftHSM token. Each command is a process, because the module reads its environment.
 */
class SoftHsmIT {
  private static final String PIN = "123456";

  @TempDir private Path directory;

  @Test
  void eachWrongOptionGetsOneLineAndTheRightOnesFindTheKey() throws Exception {
    assumeTrue(SignerSetup.softHsm().isPresent(), "SoftHSM is not installed");
    Path module = SignerSetup.softHsm().orElseThrow();
    createToken();

    init(module, "adn", "validator", "654321").isRefused(2, "The PIN of token 'adn' is wrong");
    init(directory.resolve("none.so"), "adn", "validator", PIN).isRefused(2, "Cannot load");
    Path unrelated = Path.of(System.getProperty("java.home"), "lib", "libzip.so");
    init(unrelated, "adn", "validator", PIN).isRefused(2, "a library of another kind");
    init(module, "other", "validator", PIN).isRefused(2, "no token 'other'. The module has 'adn'");
    init(module, "adn", "other", PIN).isRefused(2, "no private key with the label 'other'");
    assertThat(directory.resolve("signer")).doesNotExist();

    assertThat(init(module, "adn", "validator", PIN).exitsWith(0).out())
        .startsWith("created a signer")
        .contains(Actors.v(1).hex());
  }

  private void createToken() throws IOException, InterruptedException {
    Path tokens = Files.createDirectory(directory.resolve("tokens"));
    Files.writeString(
        directory.resolve("softhsm2.conf"), "directories.tokendir = " + tokens + "\n");
    Path key = directory.resolve("validator.key");
    QuickKeys.write(key, Actors.pair(1), Passphrase.of("passphrase"));
    String script =
        """
        softhsm2-util --init-token --free --label adn --pin "$0" --so-pin "$0"
        softhsm2-util --import "$1" --file-pin passphrase --token adn --label validator --id 01 --pin "$0"
        """;
    run(List.of("sh", "-ec", script, PIN, key.toString()), PIN).exitsWith(0);
  }

  private Cli.Outcome init(Path module, String token, String label, String pin)
      throws IOException, InterruptedException {
    String[] words =
        Typed.words(
            "signer init --network testnet --home %s --pkcs11-module %s --hsm-label %s --key-label %s",
            directory.resolve("signer"), module, token, label);
    return run(Launch.ofBuiltJar().adn(List.of(words), false), pin);
  }

  private Cli.Outcome run(List<String> command, String pin)
      throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
    builder.environment().put("SOFTHSM2_CONF", directory.resolve("softhsm2.conf").toString());
    builder.environment().put(KeyLoader.PIN_VARIABLE, pin);
    Process process = builder.start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
      return new Cli.Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
