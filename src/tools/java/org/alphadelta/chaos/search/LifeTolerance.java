package org.alphadelta.chaos.search;

import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Operation.Kind;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;

/**
 * Tells which operations must succeed after a part of a life, whatever the faulty nodes do.
 *
 * @param keepers the founders that have every block since the first genesis of the present network
 */
record LifeTolerance(Stage stage, Set<String> faulty, List<String> keepers) {
  private static final Set<Kind> WIPING =
      Set.of(Kind.RESTORE, Kind.LOSE_DISK, Kind.HIJACK, Kind.FOLLOW, Kind.DROP_CHAINS);

  static LifeTolerance of(Stage first, Set<String> faulty) {
    return new LifeTolerance(first, faulty, first.signing());
  }

  static boolean holds(Scenario scenario, Set<String> faulty) {
    LifeTolerance now = of(scenario.stageAfter(0), faulty);
    for (Operation operation : scenario.life()) {
      if (!now.survives(operation)) {
        return false;
      }
      now = now.after(operation);
    }
    return true;
  }

  LifeTolerance after(Operation operation) {
    boolean forgets = WIPING.contains(operation.kind()) && stage.pair() != stage.founding();
    List<String> kept = forgets ? Reductions.except(keepers, operation.node()) : keepers;
    return new LifeTolerance(
        stage.after(operation),
        faulty,
        operation.kind() == Kind.RESTART ? operation.newcomers() : kept);
  }

  /** The newest chains may halt for lack of validators, but must never depend on a liar. */
  boolean survives(Operation operation) {
    if (stage.problem(operation).isPresent()) {
      return false;
    }
    Stage after = stage.after(operation);
    Kind kind = operation.kind();
    boolean resumes = kind == Kind.START || kind == Kind.FOLLOW;
    boolean mayHalt = resumes || kind == Kind.STOP || after.pair() != stage.pair();
    boolean mayBegin = after.pair() != stage.pair() || !stage.hasQuorum();
    return (stage.hasQuorum() || resumes)
        && isPossible(operation)
        && (!operation.races() || stage.approves(honest(stage.signing())))
        && after.deployment().sentries().values().stream()
            .allMatch(sentries -> honest(sentries).stream().anyMatch(after.running()::contains))
        && (after.hasQuorum()
            ? decides(after, after.pair(), "")
                && (!mayBegin || after.approves(honest(after.signing())))
            : mayHalt);
  }

  private boolean isPossible(Operation operation) {
    String node = operation.node();
    boolean honest = !faulty.contains(node);
    boolean elects = stage.approves(honest(stage.signing()));
    return switch (operation.kind()) {
      case ADD, REPLACE -> elects && hasSource("", stage.pair());
      case REMOVE, SET_PARAMETERS -> elects;
      case RESTART -> honest(stage.survivors(operation)).size() >= operation.newcomers().size();
      case ROLE -> honest && elects;
      case UPGRADE, PROPOSE -> upgrades(operation);
      case JOIN, FOLLOW -> honest && hasSource(node, stage.after(operation).place(node));
      case START ->
          !stage.hasQuorum()
              || hasSource(node, stage.place(node))
              || (hasSource(node, stage.pair()) && stage.deployment().pruned().isEmpty());
      case RESTORE, LOSE_DISK, LOSE_SIGNER, HIJACK ->
          honest && hasSource(node, stage.place(node)) && recovers(operation);
      case MOVE ->
          honest
              && !stage.stopped().contains(node)
              && (!stage.deployment().tokens().contains(node)
                  || decides(stage, stage.place(node), node));
      // A node on chains that have halted may never get their first blocks.
      case DROP_CHAINS ->
          honest && decides(stage, stage.place(node), "") && hasSource(node, stage.pair());
      case STOP -> honest || stage.stayers().contains(node);
      case LEAVE, TRANSFER, BACKUP, FAIL_OVER, LAG, PAY, EXCHANGE -> honest;
      case ROTATE, ACTIVATE, SETTLE, WAIT -> true;
    };
  }

  /** Returns whether other nodes serve all blocks up to the newest ones of these chains. */
  private boolean hasSource(String node, PairName place) {
    List<String> serving =
        honest(stage.running()).stream()
            .filter(
                other ->
                    !other.equals(node)
                        && !stage.deployment().pruned().contains(other)
                        && !stage.deployment().sentries().containsKey(other))
            .toList();
    return serving.stream().anyMatch(other -> stage.place(other) == place)
        && (stage.pair() == stage.founding()
            || serving.stream().filter(keepers::contains).anyMatch(stage.signing()::contains));
  }

  /**
   * If the chains wait for a validator that has lost its state, only honest peers can show it its
   * last messages.
   */
  private boolean recovers(Operation operation) {
    String node = operation.node();
    PairName place = stage.place(node);
    List<String> members = stage.members(place);
    // Neither the nodes nor the sentries of mainnet have the genesis of an earlier upgrade.
    boolean cutOff =
        operation.kind() == Kind.RESTORE
            && stage.network() == NetworkId.MAINNET
            && stage.older().size() > 1
            && stage.deployment().sentries().containsKey(node);
    return !cutOff
        && (decides(stage, place, node)
            || (members.size() > 1 && honest(stage.signing(place)).equals(members)));
  }

  private boolean upgrades(Operation upgrade) {
    Stage voted = stage.proposing(upgrade);
    Stage next = voted.activated();
    List<String> yes = voted.proposed().orElseThrow().yes();
    // Sentries join mainnet through a validator that they can dial.
    boolean isOpen =
        next.network() != NetworkId.MAINNET
            || !stage.deployment().sentries().keySet().containsAll(honest(yes));
    return isOpen
        && (next.rejected() || stage.approves(honest(yes)))
        && honest(yes).stream().anyMatch(stage.committee().governors()::contains)
        && Quorum.agreement(yes.size(), voted.successors().members().size())
        && (upgrade.kind() == Kind.UPGRADE
            || next.committee().clustered().equals(stage.committee().clustered()));
  }

  private boolean decides(Stage then, PairName pair, String without) {
    return 3 * Reductions.except(honest(then.signing(pair)), without).size()
        > 2 * then.members(pair).size();
  }

  private List<String> honest(List<String> nodes) {
    return nodes.stream().filter(node -> !faulty.contains(node)).toList();
  }
}
