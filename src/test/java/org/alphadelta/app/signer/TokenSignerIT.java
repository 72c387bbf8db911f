package org.alphadelta.app.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.TestVolumes;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.TokenHost;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A real node whose signer has its keys in real tokens. */
@Tag("full")
class TokenSignerIT {
  private static final String STATUS = "/v1/node/status";

  @TempDir private Path directory;
  private TokenHost host;
  private SoleValidator sole;
  private SignerSetup setup;
  private Launch launch = Launch.ofBuiltJar();
  private final List<Process> processes = new ArrayList<>();
  private final TestVolumes volumes = new TestVolumes();

  @BeforeEach
  void prepare() throws IOException {
    sole = SoleValidator.found(directory);
    host = new TokenHost(directory.resolve("host"));
    setup = new SignerSetup(directory.resolve("host/signer"), OperatorCommands::json);
  }

  @AfterEach
  void stop() {
    processes.forEach(TokenSignerIT::kill);
    sole.close();
    volumes.close();
  }

  @Test
  void signsAgainWheneverTheTokenReturns() throws Exception {
    String node = moveIntoToken();
    Path away = Files.move(host.tokens(), directory.resolve("away"));
    serve(node);
    awaitRefusal("first");
    Files.move(away, host.tokens());
    sole.awaitBlocks(2);

    sole.until(STATUS, status -> !status.body().toString().contains("pkcs11:"));
    Files.move(host.tokens(), away);
    awaitRefusal("first");
    String transfer =
        "tx transfer --chain alpha --amount 1 --to "
            + new Address(SoleValidator.NETWORK, Actors.v(3))
            + " --home "
            + sole.home();
    assertThat(approved(transfer).err()).contains("pkcs11:token=first");
    Files.move(away, host.tokens());
    sole.awaitBlocks(2);
    new Cli().type(transfer).exitsWith(0);
  }

  @Test
  void rotatesToANewTokenAndSpendsTheOldKeysCredits() throws Exception {
    serve(moveIntoToken());
    sole.awaitBlocks(2);
    rotateTo(host.softHsm("second", Actors.pair(2)));

    JsonNode old = keys().path(1);
    assertThat(old.findValuesAsString("code")).containsExactly("credits", "credits");
    for (String sentence : old.findValuesAsString("sentence")) {
      approved(sentence.substring(sentence.indexOf("tx transfer"))).exitsWith(0);
    }
    assertThat(keys().path(1).path("safe_to_destroy").asBoolean()).isTrue();
  }

  @Test
  void anOldKeysTokenMayBeAwayWhileAnotherOfItsModuleSigns() throws Exception {
    String node = moveIntoToken();
    Path old = host.tokens().resolve(new FileDisk().list(host.tokens()).getFirst());
    serve(node);
    sole.awaitBlocks(2);
    rotateTo(host.softHsm("second", Actors.pair(2)));
    sole.stop();
    kill(processes.removeLast());

    Path away = Files.move(old, directory.resolve("away"));
    serve(node);
    sole.awaitBlocks(2);
    String sentence = keys().path(1).findValuesAsString("sentence").getFirst();
    String transfer = sentence.substring(sentence.indexOf("tx transfer"));
    assertThat(approved(transfer).err()).contains("pkcs11:token=first");
    Files.move(away, old);
    await()
        .atMost(SoleValidator.PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> new Cli().type(transfer).exitCode() == 0);
  }

  @Test
  void findsOneOfTwoTokensBehindP11KitsProxy() throws Exception {
    host.softHsm("first", Actors.pair(1));
    host.softHsm("second", Actors.pair(2));
    String uri = host.proxiedUri("second");
    run("init", "--network", "devnet", "--key", uri.replace("token=second;", ""))
        .isRefused(ExitCode.USAGE, "Several tokens");
    assertThat(run("init", "--network", "devnet", "--key", uri).exitsWith(0).out())
        .contains(Actors.v(2).hex());
  }

  /** NSS 3.118 asks for a buffer of 144 bytes for an EdDSA signature, and then rejects it. */
  @Test
  void findsAKeyInNssButRefusesItBecauseItCannotSign() throws Exception {
    run("init", "--network", "devnet", "--key", host.nss())
        .isRefused(ExitCode.USAGE, "for Ed25519: the module reports CKR_ARGUMENTS_BAD");
  }

  @Test
  void aWrongPinEndsTheStartWithTheCodeThatIsNotRestarted() throws Exception {
    String node = moveIntoToken();
    Files.writeString(host.pin(), "654321\n");
    run("serve", "--node", node).isRefused(ExitCode.USAGE, "PIN");
  }

  @Test
  void signsThoughTheTemporaryFolderIsMountedNoexec() throws Exception {
    Path temporary = volumes.mount(directory.resolve("tmp"), "noexec,size=10m");
    launch = launch.withOptions(List.of("-Djava.io.tmpdir=" + temporary));
    String node = moveIntoToken();
    serve(node);
    sole.awaitBlocks(2);

    setup = new SignerSetup(temporary.resolve("signer"), OperatorCommands::json);
    run("init", "--network", "devnet", "--key", host.softHsm("second", Actors.pair(2)))
        .isRefused(ExitCode.USAGE, "mounted noexec");
  }

  /** Returns the signer's {@code --node}. */
  private String moveIntoToken() throws Exception {
    sole.start();
    sole.awaitBlocks(1);
    sole.stop();
    Path keys = sole.home().resolve("keys");
    KeyPair key =
        KeyFile.read(keys.resolve("validator.key"), Passphrase.read(keys.resolve("passphrase")));
    run(Typed.words(
            "init --network devnet --yes --from %s --key %s",
            sole.home(), host.softHsm("first", key)))
        .exitsWith(0);
    return setup.configureNodeForSigner(sole.home());
  }

  private void rotateTo(String uri) throws Exception {
    run("add-key", "--key", uri).exitsWith(0);
    await().atMost(SoleValidator.PATIENCE).until(() -> keys().size() == 3);
    var rotation =
        CompletableFuture.supplyAsync(
            () -> new Cli().type("validator rotate-key --yes --wait --home " + sole.home()),
            task -> new Thread(task).start());
    JsonNode requests =
        await()
            .atMost(SoleValidator.PATIENCE)
            .until(() -> setup.run("approvals").path("requests"), all -> !all.isEmpty());
    setup.run("approve", requests.path(0).path("id").asString(), "--yes");
    rotation.join().exitsWith(0);
  }

  private static void kill(Process process) {
    process.destroyForcibly().onExit().join();
  }

  private Cli.Outcome run(String... words) throws Exception {
    return host.run(launch.adn(setup.command(words), false));
  }

  private void serve(String node) throws IOException {
    processes.add(
        host.process(launch.adn(setup.command("serve", "--node", node), false))
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("signer.log").toFile())
            .start());
    sole.start();
  }

  /** Repeats a command, which must need an approval, until it needs no more. */
  private Cli.Outcome approved(String command) {
    Cli.Outcome outcome = new Cli().type(command);
    assertThat(SignerSetup.findRequestId(outcome.err())).as(outcome.err()).isPresent();
    while (SignerSetup.findRequestId(outcome.err()).isPresent()) {
      setup.run("approve", SignerSetup.findRequestId(outcome.err()).orElseThrow(), "--yes");
      outcome = new Cli().type(command);
    }
    return outcome;
  }

  private JsonNode keys() {
    return SoleValidator.command("keys", "list", "--home", sole.home().toString()).path("keys");
  }

  /** Waits until the node shows the signer's reason, which names the token. */
  private void awaitRefusal(String token) {
    sole.until(STATUS, status -> status.body().toString().contains("pkcs11:token=" + token));
  }
}
