package org.alphadelta.chaos.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Category;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Parameter;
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
  DATABASE_RESTART(
      "Runs the validator on several machines, and restarts their shared database.",
      "One machine takes the seat again, and signs nothing twice."),
  DATABASE_ROLLBACK(
      "Runs the validator on several machines, and makes their database lose its latest writes.",
      "The machines notice the loss, and sign nothing twice."),
  DATABASE_WRITE_ERROR(
      "Runs the validator on several machines, and breaks the connection during a database write, which may commit or not.",
      "The machine gives up the seat, and sends nothing that it could not store."),
  DATABASE_RESTORE(
      "Runs the validator on several machines, and restores their database from a backup that only the stale machines have seen.",
      "No stale machine vouches for the database, and nothing is signed twice."),
  STANDBY_POWER_LOSS(
      "Runs the validator on several machines, and cuts the power of one that is not signing.",
      "The signing machine is not disturbed, and the standby catches up."),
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
    parameters.addAll(List.of(own));
    // A real power loss cannot be injected into a process: the kernel keeps what was written.
    Set<Mode> modes =
        switch (name()) {
          case "POWER_LOSS", "SIGNER_POWER_LOSS" -> Set.of(Mode.SIM, Mode.ENGINE);
          case "SIGNER_POWER_LOSS_AT_SYNC", "COMMAND_POWER_LOSS", "TOTAL_POWER_LOSS" ->
              Set.of(Mode.SIM);
          case "SIGNER_CUT" -> CatalogEntry.ON_NODES;
          case "DATABASE_RESTART", "SIGNER_KILL" -> CatalogEntry.EVERYWHERE;
          default ->
              needsCluster() || needsSigner()
                  ? Set.of(Mode.ENGINE)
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
            name().startsWith("COMMAND_") ? Set.of(CatalogEntry.Need.LIFE) : Set.of());
  }

  /** Returns whether the fault strikes a part that only a clustered validator has. */
  public boolean needsCluster() {
    return name().startsWith("DATABASE_") || name().startsWith("STANDBY_");
  }

  /** Returns whether the fault is only for a validator with a remote signer. */
  public boolean needsSigner() {
    return name().startsWith("SIGNER_") || name().equals("LOST_DISK");
  }

  /** Returns whether the fault cuts the power of a node or a signer. */
  public boolean cutsPower() {
    return name().contains("POWER_LOSS") && !needsCluster();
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
