package org.alphadelta.chaos.search;

import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Operation.Kind;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;

/** Tells which operations must end as the model expects, whatever the faulty nodes do. */
record LifeTolerance(LifeModel model, Set<String> faulty) {
  static boolean holds(Scenario scenario, Set<String> faulty) {
    LifeTolerance now = new LifeTolerance(LifeModel.of(scenario, 0), faulty);
    for (Operation operation : scenario.life()) {
      if (!now.survives(operation)) {
        return false;
      }
      now = now.after(operation);
    }
    return true;
  }

  LifeTolerance after(Operation operation) {
    return new LifeTolerance(model.after(operation), faulty);
  }

  /** Returns whether the nodes are in a state in which an operator would try this. */
  boolean applies(Operation operation) {
    String node = operation.node();
    boolean runs = model.running().contains(node);
    boolean member = model.committee.members().contains(node);
    boolean hasHome = runs || (model.stopped.contains(node) && !model.isClustered(node));
    boolean calm = model.proposals == 0;
    boolean mayLeave = model.pair.next().isPresent();
    // Later, the upgrade might be certain before the governors have voted.
    boolean mayVote = !model.isUpgrading() || model.past.getLast().kind() == Kind.PROPOSE;
    boolean hasKey =
        member
            || model.past.contains(Operation.of(Kind.REMOVE, node))
            || model.past.contains(Operation.of(Kind.LEAVE, node));
    return !model.isDead(node)
        && (!model.lagging.contains(node)
            || operation.kind() == Kind.PAY
            || operation.kind() == Kind.EXCHANGE)
        && (!operation.races() || (calm && !model.refuses(operation)))
        && switch (operation.kind()) {
          case ADD, SET_PARAMETERS -> mayVote;
          case REPLACE -> mayVote && member;
          case REMOVE, ROLE -> mayVote && hasKey;
          case ROTATE, LEAVE -> mayVote && hasKey && runs && model.place(node) == model.pair;
          case RESTART ->
              calm
                  && mayLeave
                  && model.lagging.isEmpty()
                  && !Quorum.agreement(
                      survivors(operation).size(), model.committee.members().size());
          case UPGRADE -> calm && mayLeave;
          case PROPOSE ->
              mayLeave
                  && mayVote
                  && (calm || model.proposed.isPresent())
                  && model.proposals < Math.min(2, honest(model.signing()).size());
          case ACTIVATE -> !calm;
          case DRILL -> calm && !model.trades;
          case SETTLE -> calm && model.trades;
          case JOIN ->
              !model.places.containsKey(node) && !(member && operation.arguments().flag("stays"));
          case START -> model.stopped.contains(node);
          case STOP, PAY, EXCHANGE -> runs;
          case LAG -> runs && model.isObserver(node) && model.deployment.relays();
          case BACKUP, LOSE_DISK, MOVE -> hasHome;
          case RESTORE -> hasHome && model.backups.contains(node);
          case DROP_CHAINS -> runs && model.place(node) != model.founding();
          case FOLLOW ->
              runs
                  && (model.isStayer(node)
                      || (member && (calm || model.place(node) != model.pair)));
          case TRANSFER -> model.signing().contains(node);
          case HIJACK -> runs && model.committee.hasSigner(node);
          case LOSE_SIGNER ->
              runs && (model.committee.hasSigner(node) || model.deployment.tokens().contains(node));
          case FAIL_OVER -> runs && calm && model.isClustered(node);
          default -> true;
        };
  }

  private List<String> survivors(Operation restart) {
    return model.signing().stream()
        .filter(node -> !restart.arguments().list("lost").contains(node))
        .toList();
  }

  /** The newest chains may halt for lack of validators, but must never depend on a liar. */
  boolean survives(Operation operation) {
    if (!applies(operation)) {
      return false;
    }
    Kind kind = operation.kind();
    if (model.refuses(operation)) {
      return model.hasQuorum()
          ? !faulty.contains(operation.node()) && model.approves(honest(model.signing()))
          : kind == Kind.ACTIVATE || kind == Kind.WAIT;
    }
    LifeModel after = model.after(operation);
    boolean resumes = kind == Kind.START || kind == Kind.FOLLOW;
    boolean mayHalt = resumes || kind == Kind.STOP || after.pair != model.pair;
    boolean mayBegin = after.pair != model.pair || !model.hasQuorum();
    return (model.hasQuorum() || resumes)
        && isPossible(operation)
        && after.lagging.stream()
            .allMatch(node -> after(operation).hasSource(node, after.place(node)))
        && feedsPrunedClusters()
        && after(operation).feedsPrunedClusters()
        && (!operation.races() || model.approves(honest(model.signing())))
        && after.deployment.sentries().values().stream()
            .allMatch(sentries -> honest(sentries).stream().anyMatch(after.running()::contains))
        && (after.hasQuorum()
            ? decides(after, after.pair, "")
                && (!mayBegin || after.approves(honest(after.signing())))
            : mayHalt);
  }

  /** Chains go on while a machine is away, for more blocks than its own cluster keeps. */
  private boolean feedsPrunedClusters() {
    return model.running().stream()
        .filter(node -> model.isClustered(node) && model.deployment.pruned().contains(node))
        .allMatch(node -> hasSource(node, model.place(node)));
  }

  private boolean isPossible(Operation operation) {
    String node = operation.node();
    boolean honest = !faulty.contains(node);
    boolean elects = model.approves(honest(model.signing()));
    return switch (operation.kind()) {
      case ADD, REPLACE -> elects && hasSource("", model.pair);
      case REMOVE, SET_PARAMETERS -> elects;
      case RESTART -> honest(survivors(operation)).size() >= operation.newcomers().size();
      case ROLE -> honest && elects;
      case UPGRADE, PROPOSE -> upgrades(operation);
      case JOIN, FOLLOW -> honest && hasSource(node, model.after(operation).place(node));
      case START ->
          !model.hasQuorum()
              || hasSource(node, model.place(node))
              || (hasSource(node, model.pair) && model.deployment.pruned().isEmpty());
      case RESTORE, LOSE_DISK, LOSE_SIGNER, HIJACK ->
          honest && hasSource(node, model.place(node)) && recovers(operation);
      case MOVE ->
          honest
              && !model.stopped.contains(node)
              && (!model.deployment.tokens().contains(node)
                  || decides(model, model.place(node), node));
      // A node on chains that have halted may never get their first blocks.
      case DROP_CHAINS ->
          honest && decides(model, model.place(node), "") && hasSource(node, model.pair);
      case ROTATE -> canSend(node);
      case STOP -> honest || model.isStayer(node);
      case LEAVE, TRANSFER, BACKUP, LAG, PAY, EXCHANGE -> honest;
      case FAIL_OVER -> failsOver(operation);
      default -> true;
    };
  }

  /**
   * A holder without peers is replaced only if it owes them votes. A recovery needs chains that go
   * on without it.
   */
  private boolean failsOver(Operation operation) {
    String node = operation.node();
    List<String> members = model.members(model.place(node));
    return decides(model, model.place(node), "")
        && switch (operation.fault().orElseThrow()) {
          case PEERS_CUT -> members.contains(node) && members.size() > 1;
          case HOLDER_AND_PRIMARY ->
              members.contains(node) && decides(model, model.place(node), node);
          default -> true;
        };
  }

  /** Returns whether other nodes serve all blocks up to the newest ones of these chains. */
  private boolean hasSource(String node, PairName place) {
    List<String> serving =
        honest(model.running()).stream()
            .filter(
                other ->
                    !other.equals(node)
                        && !model.lagging.contains(other)
                        && !model.deployment.pruned().contains(other)
                        && !model.deployment.sentries().containsKey(other))
            .toList();
    return serving.stream().anyMatch(other -> model.place(other) == place)
        && (model.pair == model.founding()
            || serving.stream()
                .filter(model.keepers::contains)
                .anyMatch(model.signing()::contains));
  }

  /**
   * If the chains wait for a validator that has lost its state, only honest peers can show it its
   * last messages.
   */
  private boolean recovers(Operation operation) {
    String node = operation.node();
    PairName place = model.place(node);
    List<String> members = model.members(place);
    // Neither the nodes nor the sentries of mainnet have the genesis of an earlier upgrade.
    boolean cutOff =
        operation.kind() == Kind.RESTORE
            && model.network == NetworkId.MAINNET
            && model.older.size() > 1
            && model.deployment.sentries().containsKey(node);
    return !cutOff
        && (decides(model, place, node)
            || (members.size() > 1 && honest(model.signing(place)).equals(members)));
  }

  private boolean upgrades(Operation upgrade) {
    LifeModel.Proposal votes = model.votes(upgrade);
    LifeModel next = model.after(new Operation(Kind.UPGRADE, upgrade.arguments()));
    List<String> yes = votes.yes();
    // Sentries join mainnet through a validator that they can dial.
    boolean isOpen =
        next.network != NetworkId.MAINNET
            || !model.deployment.sentries().keySet().containsAll(honest(yes));
    return isOpen
        && (!votes.passes() || model.approves(honest(yes)))
        && honest(yes).stream().anyMatch(model.committee.governors()::contains)
        && model.signing().stream()
            .allMatch(node -> canSend(node) || upgrade.arguments().list("absent").contains(node))
        && (upgrade.kind() == Kind.UPGRADE
            || next.committee.clustered().equals(model.committee.clustered()));
  }

  /** A signer suspends itself when a certificate shows it a forged vote of its validator. */
  private boolean canSend(String node) {
    return !faulty.contains(node) || !model.committee.hasSigner(node);
  }

  private boolean decides(LifeModel then, PairName pair, String without) {
    return 3 * Reductions.except(honest(then.signing(pair)), without).size()
        > 2 * then.members(pair).size();
  }

  private List<String> honest(List<String> nodes) {
    return nodes.stream().filter(node -> !faulty.contains(node)).toList();
  }
}
