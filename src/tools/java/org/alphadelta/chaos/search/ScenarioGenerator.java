package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Defaults;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Trigger;

/**
 * Turns a seed into an ordinary scenario that a correct node must survive.
 *
 * <p>Fewer than a third of the validators are faulty. Each scenario draws its own subset of the
 * kinds of fault, and has one or more bursts of them. Then the calm period begins, in which each
 * height must be decided within 2f + 2 rounds although the Byzantine validators go on.
 */
public final class ScenarioGenerator {
  private static final List<Integer> SIZES = List.of(4, 5, 6, 7, 10, 13);

  /** The sizes for short runs. Four is the cheapest, and the others have other quorums. */
  private static final List<Integer> SMALL_SIZES = List.of(4, 4, 4, 5, 6, 7);

  /** The sizes with remote signers. Committees of two and three need every vote. */
  private static final List<Integer> SIGNER_SIZES = List.of(2, 3, 4, 4, 7);

  /** One in this many seeds has only one to three validators, all of them honest. */
  private static final int TINY_EVERY = 10;

  /** One in this many seeds of a campaign is given to {@link #withFaultsAfterLoneLocks}. */
  private static final int LONE_LOCK_EVERY = 12;

  /** A flood costs more than all other messages of a run, so it lasts only for these heights. */
  private static final Span FLOODED_HEIGHTS = new Span(1, 6);

  private static final List<Shape> STORMS =
      List.of(
          Shape.plain(40),
          new Shape(40, false, true, Duration.ZERO),
          new Shape(40, false, false, Duration.ofMillis(450)),
          new Shape(8, true, false, Duration.ZERO),
          new Shape(8, true, true, Duration.ZERO));
  private static final String EXPLORED = "explored";
  private static final Duration BLOCK_INTERVAL = Duration.ofMillis(100);

  /**
   * What all scenarios of a campaign have in common.
   *
   * @param heights the heights to decide
   * @param delta whether Delta runs beside Alpha
   * @param signers whether honest validators have remote signers, and lose their disks
   */
  public record Shape(int heights, boolean signers, boolean delta, Duration minBlockInterval) {
    public static Shape plain(int heights) {
      return new Shape(heights, false, false, Duration.ZERO);
    }
  }

  private final List<CatalogEntry> behaviours;

  /** Creates a generator that uses those behaviours that the simulator can run without settings. */
  public ScenarioGenerator(List<CatalogEntry> behaviours) {
    this.behaviours =
        behaviours.stream()
            .filter(entry -> entry.runsOn().contains(Mode.ENGINE))
            .filter(
                entry ->
                    Set.of(CatalogEntry.Need.MEMBER, CatalogEntry.Need.GOVERNOR)
                        .containsAll(entry.needs()))
            .filter(entry -> entry.parameters().stream().noneMatch(Parameter::required))
            .toList();
  }

  /** Returns the scenario of one seed of a campaign. */
  public Scenario scenario(long seed, Shape shape) {
    Dice dice = new Dice(seed);
    if (shape.signers()) {
      int size = SIGNER_SIZES.get(Math.floorMod(seed, SIGNER_SIZES.size()));
      return Rebuilds.withSignersAndDiskLosses(drawFaultyScenario(seed, size, shape, dice), dice);
    }

    int size =
        Math.floorMod(seed, TINY_EVERY) == 0
            ? 1 + Math.floorMod(seed / TINY_EVERY, 3)
            : SIZES.get(Math.floorMod(seed, SIZES.size()));
    return drawFaultyScenario(seed, size, shape, dice);
  }

  private Scenario drawFaultyScenario(long seed, int size, Shape shape, Dice dice) {
    Scenario quiet = faultFreeScenario("seed-" + seed, seed, size, shape);
    if (!shape.delta() && size == 4 && Math.floorMod(seed, LONE_LOCK_EVERY) == 6) {
      return withFaultsAfterLoneLocks(quiet, dice);
    }
    Scenario faulty = withFaultyValidators(quiet, dice);
    Scenario hurried =
        shape.minBlockInterval().isZero() ? faulty : withHurryingByzantineNodes(faulty);
    return FaultBursts.addTo(hurried, dice);
  }

  /**
   * Lets single validators lock, and then cuts their power or corrects the clocks. Nobody else has
   * seen the polka, so the peers cannot make up for what the validator forgets.
   */
  private Scenario withFaultsAfterLoneLocks(Scenario quiet, Dice dice) {
    Scenario lying =
        findBehaviour("lone-polka")
            .map(kind -> withByzantineIfTolerable(quiet, kind, dice, rule -> rule))
            .orElse(quiet);
    return FaultBursts.withBurstsAtLocks(lying, dice);
  }

  private Optional<CatalogEntry> findBehaviour(String behaviour) {
    return behaviours.stream().filter(kind -> kind.name().equals(behaviour)).findFirst();
  }

  /** Lets every Byzantine validator ignore the minimum block interval. */
  private Scenario withHurryingByzantineNodes(Scenario scenario) {
    List<Rule> more =
        findBehaviour("hurry").stream()
            .flatMap(kind -> scenario.byzantine().stream().map(node -> behaviourRule(kind, node)))
            .toList();
    return scenario.withRules(RuleDraft.mergeWithFreshIds(scenario.rules(), more));
  }

  /** Returns a scenario of a few heights and validators, in which most heights take many rounds. */
  Scenario drawShortScenario(Dice dice) {
    int size = dice.among(SMALL_SIZES);
    return switch (dice.between(1, 11)) {
      case 1, 2, 3, 4 -> withFaultsAfterLoneLocks(smallScenario(4, 1, dice), dice);
      case 5, 6, 7 -> withAttacksAndBursts(smallScenario(size, dice.between(1, 3), dice), dice);
      case 8 -> Rounds.withRivalLocks(smallScenario(4, 4, dice), dice);
      case 9 -> Rounds.withStraggler(smallScenario(4, 2, dice), dice);
      default -> drawHiddenLockScenario(dice.between(4, 7), dice);
    };
  }

  private static Scenario smallScenario(int size, int heights, Dice dice) {
    return faultFreeScenario(EXPLORED, dice.seed(), size, Shape.plain(heights));
  }

  /** Tests how many rounds a healthy network needs to overcome a lock that few validators know. */
  private Scenario drawHiddenLockScenario(int size, Dice dice) {
    Scenario healthy = smallScenario(size, size, dice);
    return findBehaviour("hidden-lock")
        .map(kind -> withSingleBehaviour(healthy, kind, dice))
        .orElseGet(() -> withAttacksAndBursts(healthy, dice));
  }

  private static Scenario withSingleBehaviour(Scenario network, CatalogEntry kind, Dice dice) {
    Scenario healthy = network.withSeed(dice.seed());
    Scenario solo = withByzantineIfTolerable(healthy, kind, dice, rule -> rule);
    return FaultBursts.withCalmPeriod(solo, new Scenario.Calm(1, Duration.ZERO));
  }

  /**
   * Returns scenarios in which each behaviour acts alone: on a healthy network, and on one whose
   * first rounds fail, because some attacks are possible only in a later round.
   */
  List<Scenario> drawSingleBehaviourScenarios(Dice dice) {
    List<Scenario> solos = new ArrayList<>();
    for (int size : SMALL_SIZES.stream().distinct().toList()) {
      // Every validator proposes once.
      Scenario network = faultFreeScenario(EXPLORED, 0, size, Shape.plain(size));
      behaviours.forEach(kind -> solos.add(withSingleBehaviour(network, kind, dice)));
    }
    Scenario slow = smallScenario(4, 2, dice);
    behaviours.forEach(
        kind -> solos.add(Rounds.withFirstProposalsDropped(withSingleBehaviour(slow, kind, dice))));
    return dice.shuffled(solos);
  }

  private static Scenario faultFreeScenario(String name, long seed, int size, Shape shape) {
    List<String> members = Defaults.validatorNames(0, size);
    return new Scenario(
        name,
        "Random faults and Byzantine validators that consensus must survive.",
        seed,
        new Scenario.Network(
            members,
            List.of(),
            List.of(),
            Collections.max(List.of(BLOCK_INTERVAL, shape.minBlockInterval())),
            shape.minBlockInterval(),
            shape.delta() ? OptionalLong.of(Defaults.DELTA_GATE) : OptionalLong.empty(),
            Scenario.Signers.NONE),
        0,
        Defaults.WORKLOAD,
        List.of(),
        List.of(),
        Optional.empty(),
        new Scenario.End(shape.heights(), FaultBursts.PATIENCE),
        Scenario.Expectations.NONE,
        Deployment.DEFAULT,
        List.of());
  }

  private Scenario withAttacksAndBursts(Scenario frame, Dice dice) {
    return FaultBursts.addTo(withFaultyValidators(frame, dice), dice);
  }

  private Scenario withFaultyValidators(Scenario frame, Dice dice) {
    Scenario scenario = frame;
    if (dice.oneIn(FaultBursts.isShort(frame) ? 12 : 5)) {
      scenario = withDamagedDisk(scenario, dice);
    }
    int most = Tolerance.maxFaulty(frame.network().members().size());
    List<CatalogEntry> kinds = dice.sample(dice.oneIn(3) ? most : 1, behaviours);
    for (int i = dice.oneIn(4) ? dice.between(0, most) : most; i > 0 && !kinds.isEmpty(); i--) {
      scenario = withByzantineIfTolerable(scenario, dice.among(kinds), dice, rule -> rule);
    }
    return scenario;
  }

  List<CatalogEntry> usableBehaviours() {
    return behaviours;
  }

  static Rule behaviourRule(CatalogEntry kind, String node) {
    return new RuleDraft(kind.name())
        .byActor(node)
        .heights(kind.name().equals("future-flood") ? FLOODED_HEIGHTS : Span.ALL)
        .withFlag(Rule.THROUGH_CALM)
        .build();
  }

  /** Makes one more validator Byzantine, if the committee tolerates that. */
  static Scenario withByzantineIfTolerable(
      Scenario scenario, CatalogEntry kind, Dice dice, UnaryOperator<Rule> change) {

    return withFaultOnFirstTolerableNode(
        scenario,
        dice.shuffled(honestValidators(scenario)),
        node -> change.apply(behaviourRule(kind, node)));
  }

  private static Scenario withFaultOnFirstTolerableNode(
      Scenario scenario, List<String> nodes, Function<String, Rule> fault) {
    for (String node : nodes) {
      Scenario more =
          scenario.withRules(
              RuleDraft.mergeWithFreshIds(scenario.rules(), List.of(fault.apply(node))));
      if (Tolerance.isTolerable(more)) {
        return more;
      }
    }
    return scenario;
  }

  /**
   * Makes one validator forget its newest signatures. Lost precommits of the other validators keep
   * that height open, so that it has the chance to sign there again.
   */
  private static Scenario withDamagedDisk(Scenario scenario, Dice dice) {
    long height = dice.between(1, (int) scenario.end().height());
    RuleDraft damage =
        new RuleDraft(dice.oneIn(4) ? HostFault.FLIPPED_BIT : HostFault.RESTORED_DISK)
            .at(Trigger.atHeight(height))
            .lasting(dice.millis(10, 1_500));
    Scenario damaged =
        withFaultOnFirstTolerableNode(
            scenario,
            dice.shuffled(honestValidators(scenario)),
            node -> damage.onNode(node).build());
    if (damaged.equals(scenario) || dice.oneIn(4)) {
      return damaged;
    }
    Rule loss =
        new RuleDraft(NetworkFault.DROP)
            .ofKinds(MessageKind.PRECOMMIT)
            .with("from", honestValidators(damaged))
            .heights(new Span(height, height))
            .build();
    return damaged.withRules(RuleDraft.mergeWithFreshIds(damaged.rules(), List.of(loss)));
  }

  /** Returns the validators that are not faulty. */
  static List<String> honestValidators(Scenario scenario) {
    Set<String> faulty = Tolerance.faultyNodes(scenario.rules());
    return scenario.validators().stream().filter(node -> !faulty.contains(node)).toList();
  }

  /** Returns a scenario with bursts. Groups of seeds take the {@link #STORMS} in turn. */
  public Scenario burstScenario(long seed) {
    return scenario(seed, STORMS.get(Math.floorMod(seed / SIZES.size(), STORMS.size())));
  }
}
