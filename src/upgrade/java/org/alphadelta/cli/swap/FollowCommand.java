package org.alphadelta.cli.swap;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.cli.genesis.CertificateCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.ScheduledJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.NodeApi.UpgradeJson;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.operator.proposal.SentryAdvice;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.genesis.CertificateStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn upgrade follow}: takes a running node through the upgrades that it has stayed out of.
 * The node carries out each one as a Yes voter would, so an interrupted command can be repeated.
 */
@Command(
    name = "follow",
    description =
        "Take a running node to the new chains of an upgrade that it has missed. "
            + "A validator stops signing on the old chains for good. The command first says "
            + "what those chains lose, and asks.",
    footer = {
      "  adn upgrade follow --home node1",
      "  adn upgrade follow --node http://127.0.0.1:4180 --home node1"
    })
final class FollowCommand extends AdnCommand {
  private static final String BINARY = "application/octet-stream";
  private static final String STATUS = "/v1/admin/status";

  /** The node's own retries grow rare, so it would notice a signer's approval late. */
  private static final int POLLS_PER_RETRY = 8;

  /** A node that gets no old block for this many polls, or 5 s, has no peer that serves them. */
  private static final int POLLS_UNTIL_STUCK = 20;

  @Mixin private final HomeOption home = new HomeOption();
  @Mixin private final ConfirmOption confirm = new ConfirmOption();

  @Option(
      names = "--node",
      paramLabel = "URL",
      description =
          "Public port of a node of the new chains, for the upgrade certificates and parameter "
              + "files that your node lacks. It need not be trusted.")
  private Optional<URI> other = Optional.empty();

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description = "An upgrade certificate that your node lacks. Repeat it for several upgrades.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--skip-closing",
      description =
          "Hand over to mainnet without the old Delta's closing block. Use it only if mainnet "
              + "already runs. With --node, the command finds that out by itself.")
  private boolean skipsClosing;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description = "Time limit for each upgrade (default: 60s). Exits with 4 if it is exceeded.")
  private long timeoutSeconds = 60;

  private record Report(PairJson pair, int followed, boolean handedOver) {}

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    HomeLayout existing = home.requireHome();
    Optional<GenesisPairId> mainnet = findMainnetPair();
    if (mainnet.isPresent()) {
      print(
          "This home already runs " + mainnet.get() + ". " + describeMainnetStart(),
          new Report(PairJson.of(mainnet.get()), 0, true));
      return ExitCode.DONE;
    }
    NodeHttpClient admin = AdminAccess.adminClient(existing.root(), shell());
    StatusJson status = admin.get(STATUS, StatusJson.class);
    GenesisPairId current =
        status
            .pair()
            .map(PairJson::id)
            .orElseThrow(
                () ->
                    new OperatorError(
                        ExitCode.UNREACHABLE,
                        "The node has no chains yet, so it cannot follow an upgrade. 'adn status' says what it needs."));
    NodeConfig config = HomeFiles.loadConfig(existing, context());
    List<UpgradeCertificate> missed = findMissedUpgrades(config, current);
    if (missed.isEmpty()) {
      return reportNothingToFollow(status, current);
    }
    GenesisPairId last = UpgradeCertificates.successor(missed.getLast().terms());
    requireNodeCanRun(missed, status);
    boolean handedOver = Progression.isNeverUpgraded(last.network());
    if (handedOver) {
      requireMainnetCanStart(existing);
    }
    if (!config.settings().get(ConfigKeys.P2P_GUARDED_PEERS).isEmpty()) {
      printNote(
          "warning: this node is a sentry. A validator that is still on the old chains loses it, so let that one move first.");
    }
    SentryAdvice.findLateFollowWarning(config, last.network(), context()::canRun)
        .ifPresent(this::printNote);
    warnAndConfirm(missed, status);
    for (UpgradeCertificate upgrade : missed) {
      try {
        other.ifPresent(url -> copyParameters(upgrade, NodeHttpClient.at(url), admin));
      } catch (OperatorError notCopied) {
        printNote(
            "note: the node must get the parameter files from its peers: "
                + notCopied.getMessage());
      }
      if (config.hasBuiltInSigner()) {
        Approvals.recordCommand(
            SignerHome.of(config.home().builtInSigner()), Permission.forCertificate(upgrade));
      }
      followAndAwaitUpgrade(upgrade, admin, config);
    }
    print(
        handedOver
            ? "Handed over to "
                + last
                + ". "
                + describeMainnetStart()
                + (config.hasRemoteSigner()
                    ? " It waits until the signer's operator approves the certificate."
                    : "")
            : "The node now runs " + last + ". Run 'adn status' to see it catch up.",
        new Report(PairJson.of(last), missed.size(), handedOver));
    return ExitCode.DONE;
  }

  private Optional<GenesisPairId> findMainnetPair() {
    return MainnetHandover.findMainnetPair(new ReadOnlyDisk(), home.requireHome());
  }

  private String describeMainnetStart() {
    return "If it does not run, unset ADN_BUILD and start it with 'adn start --home "
        + ShellWord.quote(home.path())
        + "'.";
  }

  /** The node would leave its chains, and then find that it cannot open the next ones. */
  private static void requireNodeCanRun(List<UpgradeCertificate> missed, StatusJson status) {
    for (UpgradeCertificate upgrade : missed) {
      NetworkId network = upgrade.terms().targetNetwork();
      if (!Progression.isNeverUpgraded(network)
          && BuildInfo.Kind.ofLabel(status.build())
              .filter(build -> !build.canRun(network))
              .isPresent()) {
        throw new OperatorError(
            ExitCode.WRONG_BUILD,
            lenientFormat(
                "The node's %s build does not run %s. Restart it with ADN_BUILD=network-upgrades, and run this command again.",
                status.build(), network));
      }
    }
  }

  /** Makes the same checks as before a Yes, because no build but mainnet's starts afterwards. */
  private void requireMainnetCanStart(HomeLayout existing)
      throws IOException, InterruptedException {
    progress().showActivity("Checking the mainnet build");
    List<Check> checks = new HandoverChecks(context(), existing, Launcher.ofProcess()).run();
    progress().erase();
    for (Check check : checks) {
      if (check.answer() == Answer.FAILS) {
        throw OperatorError.no(
            "Nothing was changed, because this home could not start after the handover: "
                + check.detail());
      } else if (check.answer() == Answer.NOTE) {
        printNote("note: " + check.name() + ": " + check.detail());
      }
    }
  }

  /**
   * Returns whether the named node proves a block of mainnet. Its validators have then all seen the
   * closing block, which therefore needs no further vote.
   */
  private boolean provesBlockOf(GenesisPairId mainnet, URI url) {
    try {
      RemoteProofs proofs =
          RemoteProofs.of(NodeHttpClient.at(url), Optional.of(home.requireHome().pins()));
      return proofs.client().pair().id().equals(mainnet)
          && proofs.fetchProvenHead(ChainKind.ALPHA).header().isPresent();
    } catch (OperatorError | ConfigException unproven) {
      return false;
    }
  }

  /** Returns the proven upgrades from the current chains on, oldest first. */
  private List<UpgradeCertificate> findMissedUpgrades(NodeConfig config, GenesisPairId current)
      throws IOException, ConfigException {
    List<UpgradeCertificate> offered =
        new ArrayList<>(new CertificateStore(new ReadOnlyDisk(), config.home()).readAll());
    other
        .map(NodeHttpClient::at)
        .map(RemoteGenesis::fetchUpgradeCertificates)
        .ifPresent(offered::addAll);
    List<UpgradeCertificate> named = new ArrayList<>();
    for (Path file : files) {
      named.add(CertificateCommand.read(file));
    }
    offered.addAll(named);
    Trust trust =
        Trust.of(HomeFiles.readPins(config)).withCertificates(offered, Ed25519.verifier());
    if (trust.findDispute().isPresent()) {
      throw OperatorError.no(trust.findDispute().get().message());
    }
    List<UpgradeCertificate> line = trust.upgradesFromPinnedGeneration().certificates();
    for (int i = 0; i < named.size(); i++) {
      if (!line.stream()
          .map(UpgradeCertificate::activation)
          .toList()
          .contains(named.get(i).activation())) {
        throw OperatorError.no(
            files.get(i)
                + " proves no upgrade from this home's pin file. Run 'adn verify certificate' to see why.");
      }
    }
    return line.stream()
        .dropWhile(one -> !UpgradeCertificates.source(one).equals(current))
        .toList();
  }

  private int reportNothingToFollow(StatusJson status, GenesisPairId current) {
    boolean hasSplit = status.scheduled().filter(ScheduledJson::activated).isPresent();
    if (hasSplit
        || status
            .upgrade()
            .flatMap(UpgradeJson::target)
            .map(PairJson::id)
            .filter(current::equals)
            .isEmpty()) {
      throw OperatorError.no(
          lenientFormat(
              "No certificate proves an upgrade of %s. If one has taken effect, name a node of the new chains with --node, or give its certificate with --certificate.",
              current));
    }
    print(
        "The node already runs " + current + ", and knows of no later upgrade.",
        new Report(PairJson.of(current), 0, false));
    return ExitCode.DONE;
  }

  private void warnAndConfirm(List<UpgradeCertificate> missed, StatusJson status) {
    List<PublicKey> own = new ArrayList<>(home.requireHome().validatorKeyFiles().readPublicKeys());
    status.validator().ifPresent(validator -> own.add(validator.key()));
    status.firstKey().ifPresent(own::add);
    Optional<Long> height = status.chain(ChainKind.ALPHA).map(ChainStatusJson::height);
    for (UpgradeCertificate upgrade : missed) {
      new FollowWarning(
              upgrade,
              key -> status.firstKey().isPresent() && own.contains(key),
              height.filter(any -> upgrade.equals(missed.getFirst())))
          .lines()
          .forEach(this::printNote);
    }
    confirm.warnAndConfirm(
        shell(),
        status.firstKey().isPresent()
            ? "This node will leave the old chains, and can never sign there again."
            : "This node will leave the old chains for good.");
  }

  /** The node's own peers may be unable to reach it, or may run another network by now. */
  private static void copyParameters(
      UpgradeCertificate upgrade, NodeHttpClient from, NodeHttpClient admin) {
    GenesisPairId target = UpgradeCertificates.successor(upgrade.terms());
    RemoteGenesis.fetchEarlierPair(from, target.network(), target.generation())
        .filter(pair -> pair.id().equals(target))
        .ifPresent(
            pair -> {
              for (ChainKind kind : ChainKind.values()) {
                admin.post("/v1/admin/parameters", BINARY, pair.of(kind).parameters().canonical());
              }
            });
  }

  /**
   * Gives the node the choice, and waits by reading its status. A restart forgets the choice until
   * it is journaled, so the choice is sent again if the status suggests one.
   */
  private void followAndAwaitUpgrade(
      UpgradeCertificate upgrade, NodeHttpClient admin, NodeConfig config)
      throws InterruptedException {
    GenesisPairId target = UpgradeCertificates.successor(upgrade.terms());
    boolean isHandover = Progression.isNeverUpgraded(target.network());
    boolean mainnetRuns = isHandover && other.filter(url -> provesBlockOf(target, url)).isPresent();
    Deadline deadline = new Deadline(timeoutSeconds);
    String advice =
        "Run the command again, or see docs/runbooks/blocked-upgrade.md#the-node-was-left-behind.";
    progress().showActivity("Following the upgrade to " + target);
    int signerPolls = 0;
    int polls = 0;
    int idlePolls = 0;
    Optional<List<Long>> heights = Optional.empty();
    boolean isAccepted = false;
    do {
      Optional<StatusJson> now =
          deadline.tryRequest(() -> Optional.of(admin.get(STATUS, StatusJson.class)));
      if (isHandover
          ? findMainnetPair().isPresent()
          : now.flatMap(StatusJson::pair)
              .map(PairJson::id)
              .filter(pair -> !target.isLaterThan(pair))
              .isPresent()) {
        return;
      }
      Optional<UpgradeJson> begun =
          now.flatMap(StatusJson::upgrade)
              .filter(one -> one.proposalId().equals(upgrade.proposal()));
      if (begun.isPresent()) {
        advice =
            begun.get().sentence()
                + " The node goes on by itself; see docs/runbooks/blocked-upgrade.md#the-node-was-left-behind.";
      }
      String obstacle = begun.flatMap(UpgradeJson::blockedCode).orElse("");
      if (obstacle.equals(Obstacle.Kind.RECOVERY_NEEDED.label())) {
        throw OperatorError.no(
            "The upgrade is blocked (recovery-needed), because this validator may have signed on "
                + target
                + " before its last recovery. Stop the node, run 'adn signer recover' with a node of those chains, and start it.");
      }
      boolean awaitsSigner = obstacle.equals(Obstacle.Kind.SIGNER_AWAITED.label());
      if (awaitsSigner && signerPolls == 0 && config.hasRemoteSigner()) {
        printNote(
            "Waiting for the signer. Its operator must approve the certificate that 'adn signer approvals' lists.");
      }
      isAccepted &= now.isPresent();
      Optional<List<Long>> heightsNow =
          now.map(one -> Json.mapList(one.chains(), ChainStatusJson::height));
      idlePolls = heightsNow.equals(heights) ? idlePolls + 1 : 0;
      heights = heightsNow;
      // The node skips the closing block only if it is asked while it waits for that block.
      boolean skips =
          (skipsClosing && isHandover) || (mainnetRuns && idlePolls >= POLLS_UNTIL_STUCK);
      boolean isReminderDue = (begun.isEmpty() || skips) && polls++ % POLLS_PER_RETRY == 0;
      try {
        if (awaitsSigner && signerPolls++ % POLLS_PER_RETRY == 0) {
          admin.post("/v1/admin/upgrades/retry", Map.of());
        }
        if (!isAccepted || isReminderDue) {
          admin.post(
              "/v1/admin/upgrades/follow?skip_closing=" + skips, BINARY, upgrade.canonical());
          isAccepted = true;
        }
      } catch (OperatorError notNow) {
        // The node verifies a certificate that is new to it only after its first answer.
        if (notNow.exitCode() != ExitCode.UNREACHABLE
            && notNow.exitCode() != ExitCode.CANNOT_TELL
            && !notNow.hasCode("not-ready")) {
          throw notNow;
        }
        deadline.recordFailure(notNow);
      }
    } while (deadline.awaitNextPoll());
    throw deadline.timeoutError("the upgrade to " + target, advice);
  }
}
