package org.alphadelta.chaos.nodes;

import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.Release;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.TokenUri;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The signer of one validator, with its SoftHSM tokens if it has any. It follows
 * docs/tasks/remote-signer.md. All methods block.
 */
public final class SignerHost {

  private static final String PIN = "123456";

  private final RunContext run;
  private final NodeHome validator;
  private final Path home;
  private final Path saved;
  private final Path tokens;
  private final boolean hasToken;

  /** Sees the tokens. Only commands that use a key need it. */
  private final Terminal terminal;

  /** The port on which each machine listens for the signer. */
  private final Map<String, Integer> ports = new LinkedHashMap<>();

  /** The relay before each of those ports, if the scenario cuts or delays the link. */
  private final Map<Integer, Relay> relays = new LinkedHashMap<>();

  private final Set<String> heldDownBy = new HashSet<>();

  /** Whether the operator wants the signer to run. */
  private boolean serving;

  /** The last value of {@code --node}. A fault may end while a node's home is wiped. */
  private String nodes = "";

  private int keys;

  /** Moves the key of a validator that has not started yet to a new signer. */
  SignerHost(RunContext run, NodeHome validator) {
    this.run = run;
    this.validator = validator;
    this.home = validator.siblingPath("signer");
    this.saved = validator.siblingPath("signer-keys");
    this.tokens = validator.siblingPath("tokens");
    this.hasToken = run.scenario().deployment().tokens().contains(validator.name());
    Terminal build = run.terminal().withBuildFor(validator.requiredBuildNetwork());
    this.terminal = hasToken ? build.with("SOFTHSM2_CONF", tokens.resolve("softhsm2.conf")) : build;
    run.terminal().shell("mkdir -m 700 %s", saved);
    List<String> key = hasToken ? createToken() : List.of();
    terminal.adn(
        "signer init --home %s --network %s --from %s %s --yes",
        home, validator.requiredBuildNetwork(), validator.path(), key);
    run.terminal()
        .configure(
            validator.path(),
            List.of(
                "adn.signer.link-key=\"" + readLinkKey() + "\"",
                "adn.signer.host=127.0.0.1",
                formatPortSetting(validator)));
    saveKeys();
  }

  private List<String> createToken() {
    HomeLayout node = new HomeLayout(validator.path());
    run.terminal()
        .shell(
            "(umask 077; mkdir %s; cd %<s; echo %s >pin; echo directories.tokendir = \"$PWD\" >softhsm2.conf)",
            tokens, PIN);
    run.terminal().shell("cp -p %s %s %s", node.validatorKey(), node.passphrase(), saved);
    return importKeyIntoNewToken(node.validatorKey());
  }

  /** Puts a key into a new token, and returns the option that names it. */
  private List<String> importKeyIntoNewToken(Path file) {
    String label = "adn" + ++keys;
    terminal.shell(
        "softhsm2-util --init-token --free --label %s --pin %s --so-pin %<s", label, PIN);
    terminal.shell(
        "softhsm2-util --import %s --file-pin \"$(cat %s)\" --token %s --label validator --id 01 --pin %s",
        file, saved.resolve("passphrase"), label, PIN);
    return List.of(
        "--key",
        new TokenUri(
                Map.of("token", Bytes.utf8(label), "object", Bytes.utf8("validator")),
                SignerSetup.findSoftHsm().orElseThrow(),
                Optional.of(tokens.resolve("pin")))
            .formatFull());
  }

  private void saveKeys() {
    run.terminal()
        .shell("cp -pR %s %s %s", home.resolve("keys"), home.resolve("signer.conf"), saved);
  }

  public String readLinkKey() {
    return run.terminal().adn("signer status --home %s", home).path("link_key").asText();
  }

  /** Returns the setting with which a machine listens for this signer. */
  public String formatPortSetting(NodeHome machine) {
    return "adn.signer.port=" + portNumber(machine);
  }

  public int portNumber(NodeHome machine) {
    return ports.computeIfAbsent(
        machine.name(), first -> Ports.free(1, machine.member().p2pPort()).getFirst());
  }

  /** Returns whether the signer runs on the validator's first machine, and shares its fate. */
  public boolean isLocal() {
    return !run.scenario().network().hasSigner(validator.name());
  }

  /**
   * Starts the signer for the present node keys of its machines. A running signer is stopped first.
   */
  public synchronized void startOrRestart() {
    serving = true;
    nodes =
        ports.entrySet().stream()
            .map(
                one ->
                    run.homes().node(one.getKey()).readNodeKey().hex()
                        + "@127.0.0.1:"
                        + portToDial(one.getValue()))
            .collect(Collectors.joining(","));
    restart();
  }

  private void restart() {
    kill();
    if (heldDownBy.isEmpty()) {
      Process process =
          terminal.start(
              run.processes(),
              name(),
              run.logFile(name()),
              "signer serve --home %s --node %s",
              home,
              nodes);
      run.computers().attachProcessToHomeComputer(home, process);
    }
  }

  private int portToDial(int port) {
    Duration distance = run.scenario().network().signers().distance();
    boolean isDirect =
        distance.equals(Scenario.Signers.NONE.distance())
            && run.scenario().faults().stream()
                .noneMatch(rule -> rule.does().equals(HostFault.SIGNER_CUT.label()));
    return isDirect
        ? port
        : relays.computeIfAbsent(port, any -> Relay.delaying(port, distance)).port();
  }

  synchronized void cutLink(NodeHome machine) {
    relaysOf(machine).values().forEach(Relay::holdAllTraffic);
  }

  /** Ends a {@link #cutLink}. The old connections close, so nothing that they held back arrives. */
  synchronized void reconnect(NodeHome machine) {
    relaysOf(machine).forEach((port, relay) -> relay.redirect(port));
    relaysOf(machine).values().forEach(Relay::heal);
  }

  private Map<Integer, Relay> relaysOf(NodeHome machine) {
    return Maps.filterKeys(relays, port -> port == portNumber(machine));
  }

  synchronized void closeRelays() {
    relays.values().forEach(Relay::close);
  }

  /** Kills the signer, and keeps it from starting until {@link #release}. */
  public synchronized void killAndHoldDown(String reason) {
    heldDownBy.add(reason);
    kill();
  }

  public synchronized void release(String reason) {
    if (heldDownBy.remove(reason) && serving) {
      restart();
    }
  }

  synchronized void kill() {
    run.processes()
        .pid(name())
        .ifPresent(pid -> run.terminal().logWithoutRunning("kill -9 " + pid + "   # " + name()));
    run.processes().kill(name());
  }

  private String name() {
    return Release.signerOf(validator.name());
  }

  public void addKey() {
    List<String> key = List.of();
    if (hasToken) {
      Path file = saved.resolve("validator-" + keys + ".key");
      run.terminal()
          .adn("keys generate %s --passphrase-file %s", file, saved.resolve("passphrase"));
      key = importKeyIntoNewToken(file);
    }
    terminal.adn("signer add-key --home %s %s", home, key);
    saveKeys();
  }

  public void approve(String request) {
    run.terminal().type("signer approve %s --home %s --yes", request, home);
  }

  public void approveCertificate(Path file) {
    run.terminal().type("signer approve --certificate %s --home %s --yes", file, home);
  }

  public void withdrawRequest(String request) {
    run.terminal().type("signer withdraw %s --home %s", request, home);
  }

  public void approveAll() {
    run.terminal()
        .adn("signer approvals --home %s", home)
        .path("requests")
        .forEach(request -> approve(request.path("id").asText()));
  }

  /** Destroys the signer's directory, and puts the saved keys into a new one. Tokens survive. */
  public synchronized void wipeAndRestoreKeys() {
    stop();
    run.terminal()
        .shell(
            "rm -r %s; mkdir -m 700 %<s; cp -pR %s %s %s",
            home, saved.resolve("keys"), saved.resolve("signer.conf"), home);
  }

  public SignerHome directory() {
    return SignerHome.of(home);
  }

  /** Stops the signer until {@link #startOrRestart}. */
  public synchronized void stop() {
    serving = false;
    kill();
  }

  /** Stops signing for good, and writes the report. */
  public void stopSigningPermanently(Path report) {
    stop();
    terminal.adn("signer stop --home %s --out %s --yes", home, report);
    startOrRestart();
  }

  public Terminal.Outcome recover(Path pins, List<String> options) {
    return terminal.type("signer recover --home %s --pins %s %s --yes", home, pins, options);
  }
}
