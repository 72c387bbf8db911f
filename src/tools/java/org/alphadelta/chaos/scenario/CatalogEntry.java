package org.alphadelta.chaos.scenario;

import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Labeled;

/**
 * Something that a scenario can name: a behaviour, a fault or a property.
 *
 * @param description one sentence on what it does or checks
 * @param mustHold one sentence on how honest nodes must respond. It is empty for a property.
 * @param needs what a scenario must contain, so that this entry can act
 * @param kinds the choices of its parameter {@link Rule#KIND}, if each has modes and needs of its
 *     own
 */
public record CatalogEntry(
    String name,
    Category category,
    String description,
    String mustHold,
    Set<Mode> runsOn,
    List<Parameter> parameters,
    Set<Need> needs,
    List<Kind> kinds) {
  public static final Set<Mode> EVERYWHERE = Collections.unmodifiableSet(EnumSet.allOf(Mode.class));

  /** The modes that run whole nodes. */
  public static final Set<Mode> ON_NODES =
      Collections.unmodifiableSet(EnumSet.of(Mode.SIM, Mode.REAL));

  /** Where in a scenario an entry may be named. */
  public enum Category implements Labeled {
    /** Under {@code byzantine}. */
    BEHAVIOUR,
    /** Under {@code faults}. It affects messages. */
    NETWORK_FAULT,
    /** Under {@code faults}. It affects one node's process, clock or disk. */
    HOST_FAULT,
    /** Under {@code operations}. */
    OPERATION,
    /** As {@code load.workload}. */
    WORKLOAD,
    /** A property that is checked in every run. */
    ALWAYS,
    /** Under {@code expect.sometimes}. It is a situation that the run must reach. */
    SOMETIMES
  }

  /** A part of a scenario without which an entry cannot act. */
  public enum Need implements Labeled {
    /** The acting node is a validator. */
    MEMBER,
    /** The acting node is a governor. */
    GOVERNOR,
    UPGRADE,
    /** The acting node votes Yes on the upgrade, and so leaves the source chains. */
    YES_VOTE,
    JOINER,
    OPERATIONS,
    /** The node runs on several machines. Without operations, the rule implies that. */
    CLUSTER,
    /** A validator stands behind sentries, so the run has tunnels. */
    SENTRIES,

    /** A change takes a key of the acting node out of the committee. */
    OLD_KEY,
    /** A change rotates the key of the acting node. */
    ROTATION
  }

  /** One form of a behaviour. If it has no mode, only a command can run it. */
  public record Kind(String name, String description, Set<Mode> runsOn, Set<Need> needs) {}

  public CatalogEntry {
    runsOn = Sets.immutableEnumSet(runsOn);
    parameters = List.copyOf(parameters);
    needs = Set.copyOf(needs);
    kinds = List.copyOf(kinds);
  }

  public CatalogEntry(
      String name,
      Category category,
      String description,
      String mustHold,
      Set<Mode> runsOn,
      List<Parameter> parameters,
      Set<Need> needs) {
    this(name, category, description, mustHold, runsOn, parameters, needs, List.of());
  }

  /** Returns the entry of the kind that a rule's arguments choose, or else this entry. */
  public CatalogEntry narrowedBy(Arguments given) {
    return kinds.stream()
        .filter(kind -> given.text(Rule.KIND).equals(Optional.of(kind.name())))
        .findFirst()
        .map(this::toEntry)
        .orElse(this);
  }

  private CatalogEntry toEntry(Kind kind) {
    String words = name + ", " + Rule.KIND + " = " + kind.name();
    return new CatalogEntry(
        words, category, kind.description(), mustHold, kind.runsOn(), parameters, kind.needs());
  }
}
