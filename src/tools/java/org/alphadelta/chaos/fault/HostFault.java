package org.alphadelta.chaos.fault;

import com.google.common.collect.ImmutableSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.Machine.DiskCall;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Labeled;

/**
 * The faults of a node's process, clock or disk, of its signer, and of its cluster. A rule or the
 * operation {@code fail-over} names one. Each constant says what the fault does to a {@link
 * Machine}, which undoes that when the fault ends. Other code asks for its {@link Trait}s.
 *
 * <p>Some cannot run on real processes. The kernel keeps what a killed process has written, so no
 * power cut loses it, and the kernel's monotonic clock cannot stand still for one process.
 */
@SuppressWarnings("ImmutableEnumChecker") // The entries are records, and the effects have no state.
public enum HostFault implements Labeled {
  KILL(
      "Kills the node's process, and starts it again when the fault ends.",
      "The node signs nothing twice, and catches up.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.KEEPS_DOWN, Trait.FAIL_OVER),
      (machine, given) -> machine.kill()),
  SHUTDOWN(
      "Stops the node's process with SIGTERM, and starts it again when the fault ends.",
      "The node stops in good order, and catches up.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.ANY_MACHINE, Trait.FAIL_OVER, Trait.DRAWN_APART),
      (machine, given) -> machine.whole().shutDown()),
  POWER_LOSS(
      "Cuts the power of the node's machine, which may lose all that is not synced. The node starts again when the fault ends.",
      "The node has sent no signature that it forgets.",
      Set.of(Mode.SIM, Mode.ENGINE),
      Set.of(Trait.ANY_MACHINE, Trait.CUTS_POWER, Trait.KEEPS_DOWN),
      (machine, given) -> machine.cutPower(),
      Parameter.optional(
          "after-next-signature",
          Parameter.Type.FLAG,
          "Waits until the node has stored its next signature, and strikes before the signature is sent.")),
  PAUSE(
      "Freezes the node's process, as a long garbage collection does.",
      "The node continues safely with stale timers.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.FAIL_OVER),
      (machine, given) -> machine.freeze()),
  SUSPEND(
      "Suspends the node's machine. The process and its monotonic clock stand still, and its wall clock jumps on when it wakes.",
      "The node trusts no timer, deadline or seat from before.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.FAIL_OVER),
      (machine, given) -> machine.whole().suspend()),
  RESTART_STORM(
      "Kills the node again soon after each start.",
      "A start can be interrupted anywhere.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE),
      (machine, given) -> machine.killEvery(given.duration("every").orElse(Duration.ofSeconds(2))),
      Parameter.optional(
          "every",
          Parameter.Type.DURATION,
          "How long the node runs between two kills. The default is 2s.")),
  CLOCK_JUMP(
      "Sets the node's wall clock forwards or backwards.",
      "Block times stay valid, and the other validators keep deciding.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.IN_PROCESS, Trait.SHIFTS_CLOCK),
      (machine, given) -> machine.shiftClock(given.duration("by").orElse(Duration.ofHours(1))),
      Parameter.optional("by", Parameter.Type.OFFSET, "The size of the jump. The default is 1h.")),
  FULL_DISK(
      "Makes the node's writes fail for lack of space.",
      "The node stops, and continues when there is space.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.BREAKS_DISK, Trait.IN_PROCESS),
      (machine, given) -> machine.fillDisk()),
  IO_ERROR(
      "Makes the node's reads and writes fail.",
      "The node stops, and sends nothing that it could not store.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.BREAKS_DISK, Trait.IN_PROCESS),
      (machine, given) -> machine.failDisk(List.of(DiskCall.READ, DiskCall.WRITE))),
  FAILED_FSYNC(
      "Makes the node's fsync calls fail.",
      "The node stops, and sends nothing that it could not sync.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.BREAKS_DISK, Trait.IN_PROCESS),
      (machine, given) -> machine.failDisk(List.of(DiskCall.SYNC))),
  SLOW_FSYNC(
      "Delays the node's fsync calls.",
      "The node falls behind, and the others keep deciding.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.IN_PROCESS, Trait.STALLS_DISK),
      (machine, given) -> machine.delaySyncs(given.duration("by").orElse(Duration.ofMillis(300))),
      Parameter.optional(
          "by", Parameter.Type.DURATION, "The delay of each call. The default is 300ms.")),
  TORN_WRITE(
      "Kills the node in the middle of a write, which leaves half a record.",
      "The node discards the half record at its next start.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.BREAKS_DISK, Trait.IN_PROCESS),
      (machine, given) -> machine.tearWrite()),
  FLIPPED_BIT(
      "Kills the node and flips a bit in its signing files.",
      "The node repairs the damage or refuses to sign.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.DAMAGES_DISK),
      (machine, given) -> machine.killAndFlipBit()),
  RESTORED_DISK(
      "Copies the node's disk, and restarts the node from that copy when the fault ends, or after 2s if nothing ends it.",
      "The node notices its later signatures, and signs nothing twice.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.ANY_MACHINE, Trait.DAMAGES_DISK),
      (machine, given) -> machine.copyDiskAndRestoreAtEnd()),
  KILL_AT_SYNC(
      "Kills the node at one sync of a file, a directory or a database, and starts it again at once.",
      "The node goes on from its disk, without an operator.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.AT_SYNC),
      (machine, given) -> machine.whole().killAtSync(given.number("sync").orElse(1)),
      syncNumberParameter()),
  FAIL_AT_SYNC(
      "Makes one sync of a file, a directory or a database fail. A node that stops starts again at once.",
      "The node sends nothing that it could not sync.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.AT_SYNC, Trait.BREAKS_DISK),
      (machine, given) -> machine.whole().failSync(given.number("sync").orElse(1)),
      syncNumberParameter()),
  POWER_LOSS_AT_SYNC(
      "Cuts the power of the node's machine during one sync, and starts the node again at once.",
      "The node goes on from its disk, without an operator.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.AT_SYNC, Trait.CUTS_POWER),
      (machine, given) -> machine.cutPower(),
      syncNumberParameter(),
      syncedFileParameter()),
  COMMAND_POWER_LOSS(
      "Cuts the power during or right after an operator's command, on the machine of the node or of its signer.",
      "An interrupted command can be repeated, and a finished command has synced its work.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.AT_COMMAND, Trait.CUTS_POWER, Trait.DRAWN_APART),
      (machine, given) -> machine.cutPower(),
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
      Set.of(Trait.ALL_NODES, Trait.CUTS_POWER, Trait.DRAWN_APART),
      (machine, given) -> machine.cutPower()),
  HUNG_DISK(
      "Holds back the node's syncs until the fault ends.",
      "The node goes on afterwards. In a cluster, another machine takes over.",
      Set.of(Mode.SIM),
      Set.of(Trait.ANY_MACHINE, Trait.STALLS_DISK),
      (machine, given) ->
          machine.whole().hangDisk(given.text("directory").orElse(""), given.flag("every-access")),
      Parameter.optional(
              "directory",
              Parameter.Type.WORD,
              "The folder of the home whose disk hangs. The default is all.")
          .oneOf(List.of("chains", "signing", "journal", "follower", "mempool", "state", "params")),
      Parameter.optional(
          "every-access",
          Parameter.Type.FLAG,
          "Also holds back opens, reads and writes, in all folders, like a network file system whose server is gone.")),

  // The faults of a cluster. chaos/nodes/ClusterFaults has their effects.
  DATABASE_RESTART(
      "Crashes a cluster's database server, and starts it again at once.",
      "One machine takes the seat again, and signs nothing twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.FAIL_OVER)),
  DATABASE_KILL(
      "Crashes a cluster's database server, and starts it again when the fault ends.",
      "The machines follow the chains, and then one takes the seat.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER)),
  DATABASE_ROLLBACK(
      "Copies a cluster's database, and returns to that copy when the fault ends, while the machines run.",
      "The machines notice the loss, and sign nothing twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.LOSES_COMMITS, Trait.FAIL_OVER),
      databaseCopyKindParameter()),
  DATABASE_RESTORE(
      "Does the same while the standbys are down. The holder dies at the restore, and starts 8s after the stale standbys.",
      "No stale machine vouches for the database, and nothing is signed twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.LOSES_COMMITS),
      databaseCopyKindParameter()),
  DISK_SNAPSHOT(
      "Is like 'database-rollback', with a copy of the server's disk in place of a backup.",
      "The machines notice the loss, and sign nothing twice.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.LOSES_COMMITS, Trait.FAIL_OVER, Trait.DRAWN_APART)),
  HOLDER_AND_PRIMARY(
      "Is like 'database-rollback' with 'by = promotion'. The holder dies at the promotion, and starts 8s later.",
      "No standby vouches for the database, and nothing is signed twice.",
      CatalogEntry.ON_NODES,
      Set.of(
          Trait.CLUSTER,
          Trait.HOLDER,
          Trait.SERVER,
          Trait.LOSES_COMMITS,
          Trait.FAIL_OVER,
          Trait.DRAWN_APART)),
  STANDBY_LOST(
      "Lets a cluster's commits wait for a synchronous standby server that is gone.",
      "Signing pauses, and goes on when the fault ends.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.SERVER, Trait.FAIL_OVER, Trait.DRAWN_APART)),
  TWO_PRIMARIES(
      "Promotes a copy of a cluster's database beside the primary, and leads a standby machine to it.",
      "All machines warn, and signing pauses.",
      CatalogEntry.ON_NODES,
      Set.of(
          Trait.CLUSTER,
          Trait.STANDBY,
          Trait.SERVER,
          Trait.REROUTES,
          Trait.FAIL_OVER,
          Trait.DRAWN_APART)),
  POOLER(
      "Puts PgBouncer between a machine and its database.",
      "The machine refuses the pooler, and another one takes over.",
      Set.of(Mode.REAL),
      Set.of(Trait.CLUSTER, Trait.ANY_MACHINE, Trait.REROUTES, Trait.FAIL_OVER, Trait.DRAWN_APART)),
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
      Set.of(Trait.CLUSTER, Trait.ANY_MACHINE, Trait.REROUTES, Trait.FAIL_OVER)),
  MACHINES_CUT(
      "Splits a machine from the Akka Cluster of its validator. Its peer connections stay.",
      "The validator keeps signing.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.LINKS, Trait.ANY_MACHINE, Trait.FAIL_OVER),
      (machine, given) -> machine.whole().cutClusterLinks()),
  PEERS_CUT(
      "Loses all messages between a cluster's machine and its peers.",
      "Another machine signs.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.LINKS, Trait.ANY_MACHINE, Trait.FAIL_OVER),
      (machine, given) -> machine.whole().cutPeerLinks()),
  SEAT_MOVE(
      "Types 'adn cluster seat move' for a standby.",
      "The standby takes over if it is ready.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.STANDBY, Trait.FAIL_OVER)),
  SECOND_START(
      "Starts a copy of the holder's home on other ports.",
      "The copy exits with code 2, and signs nothing.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.HOLDER, Trait.FAIL_OVER, Trait.DRAWN_APART)),
  CLOCK(
      "Sets the clock of a machine that runs under faketime.",
      "The holder keeps signing.",
      Set.of(Mode.REAL),
      Set.of(Trait.CLUSTER, Trait.PREPARED, Trait.SHIFTS_CLOCK, Trait.FAIL_OVER)),
  SMALL_DISK(
      "Fills the small disk on which a machine's home is mounted.",
      "The machine exits for lack of space, and another one takes over.",
      Set.of(Mode.REAL),
      Set.of(Trait.CLUSTER, Trait.PREPARED, Trait.FAIL_OVER)),

  // The faults of a validator with a remote signer.
  LOST_DISK(
      "Kills a node that has a remote signer, and starts it with an empty disk when the fault ends. A scenario with operations has 'lose-disk' instead.",
      "The node recalls its lock and its messages from the signer, and votes again.",
      Set.of(Mode.ENGINE),
      Set.of(Trait.NEEDS_SIGNER),
      (machine, given) -> machine.killAndEraseDisk()),
  WIPE(
      "Kills a machine of an active cluster, and deletes all but its configuration and keys. It starts again when the fault ends.",
      "Its siblings keep signing, and the machine joins again without an operator.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.NEEDS_SIGNER, Trait.DRAWN_APART),
      (machine, given) -> machine.killAndEraseDisk()),
  SIGNER_KILL(
      "Kills the node's remote signer, and starts it again when the fault ends.",
      "The node follows the chain, and then votes again.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.NEEDS_SIGNER, Trait.ON_SIGNER),
      (machine, given) -> machine.kill()),
  SIGNER_POWER_LOSS(
      "Kills the node's remote signer and discards what it has not synced to disk.",
      "The signer has released no signature that it forgets.",
      Set.of(Mode.SIM, Mode.ENGINE),
      Set.of(Trait.NEEDS_SIGNER, Trait.CUTS_POWER, Trait.ON_SIGNER),
      (machine, given) -> machine.cutPower()),
  SIGNER_POWER_LOSS_AT_SYNC(
      "Cuts the power of the node's remote signer during one sync, and starts it again at once.",
      "The signer has released no signature that it forgets.",
      Set.of(Mode.SIM),
      Set.of(Trait.NEEDS_SIGNER, Trait.AT_SYNC, Trait.CUTS_POWER, Trait.ON_SIGNER),
      (machine, given) -> machine.cutPower(),
      syncNumberParameter(),
      syncedFileParameter()),
  SIGNER_CUT(
      "Loses all that the node and its remote signer send each other, and closes their connection when the fault ends.",
      "The node recalls the signatures that it has missed, and sends them.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.NEEDS_SIGNER),
      (machine, given) -> machine.whole().cutLinkToSigner());

  /** What the reader, the runners, the checker and the explorer need to know about a fault. */
  public enum Trait {
    /** In a cluster, the parameter {@code machine} chooses the victim. */
    ANY_MACHINE,
    /** It strikes all nodes and signers. */
    ALL_NODES,
    /** The node must have a remote signer. */
    NEEDS_SIGNER,
    /** The victim is the machine of that signer. */
    ON_SIGNER,
    /**
     * It also keeps a stopped node from starting. In the engine, other faults wait for the start.
     */
    KEEPS_DOWN,
    /** It acts inside the node's process, which must therefore start from the tools jar. */
    IN_PROCESS,
    CUTS_POWER,
    SHIFTS_CLOCK,
    /** Calls of the disk fail, at which a node must stop. */
    BREAKS_DISK,
    /** Calls of the disk take long. */
    STALLS_DISK,
    /** The node may forget what it has stored, even its signatures. */
    DAMAGES_DISK,
    /** It strikes once, at the sync that the parameter {@code sync} counts. */
    AT_SYNC,
    /** It strikes once, at the command that the parameter {@code command} names. */
    AT_COMMAND,
    /** The explorer does not draw it among the ordinary faults, but in a way of its own. */
    DRAWN_APART,
    /** The operation {@code fail-over} knows how a cluster must respond to it. */
    FAIL_OVER,

    /** It strikes a part that only a cluster has. The remaining traits are for these faults. */
    CLUSTER,
    /** It cuts links that an active cluster has too. */
    LINKS,
    /** The victim is always the machine that has the seat. */
    HOLDER,
    /** The victim is always a machine without the seat. */
    STANDBY,
    /** It stops, stalls, doubles or replaces the database server. */
    SERVER,
    LOSES_COMMITS,
    /** It cuts or redirects a machine's connections to the database. */
    REROUTES,
    /** An operator must first give the machine another clock or disk, so no rule can name it. */
    PREPARED
  }

  private final CatalogEntry entry;

  private final ImmutableSet<Trait> traits;
  private final BiConsumer<Machine, Arguments> effect;

  /** Defines a fault of a cluster. */
  HostFault(
      String description, String mustHold, Set<Mode> modes, Set<Trait> traits, Parameter... own) {
    this(
        description,
        mustHold,
        modes,
        traits,
        (machine, given) -> machine.whole().strikeCluster(),
        own);
  }

  HostFault(
      String description,
      String mustHold,
      Set<Mode> modes,
      Set<Trait> traits,
      BiConsumer<Machine, Arguments> effect,
      Parameter... own) {
    this.effect = effect;
    this.traits = ImmutableSet.copyOf(traits);
    List<Parameter> parameters = new ArrayList<>();
    parameters.add(
        traits.contains(Trait.ALL_NODES)
            ? Parameter.optional(
                "node",
                Parameter.Type.NODE,
                "The node whose signature or step starts the fault. The default is any node.")
            : Parameter.required("node", Parameter.Type.NODE, "The node that suffers the fault."));
    if (traits.contains(Trait.ANY_MACHINE)) {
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
            : traits.contains(Trait.CLUSTER) ? Set.of(CatalogEntry.Need.CLUSTER) : Set.of();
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

  /**
   * Returns the fault with which the operation {@code fail-over} strikes, or empty for any other.
   */
  public static Optional<HostFault> of(OperationCall operation) {
    return operation.is("fail-over")
        ? Optional.of(ofFailOver(operation.arguments()))
        : Optional.empty();
  }

  public static HostFault ofFailOver(Arguments given) {
    return given.text("fault").flatMap(name -> Labeled.of(HostFault.class, name)).orElse(KILL);
  }

  public static Stream<HostFault> with(Trait trait) {
    return Stream.of(values()).filter(fault -> fault.has(trait));
  }

  /** Returns whether a rule is a host fault with this trait. */
  public static boolean has(Rule rule, Trait trait) {
    return of(rule).filter(fault -> fault.has(trait)).isPresent();
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Begins the fault of a rule. */
  public void strike(Machine machine, Rule rule) {
    effect.accept(machine, rule.arguments());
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

  /** Returns whether the fault strikes once, and keeps nothing down for the rest of its rule. */
  public boolean isMomentary() {
    return has(Trait.AT_SYNC) || has(Trait.AT_COMMAND);
  }

  /**
   * Returns "holder" or "standby" if a fault chooses its machine by that role. Without operations,
   * the machines have no names, and the holder is the default.
   */
  public static Optional<String> targetRole(Rule rule, Scenario scenario) {
    if (rule.node().filter(scenario::isInCluster).isEmpty()) {
      return Optional.empty();
    }
    if (has(rule, Trait.HOLDER) || has(rule, Trait.STANDBY)) {
      return Optional.of(has(rule, Trait.HOLDER) ? "holder" : "standby");
    }
    return rule.arguments()
        .text("machine")
        .or(() -> scenario.hasOperations() ? Optional.empty() : Optional.of("holder"));
  }

  /** Returns the machines that a fault may strike. */
  public static List<String> targetMachines(Rule rule, Scenario scenario) {
    return targetRole(rule, scenario).isPresent()
        ? scenario
            .deployment()
            .machinesOf(scenario.nodeOf(rule.node().orElseThrow()), scenario.network())
        : rule.node().stream().toList();
  }
}
