package org.alphadelta.chaos.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.Labeled;

/** The faults that affect one node's process, clock or disk. {@link Machines} injects them. */
public enum HostFault implements Labeled {
  KILL(
      "Kills the node's process, and starts it again when the fault ends.",
      "The node signs nothing twice, and catches up."),
  POWER_LOSS(
      "Cuts the power of the node's machine, which may lose all that is not synced. The node starts again when the fault ends.",
      "The node has sent no signature that it forgets.",
      Parameter.optional(
          "after-next-signature",
          Parameter.Type.FLAG,
          "Waits until the node has stored its next signature, and strikes before the signature is sent.")),
  PAUSE(
      "Freezes the node's process, as a long garbage collection does.",
      "The node continues safely with stale timers."),
  RESTART_STORM(
      "Kills the node again soon after each start.",
      "A start can be interrupted anywhere.",
      Parameter.optional(
          "every",
          Parameter.Type.DURATION,
          "How long the node runs between two kills. The default is 2s.")),
  CLOCK_JUMP(
      "Sets the node's wall clock forwards or backwards.",
      "Block times stay valid, and the other validators keep deciding.",
      Parameter.optional("by", Parameter.Type.OFFSET, "The size of the jump. The default is 1h.")),
  FULL_DISK(
      "Makes the node's writes fail for lack of space.",
      "The node stops, and continues when there is space."),
  IO_ERROR(
      "Makes the node's reads and writes fail.",
      "The node stops, and sends nothing that it could not store."),
  FAILED_FSYNC(
      "Makes the node's fsync calls fail.",
      "The node stops, and sends nothing that it could not sync."),
  SLOW_FSYNC(
      "Delays the node's fsync calls.",
      "The node falls behind, and the others keep deciding.",
      Parameter.optional(
          "by", Parameter.Type.DURATION, "The delay of each call. The default is 300ms.")),
  TORN_WRITE(
      "Kills the node in the middle of a write, which leaves half a record.",
      "The node discards the half record at its next start."),
  FLIPPED_BIT(
      "Kills the node and flips a bit in its signing files.",
      "The node repairs the damage or refuses to sign."),
  RESTORED_DISK(
      "Copies the node's disk, and restarts the node from that copy when the fault ends, or after 2s if nothing ends it.",
      "The node notices its later signatures, and signs nothing twice."),
  KILL_AT_SYNC(
      "Kills the node at one sync of a file, a directory or a database, and starts it again at once.",
      "The node goes on from its disk, without an operator.",
      syncNumber()),
  FAIL_AT_SYNC(
      "Makes one sync of a file, a directory or a database fail. A node that stops starts again at once.",
      "The node sends nothing that it could not sync.",
      syncNumber()),
  POWER_LOSS_AT_SYNC(
      "Cuts the power of the node's machine during one sync, and starts the node again at once.",
      "The node goes on from its disk, without an operator.",
      syncNumber(),
      syncedFile()),
  COMMAND_POWER_LOSS(
      "Cuts the power during or right after an operator's command, on the machine of the node or of its signer.",
      "An interrupted command can be repeated, and a finished command has synced its work.",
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
      "No final block is lost, and the chains go on without an operator."),
  HUNG_DISK(
      "Holds back the node's syncs until the fault ends.",
      "The node goes on afterwards. In a cluster, another machine takes over.",
      Parameter.optional(
              "directory",
              Parameter.Type.WORD,
              "The folder of the home whose disk hangs. The default is all.")
          .oneOf(
              List.of("chains", "signing", "journal", "follower", "mempool", "state", "params"))),
  DATABASE_RESTART(
      "Crashes a cluster's database server, and starts it again at once.",
      "One machine takes the seat again, and signs nothing twice."),
  DATABASE_KILL(
      "Crashes a cluster's database server, and starts it again when the fault ends.",
      "The machines follow the chains, and then one takes the seat."),
  DATABASE_ROLLBACK(
      "Copies a cluster's database, and returns to that copy when the fault ends, while the machines run.",
      "The machines notice the loss, and sign nothing twice.",
      copy()),
  DATABASE_RESTORE(
      "Does the same while the standbys are down. The holder dies at the restore, and starts 8s after the stale standbys.",
      "No stale machine vouches for the database, and nothing is signed twice.",
      copy()),
  DATABASE_WRITE_ERROR(
      "Spoils one of the holder's next writes to the database.",
      "The machine sends nothing that it could not store.",
      Parameter.optional(
              "outcome",
              Parameter.Type.WORD,
              "Whether the connection breaks before or after the commit, or the write takes 20s. By default, the seed decides.")
          .oneOf(List.of("lost", "unanswered", "late"))),
  DATABASE_CLOCK_JUMP(
      "Sets the clock of a cluster's database forwards or backwards.",
      "Takeovers go on.",
      Parameter.optional("by", Parameter.Type.OFFSET, "The size of the jump. The default is 1h.")),
  DATABASE_CUT(
      "Holds back all traffic between a machine and its database.",
      "Another machine takes over, and the database refuses late writes."),
  MACHINES_CUT("Cuts a machine off from the others of its cluster.", "The holder keeps signing."),
  PEERS_CUT(
      "Loses all messages between a cluster's machine and its peers.",
      "A ready machine takes over."),
  SEAT_MOVE(
      "Types 'adn cluster seat move' for a standby.", "The standby takes over if it is ready."),
  STANDBY_POWER_LOSS(
      "Is short for 'power-loss' with 'machine = standby'.",
      "The holder is not disturbed, and the standby catches up."),
  LOST_DISK(
      "Kills a node that has a remote signer, and starts it with an empty disk when the fault ends. A life has the operation 'lose-disk' instead.",
      "The node recalls its lock and its messages from the signer, and votes again."),
  SIGNER_KILL(
      "Kills the node's remote signer, and starts it again when the fault ends.",
      "The node follows the chain, and then votes again."),
  SIGNER_POWER_LOSS(
      "Kills the node's remote signer and discards what it has not synced to disk.",
      "The signer has released no signature that it forgets."),
  SIGNER_POWER_LOSS_AT_SYNC(
      "Cuts the power of the node's remote signer during one sync, and starts it again at once.",
      "The signer has released no signature that it forgets.",
      syncNumber(),
      syncedFile()),
  SIGNER_CUT(
      "Loses all that the node and its remote signer send each other, and closes their connection when the fault ends.",
      "The node recalls the signatures that it has missed, and sends them.");

  @SuppressWarnings("ImmutableEnumChecker") // A record of unmodifiable collections.
  private final CatalogEntry entry;

  HostFault(String description, String mustHold, Parameter... own) {
    List<Parameter> parameters = new ArrayList<>();
    parameters.add(
        name().equals("TOTAL_POWER_LOSS")
            ? Parameter.optional(
                "node",
                Parameter.Type.NODE,
                "The node whose signature or step starts the fault. The default is any node.")
            : Parameter.required("node", Parameter.Type.NODE, "The node that suffers the fault."));
    if (strikesOneMachine()) {
      parameters.add(
          Parameter.optional(
                  "machine",
                  Parameter.Type.WORD,
                  "In a cluster: strikes a machine that has this role when the fault starts.")
              .oneOf(List.of("holder", "standby")));
    }
    parameters.addAll(List.of(own));
    // A real power loss cannot be injected into a process: the kernel keeps what was written.
    Set<Mode> modes =
        switch (name()) {
          case "POWER_LOSS", "SIGNER_POWER_LOSS" -> Set.of(Mode.SIM, Mode.ENGINE);
          case "SIGNER_POWER_LOSS_AT_SYNC",
              "COMMAND_POWER_LOSS",
              "TOTAL_POWER_LOSS",
              "STANDBY_POWER_LOSS",
              "HUNG_DISK",
              "DATABASE_WRITE_ERROR",
              "DATABASE_CLOCK_JUMP" ->
              Set.of(Mode.SIM);
          case "SIGNER_CUT" -> CatalogEntry.ON_NODES;
          case "LOST_DISK" -> Set.of(Mode.ENGINE);
          default ->
              needsCluster()
                  ? CatalogEntry.ON_NODES
                  : countsSyncs() ? Set.of(Mode.SIM) : CatalogEntry.EVERYWHERE;
        };
    entry =
        new CatalogEntry(
            label(),
            Category.HOST_FAULT,
            description,
            mustHold,
            modes,
            parameters,
            name().startsWith("COMMAND_")
                ? Set.of(CatalogEntry.Need.LIFE)
                : needsCluster() ? Set.of(CatalogEntry.Need.CLUSTER) : Set.of());
  }

  /** Returns whether the fault strikes a part that only a clustered validator has. */
  public boolean needsCluster() {
    return name().matches("(DATABASE|STANDBY|MACHINES|PEERS|SEAT)_.*");
  }

  /** Returns whether a rule can choose the machine of a cluster that suffers the fault. */
  public boolean strikesOneMachine() {
    return needsCluster()
        ? name().matches(".*_(CUT|ERROR)")
        : !needsSigner() && !name().startsWith("TOTAL_");
  }

  /** Returns whether the fault stops or replaces the server of a cluster's database. */
  public boolean strikesServer() {
    return this == DATABASE_RESTART || this == DATABASE_KILL || losesCommits();
  }

  public boolean losesCommits() {
    return this == DATABASE_ROLLBACK || this == DATABASE_RESTORE;
  }

  /** Returns the words that a parameter of this fault accepts. */
  public List<String> choices(String parameter) {
    return entry.parameters().stream()
        .filter(one -> one.name().equals(parameter))
        .flatMap(one -> one.choices().stream())
        .toList();
  }

  /** Returns the fault of a rule, or empty for a behaviour or a network fault. */
  public static Optional<HostFault> of(Rule rule) {
    return Labeled.of(HostFault.class, rule.does()).filter(any -> rule.actor().isEmpty());
  }

  private static Parameter copy() {
    return Parameter.optional(
            "by",
            Parameter.Type.WORD,
            "Whether the copy is a dump, a snapshot of the disk, or a standby server. By default, the seed decides.")
        .oneOf(List.of("dump", "snapshot", "promotion"));
  }

  /** Returns whether the fault is only for a validator with a remote signer. */
  public boolean needsSigner() {
    return name().startsWith("SIGNER_") || name().equals("LOST_DISK");
  }

  /** Returns whether the fault cuts the power of a node or a signer. */
  public boolean cutsPower() {
    return name().contains("POWER_LOSS");
  }

  /** Returns whether the fault strikes once, and keeps nothing down for the rest of its rule. */
  public boolean isMomentary() {
    return countsSyncs() || this == COMMAND_POWER_LOSS;
  }

  private static Parameter syncedFile() {
    return Parameter.optional(
        "file",
        Parameter.Type.WORD,
        "Counts only the syncs of paths that contain this text, such as journal, blocks or signing. The default is all.");
  }

  private static Parameter syncNumber() {
    return Parameter.optional(
        "sync",
        Parameter.Type.NUMBER,
        "Which sync is struck, counted from the start of the fault. The default is 1.");
  }

  /** Returns whether the fault strikes at one sync, which only a simulated process can report. */
  public boolean countsSyncs() {
    return name().endsWith("_AT_SYNC");
  }

  public CatalogEntry entry() {
    return entry;
  }
}
