package org.alphadelta.journal;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;

/**
 * Names of the journal's streams, which are also the persistence ids of the actors that write them.
 */
public final class Streams {
  public static final String GOVERNOR = "governor";
  public static final String RATIFIER = "ratifier";
  public static final String VALIDATORS = "validators";
  public static final String GENESIS = "genesis";

  /**
   * The journal stream that records the journal's creation, each start and stop of the node, and
   * changes to where the validator key may sign.
   */
  public static final String NODE = "node";

  /** The steps of an upgrade. The mainnet build does not write this stream. */
  public static final String SUCCESSION = "succession";

  /** Who has asked the node to do what, and the outcomes. See {@link #isAudit}. */
  public static final String AUDIT = "audit";

  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,63}(@[\\w.-]{1,63})?");

  private Streams() {}

  /**
   * Returns whether a name from a database, a node or an export may be shown, and may name a file
   * in a dump.
   */
  public static boolean isWellFormed(String name) {
    return NAME.matcher(name).matches();
  }

  /**
   * Returns whether a stream is the audit, or a machine's copy of it. The audit grows with the
   * number of admin requests, and no state is built from it. A start or a takeover therefore reads
   * only its end, and a view of limited size leaves it out unless the reader asks for it.
   */
  public static boolean isAudit(String name) {
    return withoutMachine(name).equals(AUDIT);
  }

  public static List<String> withoutAudit(List<String> names) {
    return names.stream().filter(name -> !isAudit(name)).toList();
  }

  /** Returns whether any build of this version writes a stream of this name. */
  public static boolean isKnown(String name) {
    return List.of(GOVERNOR, RATIFIER, VALIDATORS, GENESIS, NODE, SUCCESSION, AUDIT).contains(name)
        || Stream.of(ChainKind.values()).map(Streams::evidence).anyMatch(name::equals);
  }

  /** Returns the stream for evidence of double signing on one chain. */
  public static String evidence(ChainKind kind) {
    return "evidence-" + kind.label();
  }

  /** Returns whether a machine of a cluster shows its own stream of this name to the others. */
  public static boolean existsPerMachine(String name) {
    return name.equals(NODE) || name.equals(GENESIS) || name.equals(AUDIT) || isEvidence(name);
  }

  public static boolean isEvidence(String name) {
    return name.startsWith("evidence-");
  }

  /**
   * Returns the name under which a cluster shows a machine's own stream, such as {@code node@m1}.
   */
  public static String ofMachine(String stream, String machine) {
    return stream + "@" + machine;
  }

  public static boolean isOfMachine(String name) {
    return name.contains("@");
  }

  /** Returns the name without a machine. Only this name is stored and hashed in the records. */
  public static String withoutMachine(String name) {
    return isOfMachine(name) ? name.substring(0, name.indexOf('@')) : name;
  }

  /**
   * Returns the name of {@code stream} on the machine that {@code other} names, if it names one.
   */
  public static String onSameMachineAs(String other, String stream) {
    return stream + other.substring(withoutMachine(other).length());
  }

  /** Returns the machine in a name such as {@code node@m1}. */
  public static Optional<String> machineOf(String name) {
    return isOfMachine(name)
        ? Optional.of(name.substring(name.indexOf('@') + 1))
        : Optional.empty();
  }

  /**
   * Returns whether a journal with these streams is a cluster's, and lacks the validator's streams.
   */
  public static boolean areAllMachineStreams(Collection<String> names) {
    return !names.isEmpty() && names.stream().allMatch(Streams::isOfMachine);
  }
}
