package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.config.Home;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.crypto.PublicKeyFile;
import org.alphadelta.crypto.TokenUri;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.SystemCommand;

/**
 * The steps of {@code --remote-signer}. The first validator's key moves into SoftHSM, behind a real
 * {@code adn signer serve}. This class plays the signer's operator: each command that the signer
 * refuses is approved there, and then repeated.
 */
final class RemoteSignerStep {
  private static final String STEP = "signer";

  /** The PIN of the run's own token. */
  private static final String PIN = "123456";

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final List<Participant> machines;
  private final Participant validator;
  private final Watch watch;
  private final Path host;
  private final SignerSetup signer;
  private final List<String> nodes = new ArrayList<>();

  /** The commands that were refused until the operator approved them, such as "tx transfer". */
  private final Set<String> refused = new TreeSet<>();

  /** Moves the key out of these homes, which are one validator's, and starts the signer. */
  RemoteSignerStep(RunContext run, BootstrappedNetwork network, List<Participant> machines)
      throws IOException {
    this.run = run;
    this.network = network;
    this.machines = List.copyOf(machines);
    this.validator = machines.getFirst();
    this.watch = run.watch(network.founders());
    run.begin(STEP, "The key of " + validator + " moves into SoftHSM, behind a remote signer");
    this.host = validator.home().toAbsolutePath().resolve("../../signer-host").normalize();
    this.signer = new SignerSetup(host.resolve("signer"), run.runner().setup(STEP).adn());
    importKey();
    for (Participant machine : machines) {
      Path key = new Home(machine.home()).validatorKey();
      run.command(
          STEP + "-setup",
          List.of(
              "sh",
              "-ec",
              "head -1 \"$0\" >\"$1\"; rm \"$0\"",
              key.toString(),
              PublicKeyFile.of(key).toString()));
      nodes.add(signer.connect(machine.home()));
    }
    String genesis = run.directory().genesis(0).resolve("genesis.pair").toString();
    signer.run("approve", "--genesis", genesis, "--yes");
    start();
    run.runner().whenRefused(this::approve);
  }

  /** Creates a token with the validator's key, and a signer's directory that refers to it. */
  private void importKey() throws IOException {
    Path tokens = Files.createDirectories(host.resolve("tokens"));
    Files.writeString(host.resolve("softhsm2.conf"), "directories.tokendir = " + tokens + "\n");
    Path pin = host.resolve("pin");
    HomeFiles.write(pin, PIN + "\n", true);
    Home home = new Home(validator.home());
    String script =
        """
        softhsm2-util --init-token --free --label adn --pin "$0" --so-pin "$0"
        softhsm2-util --import "$1" --file-pin "$(cat "$2")" --token adn --label validator --id 01 --pin "$0"\
        """;
    run.command(
        STEP + "-setup",
        withToken(
            List.of(
                "sh",
                "-ec",
                script,
                PIN,
                home.validatorKey().toString(),
                home.passphrase().toString())));
    List<String> init =
        signer.command(
            "init",
            "--new-key",
            "--network",
            validator.network().label(),
            "--key",
            new TokenUri(
                    Map.of("token", Bytes.utf8("adn"), "object", Bytes.utf8("validator")),
                    SignerSetup.softHsm().orElseThrow(),
                    Optional.of(pin))
                .text());
    run.command(STEP + "-setup", withToken(run.launch().adn(init, false)));
  }

  private List<String> withToken(List<String> command) {
    return Stream.concat(
            Stream.of("env", "SOFTHSM2_CONF=" + host.resolve("softhsm2.conf")), command.stream())
        .toList();
  }

  private void start() {
    List<String> serve = signer.command("serve", "--node", String.join(",", nodes));
    List<String> command = withToken(run.launch().adn(serve, false));
    Path log = run.directory().log(STEP);
    run.runner()
        .shell(
            SystemCommand.quoted(command)
                + " >>"
                + SystemCommand.quoted(log.toString())
                + " 2>&1 &");
    run.processes().start(STEP, command, log);
  }

  /** Approves the request that a failed command names, and returns whether there was one. */
  private boolean approve(List<String> command, CommandRunner.Outcome failed) {
    Optional<String> request = SignerSetup.request(failed.out() + failed.err());
    request.ifPresent(
        id -> {
          refused.add(command.get(0) + " " + command.get(1));
          signer.run("approve", id, "--yes");
        });
    return request.isPresent();
  }

  /** Sends a transfer that needs approval, then kills the signer and starts it again. */
  void exercise() {
    Generation source = network.first().generation();
    run.begin(STEP, validator + " sends a transfer, which its signer refuses until it is approved");
    String receiver = network.witness().address(source.network());
    run.runner()
        .demand(
            STEP,
            "tx",
            "transfer",
            "--home",
            validator.home().toString(),
            "--chain",
            "delta",
            "--to",
            receiver,
            "--amount",
            "1",
            "--wait");
    checkRefused("signer.transfer", "tx transfer");

    run.begin(STEP, "Kill the signer. " + validator + " must report that, and follow the chain");
    run.runner().shell("kill -9 " + run.processes().pid(STEP).orElseThrow() + "   # " + STEP);
    run.processes().kill(STEP);
    watch.untilTrue(STEP, "the condition " + ConditionCode.SIGNER_AWAY, round -> isAway());
    long height = watch.now().height(network.witness().name(), source, ChainKind.ALPHA) + 1;
    watch.untilTrue(
        STEP,
        "Alpha block " + height + " on " + validator,
        round -> round.reached(List.of(validator), source, height, 0));
    run.runLog()
        .check(
            new Check(
                "signer.away",
                true,
                validator
                    + " reports its signer as away, and has followed Alpha to block "
                    + height));

    run.begin(STEP, "Start the signer again");
    start();
    watch.untilTrue(STEP, "the end of " + ConditionCode.SIGNER_AWAY, round -> !isAway());
    signs("signer.returned", source);
  }

  /** Checks that the proposal and the vote needed approval. */
  void voted() {
    checkRefused("signer.proposal", "proposal submit");
    checkRefused("signer.vote", "proposal vote");
  }

  /** Checks that the one approval of the Yes vote has carried the signer to the new chains. */
  void upgraded() {
    signs("signer.upgraded", network.second().generation());
  }

  private boolean isAway() {
    return machines.stream()
        .flatMap(machine -> machine.status().stream())
        .flatMap(status -> status.conditions().stream())
        .anyMatch(condition -> condition.code().equals(ConditionCode.SIGNER_AWAY.label()));
  }

  private void signs(String check, Generation generation) {
    Participant witness = network.witness();
    StatusPoll now = watch.now();
    new SignedBlocks(run, STEP, generation, witness, validator)
        .check(
            watch,
            check,
            now.height(witness.name(), generation, ChainKind.ALPHA) + 1,
            now.height(witness.name(), generation, ChainKind.DELTA) + 1);
  }

  private void checkRefused(String check, String command) {
    boolean was = refused.contains(command);
    run.runLog()
        .check(
            Check.of(
                check,
                was,
                "'adn "
                    + command
                    + (was
                        ? "' was refused until the signer's operator approved it"
                        : "' needed no approval"),
                "a refusal"));
  }
}
