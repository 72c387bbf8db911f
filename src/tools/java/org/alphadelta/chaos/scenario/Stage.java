package org.alphadelta.chaos.scenario;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.ProposalTerms;

/**
 * What a network looks like at one moment of its life. It is read from the blocks and from what the
 * operators have done, and says nothing about the future.
 *
 * @param pair the newest chains
 * @param committee the validators of the newest chains
 * @param places the chains of each node that has been started. A cluster is one node here.
 * @param following the nodes that follow upgrades while they are not validators, as far as their
 *     build can. Sentries go with their validator instead.
 * @param older the chains that upgrades have left since the last restart
 * @param backups the nodes that have a backup
 * @param open the upgrade proposals that the newest chains have yet to decide, oldest first
 * @param proposed the first of them that is for the operators' next genesis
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
    List<Proposal> open,
    Optional<Proposal> proposed) {
  /** An upgrade proposal in the block at height {@code created}, with its Yes voters so far. */
  public record Proposal(
      Hash id, ProposalTerms terms, String proposer, long created, List<String> yes) {}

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
        List.of(),
        Optional.empty());
  }

  /** Returns the first chains of the present network: those of the last restart, if any. */
  public PairName founding() {
    return older.keySet().stream().min(Comparator.naturalOrder()).orElse(pair);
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
    return hasQuorum(pair);
  }

  public boolean hasQuorum(PairName chains) {
    return 3 * signing(chains).size() > 2 * members(chains).size();
  }

  public boolean hasSigner(String node) {
    return committee.hasSigner(node) || deployment.tokens().contains(node);
  }

  /** Returns the machines of a node, and its signer if it has one. Each has its own release. */
  List<String> hosts(String node) {
    return Stream.concat(
            deployment.machinesOf(node, committee).stream(),
            Stream.of(node).filter(this::hasSigner).map(Release::signerOf))
        .toList();
  }

  public boolean isClustered(String node) {
    return committee.clustered().contains(node);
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

  /** Returns the validators whose operators are to vote Yes on an upgrade. */
  public List<String> supporters(Operation upgrade) {
    return signing().stream()
        .filter(node -> !upgrade.arguments().list("no").contains(node))
        .filter(node -> !upgrade.arguments().list("absent").contains(node))
        .toList();
  }

  /**
   * Returns the members that the genesis of an upgrade lists. Without a governor's support, it
   * lists all.
   */
  public List<String> listed(Operation upgrade) {
    List<String> yes = supporters(upgrade);
    return committee.members().stream()
        .filter(
            node ->
                yes.contains(node)
                    || upgrade.arguments().list("kept").contains(node)
                    || Collections.disjoint(yes, committee.governors()))
        .toList();
  }

  /**
   * Returns whether these nodes include enough governors to approve a proposal or attest a genesis.
   */
  public boolean approves(List<String> voters) {
    return 100 * voters.stream().filter(committee.governors()::contains).count()
        >= 67L * committee.governors().size();
  }

  /**
   * Returns whether the validators that run are a quorum of the committee that a change asks for.
   */
  public boolean runsQuorumOf(Change change) {
    List<String> next = change.applyTo(committee).members();
    return 3 * next.stream().filter(node -> running().contains(node) && place(node) == pair).count()
        > 2L * next.size();
  }

  /** Returns why the operators have no command to type for an operation, if that is so. */
  public Optional<String> obstacle(Operation operation) {
    String node = operation.node();
    Optional<String> idle = unless(!stopped.contains(node), node + " is stopped");
    Optional<String> homeless = idle.filter(any -> isClustered(node) || operation.isCopy());
    return switch (operation.kind()) {
      case ADD, REMOVE, REPLACE, ROLE, SET_PARAMETERS, UPGRADE, PROPOSE, ACTIVATE ->
          Optional.empty();
      case RESTART, JOIN, SETTLE, WAIT, CUSTOM -> Optional.empty();
      case ROTATE, LEAVE, TRANSFER, FOLLOW, STOP, DROP_CHAINS, PAY, EXCHANGE, HIJACK, LOSE_SIGNER ->
          idle;
      case UPDATE, ROLL_BACK -> idle;
      case DRILL -> unless(open.isEmpty(), "an upgrade is proposed");
      case START -> unless(idle.isPresent(), node + " already runs");
      case LOSE_DISK, MOVE -> homeless;
      case LAG -> idle.or(() -> unless(observers().contains(node), node + " is no observer"));
      case FAIL_OVER ->
          idle.or(() -> unless(isClustered(node), "the handover has ended the cluster of " + node));
      case BACKUP ->
          homeless.or(
              () ->
                  unless(
                      !operation.isCopy() || signing().contains(node),
                      node + " does not sign the newest chains"));
      case RESTORE ->
          homeless
              .or(
                  () ->
                      unless(
                          backups.contains(operation.backup()),
                          node + " has no backup of its present home"))
              .or(
                  () ->
                      unless(
                          !operation.isCopy() || signsWithOthers(node),
                          "only validators that sign with "
                              + node
                              + " could tell that its copy is stale"));
    };
  }

  private boolean signsWithOthers(String node) {
    List<String> signers = signing(place(node));
    return hasQuorum(place(node)) && signers.contains(node) && signers.size() > 1;
  }

  private static Optional<String> unless(boolean holds, String clause) {
    return holds ? Optional.empty() : Optional.of(clause);
  }
}
