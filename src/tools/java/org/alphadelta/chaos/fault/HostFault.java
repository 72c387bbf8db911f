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
      Set.of(Trait.KEEPS_DOWN, Trait.FAIL_OVER),
      (machine, given) -> machine.kill()),
  SHUTDOWN(
      "Stops the node's process with SIGTERM, and starts it again when the fault ends.",
      "The node stops in good order, and catches up.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.FAIL_OVER, Trait.DRAWN_APART),
      (machine, given) -> machine.whole().shutDown()),
  POWER_LOSS(
      "Cuts the power of the node's machine, which may lose all that is not synced. The node starts again when the fault ends.",
      "The node has sent no signature that it forgets.",
      Set.of(Mode.SIM, Mode.ENGINE),
      Set.of(Trait.CUTS_POWER, Trait.KEEPS_DOWN),
      (machine, given) -> machine.cutPower(),
      Parameter.optional(
          "after-next-signature",
          Parameter.Type.FLAG,
          "Waits until the node has stored its next signature, and strikes before the signature is sent.")),
  PAUSE(
      "Freezes the node's process, as a long garbage collection does.",
      "The node continues safely with stale timers.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.FAIL_OVER),
      (machine, given) -> machine.freeze()),
  SUSPEND(
      "Suspends the node's machine. The process and its monotonic clock stand still, and its wall clock jumps on when it wakes.",
      "The node trusts no timer or deadline from before.",
      Set.of(Mode.SIM),
      Set.of(Trait.FAIL_OVER),
      (machine, given) -> machine.whole().suspend()),
  RESTART_STORM(
      "Kills the node again soon after each start.",
      "A start can be interrupted anywhere.",
      CatalogEntry.EVERYWHERE,
      Set.of(),
      (machine, given) -> machine.killEvery(given.duration("every").orElse(Duration.ofSeconds(2))),
      Parameter.optional(
          "every",
          Parameter.Type.DURATION,
          "How long the node runs between two kills. The default is 2s.")),
  CLOCK_JUMP(
      "Sets the node's wall clock forwards or backwards.",
      "Block times stay valid, and the other validators keep deciding.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.IN_PROCESS, Trait.SHIFTS_CLOCK),
      (machine, given) -> machine.shiftClock(given.duration("by").orElse(Duration.ofHours(1))),
      Parameter.optional("by", Parameter.Type.OFFSET, "The size of the jump. The default is 1h.")),
  FULL_DISK(
      "Makes the node's writes fail for lack of space.",
      "The node stops, and continues when there is space.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.BREAKS_DISK, Trait.IN_PROCESS),
      (machine, given) -> machine.fillDisk()),
  IO_ERROR(
      "Makes the node's reads and writes fail.",
      "The node stops, and sends nothing that it could not store.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.BREAKS_DISK, Trait.IN_PROCESS),
      (machine, given) -> machine.failDisk(List.of(DiskCall.READ, DiskCall.WRITE))),
  FAILED_FSYNC(
      "Makes the node's fsync calls fail.",
      "The node stops, and sends nothing that it could not sync.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.BREAKS_DISK, Trait.IN_PROCESS),
      (machine, given) -> machine.failDisk(List.of(DiskCall.SYNC))),
  SLOW_FSYNC(
      "Delays the node's fsync calls.",
      "The node falls behind, and the others keep deciding.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.IN_PROCESS, Trait.STALLS_DISK),
      (machine, given) -> machine.delaySyncs(given.duration("by").orElse(Duration.ofMillis(300))),
      Parameter.optional(
          "by", Parameter.Type.DURATION, "The delay of each call. The default is 300ms.")),
  TORN_WRITE(
      "Kills the node in the middle of a write, which leaves half a record.",
      "The node discards the half record at its next start.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.BREAKS_DISK, Trait.IN_PROCESS),
      (machine, given) -> machine.tearWrite()),
  FLIPPED_BIT(
      "Kills the node and flips a bit in its signing files.",
      "The node repairs the damage or refuses to sign.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.DAMAGES_DISK),
      (machine, given) -> machine.killAndFlipBit()),
  RESTORED_DISK(
      "Copies the node's disk, and restarts the node from that copy when the fault ends, or after 2s if nothing ends it.",
      "The node notices its later signatures, and signs nothing twice.",
      CatalogEntry.EVERYWHERE,
      Set.of(Trait.DAMAGES_DISK),
      (machine, given) -> machine.copyDiskAndRestoreAtEnd()),
  KILL_AT_SYNC(
      "Kills the node at one sync of a file, a directory or a database, and starts it again at once.",
      "The node goes on from its disk, without an operator.",
      Set.of(Mode.SIM),
      Set.of(Trait.AT_SYNC),
      (machine, given) -> machine.whole().killAtSync(given.number("sync").orElse(1)),
      syncNumberParameter()),
  FAIL_AT_SYNC(
      "Makes one sync of a file, a directory or a database fail. A node that stops starts again at once.",
      "The node sends nothing that it could not sync.",
      Set.of(Mode.SIM),
      Set.of(Trait.AT_SYNC, Trait.BREAKS_DISK),
      (machine, given) -> machine.whole().failSync(given.number("sync").orElse(1)),
      syncNumberParameter()),
  POWER_LOSS_AT_SYNC(
      "Cuts the power of the node's machine during one sync, and starts the node again at once.",
      "The node goes on from its disk, without an operator.",
      Set.of(Mode.SIM),
      Set.of(Trait.AT_SYNC, Trait.CUTS_POWER),
      (machine, given) -> machine.cutPower(),
      syncNumberParameter(),
      syncedFileParameter()),
  COMMAND_POWER_LOSS(
      "Cuts the power during or right after an operator's command, on the machine of the node or of its signer.",
      "An interrupted command can be repeated, and a finished command has synced its work.",
      Set.of(Mode.SIM),
      Set.of(Trait.AT_COMMAND, Trait.CUTS_POWER, Trait.DRAWN_APART),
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
      "The node goes on afterwards. In a cluster, the other machines keep signing.",
      Set.of(Mode.SIM),
      Set.of(Trait.STALLS_DISK),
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

  // The faults of a cluster.
  MACHINES_CUT(
      "Splits a machine from the Akka Cluster of its validator. Its peer connections stay.",
      "The validator keeps signing.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.FAIL_OVER),
      (machine, given) -> machine.whole().cutClusterLinks()),
  PEERS_CUT(
      "Loses all messages between a cluster's machine and its peers.",
      "Its siblings keep signing.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.FAIL_OVER),
      (machine, given) -> machine.whole().cutPeerLinks()),

  HOST_KILL(
      "Kills a cluster's machine together with the signer and the member of etcd on its host, and starts them again when the fault ends.",
      "The other hosts keep signing, after an election at worst.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.ETCD, Trait.FAIL_OVER),
      (machine, given) -> machine.whole().killHost()),
  HOST_PAUSE(
      "Freezes a cluster's machine together with the signer and the member of etcd on its host.",
      "The other hosts keep signing, and the frozen signer trusts nothing that it read before.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.ETCD, Trait.FAIL_OVER),
      (machine, given) -> machine.whole().freezeHost()),
  ETCD_KILL(
      "Kills all members of a cluster's etcd, and starts them again when the fault ends.",
      "The machines follow the chains without signing, and then sign again.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.ETCD),
      (machine, given) -> machine.whole().killEtcd()),
  ETCD_SLOW_DISK(
      "Delays the syncs of the member of etcd on a machine's host, or of the only member.",
      "Another member takes the lead, and the cluster's status names the slow one.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.ETCD, Trait.TRACES),
      (machine, given) ->
          machine.whole().delayEtcdSyncs(given.duration("by").orElse(Duration.ofMillis(600))),
      Parameter.optional(
          "by", Parameter.Type.DURATION, "The delay of each sync. The default is 600ms.")),
  ETCD_HUNG_DISK(
      "Holds back the syncs of the member of etcd on a machine's host, or of the only member, until the fault ends.",
      "The other members go on, and the cluster's status names this one.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.ETCD, Trait.TRACES),
      (machine, given) -> machine.whole().hangEtcdDisk()),
  ETCD_SLOW(
      "Delays every call to a cluster's etcd.",
      "The validator signs late, and the other validators keep deciding.",
      Set.of(Mode.SIM),
      Set.of(Trait.CLUSTER, Trait.ETCD),
      (machine, given) ->
          machine.whole().delayEtcd(given.duration("by").orElse(Duration.ofMillis(400))),
      Parameter.optional(
          "by", Parameter.Type.DURATION, "The delay of each call. The default is 400ms.")),
  ETCD_LOST_ANSWERS(
      "Leaves every third call to a cluster's etcd without an answer. A write may or may not have been stored.",
      "No signer answers on an outcome that it does not know.",
      Set.of(Mode.SIM),
      Set.of(Trait.CLUSTER, Trait.ETCD),
      (machine, given) -> machine.whole().loseEtcdAnswers()),
  ETCD_LATE_WRITES(
      "Lets every third write reach a cluster's etcd only after its signer has given up.",
      "A late write replaces nothing that was stored meanwhile.",
      Set.of(Mode.SIM),
      Set.of(Trait.CLUSTER, Trait.ETCD),
      (machine, given) -> machine.whole().holdEtcdWrites()),
  // The faults of a validator with a remote signer.
  LOST_DISK(
      "Kills a node that has a remote signer, and starts it with an empty disk when the fault ends. A scenario with operations has 'lose-disk' instead.",
      "The node recalls its lock and its messages from the signer, and votes again.",
      Set.of(Mode.ENGINE),
      Set.of(Trait.NEEDS_SIGNER),
      (machine, given) -> machine.killAndEraseDisk()),
  WIPE(
      "Kills a machine of a cluster, and deletes all but its configuration and keys. It starts again when the fault ends.",
      "Its siblings keep signing, and the machine joins again without an operator.",
      CatalogEntry.ON_NODES,
      Set.of(Trait.CLUSTER, Trait.DRAWN_APART),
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
    /** On real processes, it needs strace. */
    TRACES,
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
    /** It takes one machine out, so the operation {@code fail-over} can strike with it. */
    FAIL_OVER,
    /** It strikes a part that only a cluster has. */
    CLUSTER,
    /** The signers of that cluster must share their state. */
    ETCD
  }

  private final CatalogEntry entry;

  private final ImmutableSet<Trait> traits;
  private final BiConsumer<Machine, Arguments> effect;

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

    parameters.addAll(List.of(own));
    Set<CatalogEntry.Need> needs =
        traits.contains(Trait.AT_COMMAND)
            ? Set.of(CatalogEntry.Need.OPERATIONS)
            : traits.contains(Trait.CLUSTER) ? Set.of(CatalogEntry.Need.CLUSTER) : Set.of();
    entry =
        new CatalogEntry(
            label(), Category.HOST_FAULT, description, mustHold, modes, parameters, needs);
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

  public boolean runsOn(Mode mode) {
    return entry.runsOn().contains(mode);
  }

  /** Returns whether the fault strikes once, and keeps nothing down for the rest of its rule. */
  public boolean isMomentary() {
    return has(Trait.AT_SYNC) || has(Trait.AT_COMMAND);
  }
}
