package org.alphadelta.chaos.check;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.Strikes.Part;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.condition.ConditionCode;

/** Decides whether the recent past of a simulated run bears out one condition of one machine. */
final class ConditionCauses {
  /** How long a condition may outlast its cause, while the node connects again and catches up. */
  private static final long LINGER_MILLIS = NoFalseAlarm.PATIENCE.toMillis();

  /** A node judges validators by so many blocks, however long those have taken. */
  private static final int LINGER_BLOCKS = 20;

  /** A stall takes at least 6 s, and blocks are reported a little late. */
  private static final long IDLE_MILLIS = 3_000;

  /** What the history shows about a machine, besides its {@link Strikes}. */
  private enum Sign {
    STARTED,
    /** It has no chains, or is on its way to others. */
    MOVING,
    /** One of its chains has no new block. */
    IDLE,
    /** It lacks a block that others have had for a while. */
    BEHIND,
    /** No machine of its cluster may sign. */
    VACANT,
    /** It says itself that it cannot vote. That condition is judged in turn. */
    UNABLE
  }

  private final RunFacts run;
  private final Table<String, Sign, Long> seenMillis = HashBasedTable.create();
  private final Table<String, ChainName, Long> storedMillis = HashBasedTable.create();

  ConditionCauses(RunFacts run) {
    this.run = run;
  }

  void follow(Event event) {
    if (event instanceof Event.NodeStarted e) {
      note(e.node(), Sign.STARTED, true);
    } else if (event instanceof Event.BlockStored e) {
      noteIdle(e.node(), e.chain());
      storedMillis.put(e.node(), e.chain(), run.millis());
    } else if (event instanceof Event.SeatRead e) {
      run.strikes()
          .machinesBeside(e.node())
          .forEach(one -> note(one, Sign.VACANT, e.paused() || e.holder().isEmpty()));
    } else if (event instanceof Event.HealthReported e) {
      note(e.node(), Sign.MOVING, isMoving(e.node()));
      note(e.node(), Sign.UNABLE, TrueDiagnosis.has(e, TrueDiagnosis.NO_SIGNATURES));
      for (ObservedChain chain : chains(e.node())) {
        noteIdle(e.node(), chain.name());
        note(e.node(), Sign.BEHIND, lacksBlock(e.node(), chain, IDLE_MILLIS));
      }
    }
  }

  private void noteIdle(String node, ChainName chain) {
    note(
        node,
        Sign.IDLE,
        storedMillis.row(node).getOrDefault(chain, 0L) < run.millis() - IDLE_MILLIS);
  }

  private void note(String node, Sign sign, boolean isPresent) {
    if (isPresent) {
      seenMillis.put(node, sign, run.millis());
    }
  }

  /** Returns the chains on which a machine belongs. */
  List<ObservedChain> chains(String node) {
    return run.chains().stream()
        .filter(one -> one.name().pair() == run.life().place(node))
        .toList();
  }

  boolean isMoving(String node) {
    return !HonestHealth.newest(node, run).equals(Optional.of(run.life().place(node)))
        || chains(node).stream().anyMatch(chain -> !chain.isFollowedBy(node));
  }

  /** Returns whether another node has had this node's next block for so long. */
  boolean lacksBlock(String node, ObservedChain chain, long millis) {
    return chain
        .firstStoredMillis(chain.stored(node) + 1)
        .filter(at -> at < run.millis() - millis)
        .isPresent();
  }

  /** Returns whether a machine may have a condition now. */
  boolean supports(String node, ConditionCode code) {
    Scenario scenario = run.scenario();
    String validator = scenario.nodeOf(node);
    boolean hasSigner = scenario.firstStage().hasSigner(validator);
    boolean hasLiars = machines().anyMatch(run.life()::isFaulty);
    long from = run.millis() - LINGER_MILLIS;
    return switch (code) {
      case NODE_STUCK -> struck(node, from, Part.DISK, Part.PAUSE, Part.DATABASE);
      case DISK_LOW -> struck(node, from, Part.DISK) || !scenario.deployment().settings().isEmpty();
      case DATABASE_TROUBLE ->
          scenario.isInCluster(node)
              && (struck(node, from, Part.DATABASE, Part.STATE, Part.PAUSE)
                  || (shows(node, from, Sign.VACANT) && struck(node, 0, Part.STATE)));
      case DATABASE_FORGED -> false;
      case DATABASE_ASYNCHRONOUS, CANNOT_TAKE_OVER, STANDBY_UNREADY -> scenario.isInCluster(node);
      case SIGNER_AWAY ->
          hasSigner
              && (struck(node, from, Part.SIGNER, Part.PAUSE)
                  || shows(node, from, Sign.STARTED, Sign.MOVING));
      case SIGNER_REFUSES, APPROVAL_NEEDED -> hasSigner;
      case CLOCK_WRONG -> isClockOff(node, from);
      case BLOCK_FROM_FUTURE -> hasLiars || anyStruck(0, Part.CLOCK);
      // The history's clock stands still until the founders have started.
      case CHAIN_STALLED, BLOCKS_PRUNED -> shows(node, from, Sign.IDLE, Sign.MOVING, Sign.STARTED);
      case NODE_BEHIND ->
          shows(node, from, Sign.BEHIND, Sign.IDLE, Sign.MOVING, Sign.STARTED)
              || anyStruck(0, Part.CLOCK, Part.LIE);
      case NOT_SIGNING ->
          isDisturbed(node, memoryMillis(node)) || struck(node, 0, Part.STATE) || isAnyAway(node);
      case CHAIN_BARRED, KEY_STOLEN ->
          hasLiars || struck(node, 0, Part.STATE) || run.node(node).keys().size() > 1;
      case SENTRY_DOWN -> !sentries(node).isEmpty() && (isAway(node, node) || isAnyAway(node));
      case TOO_FEW_PEERS, NO_COMMITTEE_PEERS, MARGIN_LOST, NEW_QUORUM_MISSING ->
          isAway(node, node) || isAnyAway(node);
      case UPGRADE_STALLED -> run.chains().stream().anyMatch(one -> one.split().isPresent());
      case OTHER_NETWORK, OTHER_GOVERNORS, SWAP_BLOCKED, INHERITANCE_AWAITED ->
          hasLiars || run.chains().stream().anyMatch(one -> one.name().pair() != PairName.SOURCE);
      case GENESIS_MISSING, JOIN_INCOMPLETE ->
          shows(node, from, Sign.MOVING, Sign.IDLE, Sign.BEHIND, Sign.STARTED);
      case SLOTS_FULL -> hasLiars || !scenario.deployment().settings().isEmpty();
      case HISTORIES_DIFFER, HISTORY_CONTESTED, GENESIS_DIFFERS, RULES_UNKNOWN -> hasLiars;
      case LINK_SLOW ->
          hasLiars || scenario.deployment().relays() || anyStruck(from, Part.values());
      case SHARE_EXHAUSTED, MEMPOOL_STUCK, SNAPSHOT_FAILED ->
          hasLiars
              || scenario.deployment().relays()
              || !scenario.faults().isEmpty()
              || scenario.life().stream().anyMatch(one -> one.fault().isPresent())
              // A node that catches up may prune the block of an unfinished snapshot.
              || (code == ConditionCode.SNAPSHOT_FAILED
                  && scenario.deployment().pruned().contains(validator));
      // TrueConditions and the audits of the status compare these with the chain and the links.
      case EVIDENCE_FOUND,
          LEFT_BEHIND,
          VALIDATOR_REMOVED,
          CHANGE_CONCERNS_VALIDATOR,
          CHANGE_VOTE_NEEDED,
          CHANGE_PENDING,
          VOTE_NEEDED,
          PROPOSAL_OPEN,
          UPGRADE_SCHEDULED,
          LINKS_MISSING ->
          true;
      // A history does not show these.
      case HEAP_LOW, FILE_DESCRIPTORS_LOW, LIMIT_NEAR, PREFLIGHT_FAILED, ATTESTATIONS_MISSING ->
          true;
    };
  }

  /** Returns whether a machine's condition may name a validator now. */
  boolean supports(String node, ConditionCode code, String named) {
    boolean isAboutVotes = code == ConditionCode.CHAIN_STALLED || code == ConditionCode.MARGIN_LOST;
    boolean isAboutLink =
        code == ConditionCode.NO_COMMITTEE_PEERS || code == ConditionCode.LINK_SLOW;
    if (!(isAboutVotes || isAboutLink)
        || run.roster().find(named).isEmpty()
        || isAway(named, node)) {
      return true;
    }
    long from = memoryMillis(node);
    if (isAboutLink) {
      // A tunnel depends on a third node.
      return isAway(node, node)
          || (!run.scenario().deployment().sentries().isEmpty() && isAnyAway(node));
    }
    // A node's own disk, clock or database is no reason to blame others. Without its signer, it
    // cannot prove its key to them.
    return struck(node, from, Part.NETWORK, Part.PAUSE, Part.SIGNER)
        || shows(node, from, Sign.STARTED, Sign.MOVING)
        || sentries(node).stream().anyMatch(one -> isAway(one, node))
        // A machine that loses its place in the committee, or the seat, also loses its tunnels.
        || (code == ConditionCode.CHAIN_STALLED
            && !(sentries(node).isEmpty() && sentries(named).isEmpty())
            && (run.scenario().isInCluster(node) || !isMember(node)));
  }

  boolean isMember(String node) {
    return chains(node).stream()
        .allMatch(chain -> run.node(node).isIn(chain.committee(chain.height() + 1)));
  }

  /** A node compares its clock with those of more than a third, as their messages arrive. */
  private boolean isClockOff(String node, long from) {
    List<String> members = run.life().stage().members(run.life().place(node));
    Predicate<String> isOff =
        one ->
            run.life().isFaulty(one)
                || run.strikes()
                    .onValidator(one, from, run.millis(), Part.CLOCK, Part.PAUSE, Part.NETWORK);
    return isOff.test(node) || 3 * members.stream().filter(isOff).count() > members.size();
  }

  /** Returns the earliest time that may still show in a node's view of the validators. */
  private long memoryMillis(String node) {
    return chains(node).stream()
            .mapToLong(
                chain ->
                    chain
                        .firstStoredMillis(Math.max(1, chain.stored(node) - LINGER_BLOCKS))
                        .orElse(0L))
            .min()
            .orElse(0)
        - LINGER_MILLIS;
  }

  private boolean isAnyAway(String witness) {
    return machines().anyMatch(one -> !one.equals(witness) && isAway(one, witness));
  }

  /** Returns whether a node has had a reason not to vote or not to answer on a witness's chains. */
  private boolean isAway(String node, String witness) {
    long from = memoryMillis(witness);
    return run.life().place(node) != run.life().place(witness)
        || isDisturbed(node, from)
        || run.strikes().machinesBeside(node).stream()
            .anyMatch(one -> shows(one, from, Sign.UNABLE))
        || chains(witness).stream()
            .anyMatch(chain -> hasChanged(node, chain, chain.stored(witness)));
  }

  private boolean hasChanged(String name, ObservedChain chain, long height) {
    Roster.Node node = run.node(name);
    Committee then = chain.committee(Math.max(1, height - LINGER_BLOCKS));
    Committee now = chain.committee(chain.height() + 1);
    return node.isIn(then) != node.isIn(now) || !node.keyIn(then).equals(node.keyIn(now));
  }

  private boolean isDisturbed(String node, long from) {
    return Stream.concat(run.strikes().machinesBeside(node).stream(), sentries(node).stream())
        .anyMatch(
            one ->
                run.life().isFaulty(one)
                    || !seenMillis.contains(one, Sign.STARTED)
                    || struck(one, from, Part.values())
                    || shows(one, from, Sign.STARTED, Sign.MOVING, Sign.BEHIND, Sign.VACANT));
  }

  private List<String> sentries(String node) {
    return run.scenario()
        .deployment()
        .sentries()
        .getOrDefault(run.scenario().nodeOf(node), List.of());
  }

  private Stream<String> machines() {
    return run.roster().nodes().stream().map(Roster.Node::name);
  }

  private boolean struck(String node, long from, Part... parts) {
    return run.strikes().onMachine(node, from, run.millis(), parts);
  }

  private boolean anyStruck(long from, Part... parts) {
    return run.strikes().between(from, run.millis(), parts).findAny().isPresent();
  }

  private boolean shows(String node, long from, Sign... signs) {
    return Stream.of(signs)
        .anyMatch(sign -> seenMillis.row(node).getOrDefault(sign, Long.MIN_VALUE) >= from);
  }
}
