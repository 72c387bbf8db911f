package org.alphadelta.chaos.behavior;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.core.OperatorError;

/** The behaviours that scenarios can name. Immutable. */
public final class Behaviors {
  public static final Behaviors NONE = new Behaviors(Map.of());

  /** The form of a name that scenarios use. */
  public static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

  private record Kind(CatalogEntry entry, String type, Supplier<? extends Behavior> factory) {}

  private final Map<String, Kind> kinds;

  private Behaviors(Map<String, Kind> kinds) {
    this.kinds = kinds;
  }

  /** Returns the attacks on consensus and block sync. All of them run in both modes. */
  public static Behaviors consensusAttacks() {
    return NONE.and(Equivocation.EquivocateVotes::new)
        .and(Equivocation.EquivocateProposals::new)
        .and(Withholding.Mute::new)
        .and(Withholding.MuteProposals::new)
        .and(Withholding.MuteVotes::new)
        .and(LockAttacks.Amnesia::new)
        .and(LockAttacks.NilPrecommit::new)
        .and(Hurry::new)
        .and(Withholding.Twin::new)
        .and(Injection.Impersonator::new)
        .and(Injection.Outdated::new)
        .and(Injection.CrossNetworkReplay::new)
        .and(LockAttacks.HiddenLock::new)
        .and(Withholding.SelectiveDelivery::new)
        .and(LockAttacks.LonePolka::new)
        .and(LockAttacks.StalePolka::new)
        .and(FakePolka::new)
        .and(Injection.SkipStorm::new)
        .and(Injection.FutureFlood::new)
        .and(Mutate::new)
        .and(BadBlocks.InvalidBlock::new)
        .and(BadBlocks.LyingClock::new)
        .and(BadSync::new)
        .and(BadCompact::new)
        .and(SilentHolder::new);
  }

  /** Returns the attacks on changes of the committee. They run only in the simulator. */
  public static Behaviors keyAttacks() {
    return NONE.and(KeyAttacks.DepartedKey::new).and(KeyAttacks.BothKeys::new);
  }

  /**
   * Finds the behaviours in users' jars or class directories.
   *
   * @throws OperatorError if a class cannot be loaded or created, or two have the same name
   */
  public static Behaviors load(List<Path> jars) {
    return load(Extensions.of(jars));
  }

  /** Like {@link #load(List)}, for jars that are already open. */
  public static Behaviors load(Extensions extensions) {
    Behaviors found = NONE;
    for (Supplier<Behavior> factory : extensions.find(Behavior.class)) {
      found = found.and(factory);
    }
    return found;
  }

  /**
   * Returns these behaviours and one more.
   *
   * @param factory creates a new instance at each call, such as {@code LatePrecommits::new}
   * @throws OperatorError if the name is malformed or taken
   */
  public Behaviors and(Supplier<? extends Behavior> factory) {
    Behavior sample = factory.get();
    Kind kind = new Kind(toCatalogEntry(sample), sample.getClass().getName(), factory);
    if (!NAME.matcher(kind.entry().name()).matches()) {
      throw OperatorError.usage(
          "The behaviour %s has the name '%s'. Let name() return lower-case words with hyphens, such as 'late-precommits'."
              .formatted(kind.type(), kind.entry().name()));
    }
    return and(new Behaviors(Map.of(kind.entry().name(), kind)));
  }

  /**
   * Returns these behaviours, followed by the others.
   *
   * @throws OperatorError if two have the same name
   */
  public Behaviors and(Behaviors others) {
    Map<String, Kind> all = new LinkedHashMap<>(kinds);
    others.kinds.forEach(
        (name, kind) -> {
          Kind before = all.put(name, kind);
          if (before != null) {
            throw OperatorError.usage(
                "The behaviours %s and %s are both named '%s'. Rename your class, or override name()."
                    .formatted(before.type(), kind.type(), name));
          }
        });
    return new Behaviors(all);
  }

  public List<CatalogEntry> entries() {
    return kinds.values().stream().map(Kind::entry).toList();
  }

  /**
   * Returns a new instance of a behaviour.
   *
   * @throws OperatorError if there is none with this name
   */
  public Behavior create(String name) {
    Kind kind = kinds.get(name);
    if (kind == null) {
      throw OperatorError.usage(
          "There is no behaviour named '" + name + "'. Pass its source file or jar with --with.");
    }
    return kind.factory().get();
  }

  private static CatalogEntry toCatalogEntry(Behavior behavior) {
    try {
      return new CatalogEntry(
          Objects.requireNonNull(behavior.name(), "name() returned null"),
          CatalogEntry.Category.BEHAVIOUR,
          Objects.requireNonNull(behavior.description(), "description() returned null"),
          Objects.requireNonNull(behavior.mustHold(), "mustHold() returned null"),
          behavior.runsOn(),
          behavior.parameters(),
          behavior.needs(),
          behavior instanceof BuiltIn own ? own.kinds() : List.of());
    } catch (RuntimeException | LinkageError e) {
      throw Extensions.failure("behaviour", behavior.getClass(), "while it described itself", e);
    }
  }
}
