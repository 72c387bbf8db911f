package org.alphadelta;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The wall clock jumps, so few classes may look at it, and none to measure an interval. */
@ArchTag("slow")
@AnalyzeClasses(locations = ArchitectureTest.Built.class)
@Tag("slow")
class WallClockTest {
  /** Who may look at the wall clock, each with what for. */
  private static final Map<String, String> READERS =
      Map.ofEntries(
          Map.entry(
              "org.alphadelta.signer.serve.Approvals",
              "a date of expiry, which outlasts the process"),
          Map.entry("org.alphadelta.node.api.admin.AdminTokens", "a token's date of expiry"),
          Map.entry(
              "org.alphadelta.node.runtime.RequestDeadline",
              "only it shows that the machine was suspended"),
          Map.entry("org.alphadelta.cli.node.TokenCommand$Create", "sets that date"),
          Map.entry(
              "org.alphadelta.node.runtime.AuditWriter", "when a request arrived, for people"),
          Map.entry("org.alphadelta.signer.store.SignerHome", "supplies the signer's clock"),
          Map.entry(
              "org.alphadelta.signer.store.SignerLog", "when a decision was made, for people"),
          Map.entry(
              "org.alphadelta.node.chain.blocksync.BlockFetcher",
              "comparing clocks with the peers"),
          Map.entry(
              "org.alphadelta.node.p2p.mesh.AddressBook",
              "whether an address is dated in the future"),
          Map.entry("org.alphadelta.signer.policy.SigningPolicy", "the same at the signer"),
          Map.entry("org.alphadelta.chaos.flood.FloodSlots", "dates its address record"),
          Map.entry("org.alphadelta.chaos.nodes.Logbook", "the time of a line, as nodes log it"),
          Map.entry("org.alphadelta.chaos.nodes.EventLoop", "places journaled times in a run"),
          Map.entry(
              "org.alphadelta.node.root.ConditionWatch", "when a stop was observed, for people"),
          Map.entry("org.alphadelta.node.root.NodeJournal", "the same for a start"),
          Map.entry("org.alphadelta.node.runtime.Watchdog", "the same for a hang"),
          Map.entry("org.alphadelta.node.runtime.PauseDetector", "notices that it has jumped"),
          Map.entry(
              "org.alphadelta.cli.journal.JournalShow", "whether an event is dated in the future"),
          Map.entry(
              "org.alphadelta.operator.client.RunningHandover",
              "the date of another process's file, which only chooses the advice"),
          Map.entry("org.alphadelta.bench.AgeBench", "the time of a block"),
          Map.entry("org.alphadelta.bench.StoreHistory", "the time of a block"),
          Map.entry("org.alphadelta.bench.StoreBench", "the time of a block"),
          Map.entry("org.alphadelta.harness.played.PlayedChain", "the time of a block"),
          Map.entry(
              "org.alphadelta.storage.signing.SigningHistory",
              "the date of a recovery, for people"),
          Map.entry("org.alphadelta.signer.serve.ApprovalRules", "whether an approval has expired"),
          Map.entry(
              "org.alphadelta.signer.serve.SigningService$Decision",
              "whether a command has given up"),
          Map.entry(
              "org.alphadelta.signer.client.RemoteKey", "sets that date, for the same process"),
          Map.entry("org.alphadelta.signer.store.NewIncarnation", "a number above forgotten ones"),
          Map.entry("org.alphadelta.cli.signer.UpgradeReview", "whether an approval has expired"),
          Map.entry("org.alphadelta.signer.store.EarlierFiles", "the same for those of 0.4.0"),
          Map.entry("org.alphadelta.node.cluster.SharedHome", "the same in a cluster"),
          Map.entry("org.alphadelta.node.cluster.Migration", "the date of a move, for people"),
          Map.entry(
              "org.alphadelta.cli.journal.JournalRepairCommands$Anchor",
              "the date of a new anchor, for people"),
          Map.entry("org.alphadelta.cli.backup.BackupCreate", "when a backup was made"),
          Map.entry("org.alphadelta.operator.backup.FileReuse", "the same for its shared files"),
          Map.entry(
              "org.alphadelta.operator.access.ScratchFolder",
              "the age of a folder that another process has left"),
          Map.entry("org.alphadelta.cli.backup.BackupRestore", "whether a move is too old"),
          Map.entry("org.alphadelta.operator.recovery.CertifiedHeights", "whether a block is new"),
          Map.entry("org.alphadelta.cli.journal.EventFilterOptions", "what an hour ago means"),
          Map.entry("org.alphadelta.cli.wallet.AccountShow", "how old a balance is, for people"),
          Map.entry(
              "org.alphadelta.node.chain.pair.ChainPair", "when evidence was found, for people"),
          Map.entry("org.alphadelta.node.chain.ledger.ChainLedger", "the time of a block"),
          Map.entry("org.alphadelta.node.chain.orders.OrderKeeper", "whether a balance is current"),
          Map.entry("org.alphadelta.node.chain.pair.PairMonitor", "the age of the newest block"),
          Map.entry(
              "org.alphadelta.node.p2p.mesh.OwnEndpoints",
              "which of a validator's addresses is newest"),
          Map.entry(
              "org.alphadelta.node.runtime.JournaledBehavior",
              "when an event was recorded, for people"),
          Map.entry(
              "org.alphadelta.storage.chain.MempoolFile",
              "how long transactions waited while the node was down"),
          Map.entry("org.alphadelta.node.root.StateMigrator", "the age of the activation block"),
          Map.entry("org.alphadelta.node.root.PairLauncher", "the same without inherited accounts"),
          Map.entry("org.alphadelta.app.StartCommand", "the same in a handover"),
          Map.entry("org.alphadelta.node.root.NodeFacts", "when a condition began, for people"),
          Map.entry("org.alphadelta.cli.node.StatusCommand", "the same for a stopped node"),
          Map.entry("org.alphadelta.cli.debug.DumpCommand", "when a dump was taken, for people"),
          Map.entry(
              "org.alphadelta.core.log.LogAppender", "the time of a line that counts other lines"),
          Map.entry(
              "org.alphadelta.node.p2p.mesh.PeerRoster", "when a peer came or left, for people"),
          Map.entry("org.alphadelta.node.api.journal.Analyses", "when a check ended, for people"),
          Map.entry("org.alphadelta.node.api.http.Answer", "the Date field of an answer"),
          Map.entry("org.alphadelta.chaos.nodes.agent.InjectedFaults", "makes a node's clock jump"),
          Map.entry("org.alphadelta.app.NodeWiring", "hands the machine's clock to those above"),
          Map.entry("org.alphadelta.signer.store.EtcdWatch", "whether a certificate expires"),
          Map.entry(
              "org.alphadelta.cli.swap.NodeChecks",
              "this machine's clock against other validators'"),
          Map.entry(
              "org.alphadelta.cli.swap.HomePreflight", "hands the machine's clock to the checks"),
          Map.entry(
              "org.alphadelta.operator.proposal.ProposalLookup",
              "the date of a height, for people"),
          Map.entry("org.alphadelta.operator.proposal.ProposalSource", "the same for a draft"),
          Map.entry("org.alphadelta.node.api.routes.GovernanceRoutes", "the same for a rival"),
          Map.entry(
              "org.alphadelta.cli.validator.ValidatorText", "the same for a validator change"),
          Map.entry("org.alphadelta.cli.journal.TypedTime", "which day a typed time means"),
          Map.entry("org.alphadelta.testnet.RunsOption", "the name of a new run's directory"));

  private static final Set<String> CLOCK_METHODS =
      Set.of(
          "millis",
          "instant",
          "system",
          "systemUTC",
          "systemDefaultZone",
          "tickMillis",
          "tickSeconds",
          "tickMinutes");

  @ArchTest
  static final ArchRule theWallClockIsForBlockTimesAndForPeople =
      noClasses()
          .that(
              DescribedPredicate.describe(
                  "are not among " + new TreeMap<>(READERS),
                  found -> !READERS.containsKey(found.getName())))
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe("the wall clock is read", WallClockTest::isWallClock))
          .because("it jumps; intervals, deadlines and ages are measured by core.MonotonicClock");

  /** Whether the clock is read here, or made readable for others. */
  private static boolean isWallClock(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    String name = access.getTarget().getName();
    return owner.isEquivalentTo(System.class) && name.equals("currentTimeMillis")
        || CLOCK_METHODS.contains(name) && owner.isAssignableTo(InstantSource.class)
        || owner.getPackageName().startsWith("java.time") && name.equals("now")
        || Set.of("getInstance", "<init>").contains(name) && owner.isAssignableTo(Calendar.class)
        || access.getTarget().getFullName().equals("java.util.Date.<init>()");
  }

  @Test
  void everyWayToReadItIsSeen() {
    JavaClass ways = new ClassFileImporter().importClass(Ways.class);
    assertThat(ways.getMethods())
        .isNotEmpty()
        .allSatisfy(
            way ->
                assertThat(ways.getAccessesFromSelf())
                    .as(way.getName())
                    .anyMatch(access -> access.getOrigin().equals(way) && isWallClock(access)));
  }

  @SuppressWarnings({"unused", "JavaUtilDate"})
  private static final class Ways {
    static long system() {
      return System.currentTimeMillis();
    }

    static Object instant() {
      return Instant.now();
    }

    static Supplier<Instant> reference() {
      return Instant::now;
    }

    static Object localTime() {
      return LocalDateTime.now(ZoneOffset.UTC);
    }

    static Object date() {
      return new Date();
    }

    static Object calendar() {
      return Calendar.getInstance(Locale.ROOT);
    }

    static Object newCalendar() {
      return new GregorianCalendar(Locale.ROOT);
    }

    static Object clock() {
      return Clock.systemUTC();
    }

    static Object ticks() {
      return Clock.tickSeconds(ZoneOffset.UTC);
    }

    static Object source() {
      return InstantSource.system();
    }

    static long given(InstantSource clock) {
      return clock.millis();
    }
  }
}
