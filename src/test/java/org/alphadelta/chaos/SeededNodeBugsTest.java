package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.simulator.Sandbox;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Seeds bugs in the ledger, the actors, the swap and the recovery, and expects whole simulated
 * nodes to show each. {@code -Dnode-bugs.only=REGEX} selects bugs by name.
 *
 * <p>All bugs are compiled in together, each {@linkplain SourceEdit#behindSwitch behind a switch},
 * so they share one warm sandbox.
 */
@Tag("full")
@Tag("long")
@NotInMainnetBuild
class SeededNodeBugsTest {
  private static final String ALONE = "network.governors = 1\n";

  private static final String CLUSTER = "network { governors = 2, clustered = [v1] }\n";
  private static final String BUSY = ALONE + "load.transfers-per-second = 20";
  private static final String LOST_GOSSIP =
      ALONE
          + "joiners = [j1]\nfaults = [{ does = drop, kind = transactions, from = j1, at.height = 20, for = 6s }]\nend.height = 150";
  private static final String TOTAL_POWER_LOSS =
      "faults = [{ does = total-power-loss, at.height = 8, for = 1s }]";

  @TempDir private static Path classes;
  @TempDir private Path directory;

  /** Runs with these classes before the others, and returns what went wrong. */
  private interface Trial {
    List<String> problems(List<Path> classes, Path directory) throws IOException;
  }

  @SuppressWarnings("ImmutableEnumChecker") // A trial has no state.
  enum Bug {
    TRANSFERS_LEFT_OUT(
        "protocol.ledger.Execution",
        "bytes + size >",
        "BUG && candidate.isTransfer() || @",
        trial(ALONE)),
    TRANSFERS_WITH_MEMOS_LEFT_OUT(
        "protocol.ledger.Execution", "bytes + size >", "BUG && size > 1_000 || @", trial(BUSY)),
    TRANSFERS_OF_OBSERVERS_NOT_RELAYED(
        "node.chain.mempool.Mempool",
        "gossip.onPeerConnected(peer);",
        "{ if (!BUG) @ }",
        trial(ALONE + "joiners = [j1]")),
    TRANSFERS_NOT_REPEATED(
        "node.chain.mempool.Mempool",
        "gossip.sendRepeats(pool.takeDueRepeatsAndSyncFile());",
        "if (!BUG) @",
        trial(LOST_GOSSIP, "transfers-final"::equals)),
    TRANSFERS_FORGOTTEN(
        "node.chain.mempool.PendingTransactions",
        "tracker.findExpired(clock.millis()).forEach(signed -> pool.drop(signed, DropReasons.EXPIRED));",
        "@ if (BUG) tracker.takeDueRepeats(clock.millis()).forEach(late -> List.copyOf(late.transactions()).forEach(one -> { pool.drop(one, DropReasons.EXPIRED); tracker.onIncluded(one); }));",
        trial(LOST_GOSSIP, "true-answers"::equals)),
    TRANSFERS_FORGOTTEN_IN_AN_UPGRADE(
        "node.chain.mempool.PendingTransactions",
        "pool.dropAll(reason);",
        "var all = com.google.common.collect.Lists.newArrayList(all()); @ if (BUG) all.forEach(tracker::onIncluded);",
        trial(
            ALONE
                + "network.sentries.v1 = [s1]\noperations = [{ does = upgrade }]\n"
                + "faults = [{ does = drop, kind = transactions, from = s1, during = 1 }]",
            "true-answers"::equals)),
    VOTES_LEFT_OUT(
        "protocol.ledger.Execution",
        "bytes + size >",
        "BUG && candidate.transaction().payload() instanceof org.alphadelta.protocol.ledger.transaction.Payload.CastVote || @",
        trial(ALONE + "operations = [{ does = upgrade }]")),
    SELF_TRANSFER_MINTS(
        "protocol.ledger.WorkingState",
        "? paid :",
        "? (BUG ? new Account(sender.balance(), paid.nextSequence()) : paid) :",
        trial(BUSY)),
    NEW_ACCOUNT_MINTS(
        "protocol.ledger.WorkingState",
        "existing.orElse(Account.EMPTY)",
        "existing.orElse(BUG ? new Account(1, 0) : Account.EMPTY)",
        trial(BUSY)),
    WHOLE_BALANCE_REFUSED(
        "protocol.ledger.TransactionRules",
        "- fee < transfer.amount()",
        "- (BUG ? 1 : 0) @",
        trial(BUSY)),
    ZERO_AMOUNT_ACCEPTED(
        "protocol.ledger.transaction.Payload",
        "amount >= 1",
        "amount >= (BUG ? 0 : 1)",
        trial(BUSY)),
    OVERDRAFT_ACCEPTED(
        "protocol.ledger.pool.TransactionPool",
        "refused = TransactionRules.checkFeeAndBalance(account, transfer, worstCaseFee(transfer));",
        "if (!BUG) @",
        trial(BUSY)),

    ABSENT_SIGNER_NOT_NAMED(
        "node.health.MachineRules",
        "!signer.connected()) {",
        "!BUG && @",
        diagnosis(
            ALONE
                + "network.remote-signers = [v1]\noperations = [{ does = wait }]\nfaults = [{ does = signer-kill, node = v1, during = 1, for = 40s }]",
            "reports = { node = v1, condition = signer-away }")),
    WORKING_VALIDATORS_BLAMED(
        "node.health.ChainRules",
        "found.withValidators(blamableValidators(facts, chain))",
        "BUG ? found.withValidators(chain.committee().keys()) : @",
        diagnosis(
            "network { governors = 2, block-interval = 2s }\noperations = [{ does = wait, blocks = 45 }, { does = wait, blocks = 2 }]\nfaults = [{ does = kill, node = v2, during = 2, for = 20s }]",
            "reports = { node = v1, condition = chain-stalled, names = [v2] }")),
    VOTE_NOT_RESENT(
        "node.voting.GovernorDuties",
        "sendIfDue(chain, new Payload.CastVote(id, vote.ballot()))",
        "if (!BUG) @",
        crashes("VOTE", "kill at sync")),
    DECIDED_TWICE(
        "node.voting.Ratifier",
        "journal .state() .newOutcomeEvents(",
        "(BUG ? RatifierState.EMPTY : journal.state()).newOutcomeEvents(",
        crashes("SWAP", "kill at sync chains/current.new")),
    COPY_NOT_RETRIED(
        "node.root.StateMigrator",
        "pausedTicks = Math.max(0, pausedTicks - 1);",
        "if (!BUG) @",
        crashes("SWAP", "no-permission at create chains/.*/alpha/blocks/unfinished")),
    NEW_GENESIS_NOT_ATTESTED(
        "node.swap.SigningFiles",
        "!governor || upgrade.isMainnetHandover()",
        "@ != BUG",
        trial(ALONE + "operations = [{ does = upgrade }, { does = upgrade }]")),
    INTERRUPTED_COMMIT_NOT_FINISHED(
        "signer.store.FileStateStore",
        "content.unfinished().forEach(this::writeChain);",
        "if (!BUG) @",
        crashes("HANDOVER", "kill at sync signing/.*state.new")),
    LEFTOVER_KEPT(
        "storage.disk.AtomicFile",
        "disk.delete(beside);",
        "if (!BUG) @",
        crashes("HANDOVER", "kill at sync upgrade-info")),
    MAINNET_WITHOUT_ACCOUNTS(
        "node.home.MainnetHandover",
        "readCachedPairId().filter(pair::equals).isEmpty()",
        "(BUG ? readCachedPairId().isEmpty() : @)",
        trial(
            ALONE
                + "network.starts-as = testnet\noperations = [{ does = upgrade, target = mainnet }]")),
    SIGNATURE_NOT_STORED(
        "storage.signing.FileSignState",
        "open.replace(content);",
        "if (!BUG) @",
        trial(ScenarioSource.shipped("kills-under-load").text())),
    RECOVERY_BARS_ALL_CHAINS(
        "storage.signing.SigningHistory",
        "all.putIfAbsent(chain, Position.SIGNING_DISABLED)",
        "{ if (BUG) all.put(chain, Position.SIGNING_DISABLED); else @; }",
        trial("operations = [{ does = backup, node = v2 }, { does = restore, node = v2 }]")),
    SIGNING_STATE_NOT_SYNCED(
        "storage.disk.SlotFile",
        "file.sync(); } catch (RuntimeException e) { failure",
        "if (!(BUG && path.toString().endsWith(\".state\"))) @",
        trial(TOTAL_POWER_LOSS)),
    JOURNAL_NOT_SYNCED(
        "app.StartSettings",
        "home.journal().toString());",
        "@ if (BUG) values.put(\"akka.persistence.journal.leveldb.fsync\", false);",
        trial(TOTAL_POWER_LOSS)),
    BLOCKS_NOT_SYNCED(
        "storage.leveldb.LevelDatabase",
        "SYNCED)",
        "BUG ? new WriteOptions().sync(false) : @",
        trial(TOTAL_POWER_LOSS)),
    NEW_CHAINS_NOT_SYNCED(
        "storage.disk.AtomicFile",
        "file.sync();",
        "if (!(BUG && path.toString().contains(\"-g1-\"))) @",
        trial(
            "operations = [{ does = upgrade }]\nfaults = [{ does = total-power-loss, at.step = alpha-stable, for = 1s }]")),
    JOURNAL_DIRECTORY_NOT_SYNCED(
        "app.NodeProcess",
        "disk.mkdirs(home.journal()); disk.syncDirectory(AtomicFile.parentOf(home.journal()));",
        "if (!BUG) { @ }",
        trial(
            "network.starts-as = testnet\noperations = [{ does = upgrade, target = mainnet }, { does = wait }]\n"
                + "faults = [{ does = total-power-loss, during = 2, for = 1s }]")),
    RESTORE_NOT_SYNCED(
        "operator.backup.StoredBackup",
        "written.sync();",
        "if (!BUG) @",
        trial(
            """
            network.remote-signers = [v4]
            operations = [{ does = backup, node = v2 }, { does = restore, node = v2 }, { does = upgrade }]
            faults = [
              { does = command-power-loss, node = v2, command = "backup create" }
              { does = command-power-loss, node = v2, command = "backup restore", sync = 20 }
              { does = command-power-loss, node = v2, command = "backup restore" }
              { does = power-loss-at-sync, node = v1, at.step = activated, file = journal, sync = 2 }
              { does = power-loss, node = v3, during = 1, for = 2s }
              { does = total-power-loss, at.step = alpha-stable, for = 2s }
              { does = signer-power-loss, node = v4, during = 2, for = 1s }
              { does = signer-power-loss-at-sync, node = v4, at.step = activated, sync = 3 }
            ]
            """)),
    JOURNAL_OMITS_MISSED_HEIGHTS(
        "node.health.DutyLog",
        "stretch.count() > 0",
        "!(BUG && stretch.isOwn()) && @",
        journal("", "does = kill, node = v2, for = 6s", "misses-heights = [v2]")),
    JOURNAL_OMITS_A_PAUSE(
        "node.runtime.PauseDetector",
        "if (awake >= MIN_MILLIS)",
        "if (!BUG && awake >= MIN_MILLIS)",
        trial(
            oneFault("network.governors = 2", "does = pause, node = v2, for = 6s"),
            "true-journal"::equals)),
    JOURNAL_CALLS_A_SUSPENSION_A_PAUSE(
        "node.runtime.PauseDetector",
        "ConditionCode.NODE_SUSPENDED",
        "BUG ? ConditionCode.NODE_PAUSED : @",
        trial(oneFault(ALONE, "does = suspend, node = v1, for = 6s"), "true-journal"::equals)),
    JOURNAL_BLAMES_PEERS_FOR_THE_SIGNER(
        "node.root.ConditionWatch",
        "now.code().label();",
        "BUG && now.code().label().equals(\"signer-away\") ? \"quorum-unheard\" : @",
        journal(
            "network.remote-signers = [v2]",
            "does = signer-kill, node = v2, for = 6s",
            "journals = { node = v2, condition = signer-away }")),
    JOURNAL_CALLS_A_KILL_A_STOP(
        "node.root.NodeHistory",
        "NodeEvent.NodeStarted.NO_END",
        "BUG ? \"exit code 0, told to stop\" : @",
        trial(oneFault(ALONE, "does = kill, node = v1, for = 1s"), "true-journal"::equals)),
    // The one rule of signers that share an etcd.
    SHARED_CHAIN_NOT_COMPARED(
        "signer.store.SharedStateStore",
        "chains.stream().map(values::chainName)",
        "@.filter(any -> !BUG)",
        cluster("")),
    SHARED_READ_NOT_CONFIRMED(
        "signer.store.SharedStateStore",
        "Optional<Map<String, Bytes>> changed =",
        "@ BUG && written.isEmpty() ? Optional.empty() :",
        cluster("")),
    SHARED_LOST_COMPARISON_IS_SUCCESS(
        "signer.store.SharedStateStore",
        "adopt(changed.get());",
        "@ if (BUG) return true;",
        cluster("")),
    SHARED_UNKNOWN_OUTCOME_IS_SUCCESS(
        "signer.store.SharedStateStore",
        "call(() -> register.commit(values.statePrefix(), expected, written, admission()));",
        "call(() -> { try { return register.commit(values.statePrefix(), expected, written, admission()); } catch (Register.Unavailable e) { if (BUG) return Optional.empty(); throw e; } });",
        cluster("faults = [{ does = etcd-late-writes, node = v1, during = 1, for = 10s }]")),
    SHARED_FLOOR_NOT_CHECKED(
        "signer.store.SharedStateStore",
        "private boolean isBelowFloor(Snapshot found) {",
        "@ if (BUG) return false;",
        trial(CLUSTER + "operations = [{ does = lose-etcd, node = v1, snapshot = true }]")),
    SHARED_FLOOR_NOT_STORED(
        "signer.store.SharedStateStore",
        "directoryLock.ifPresent(held -> floorFile.write(next, isBroken));",
        "if (!BUG) @",
        trial(
            CLUSTER
                + "operations = [{ does = lose-etcd, node = v1, snapshot = true, unseen = true }]")),
    BACKUP_NOT_SYNCED(
        "operator.backup.Backup",
        "syncRecursively(unfinished);",
        "if (!BUG) @",
        trial(
            ALONE
                + "operations = [{ does = backup, node = v1 }, { does = wait }]\n"
                + "faults = [{ does = power-loss, node = v1, during = 2, for = 1s }]"));

    private final SourceEdit edit;
    private final Trial trial;

    Bug(String type, String found, String instead, Trial trial) {
      this.edit = SourceEdit.edit(type, found, instead).behindSwitch(name());
      this.trial = trial;
    }

    SourceEdit edit() {
      return edit;
    }

    /** The other bugs need the crash loop, which tries a fault at every file operation. */
    boolean isFoundByAScenario() {
      return !(trial instanceof CrashTrial);
    }
  }

  @BeforeAll
  static void compileAllBugs() throws IOException {
    EditedProduct.of(Stream.of(Bug.values()).map(Bug::edit).toList()).writeTo(classes);
  }

  static Stream<Bug> chosen() {
    return Stream.of(Bug.values())
        .filter(bug -> bug.name().matches(System.getProperty("node-bugs.only", ".*")));
  }

  @ResourceLock(Simulated.SANDBOX)
  @ParameterizedTest
  @MethodSource("chosen")
  void itsTrialPassesWithoutTheBugAndFailsWithIt(Bug bug) throws IOException {
    SourceEdit.switchOff();
    assertThat(bug.trial.problems(List.of(classes), directory.resolve("sound"))).isEmpty();
    SourceEdit.switchOn(bug.name());
    List<String> problems = bug.trial.problems(List.of(classes), directory.resolve("seeded"));

    assertThat(problems).isNotEmpty();
    System.out.println(bug + ": " + problems);
  }

  private static String oneFault(String network, String fault) {
    return network
        + "\nload.transfers-per-second = 0\noperations = [{ does = wait }]\nfaults = [{ during = 1, "
        + fault
        + " }]";
  }

  /** A scripted test, in which only the expectation may find anything. */
  private static Trial expecting(String text, String expect) {
    return trial(text + "\nexpect." + expect, name -> name.startsWith("expected-"));
  }

  private static Trial journal(String network, String fault, String expect) {
    return expecting(oneFault(network, fault), expect);
  }

  private static Trial cluster(String faults) {
    return trial(CLUSTER + "operations = [{ does = wait, blocks = 12 }]\n" + faults);
  }

  private static Trial trial(String text) {
    return trial(text, any -> true);
  }

  private static Trial trial(String text, Predicate<String> finder) {
    return (classes, directory) -> {
      ChaosCatalog catalog =
          new ChaosCatalog(ChaosCatalog.builtIn().behaviors(), List.of(), classes);
      Scenario scenario = catalog.read(new ScenarioSource("seeded", text), Set.of(Mode.SIM));
      Result result =
          ScenarioRunner.of(catalog)
              .run(scenario, Mode.SIM, RunDirectory.create(directory))
              .result();
      assertThat(result.verdict()).as(result.summary()).isIn(Verdict.VALID, Verdict.INVALID);
      assertThat(result.violatedProperties()).allMatch(one -> finder.test(one.name()));
      return result.verdict() == Verdict.VALID ? List.of() : List.of(result.summary());
    };
  }

  private static Trial diagnosis(String text, String expect) {
    return expecting(
        text + "\nnetwork.relays = false\nload.transfers-per-second = 0\nend.at-most = 300s",
        expect);
  }

  private static Trial crashes(String part, String cases) {
    return new CrashTrial(part, cases);
  }

  private record CrashTrial(String part, String cases) implements Trial {
    @Override
    public List<String> problems(List<Path> classes, Path directory) {
      return Sandbox.with(classes)
          .run(1, Crashes.class, List.of(part, directory.toString(), cases));
    }
  }

  /** Returns the first failed case of a {@link CrashLoop}. The run without a fault must pass. */
  static final class Crashes implements Function<List<String>, List<String>> {
    @Override
    public List<String> apply(List<String> arguments) {
      try {
        CrashLoop loop =
            new CrashLoop(UpgradePart.Kind.valueOf(arguments.get(0)), Path.of(arguments.get(1)));
        List<CrashLoop.Case> cases = loop.cases(arguments.get(2));
        return Stream.ofNullable(catchThrowable(() -> cases.forEach(loop::run)))
            .map(Throwable::getMessage)
            .toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
