package org.alphadelta.chaos.scenario;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Progression;

/**
 * What a network looks like between two operations of its life, if all of them have succeeded. The
 * reader checks each operation against it, and the runner and the checker take from it where each
 * node belongs.
 *
 * @param pair the newest chains
 * @param committee the validators of the newest chains
 * @param places the chains of each node that has been started. A cluster is one node here.
 * @param following the nodes that follow upgrades while they are not validators, as far as their
 *     build can. Sentries go with their validator instead.
 * @param older the chains that upgrades have left since the last restart
 * @param backups the nodes that have a backup
 * @param proposed the upgrade that awaits its activation height
 * @param rejected whether an upgrade has failed, which must be the last one
 */
public record Stage(
    PairName pair,
    NetworkId network,
    Scenario.Network committee,
    Deployment deployment,
    Map<String, PairName> places,
    Set<String> following,
    Map<PairName, OlderChains> older,
    Set<String> stopped,
    Set<String> backups,
    Optional<Proposal> proposed,
    boolean rejected) {

  /** An upgrade with its Yes voters, and whether these are enough. */
  public record Proposal(Operation operation, List<String> yes, boolean passes) {}

  /** The network of chains that an upgrade has left, and the validators that did not vote Yes. */
  public record OlderChains(NetworkId network, List<String> members) {}

  public static Stage first(Scenario.Network founders, Deployment deployment) {
    return new Stage(
        PairName.SOURCE,
        deployment.startsAs(),
        founders,
        deployment,
        Maps.toMap(
            Iterables.concat(founders.members(), deployment.allSentries()), any -> PairName.SOURCE),
        Set.copyOf(founders.members()),
        Map.of(),
        Set.of(),
        Set.of(),
        Optional.empty(),
        false);
  }

  /** Returns the first chains of the present network: those of the last restart, if any. */
  public PairName founding() {
    return older.keySet().stream().min(Comparator.naturalOrder()).orElse(pair);
  }

  /** Returns whether a restart has left a node behind for good. */
  public boolean isDead(String node) {
    return place(node).compareTo(founding()) < 0;
  }

  /** Returns the running validators that a restart does not lose. */
  public List<String> survivors(Operation restart) {
    return signing().stream()
        .filter(node -> !restart.arguments().list("lost").contains(node))
        .toList();
  }

  /** Returns the nodes that have been started and not stopped. */
  public List<String> running() {
    return places.keySet().stream().filter(node -> !stopped.contains(node)).toList();
  }

  /** Returns the running validators of the newest chains, governors first. */
  public List<String> signing() {
    return signing(pair);
  }

  /** Returns the running validators of some chains that belong there. */
  public List<String> signing(PairName chains) {
    return members(chains).stream()
        .filter(node -> places.get(node) == chains && !stopped.contains(node))
        .toList();
  }

  /** Returns the committee of the newest chains, or what is left of an older one. */
  public List<String> members(PairName chains) {
    return Optional.ofNullable(older.get(chains))
        .map(OlderChains::members)
        .orElseGet(committee::members);
  }

  public NetworkId network(PairName chains) {
    return Optional.ofNullable(older.get(chains)).map(OlderChains::network).orElse(network);
  }

  /** Returns the chains of a node, or the newest ones if it has not been started. */
  public PairName place(String node) {
    return places.getOrDefault(node, pair);
  }

  /** Returns the validators that belong on older chains. */
  public List<String> stayers() {
    return places.keySet().stream()
        .filter(node -> place(node) != pair && members(place(node)).contains(node))
        .toList();
  }

  /** Returns the joiners and former validators that follow upgrades. */
  public List<String> observers() {
    return places.keySet().stream()
        .filter(node -> following.contains(node) && !committee.members().contains(node))
        .filter(node -> !members(place(node)).contains(node))
        .toList();
  }

  /** Returns whether enough validators of the newest chains run to decide blocks. */
  public boolean hasQuorum() {
    return Quorum.agreement(signing().size(), committee.members().size());
  }

  public boolean hasSigner(String node) {
    return committee.hasSigner(node) || deployment.tokens().contains(node);
  }

  public boolean isClustered(String node) {
    return committee.clustered().contains(node);
  }

  /** Returns the stage after an operation that has no {@link #problem}. */
  public Stage after(Operation operation) {
    String node = operation.node();
    return switch (operation.kind()) {
      case ADD, REMOVE, REPLACE, ROLE, ROTATE, LEAVE -> changing(operation.change().orElseThrow());
      case JOIN -> joining(operation);
      case PROPOSE -> proposing(operation);
      case UPGRADE -> proposing(operation).activated();
      case ACTIVATE -> activated();
      case RESTART -> restarted(operation.newcomers());
      case STOP -> with(Sets.union(stopped, Set.of(node)), backups, proposed);
      case START, RESTORE, LOSE_DISK, MOVE ->
          with(Sets.difference(stopped, Set.of(node)), backups, proposed).withSentries(false);
      case FOLLOW -> following(node);
      case BACKUP -> with(stopped, Sets.union(backups, Set.of(backup(operation))), proposed);
      case DROP_CHAINS, TRANSFER, LOSE_SIGNER, HIJACK, FAIL_OVER, WAIT -> this;
      case SET_PARAMETERS, LAG, PAY, EXCHANGE, SETTLE -> this;
    };
  }

  private Stage restarted(List<String> founders) {
    PairName next = pair.next().orElseThrow();
    return new Stage(
            next,
            network,
            committee,
            deployment.withoutSentries(),
            places,
            Set.of(),
            Map.of(),
            Set.copyOf(places.keySet()),
            Set.of(),
            Optional.empty(),
            false)
        .placing(founders, next, committee.withCommittee(founders, List.of()), founders);
  }

  /** A late handover ends a cluster, like any other. */
  private Stage following(String node) {
    boolean ends = network == NetworkId.MAINNET && isClustered(node);
    List<String> clusters =
        committee.clustered().stream().filter(one -> !ends || !one.equals(node)).toList();
    return withoutBackups(ends ? List.of(node) : List.of())
        .placing(List.of(node), pair, committee.with(clusters, committee.signers()), List.of())
        .withSentries(true);
  }

  /**
   * Puts sentries on the chains of their validator. They get new homes if it follows late, or once
   * it has handed over.
   */
  private Stage withSentries(boolean late) {
    Stage next = this;
    for (var guarded : deployment.sentries().entrySet()) {
      PairName place = place(guarded.getKey());
      boolean handover = network(place) == NetworkId.MAINNET;
      List<String> behind =
          guarded.getValue().stream().filter(sentry -> place(sentry) != place).toList();
      if (!handover || !stopped.contains(guarded.getKey())) {
        next =
            next.withoutBackups(late || handover ? behind : List.of())
                .placing(behind, place, committee, List.of());
      }
    }
    return next;
  }

  private Stage withoutBackups(List<String> nodes) {
    return with(
        stopped,
        Sets.filter(backups, backup -> !nodes.contains(backup.replace(".copy", ""))),
        proposed);
  }

  private Stage with(Set<String> nowStopped, Set<String> saved, Optional<Proposal> pending) {
    return new Stage(
        pair,
        network,
        committee,
        deployment,
        places,
        following,
        older,
        Set.copyOf(nowStopped),
        Set.copyOf(saved),
        pending,
        rejected);
  }

  /**
   * Returns the chains whose pin file a joiner gets. The mainnet build takes no pin file of another
   * network.
   */
  public PairName pinned(Operation join) {
    return join.pins().equals("first")
            && (network != NetworkId.MAINNET || join.arguments().flag("stays"))
        ? founding()
        : pair;
  }

  /**
   * Returns whether a joiner is a validator of the newest chains that has missed a vote on the way
   * from its pin file. It stays on those older chains until its operator lets it follow.
   */
  public boolean joinsBehind(Operation join) {
    return committee.members().contains(join.node())
        && older.keySet().stream()
            .filter(left -> left.compareTo(pinned(join)) >= 0)
            .anyMatch(left -> members(left).contains(join.node()));
  }

  private Stage joining(Operation join) {
    boolean stays = join.arguments().flag("stays");
    List<String> node = List.of(join.node());
    return placing(node, stays ? pinned(join) : pair, committee, stays ? List.of() : node);
  }

  private Stage changing(Change change) {
    List<String> newcomer = change.newcomer().stream().toList();
    return placing(newcomer, pair, change.applyTo(committee), newcomer);
  }

  /** Puts nodes on a pair of chains, and adds the {@code followers} to {@link #following}. */
  private Stage placing(
      List<String> nodes, PairName place, Scenario.Network members, List<String> followers) {
    Map<String, PairName> next = new LinkedHashMap<>(places);
    nodes.forEach(node -> next.put(node, place));
    return new Stage(
        pair,
        network,
        members,
        deployment,
        next,
        Set.copyOf(Sets.union(following, Set.copyOf(followers))),
        older,
        stopped,
        backups,
        proposed,
        rejected);
  }

  /** Returns the stage after the votes on an upgrade. */
  public Stage proposing(Operation upgrade) {
    List<String> yes =
        signing().stream()
            .filter(node -> !upgrade.arguments().list("no").contains(node))
            .filter(node -> !upgrade.arguments().list("absent").contains(node))
            .toList();
    Stage voted = with(stopped, backups, Optional.of(new Proposal(upgrade, yes, false)));
    // A validator that is promoted without its Yes counts against the new governors' majority.
    return approves(yes) && approves(voted.successors(), yes)
        ? with(stopped, backups, Optional.of(new Proposal(upgrade, yes, true)))
        : voted;
  }

  /**
   * Returns whether these nodes include enough governors to approve a proposal or attest a genesis.
   */
  public boolean approves(List<String> voters) {
    return approves(committee, voters);
  }

  private static boolean approves(Scenario.Network committee, List<String> voters) {
    return voters.stream().filter(committee.governors()::contains).count()
        >= Quorum.governanceNeeded(committee.governors().size());
  }

  /**
   * Returns the committee that the {@link #proposed} upgrade lists. A handover ends the clusters
   * that move.
   */
  public Scenario.Network successors() {
    Proposal upgrade = proposed.orElseThrow();
    Operation asked = upgrade.operation();
    Predicate<String> governs =
        node ->
            committee.governors().contains(node)
                || asked.arguments().list("promoted").contains(node);
    boolean handover = asked.target().equals(Optional.of(NetworkId.MAINNET));
    List<String> yes = upgrade.yes();
    List<String> listed =
        committee.members().stream()
            .filter(node -> yes.contains(node) || asked.arguments().list("kept").contains(node))
            .toList();
    var others =
        Stream.concat(listed.stream().filter(governs.negate()), asked.newcomers().stream());
    var clusters = committee.clustered().stream().filter(node -> !handover || !yes.contains(node));
    return committee
        .withCommittee(listed.stream().filter(governs).toList(), others.toList())
        .with(clusters.toList(), committee.signers());
  }

  /** Returns the stage after the activation height of the {@link #proposed} upgrade. */
  public Stage activated() {
    Proposal upgrade = proposed.orElseThrow();
    if (!upgrade.passes()) {
      return new Stage(
          pair,
          network,
          committee,
          deployment,
          places,
          following,
          older,
          stopped,
          backups,
          Optional.empty(),
          true);
    }
    PairName next = pair.next().orElseThrow();
    NetworkId target = upgrade.operation().target().orElse(network);
    List<String> moving =
        Stream.concat(
                upgrade.yes().stream(),
                observers().stream()
                    .filter(node -> target != NetworkId.MAINNET && places.get(node) == pair))
            .toList();
    Map<PairName, OlderChains> left = new TreeMap<>(older);
    left.put(
        pair,
        new OlderChains(
            network, committee.members().stream().filter(node -> !moving.contains(node)).toList()));
    return new Stage(
            next,
            target,
            committee,
            deployment,
            places,
            following,
            left,
            stopped,
            Set.copyOf(
                Sets.filter(
                    backups,
                    node -> !isClustered(node) || successors().clustered().contains(node))),
            Optional.empty(),
            false)
        .placing(moving, next, successors(), List.of())
        .withSentries(false);
  }

  /** Returns a sentence that says why an operation cannot come next, or empty if it can. */
  public Optional<String> problem(Operation operation) {
    String node = operation.node();
    if (isDead(node)) {
      return Optional.of(node + " belongs to the network before the restart. Choose a newer node.");
    }
    Optional<String> idle =
        unless(
            running().contains(node),
            stopped.contains(node)
                ? node + " does not run at this point. Start it first."
                : node
                    + " has not joined, or is one machine of a cluster. Choose from "
                    + String.join(", ", running())
                    + ".");
    Optional<String> homeless =
        idle.filter(any -> !stopped.contains(node) || isClustered(node) || operation.isCopy());
    return switch (operation.kind()) {
      case ADD, REMOVE, REPLACE, ROLE, ROTATE, LEAVE ->
          changeProblem(operation.change().orElseThrow())
              .or(() -> voteProblem().filter(any -> operation.races()))
              .or(
                  () ->
                      unless(
                          pair == PairName.SOURCE || !operation.arguments().flag("early"),
                          "A node that starts with the founders would miss the upgrade. Remove 'early'."));
      case SET_PARAMETERS ->
          voteProblem()
              .or(
                  () ->
                      unless(
                          !operation.arguments().values().isEmpty(),
                          "Name a new value, as in 'transfer-fee = 5'."));
      case RESTART -> restartProblem(operation);
      case UPGRADE, PROPOSE -> upgradeProblem(operation);
      case ACTIVATE ->
          unless(proposed.isPresent(), "Nothing is proposed. Put a 'propose' before this.")
              .or(() -> operation.arguments().text("fails-over").flatMap(this::failoverProblem));
      case JOIN ->
          unless(
                  !places.containsKey(node),
                  node + " has already joined. Give the joiner a new name.")
              .or(
                  () ->
                      unless(
                          !committee.members().contains(node)
                              || !operation.arguments().flag("stays")
                              || pinned(operation) == pair,
                          node + " is a validator of the newest chains. Remove 'stays'."));
      case START ->
          unless(stopped.contains(node), node + " is not stopped. Put a 'stop' before this.");
      case STOP, PAY, EXCHANGE -> idle;
      case SETTLE ->
          unless(
              proposed.isEmpty(),
              "The chains may split at any moment. Put 'activate' before this.");
      case LAG ->
          idle.or(
              () ->
                  unless(
                      observers().contains(node) && deployment.relays(),
                      "Only an observer behind relays can lag. Name a joiner, and remove 'network.relays'."));
      case BACKUP ->
          homeless.or(
              () ->
                  unless(
                      !operation.isCopy()
                          || (signing().contains(node) && !hasSigner(node) && !isClustered(node)),
                      node + " has no signing state in its home. Remove 'copy'."));
      case LOSE_DISK, MOVE -> homeless;
      case DROP_CHAINS ->
          idle.or(
              () ->
                  unless(
                      place(node) != founding(),
                      node + " has left no chains. Put an upgrade that it follows before this."));
      case FOLLOW ->
          idle.or(
              () ->
                  unless(
                      place(node) != pair && committee.members().contains(node),
                      node
                          + " has not been left behind. Name it under 'kept' in an upgrade that gets no Yes from it."));
      case HIJACK ->
          idle.or(
              () ->
                  unless(
                      committee.hasSigner(node),
                      node + " has no remote signer. Add it to 'network.remote-signers'."));
      case TRANSFER ->
          idle.or(() -> outside(node))
              .or(
                  () ->
                      unless(
                          place(node) == pair,
                          node + " has stayed on older chains. Put a 'follow' before this."));
      case RESTORE ->
          homeless.or(
              () ->
                  unless(
                      backups.contains(backup(operation)),
                      node
                          + " has no backup, or only one of a home that was replaced or a cluster that has since handed over. Put a 'backup' before this."));
      case LOSE_SIGNER ->
          idle.or(
              () ->
                  unless(
                      hasSigner(node),
                      node + " has no signer. Add it to 'network.remote-signers'."));
      case FAIL_OVER ->
          idle.or(
                  () ->
                      unless(
                          isClustered(node),
                          node
                              + " is not clustered at this point. Add it to 'network.clustered', and fail over before a handover."))
              .or(
                  () ->
                      unless(
                          deployment.relays()
                              || !operation.fault().equals(Optional.of(ClusterFault.PEERS_CUT)),
                          "Only relays can cut a machine off from its peers. Remove 'network.relays'."));
      case WAIT ->
          unless(
              proposed.isPresent() || operation.arguments().number("before-activation").isEmpty(),
              "Nothing is proposed. Put a 'propose' before this.");
    };
  }

  private static String backup(Operation operation) {
    return operation.node() + (operation.isCopy() ? ".copy" : "");
  }

  private Optional<String> failoverProblem(String node) {
    Stage next = activated();
    return unless(
        next.pair == PairName.TARGET
            && !next.rejected
            && next.isClustered(node)
            && next.signing().contains(node)
            && deployment.machines() >= 3,
        "'fails-over' needs a cluster with 'machines = 3' that moves in the first upgrade, which must not be a handover.");
  }

  private Optional<String> changeProblem(Change change) {
    String node = change.node();
    return unless(
            proposed.isEmpty(),
            "The committee cannot change while an upgrade is proposed. Put 'activate' before this.")
        .or(() -> outside(node).filter(any -> change.kind() != Change.Kind.ADD))
        .or(
            () ->
                unless(
                    change.kind().isRequest() ? signing().contains(node) : approves(signing()),
                    "The validators that must ask for this change do not run. Start them first."))
        .or(
            () ->
                unless(
                    change.kind() != Change.Kind.ROLE
                        || committee.governors().contains(node) != (change.role() == Role.GOVERNOR),
                    node + " already has this role. Give it the other 'role'."))
        .or(
            () ->
                unless(
                    !change.applyTo(committee).governors().isEmpty(),
                    "This change would leave no governor. Add another governor first."));
  }

  private Optional<String> voteProblem() {
    return unless(
            proposed.isEmpty(),
            "New parameters would lapse the proposed upgrade. Put 'activate' before this.")
        .or(() -> unless(approves(signing()), "Too few governors run. Start them first."));
  }

  private Optional<String> restartProblem(Operation restart) {
    if (proposed.isPresent() || rejected || pair.next().isEmpty()) {
      return Optional.of(
          "A life has at most three upgrades and restarts, and no restart after a proposal that has not activated. Remove this one.");
    }
    List<String> survivors = survivors(restart);
    return restart.arguments().list("lost").stream()
        .flatMap(node -> outside(node).stream())
        .findFirst()
        .or(
            () ->
                unless(
                    !Quorum.agreement(survivors.size(), committee.members().size()),
                    "The survivors are still a quorum. Add to 'lost'."))
        .or(
            () ->
                unless(
                    restart.newcomers().size() <= survivors.size(),
                    "Each founder needs a survivor's copy of the chains. Shorten 'founders'."))
        .or(
            () ->
                unless(
                    restart.arguments().text("behind").stream().allMatch(survivors::contains),
                    "Only a survivor can be 'behind'."));
  }

  private Optional<String> upgradeProblem(Operation upgrade) {
    NetworkId target = upgrade.target().orElse(network);
    if (proposed.isPresent()) {
      return Optional.of("Another upgrade is proposed. Put 'activate' before this.");
    }
    if (rejected || pair.next().isEmpty()) {
      return Optional.of(
          "A life has at most three upgrades and restarts, and none after a rejected upgrade. Remove this one.");
    }
    if (!Progression.allows(network, 0, target, target == network ? 1 : 0)) {
      return Optional.of(
          "No upgrade leads from %s to %s. Choose another 'target', or remove this upgrade."
              .formatted(network, target));
    }
    Stage voted = proposing(upgrade);
    boolean governed =
        voted.proposed.orElseThrow().yes().stream()
            .anyMatch(voted.successors().governors()::contains);
    return Stream.of("no", "absent", "kept", "promoted")
        .flatMap(key -> upgrade.arguments().list(key).stream())
        .flatMap(node -> outside(node).stream())
        .findFirst()
        .or(() -> unless(governed, "An upgrade needs a governor that votes Yes. Shorten 'no'."));
  }

  private Optional<String> outside(String node) {
    return unless(
        committee.members().contains(node),
        node
            + " is not a validator at this point. Choose from "
            + String.join(", ", committee.members())
            + ".");
  }

  private static Optional<String> unless(boolean holds, String sentence) {
    return holds ? Optional.empty() : Optional.of(sentence);
  }
}
