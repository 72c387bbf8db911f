package org.alphadelta.chaos.scenario;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.core.Labeled;

/**
 * The faults of a node's process, clock or disk, of its signer, and of its cluster. A rule or the
 * operation {@code fail-over} names one, and {@code chaos/fault/Machines} injects it.
 *
 * <p>Some cannot run on real processes. The kernel keeps what a killed process has written, so no
 * power cut loses it, and the kernel's monotonic clock cannot stand still for one process.
 */
public enum HostFault implements Labeled {
  KILL(
      "Kills the node's process, and starts it again when the fault ends.",
      "The node signs nothing twice, and catches up.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE)),
  SHUTDOWN(
      "Stops the node's process with SIGTERM, and starts it again when the fault ends.",
      "The node stops in good order, and catches up.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.ANY_MACHINE)),
  POWER_LOSS(
      "Cuts the power of the node's machine, which may lose all that is not synced. The node starts again when the fault ends.",
      "The node has sent no signature that it forgets.",
      Set.of(Mode.SIM, Mode.ENGINE),
      Set.of(Trait.ANY_MACHINE, Trait.CUTS_POWER),
      Parameter.optional(
          "after-next-signature",
          Parameter.Type.FLAG,
          "Waits until the node has stored its next signature, and strikes before the signature is sent.")),
  PAUSE(
      "Freezes the node's process, as a long garbage collection does.",
      "The node continues safely with stale timers.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE)),
  SUSPEND(
      "Suspends the node's machine. The process and its monotonic clock stand still, and its wall clock jumps on when it wakes.",
      "The node trusts no timer, deadline or seat from before.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE)),
  RESTART_STORM(
      "Kills the node again soon after each start.",
      "A start can be interrupted anywhere.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE),
      Parameter.optional(
          "every",
          Parameter.Type.DURATION,
          "How long the node runs between two kills. The default is 2s.")),
  CLOCK_JUMP(
      "Sets the node's wall clock forwards or backwards.",
      "Block times stay valid, and the other validators keep deciding.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE),
      Parameter.optional("by", Parameter.Type.OFFSET, "The size of the jump. The default is 1h.")),
  FULL_DISK(
      "Makes the node's writes fail for lack of space.",
      "The node stops, and continues when there is space.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.BREAKS_DISK)),
  IO_ERROR(
      "Makes the node's reads and writes fail.",
      "The node stops, and sends nothing that it could not store.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.BREAKS_DISK)),
  FAILED_FSYNC(
      "Makes the node's fsync calls fail.",
      "The node stops, and sends nothing that it could not sync.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.BREAKS_DISK)),
  SLOW_FSYNC(
      "Delays the node's fsync calls.",
      "The node falls behind, and the others keep deciding.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE),
      Parameter.optional(
          "by", Parameter.Type.DURATION, "The delay of each call. The default is 300ms.")),
  TORN_WRITE(
      "Kills the node in the middle of a write, which leaves half a record.",
      "The node discards the half record at its next start.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.BREAKS_DISK)),
  FLIPPED_BIT(
      "Kills the node and flips a bit in its signing files.",
      "The node repairs the damage or refuses to sign.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE)),
  RESTORED_DISK(
      "Copies the node's disk, and restarts the node from that copy when the fault ends, or after 2s if nothing ends it.",
      "The node notices its later signatures, and signs nothing twice.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE)),
  KILL_AT_SYNC(
      "Kills the node at one sync of a file, a directory or a database, and starts it again at once.",
      "The node goes on from its disk, without an operator.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.AT_SYNC),
      syncNumberParameter()),
  FAIL_AT_SYNC(
      "Makes one sync of a file, a directory or a database fail. A node that stops starts again at once.",
      "The node sends nothing that it could not sync.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.AT_SYNC, Trait.BREAKS_DISK),
      syncNumberParameter()),
  POWER_LOSS_AT_SYNC(
      "Cuts the power of the node's machine during one sync, and starts the node again at once.",
      "The node goes on from its disk, without an operator.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.AT_SYNC, Trait.CUTS_POWER),
      syncNumberParameter(),
      syncedFileParameter()),
  COMMAND_POWER_LOSS(
      "Cuts the power during or right after an operator's command, on the machine of the node or of its signer.",
      "An interrupted command can be repeated, and a finished command has synced its work.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.AT_COMMAND, Trait.CUTS_POWER),
      Parameter.optional(
          "command",
          Parameter.Type.WORD,
          "The first words of the command, such as \"backup create\". The default is any command."),
      Parameter.optional(
          "sync",
          Parameter.Type.NUMBER,
          "Which sync of the command is struck. By default, or if it has fewer, the cut follows its success.")),
  TOTAL_POWER_LOSS(
      "Cuts the power of all nodes and signers at once, and starts them again when the fault ends.",
      "No final block is lost, and the chains go on without an operator.",
      Set.of(Mode.SIM),
      Set.of(Trait.ALL_NODES, Trait.CUTS_POWER)),
  HUNG_DISK(
      "Holds back the node's syncs until the fault ends.",
      "The node goes on afterwards. In a cluster, another machine takes over.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE),
      Parameter.optional(
              "directory",
              Parameter.Type.WORD,
              "The folder of the home whose disk hangs. The default is all.")
          .oneOf(List.of("chains", "signing", "journal", "follower", "mempool", "state", "params")),
      Parameter.optional(
          "every-access",
          Parameter.Type.FLAG,
          "Also holds back opens, reads and writes, in all folders, like a network file system whose server is gone.")),
  DATABASE_RESTART(
      "Crashes a cluster's database server, and starts it again at once.",
      "One machine takes the seat again, and signs nothing twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER)),
  DATABASE_KILL(
      "Crashes a cluster's database server, and starts it again when the fault ends.",
      "The machines follow the chains, and then one takes the seat.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER)),
  DATABASE_ROLLBACK(
      "Copies a cluster's database, and returns to that copy when the fault ends, while the machines run.",
      "The machines notice the loss, and sign nothing twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.LOSES_COMMITS),
      databaseCopyKindParameter()),
  DATABASE_RESTORE(
      "Does the same while the standbys are down. The holder dies at the restore, and starts 8s after the stale standbys.",
      "No stale machine vouches for the database, and nothing is signed twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.LOSES_COMMITS),
      databaseCopyKindParameter()),
  DATABASE_FAILOVER(
      "Is short for 'database-rollback' with 'by = promotion'.",
      "The machines notice the loss, and sign nothing twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.LOSES_COMMITS)),
  DISK_SNAPSHOT(
      "Is like 'database-rollback', with a copy of the server's disk in place of a backup.",
      "The machines notice the loss, and sign nothing twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.LOSES_COMMITS)),
  HOLDER_AND_PRIMARY(
      "Is like 'database-failover'. The holder dies at the promotion, and starts 8s later.",
      "No standby vouches for the database, and nothing is signed twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.HOLDER, Trait.SERVER, Trait.LOSES_COMMITS)),
  STANDBY_LOST(
      "Lets a cluster's commits wait for a synchronous standby server that is gone.",
      "Signing pauses, and goes on when the fault ends.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER)),
  TWO_PRIMARIES(
      "Promotes a copy of a cluster's database beside the primary, and leads a standby machine to it.",
      "All machines warn, and signing pauses.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.STANDBY, Trait.SERVER, Trait.REROUTES)),
  POOLER(
      "Puts PgBouncer between a machine and its database.",
      "The machine refuses the pooler, and another one takes over.",
      Set.of(Mode.REAL),
      Set.of(Trait.CLUSTER, Trait.ANY_MACHINE, Trait.REROUTES)),
  DATABASE_WRITE_ERROR(
      "Spoils one of the holder's next writes to the database.",
      "The machine sends nothing that it could not store.",
      Set.of(Mode.SIM),
      Set.of(Trait.CLUSTER, Trait.ANY_MACHINE),
      Parameter.optional(
              "outcome",
              Parameter.Type.WORD,
              "Whether the connection breaks before or after the commit, or the write takes 20s. By default, the seed decides.")
          .oneOf(List.of("lost", "unanswered", "late"))),
  DATABASE_CLOCK_JUMP(
      "Sets the clock of a cluster's database forwards or backwards.",
      "Takeovers go on.",
      Set.of(Mode.SIM),
      Set.of(Trait.CLUSTER),
      Parameter.optional("by", Parameter.Type.OFFSET, "The size of the jump. The default is 1h.")),
  DATABASE_CUT(
      "Holds back all traffic between a machine and its database.",
      "Another machine takes over, and the database refuses late writes.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.ANY_MACHINE, Trait.REROUTES)),
  MACHINES_CUT(
      "Cuts a machine off from the others of its cluster.",
      "The holder keeps signing.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.ANY_MACHINE)),
  PEERS_CUT(
      "Loses all messages between a cluster's machine and its peers.",
      "A ready machine takes over.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.ANY_MACHINE)),
  SEAT_MOVE(
      "Types 'adn cluster seat move' for a standby.",
      "The standby takes over if it is ready.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.STANDBY)),
  SECOND_START(
      "Starts a copy of the holder's home on other ports.",
      "The copy exits with code 2, and signs nothing.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.HOLDER)),
  CLOCK(
      "Sets the clock of a machine that runs under faketime.",
      "The holder keeps signing.",
      Set.of(Mode.REAL),
      Set.of(Trait.CLUSTER, Trait.PREPARED)),
  SMALL_DISK(
      "Fills the small disk on which a machine's home is mounted.",
      "The machine exits for lack of space, and another one takes over.",
      Set.of(Mode.REAL),
      Set.of(Trait.CLUSTER, Trait.PREPARED)),
  STANDBY_POWER_LOSS(
      "Is short for 'power-loss' with 'machine = standby'.",
      "The holder is not disturbed, and the standby catches up.",
      Set.of(Mode.SIM),
      Set.of(Trait.CLUSTER, Trait.STANDBY, Trait.CUTS_POWER)),
  LOST_DISK(
      "Kills a node that has a remote signer, and starts it with an empty disk when the fault ends. A scenario with operations has 'lose-disk' instead.",
      "The node recalls its lock and its messages from the signer, and votes again.",
      Set.of(Mode.ENGINE),
      Set.of(Trait.SIGNER)),
  SIGNER_KILL(
      "Kills the node's remote signer, and starts it again when the fault ends.",
      "The node follows the chain, and then votes again.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.SIGNER)),
  SIGNER_POWER_LOSS(
      "Kills the node's remote signer and discards what it has not synced to disk.",
      "The signer has released no signature that it forgets.",
      Set.of(Mode.SIM, Mode.ENGINE),
      Set.of(Trait.SIGNER, Trait.CUTS_POWER)),
  SIGNER_POWER_LOSS_AT_SYNC(
      "Cuts the power of the node's remote signer during one sync, and starts it again at once.",
      "The signer has released no signature that it forgets.",
      Set.of(Mode.SIM),
      Set.of(Trait.SIGNER, Trait.AT_SYNC, Trait.CUTS_POWER),
      syncNumberParameter(),
      syncedFileParameter()),
  SIGNER_CUT(
      "Loses all that the node and its remote signer send each other, and closes their connection when the fault ends.",
      "The node recalls the signatures that it has missed, and sends them.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.SIGNER));

  private enum Trait {
    /** In a cluster, the parameter {@code machine} chooses the victim. */
    ANY_MACHINE,
    /** The victim is always the machine that has the seat. */
    HOLDER,
    /** The victim is always a machine without the seat. */
    STANDBY,
    ALL_NODES,
    CLUSTER,
    SIGNER,
    CUTS_POWER,
    BREAKS_DISK,
    AT_SYNC,
    AT_COMMAND,
    SERVER,
    LOSES_COMMITS,
    /** It cuts or redirects a machine's connections to the database. */
    REROUTES,
    /** An operator must first give the machine another clock or disk, so no rule can name it. */
    PREPARED
  }

  /**
   * The names that {@code fail-over} has for some faults. Two of them name another fault in a rule,
   * which the files of release 0.3.0 rely on.
   */
  private static final Map<String, HostFault> FAIL_OVER_ALIASES =
      ImmutableMap.of(
          "restart", SHUTDOWN,
          "move", SEAT_MOVE,
          "failover", DATABASE_FAILOVER,
          "database-restore", DATABASE_ROLLBACK,
          "full-disk", SMALL_DISK);

  /** The faults for which the operation {@code fail-over} knows how the cluster must respond. */
  public static final List<HostFault> OF_FAIL_OVER =
      List.of(
          KILL,
          SHUTDOWN,
          PAUSE,
          SUSPEND,
          SEAT_MOVE,
          DATABASE_CUT,
          PEERS_CUT,
          MACHINES_CUT,
          DATABASE_RESTART,
          DATABASE_ROLLBACK,
          DISK_SNAPSHOT,
          DATABASE_FAILOVER,
          HOLDER_AND_PRIMARY,
          STANDBY_LOST,
          TWO_PRIMARIES,
          POOLER,
          CLOCK,
          SMALL_DISK,
          SECOND_START);

  @SuppressWarnings("ImmutableEnumChecker") // A record of unmodifiable collections.
  private final CatalogEntry entry;

  private final ImmutableSet<Trait> traits;

  HostFault(
      String description, String mustHold, Set<Mode> modes, Set<Trait> traits, Parameter... own) {
    this.traits = ImmutableSet.copyOf(traits);
    List<Parameter> parameters = new ArrayList<>();
    parameters.add(
        traits.contains(Trait.ALL_NODES)
            ? Parameter.optional(
                "node",
                Parameter.Type.NODE,
                "The node whose signature or step starts the fault. The default is any node.")
            : Parameter.required("node", Parameter.Type.NODE, "The node that suffers the fault."));
    if (acceptsMachineParameter()) {
      parameters.add(
          Parameter.optional(
                  "machine",
                  Parameter.Type.WORD,
                  "In a cluster: strikes a machine that has this role when the fault starts.")
              .oneOf(List.of("holder", "standby")));
    }
    parameters.addAll(List.of(own));
    Set<CatalogEntry.Need> needs =
        traits.contains(Trait.AT_COMMAND)
            ? Set.of(CatalogEntry.Need.OPERATIONS)
            : needsCluster() ? Set.of(CatalogEntry.Need.CLUSTER) : Set.of();
    entry =
        new CatalogEntry(
            label(), Category.HOST_FAULT, description, mustHold, modes, parameters, needs);
  }

  private static Parameter databaseCopyKindParameter() {
    return Parameter.optional(
            "by",
            Parameter.Type.WORD,
            "Whether the copy is a dump, a snapshot of the disk, or a standby server. By default, the seed decides.")
        .oneOf(List.of("dump", "snapshot", "promotion"));
  }

  private static Parameter syncedFileParameter() {
    return Parameter.optional(
        "file",
        Parameter.Type.WORD,
        "Counts only the syncs of paths that contain this text, such as journal, blocks or signing. The default is all.");
  }

  private static Parameter syncNumberParameter() {
    return Parameter.optional(
        "sync",
        Parameter.Type.NUMBER,
        "Which sync is struck, counted from the start of the fault. The default is 1.");
  }

  /** Returns the faults that a rule can name. */
  public static Stream<HostFault> usableInRules() {
    return Stream.of(values()).filter(fault -> !fault.traits.contains(Trait.PREPARED));
  }

  /** Returns the fault of a rule, or empty for a behaviour or a network fault. */
  public static Optional<HostFault> of(Rule rule) {
    return rule.actor().isPresent() ? Optional.empty() : Labeled.of(HostFault.class, rule.does());
  }

  /** Returns the words that the parameter {@code fault} of {@code fail-over} accepts. */
  public static List<String> failOverNames() {
    return Stream.concat(
            OF_FAIL_OVER.stream().map(HostFault::label), FAIL_OVER_ALIASES.keySet().stream())
        .toList();
  }

  /** Returns the fault that one of the {@link #failOverNames} means. */
  public static HostFault parseFailOverName(String name) {
    HostFault aliased = FAIL_OVER_ALIASES.get(name);
    return aliased != null ? aliased : Labeled.of(HostFault.class, name).orElseThrow();
  }

  public CatalogEntry entry() {
    return entry;
  }

  /** Returns the words that a parameter of this fault accepts. */
  public List<String> choices(String parameter) {
    return entry.parameters().stream()
        .filter(one -> one.name().equals(parameter))
        .flatMap(one -> one.choices().stream())
        .toList();
  }

  public boolean runsOn(Mode mode) {
    return entry.runsOn().contains(mode);
  }

  /** Returns whether the fault needs a mount or another program. */
  public boolean needsRealProcesses() {
    return entry.runsOn().equals(Set.of(Mode.REAL));
  }

  /** Returns whether the fault strikes a part that only a clustered validator has. */
  public boolean needsCluster() {
    return traits.contains(Trait.CLUSTER);
  }

  /** Returns whether the fault is only for a validator with a remote signer. */
  public boolean needsSigner() {
    return traits.contains(Trait.SIGNER);
  }

  /** Returns whether a rule can choose the machine of a cluster that suffers the fault. */
  public boolean acceptsMachineParameter() {
    return traits.contains(Trait.ANY_MACHINE);
  }

  /** Returns "holder" or "standby" if the fault always strikes a machine that has this role. */
  public Optional<String> fixedVictimRole() {
    if (traits.contains(Trait.HOLDER)) {
      return Optional.of("holder");
    }
    return traits.contains(Trait.STANDBY) ? Optional.of("standby") : Optional.empty();
  }

  /** Returns whether the fault stops, stalls, doubles or replaces a cluster's database server. */
  public boolean strikesDatabaseServer() {
    return traits.contains(Trait.SERVER);
  }

  public boolean losesCommits() {
    return traits.contains(Trait.LOSES_COMMITS);
  }

  /** Returns whether the machines must reach their database through relays for this fault. */
  public boolean reroutesDatabase() {
    return traits.contains(Trait.REROUTES) || losesCommits();
  }

  /** Returns whether the fault cuts the power of a node or a signer. */
  public boolean cutsPower() {
    return traits.contains(Trait.CUTS_POWER);
  }

  /** Returns whether the fault lets calls of the disk fail, at which a node must stop. */
  public boolean breaksDisk() {
    return traits.contains(Trait.BREAKS_DISK);
  }

  /** Returns whether the fault strikes at one sync, which only a simulated process can report. */
  public boolean strikesAtSync() {
    return traits.contains(Trait.AT_SYNC);
  }

  /** Returns whether the fault strikes once, and keeps nothing down for the rest of its rule. */
  public boolean isMomentary() {
    return strikesAtSync() || traits.contains(Trait.AT_COMMAND);
  }
}
