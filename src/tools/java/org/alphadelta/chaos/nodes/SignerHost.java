package org.alphadelta.chaos.nodes;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.Release;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.crypto.TokenUri;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The remote signer of one validator, with its SoftHSM tokens if it has any. A cluster with
 * redundant signers has one for each machine, and {@code host} names that machine. It follows
 * docs/tasks/remote-signer.md. All methods block.
 */
public final class SignerHost {

  private static final String PIN = "123456";
  private static final String WIPED = "(wiped)";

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

  private final List<String> hosts;
  private final SetMultimap<String, String> heldDownBy = HashMultimap.create();
  private final Map<String, Process> processes = new HashMap<>();

  /** Whether the operator wants the signer to run. */
  private boolean serving;

  /** The last value of {@code --node}. A fault may end while a node's home is wiped. */
  private String nodes = "";

  private int keys;
  private int commands;

  /** Moves the key of a validator that has not started yet to a new signer. */
  SignerHost(RunContext run, NodeHome validator) {
    this.run = run;
    this.validator = validator;
    this.hosts = run.scenario().firstStage().signerHosts(validator.name());
    this.home = homeOf(validator.name());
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

  private Path homeOf(String host) {
    return run.homes().node(host).siblingPath("signer");
  }

  /** Moves the state into etcd, and creates a signer for each further machine. */
  void addOtherSigners(ClusterEtcd etcd) {
    for (int i = 1; i < hosts.size(); i++) {
      terminal.adn(
          "signer add %s --home %s --out %s %s",
          "s" + (i + 1), home, homeOf(hosts.get(i)), i == 1 ? etcd.option() : List.of());
    }
  }

  /** Destroys the directory of the first of several signers. */
  public synchronized void wipeFirstSigner() {
    killAndHoldDown(validator.name(), WIPED);
    run.terminal().shell("rm -r %s", home);
  }

  /** Creates the first of several signers again, from the second. */
  public synchronized Terminal.Outcome addFirstSigner() {
    Path second = homeOf(hosts.get(1));
    terminal.type("signer leave s1 --home %s", second);
    Terminal.Outcome added = terminal.type("signer add s1 --home %s --out %s", second, home);
    if (added.exitCode() == ExitCode.DONE) {
      release(validator.name(), WIPED);
    }
    return added;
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
    return run.terminal().adn("signer status --home %s", home).path("link_key").asString("");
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
    hosts.forEach(this::restart);
  }

  private void restart(String host) {
    kill(host);
    if (!heldDownBy.containsKey(host)) {
      String name = Release.signerOf(host);
      Process process =
          terminal.start(
              run.processes(),
              name,
              run.logFile(name),
              "signer serve --home %s --node %s",
              homeOf(host),
              nodes);
      processes.put(host, process);
      run.computers().attachProcessToHomeComputer(homeOf(host), process);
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
  public synchronized void killAndHoldDown(String host, String reason) {
    heldDownBy.put(host, reason);
    kill(host);
  }

  public synchronized void release(String host, String reason) {
    if (heldDownBy.remove(host, reason) && serving) {
      restart(host);
    }
  }

  synchronized void setFrozen(String host, boolean frozen) {
    Optional.ofNullable(processes.get(host))
        .ifPresent(process -> run.processes().freeze(process, frozen));
  }

  private void kill(String host) {
    String name = Release.signerOf(host);
    processes.remove(host);
    run.processes()
        .pid(name)
        .ifPresent(pid -> run.terminal().logWithoutRunning("kill -9 " + pid + "   # " + name));
    run.processes().kill(name);
  }

  public void addKey() {
    List<Path> homes = hosts.stream().map(this::homeOf).toList();
    if (hasToken) {
      Path file = saved.resolve("validator-" + keys + ".key");
      run.terminal()
          .adn("keys generate %s --passphrase-file %s", file, saved.resolve("passphrase"));
      List<String> key = importKeyIntoNewToken(file);
      homes.forEach(one -> terminal.adn("signer add-key --home %s %s", one, key));
    } else {
      addKeyFile(terminal, homes);
    }
    saveKeys();
  }

  /** Makes a key in the first of these signers' directories, and copies it to the others. */
  static void addKeyFile(Terminal terminal, List<Path> homes) {
    terminal.adn("signer add-key --home %s", homes.getFirst());
    Path key =
        homes
            .getFirst()
            .resolve(
                ((HeldKey.InFile)
                        SignerHome.of(homes.getFirst()).readSettings().keys().getLast().source())
                    .file());
    for (Path other : homes.subList(1, homes.size())) {
      Path copy = other.resolve("keys").resolve(key.getFileName());
      terminal.shell("cp -p %s %s", key, copy);
      terminal.adn("signer add-key --home %s --key %s", other, copy);
    }
  }

  /** The operator sits at each signer in turn, because an approval holds at all of them. */
  private synchronized Path nextHome() {
    return homeOf(hosts.get(commands++ % hosts.size()));
  }

  public void approve(String request) {
    run.terminal().type("signer approve %s --home %s --yes", request, nextHome());
  }

  public void approveCertificate(Path file) {
    run.terminal().type("signer approve --certificate %s --home %s --yes", file, home);
  }

  public void withdrawRequest(String request) {
    run.terminal().type("signer withdraw %s --home %s", request, nextHome());
  }

  public void approveAll() {
    Terminal.Outcome listed = run.terminal().type("signer approvals --home %s -o json", nextHome());
    if (listed.exitCode() != ExitCode.NOT_READY) { // else etcd is away, and the caller comes back
      Json.parse(listed.orThrow().out())
          .path("requests")
          .forEach(request -> approve(request.path("id").asString("")));
    }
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
    hosts.forEach(this::kill);
  }

  /** Stops signing for good, and writes the report. */
  public void stopSigningPermanently(Path report) {
    stop();
    terminal.adn("signer stop --home %s --out %s --yes", home, report);
    startOrRestart();
  }

  public List<Path> listDirectories() {
    return hosts.stream().map(this::homeOf).toList();
  }

  public Terminal.Outcome recover(Path directory, Path pins, List<String> options) {
    return terminal.type("signer recover --home %s --pins %s %s --yes", directory, pins, options);
  }
}
