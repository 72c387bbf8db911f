package org.alphadelta.chaos.operations;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.ConditionCode;

/** The operation {@code restore}. It follows docs/runbooks/restore.md. */
final class RestoreOperation extends DiskLossOperation {
  /** With signing disabled, a node leaves its chains after 15 s without a block. */
  private static final long WATCH_MILLIS = 20_000;

  RestoreOperation() {
    super(
        "restore",
        "Kills a node, and restores its last backup into an empty home.",
        Parameter.node(),
        AT_ACTIVATION,
        Parameter.optional(
            "copy",
            Parameter.Type.FLAG,
            "Starts the stale copy instead, which must refuse to sign, and then the newest home again."));
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        earlier.stream()
            .anyMatch(
                one ->
                    one.is("backup")
                        && BackupOperation.backupName(one.arguments())
                            .equals(BackupOperation.backupName(given))),
        given.node() + " has no backup. Put a 'backup' before this.");
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    String node = given.node();
    boolean isCopy = given.flag("copy");
    return (isCopy
            ? now.describeIfStopped(node)
            : Maintenance.findStoppedClusterObstacle(node, now))
        .or(
            () ->
                unless(
                    now.backups().contains(BackupOperation.backupName(given)),
                    node + " has no backup of its present home"))
        .or(
            () ->
                unless(
                    !isCopy || signsWithOthers(node, now),
                    "only validators that sign with "
                        + node
                        + " could tell that its copy is stale"));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return super.applies(given, now) && now.backups().contains(BackupOperation.backupName(given));
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    Stage now = margin.stage();
    // Neither the nodes nor the sentries of mainnet have the genesis of an earlier upgrade.
    boolean isCutOff =
        now.network() == NetworkId.MAINNET
            && now.older().size() > 1
            && now.deployment().sentries().containsKey(given.node());
    return !isCutOff && super.isSafe(given, margin);
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    NodeHome node = operator.home(given.node());
    if (given.flag("copy")) {
      checkStaleCopyRefusesToSign(operator, node);
    } else {
      dieAtActivationIfAsked(operator, given);
      operator.maintenance(node.name()).runDiskLossRecovery(() -> restoreBackup(operator, node));
    }
  }

  private static boolean signsWithOthers(String node, Stage now) {
    List<String> signers = now.signing(now.pairOf(node));
    return now.hasQuorum(now.pairOf(node)) && signers.contains(node) && signers.size() > 1;
  }

  private static void restoreBackup(Operator operator, NodeHome node) {
    String name = node.name();
    OperatorDriver driver = operator.driver();
    Maintenance maintenance = operator.maintenance(name);
    Sentries sentries = new Sentries(operator.run());
    // Without a witness on its own chains, the runbook lets a late follower name the newest ones.
    boolean crosses =
        maintenance.isOnlyNodeOfItsChains()
            && maintenance.hasFollowedUpgradeLate()
            && driver.pairOf(name) != driver.stage().pair();
    maintenance.wipeAndRestore(node.siblingPath("backup"));
    if (crosses) {
      driver.record(new Event.NodePlaced(name, driver.stage().pair()));
      sentries.rebuildSentriesOf(name, driver);
    }
    // The nodes of mainnet serve nothing from before the upgrade that led to it.
    if (driver.stage().network(driver.pairOf(name)) == NetworkId.MAINNET
        && driver.stage().older().size() > 1
        && !maintenance.isBehindMainnetSentries()) {
      maintenance.addArchivePeers();
    }
    sentries.configure(name, driver.stage());
    if (maintenance.ownsSigningState()) {
      maintenance.recoverSigningState();
    }
    operator.driver().start(maintenance.node());
    Stage now = driver.stage();
    boolean hasSigner = !now.signsByItself(name);
    // Nothing tells a node with a signer of the handover if its only peers are sentries of mainnet.
    boolean isCutOff = hasSigner && maintenance.isBehindMainnetSentries();
    if (now.pairOf(name) == now.pair()
        && (maintenance.hasFollowedUpgradeLate()
            || (hasSigner && watchForBlockedSwap(maintenance, now))
            || isCutOff)) {
      driver.retryUntilEffect(
          name + " to follow again",
          () -> maintenance.isOn(now.pair()),
          () -> maintenance.typeFollow(now));
    }
  }

  /** Watches a node on its way to the newest chains. Its peers may refuse it their files. */
  private static boolean watchForBlockedSwap(Maintenance maintenance, Stage now) {
    NodeHome node = maintenance.node();
    long endMillis = maintenance.run().loop().nowMillis() + WATCH_MILLIS;
    BooleanSupplier isBlocked =
        () ->
            OperatorDriver.readConditionCodes(node)
                .anyMatch(ConditionCode.SWAP_BLOCKED.label()::equals);
    maintenance
        .driver()
        .await(
            node.name() + " to move on, or to say why not",
            () ->
                maintenance.isOn(now.pair())
                    || isBlocked.getAsBoolean()
                    || maintenance.run().loop().nowMillis() >= endMillis);
    return isBlocked.getAsBoolean();
  }

  /** Starts the stale copy, which must refuse to sign. The node then gets its newest home back. */
  private static void checkStaleCopyRefusesToSign(Operator operator, NodeHome node) {
    OperatorDriver driver = operator.driver();
    driver.awaitNewBlocksOn(List.of(node.name())); // Only a newer signature makes the copy stale.
    driver.stop(node);
    Path newest = node.siblingPath("newest");
    operator
        .terminal()
        .shell("mv %s %s; cp -a %s %s", node.path(), newest, node.siblingPath("copy"), node.path());
    int first = runToExit(operator, node);
    int exitCode = first == ExitCode.OTHER_BUILD ? runToExit(operator, node) : first;
    operator.check(
        node.name(),
        "late.refused",
        exitCode == ExitCode.SAFETY_STOP,
        "the stale copy of " + node.name() + " exited with code " + exitCode);
    operator.terminal().shell("rm -r %s; mv %s %s", node.path(), newest, node.path());
    driver.start(node);
  }

  private static int runToExit(Operator operator, NodeHome node) {
    RunContext run = operator.run();
    String name = node.name() + "-copy";
    Process process =
        operator
            .terminal()
            .withBuildFor(node.requiredBuildNetwork())
            .start(run.processes(), name, run.logFile(name), "start --home %s", node.path());
    operator
        .driver()
        .await("the stale copy of " + node.name() + " to refuse to sign", () -> !process.isAlive());
    return process.exitValue();
  }
}
