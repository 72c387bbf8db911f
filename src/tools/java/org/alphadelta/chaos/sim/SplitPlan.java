package org.alphadelta.chaos.sim;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;

/**
 * The upgrade scenario that a seed selects. Validators that vote Yes move to the new chains, and
 * the others stay on the old chains.
 *
 * <p>Usually at most a third of the validators stay. In one seed of eight, half or more stay. Less
 * than a third of all validators are faulty. In three seeds of four, that limit also holds
 * separately for those that move and for those that stay.
 *
 * @param deltaMin the lowest Alpha height that the old Delta chain's first block may refer to
 * @param nextMin the same limit for the new Delta chain
 * @param stayers the validators that stay on the old chains
 * @param publics the staying validators that are not governors (the validators whose votes decide
 *     an upgrade)
 * @param voteHeights for each Yes vote, the height from which block proposers can include it
 * @param restored the validator that is restored from an old backup, or -1 for none
 * @param handover whether a different build of the node runs the new chains, which then start only
 *     after both old chains have ended
 * @param replays whether Byzantine nodes replay messages from one chain on the others
 */
record SplitPlan(
    SimulationPlan faults,
    long activation,
    long deltaMin,
    long nextMin,
    SortedSet<Integer> stayers,
    SortedSet<Integer> publics,
    List<Long> voteHeights,
    int restored,
    boolean handover,
    boolean replays) {
  static final int HEIGHTS_AFTER = 3;
  private static final int LEEWAY = 4;

  static SplitPlan of(SimulationPlan drawn) {
    long seed = drawn.seed();
    Random random = new Random(seed * 0x9E3779B97F4A7C15L + 11);
    int validators = drawn.validators();
    boolean mostStay = validators > 3 && random.nextInt(8) == 0;
    int staying =
        mostStay
            ? validators / 2 + random.nextInt(validators / 3)
            : random.nextInt(validators / 3 + 1);
    boolean careless = random.nextInt(4) == 0;
    int restored = drawn.restores() ? random.nextInt(validators - drawn.byzantine().size()) : -1;
    SimulationPlan faults = drawn;
    SortedSet<Integer> stayers = stayers(faults, staying, restored, careless, random);
    for (int bad = drawn.byzantine().size() - 1;
        bad >= 0 && !careless && !sound(faults, stayers, restored);
        bad--) {
      faults = drawn.withByzantine(bad);
      stayers = stayers(faults, staying, restored, careless, random);
    }
    if (!careless && !sound(faults, stayers, restored)) {
      restored = -1;
    }
    long deltaMin = random.nextInt(4);
    long proposed = deltaMin + LEEWAY + random.nextInt(LEEWAY);
    List<Long> heights = new ArrayList<>();
    for (int i = stayers.size(); i < validators; i++) {
      heights.add((long) random.nextInt((int) deltaMin + LEEWAY));
    }
    return new SplitPlan(
        faults,
        proposed + SimulatedGenesis.leastNotice(validators),
        deltaMin,
        random.nextInt(4),
        stayers,
        publics(validators, stayers, random),
        List.copyOf(heights),
        restored,
        random.nextBoolean(),
        random.nextBoolean());
  }

  private static SortedSet<Integer> stayers(
      SimulationPlan faults, int staying, int restored, boolean careless, Random random) {
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < faults.validators(); i++) {
      order.add(random.nextInt(order.size() + 1), i);
    }
    SortedSet<Integer> stayers = new TreeSet<>();
    for (int i : order) {
      boolean lies = faulty(faults, i, restored);
      long bad = stayers.stream().filter(s -> faulty(faults, s, restored)).count();
      if (stayers.size() < staying && (!lies || careless || 3 * (bad + 1) < staying)) {
        stayers.add(i);
      }
    }
    return stayers;
  }

  private static boolean faulty(SimulationPlan faults, int node, int restored) {
    return node >= faults.validators() - faults.byzantine().size() || node == restored;
  }

  /**
   * Returns whether both groups into which an upgrade splits the committee have less than a third
   * faulty validators. One group stays on the old chains, and the other moves to the new chains.
   */
  private static boolean sound(SimulationPlan faults, SortedSet<Integer> stayers, int restored) {
    int bad = 0;
    int badStayers = 0;
    for (int i = 0; i < faults.validators(); i++) {
      bad += faulty(faults, i, restored) ? 1 : 0;
      badStayers += stayers.contains(i) && faulty(faults, i, restored) ? 1 : 0;
    }
    boolean staying = stayers.isEmpty() || 3 * badStayers < stayers.size();
    return staying && 3 * (bad - badStayers) < faults.validators() - stayers.size();
  }

  /** Returns whether less than a third of the committee is faulty. */
  boolean sound(Committee committee) {
    long bad =
        committee.keys().stream()
            .map(SplitPlan::index)
            .filter(i -> faulty(faults, i, restored))
            .count();
    return 3 * bad < committee.size();
  }

  private static int index(PublicKey key) {
    int index = 0;
    while (!SimWorld.pair(index).publicKey().equals(key)) {
      index++;
    }
    return index;
  }

  /**
   * Picks the validators that are not governors. An upgrade needs Yes votes from 67% of the
   * governors. This method therefore picks among the validators that do not vote Yes, and picks at
   * least enough for the Yes voters to reach that share.
   */
  private static SortedSet<Integer> publics(
      int validators, SortedSet<Integer> stayers, Random random) {
    SortedSet<Integer> publics = new TreeSet<>();
    for (int i : stayers) {
      int governors = validators - publics.size();
      if (validators - stayers.size() < Quorum.governanceNeeded(governors)
          || random.nextInt(3) == 0) {
        publics.add(i);
      }
    }
    return publics;
  }

  boolean stays(int node) {
    return stayers.contains(node);
  }

  Committee members() {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < faults.validators(); i++) {
      members.add(SimWorld.member(i, publics.contains(i) ? Role.PUBLIC : Role.GOVERNOR));
    }
    return Committee.of(members);
  }

  /**
   * Returns the validators that vote Yes on the upgrade and form the committee of the new chains.
   */
  Committee leavers() {
    SortedSet<PublicKey> staying = new TreeSet<>();
    stayers.forEach(i -> staying.add(SimWorld.pair(i).publicKey()));
    return members().without(staying);
  }

  SimulatedGenesis genesis() {
    List<Signer> voters = new ArrayList<>();
    for (int i = 0; i < faults.validators(); i++) {
      if (!stays(i)) {
        voters.add(SimWorld.pair(i));
      }
    }
    return SimulatedGenesis.upgrade(
        SimulatedGenesis.quiet(members(), deltaMin), voters, voteHeights, activation, nextMin);
  }

  String describe() {
    return lenientFormat(
        "%s, activation %s, remaining validators %s, restored node %s, handover %s, replays %s",
        faults.describe(), activation, stayers, restored, handover, replays);
  }
}
