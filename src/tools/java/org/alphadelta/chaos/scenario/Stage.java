package org.alphadelta.chaos.scenario;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.ProposalTerms;

/**
 * What a network looks like at one moment of a scenario. It is immutable, and each method {@code
 * after...} returns the next stage.
 *
 * <p>Two drivers share these transitions. {@code chaos/history/ObservedStage} applies what the
 * blocks and the operators have really done, for the runner and the checker. The explorer applies
 * what each {@link Drawable} expects, to choose scenarios. Only the former knows {@code open} and
 * {@code proposed}, and only the latter keeps the {@code forecast}.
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
    Optional<Proposal> proposed,
    Forecast forecast) {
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
        Optional.empty(),
        Forecast.first(founders.members()));
  }

  /** Returns the first chains of the present network: those of the last restart, if any. */
  public PairName foundingPair() {
    return older.keySet().stream().min(Comparator.naturalOrder()).orElse(pair);
  }

  /** Returns the running validators that a restart does not lose. */
  public List<String> survivors(Request.Restart restart) {
    return signing().stream().filter(node -> !restart.lost().contains(node)).toList();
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
  public PairName pairOf(String node) {
    return places.getOrDefault(node, pair);
  }

  /** Returns the validators that belong on older chains. */
  public List<String> remaining() {
    return places.keySet().stream().filter(this::remains).toList();
  }

  public boolean remains(String node) {
    return pairOf(node) != pair && members(pairOf(node)).contains(node);
  }

  public boolean isMember(String node) {
    return committee.members().contains(node);
  }

  public boolean runs(String node) {
    return places.containsKey(node) && !stopped.contains(node);
  }

  /** Returns whether a restart has left a node behind. */
  public boolean isDead(String node) {
    return pairOf(node).compareTo(foundingPair()) < 0;
  }

  /** Returns the joiners and former validators that follow upgrades. */
  public List<String> observers() {
    return places.keySet().stream().filter(this::isObserver).toList();
  }

  public boolean isObserver(String node) {
    return following.contains(node) && !isMember(node) && !remains(node);
  }

  /** Returns whether enough validators of the newest chains run to decide blocks. */
  public boolean hasQuorum() {
    return hasQuorum(pair);
  }

  public boolean hasQuorum(PairName chains) {
    return 3 * signing(chains).size() > 2 * members(chains).size();
  }

  /** Returns how many running validators the newest chains can lose and still have a quorum. */
  public int countSpareValidators() {
    return signing().size() - (2 * committee.members().size() / 3 + 1);
  }

  /** Returns how many governors these voters have beyond 67 %, or a negative number if too few. */
  public int countSpareGovernors(List<String> voters) {
    int needed = Math.ceilDiv(67 * committee.governors().size(), 100);
    return (int) voters.stream().filter(committee.governors()::contains).count() - needed;
  }

  public boolean hasSigner(String node) {
    return committee.hasSigner(node) || deployment.tokens().contains(node);
  }

  /** Returns the machines of a node, and its signer if it has one. Each has its own release. */
  public List<String> hosts(String node) {
    return Stream.concat(
            deployment.machinesOf(node, committee).stream(),
            Stream.of(node).filter(this::hasSigner).map(Release::signerOf))
        .toList();
  }

  public boolean isClustered(String node) {
    return committee.clustered().contains(node);
  }

  public boolean hasBuiltInSigners(String node) {
    return isClustered(node) && !hasSigner(node);
  }

  public boolean hasRedundantSigners(String node) {
    return committee.signers().redundant().contains(node);
  }

  /** Returns whether a validator has several signers, which share their state in etcd. */
  public boolean usesEtcd(String node) {
    return hasBuiltInSigners(node) || hasRedundantSigners(node);
  }

  /** Returns whether a node signs without a signer, whether remote or built in. */
  public boolean signsByItself(String node) {
    return !hasSigner(node) && !isClustered(node);
  }

  /** Returns the machines after which a validator's signer processes are named. */
  public List<String> signerHosts(String node) {
    if (hasRedundantSigners(node)) {
      return deployment.machinesOf(node, committee);
    }
    return hasSigner(node) ? List.of(node) : List.of();
  }

  /**
   * Returns the chains whose pin file a joiner gets. The mainnet build takes no pin file of another
   * network.
   */
  public PairName pinFilePairFor(Request.Join join) {
    return join.pins().equals("first") && (network != NetworkId.MAINNET || join.stays())
        ? foundingPair()
        : pair;
  }

  /**
   * Returns whether a joiner is a validator of the newest chains that has missed a vote on the way
   * from its pin file. It stays on those older chains until its operator lets it follow.
   */
  public boolean joinsBehind(Request.Join join) {
    return committee.members().contains(join.node())
        && older.keySet().stream()
            .filter(left -> left.compareTo(pinFilePairFor(join)) >= 0)
            .anyMatch(left -> members(left).contains(join.node()));
  }

  /** Returns the validators whose operators are to vote Yes on an upgrade. */
  public List<String> supporters(Request.Upgrade upgrade) {
    return signing().stream()
        .filter(node -> !upgrade.no().contains(node))
        .filter(node -> !upgrade.absent().contains(node))
        .toList();
  }

  /**
   * Returns the members that the genesis of an upgrade lists. Without a governor's support, it
   * lists all.
   */
  public List<String> membersKeptByUpgrade(Request.Upgrade upgrade) {
    List<String> yes = supporters(upgrade);
    return committee.members().stream()
        .filter(
            node ->
                yes.contains(node)
                    || upgrade.kept().contains(node)
                    || Collections.disjoint(yes, committee.governors()))
        .toList();
  }

  /**
   * Returns whether these nodes include enough governors to approve a proposal or attest a genesis.
   */
  public boolean hasGovernorSupermajority(List<String> voters) {
    return countSpareGovernors(voters) >= 0;
  }

  /**
   * Returns whether the validators that run are a quorum of the committee that a change asks for.
   */
  public boolean runsQuorumOf(Change change) {
    List<String> next = change.applyTo(committee).members();
    return 3
            * next.stream().filter(node -> running().contains(node) && pairOf(node) == pair).count()
        > 2L * next.size();
  }

  /** Returns the obstacle of every command that needs a running node. */
  public Optional<String> describeIfStopped(String node) {
    return OperationType.unless(!stopped.contains(node), node + " is stopped");
  }

  public Stage afterStop(String node) {
    return edit(next -> next.stopped.add(node));
  }

  public Stage afterStart(String node) {
    return edit(
        next -> {
          next.stopped.remove(node);
          next.moveSentriesToValidatorChains(false);
        });
  }

  public Stage afterBackup(String name) {
    return edit(next -> next.backups.add(name));
  }

  /** Starts a new node on the newest chains. It follows later upgrades. */
  public Stage afterArrival(String node) {
    return edit(next -> next.admit(node));
  }

  /** Starts a new node that stays on these chains. */
  public Stage afterArrival(String node, PairName place) {
    return edit(next -> next.places.put(node, place));
  }

  /** Takes a node that an upgrade has left behind to other chains, with its sentries. */
  public Stage afterFollowing(String node, PairName place) {
    return edit(
        next -> {
          next.places.put(node, place);
          next.moveSentriesToValidatorChains(true);
        });
  }

  /** Gives the newest chains another committee. */
  public Stage afterChange(List<String> governors, List<String> others) {
    return edit(next -> next.committee = committee.withCommittee(governors, others));
  }

  /**
   * Moves the Yes voters of an upgrade to new chains, whose committee {@link #afterChange} then
   * sets. Observers go along, except to mainnet, which needs another build.
   */
  public Stage afterSplit(NetworkId target, List<String> yes) {
    return edit(
        next -> {
          next.older.put(
              pair,
              new OlderChains(
                  network,
                  committee.members().stream().filter(node -> !yes.contains(node)).toList()));
          next.pair = pair.next().orElse(pair);
          next.network = target;
          observers().stream()
              .filter(node -> target != NetworkId.MAINNET && pairOf(node) == pair)
              .forEach(node -> next.places.put(node, next.pair));
          yes.forEach(node -> next.places.put(node, next.pair));
          next.moveSentriesToValidatorChains(false);
        });
  }

  /** Stops all nodes for good, and lets new ones govern a new network. */
  public Stage afterRestart(List<String> founders) {
    return edit(
        next -> {
          next.pair = pair.next().orElse(pair);
          next.committee = committee.withCommittee(founders, List.of());
          next.deployment = deployment.withoutSentries();
          next.stopped.addAll(places.keySet());
          next.following.clear();
          next.backups.clear();
          next.older.clear();
          founders.forEach(next::admit);
          next.forecast =
              forecast.withKeepers(founders).withUpgrade(Optional.empty(), forecast.proposals());
        });
  }

  /** Takes the open upgrade proposals from the blocks. */
  public Stage withProposals(List<Proposal> all, Optional<Proposal> own) {
    return edit(
        next -> {
          next.open = all;
          next.proposed = own;
        });
  }

  public Stage withForecast(Forecast other) {
    return edit(next -> next.forecast = other);
  }

  /** Forecasts that a node keeps no blocks of the chains that upgrades have left. */
  public Stage afterLossOfOldBlocks(String node) {
    return pair == foundingPair()
        ? this
        : withForecast(forecast.withKeepers(Sets.difference(forecast.keepers(), Set.of(node))));
  }

  /** Forecasts the activation height of the proposed upgrade, if there is one. */
  public Stage afterActivationHeight() {
    Stage closed = withForecast(forecast.withUpgrade(Optional.empty(), forecast.proposals()));
    return forecast
        .upgrade()
        .filter(Forecast.Vote::passes)
        .map(
            vote ->
                closed
                    .afterSplit(vote.target(), vote.yes())
                    .afterChange(vote.listed().governors(), vote.listed().validators()))
        .orElse(closed);
  }

  private Stage edit(Consumer<Draft> change) {
    Draft next = new Draft(this);
    change.accept(next);
    return new Stage(
        next.pair,
        next.network,
        next.committee,
        next.deployment,
        ImmutableMap.copyOf(next.places),
        Set.copyOf(next.following),
        ImmutableMap.copyOf(next.older),
        Set.copyOf(next.stopped),
        Set.copyOf(next.backups),
        List.copyOf(next.open),
        next.proposed,
        next.forecast);
  }

  /** A stage during one transition. */
  private static final class Draft {
    PairName pair;
    NetworkId network;
    Scenario.Network committee;
    Deployment deployment;
    final Map<String, PairName> places;
    final Set<String> following;
    final Map<PairName, OlderChains> older;
    final Set<String> stopped;
    final Set<String> backups;
    List<Proposal> open;
    Optional<Proposal> proposed;
    Forecast forecast;

    Draft(Stage now) {
      pair = now.pair;
      network = now.network;
      committee = now.committee;
      deployment = now.deployment;
      places = new LinkedHashMap<>(now.places);
      following = new HashSet<>(now.following);
      older = new TreeMap<>(now.older);
      stopped = new HashSet<>(now.stopped);
      backups = new HashSet<>(now.backups);
      open = now.open;
      proposed = now.proposed;
      forecast = now.forecast;
    }

    void admit(String node) {
      places.put(node, pair);
      following.add(node);
    }

    private boolean isMainnet(PairName place) {
      return place == pair && network == NetworkId.MAINNET;
    }

    /**
     * Puts sentries on the chains of their validator. They get new homes if it follows late, or
     * once it has handed over.
     */
    void moveSentriesToValidatorChains(boolean late) {
      for (var guarded : deployment.sentries().entrySet()) {
        PairName place = places.getOrDefault(guarded.getKey(), pair);
        if (!isMainnet(place) || !stopped.contains(guarded.getKey())) {
          for (String sentry : guarded.getValue()) {
            if (places.put(sentry, place) != place && (late || isMainnet(place))) {
              backups.remove(sentry);
            }
          }
        }
      }
    }
  }
}
