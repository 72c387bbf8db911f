package org.alphadelta.chaos.history;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.governance.ValidatorChange;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.Transaction;

/**
 * Reads the present {@link Stage} of a life from its history. Committees, proposals and Yes voters
 * come from Alpha's blocks. It applies no rule of governance: a change counts once a header names
 * its committee, and an upgrade once a header names its proposal. Not thread-safe.
 */
public final class ObservedLife {
  private final Scenario scenario;
  private final Map<PairName, GenesisPair> geneses = new EnumMap<>(PairName.class);
  private final Map<PairName, Stage.OlderChains> older = new EnumMap<>(PairName.class);
  private final Map<Hash, Stage.Proposal> open = new LinkedHashMap<>();
  private final List<ValidatorChange> asked = new ArrayList<>();
  private final Map<String, PairName> places;
  private final Set<String> following;
  private final Set<String> stopped = new HashSet<>();
  private final Set<String> backups = new HashSet<>();
  private Roster roster = new Roster(List.of());
  private PairName pair = PairName.SOURCE;
  private Committee keys = Committee.EMPTY;
  private NetworkId network;
  private Scenario.Network committee;
  private Deployment deployment;
  private Optional<Operation> current = Optional.empty();
  private Stage stage;

  public ObservedLife(Scenario scenario) {
    this.scenario = scenario;
    this.stage = scenario.firstStage();
    this.places = new LinkedHashMap<>(stage.places());
    this.following = new HashSet<>(stage.following());
    this.network = stage.network();
    this.committee = stage.committee();
    this.deployment = stage.deployment();
  }

  public Stage stage() {
    return stage;
  }

  /** Returns the committee of the newest chains. */
  public Committee committee() {
    return keys;
  }

  /** Takes each event of the history. Blocks count only through {@link #advance}. */
  public void follow(Event event) {
    roster = roster.after(event);
    if (event instanceof Event.OperationStarted(int number)) {
      current =
          Optional.of(scenario.life().get(number - 1)).filter(one -> stage.obstacle(one).isEmpty());
      current.ifPresent(this::begin);
    } else if (event instanceof Event.NodePlaced(String node, PairName place)) {
      cross(node, place);
      current = Optional.empty();
    } else if (event instanceof Event.OperationEnded e && e.outcome() == OperationOutcome.DONE) {
      // A history of 0.2.0 has no event for the place of a late follower.
      current
          .filter(one -> one.kind() == Operation.Kind.FOLLOW)
          .ifPresent(one -> cross(one.node(), pair));
    } else if (event instanceof Event.GenesisCreated(PairName name, GenesisPair genesis)) {
      geneses.put(name, genesis);
      if (name == PairName.SOURCE) {
        keys = genesis.committee();
      } else {
        current
            .filter(
                one ->
                    one.kind() == Operation.Kind.RESTART
                        && genesis.alpha().parameters().restart().isPresent())
            .ifPresent(one -> restart(name, genesis, one.newcomers()));
      }
    } else {
      return;
    }
    publish();
  }

  private void begin(Operation operation) {
    String node = operation.node();
    switch (operation.kind()) {
      case STOP -> stopped.add(node);
      case START, RESTORE, LOSE_DISK, MOVE -> {
        stopped.remove(node);
        placeSentries(false);
      }
      case BACKUP -> backups.add(operation.backup());
      case JOIN, ADD, REPLACE -> {
        if (operation.arguments().flag("stays")) {
          places.put(node, stage.pinned(operation));
        } else {
          arrive(operation.arrivals());
        }
      }
      default -> {}
    }
  }

  private void arrive(List<String> nodes) {
    nodes.forEach(node -> places.put(node, pair));
    following.addAll(nodes);
  }

  private void restart(PairName next, GenesisPair genesis, List<String> founders) {
    pair = next;
    deployment = deployment.withoutSentries();
    stopped.addAll(places.keySet());
    following.clear();
    backups.clear();
    older.clear();
    arrive(founders);
    seat(genesis.committee());
  }

  /** Takes the next final block of a chain. */
  public void advance(ChainName chain, Block block) {
    if (chain != ChainName.of(pair, ChainKind.ALPHA)) {
      return;
    }
    Header header = block.header();
    block.transactions().forEach(signed -> note(signed.transaction(), header.height()));
    if (header.upgrade().isPresent()) {
      header.upgrade().map(open::get).filter(any -> pair.next().isPresent()).ifPresent(this::split);
    } else if (!header.committee().equals(header.nextCommittee())) {
      asked.stream()
          .flatMap(change -> applied(change).stream())
          .filter(next -> next.hash().equals(header.nextCommittee()))
          .findFirst()
          .ifPresent(this::seat);
    }
    open.values().removeIf(one -> one.terms().activationHeight() <= header.height());
    publish();
  }

  private void note(Transaction sent, long height) {
    if (sent.payload() instanceof Payload.ProposeChange(ValidatorChange change)) {
      asked.add(change);
    } else if (sent.payload() instanceof Payload.SubmitProposal(ProposalTerms terms)) {
      Hash id = terms.id(sent.chain(), sent.sender(), sent.sequence());
      open.put(id, new Stage.Proposal(id, terms, roster.nameOf(sent.sender()), height, List.of()));
    } else if (sent.payload() instanceof Payload.WithdrawProposal(Hash id)) {
      open.remove(id);
    } else if (sent.payload() instanceof Payload.CastVote vote && vote.ballot() == Ballot.YES) {
      open.computeIfPresent(
          vote.proposal(),
          (id, one) ->
              new Stage.Proposal(
                  id,
                  one.terms(),
                  one.proposer(),
                  one.created(),
                  Stream.concat(one.yes().stream(), Stream.of(roster.nameOf(sent.sender())))
                      .toList()));
    }
  }

  /** Returns empty if a change no longer fits the committee. */
  private Optional<Committee> applied(ValidatorChange change) {
    try {
      return Optional.of(
              change.naming(key -> roster.find(key).map(node -> node.keyIn(keys)).orElse(key)))
          .filter(one -> one.member().stream().allMatch(keys::contains))
          .map(one -> one.applyTo(keys));
    } catch (IllegalArgumentException outdated) {
      return Optional.empty();
    }
  }

  /** A proposal ends with the committee in which it was made. */
  private void seat(Committee next) {
    keys = next;
    committee = committee.withCommittee(names(Role.GOVERNOR), names(Role.PUBLIC));
    open.clear();
  }

  private List<String> names(Role role) {
    return keys.keys(role).stream()
        .map(roster::nameOf)
        .sorted(Comparator.comparingInt(scenario.validators()::indexOf))
        .toList();
  }

  private void split(Stage.Proposal upgrade) {
    older.put(
        pair,
        new Stage.OlderChains(
            network,
            committee.members().stream().filter(node -> !upgrade.yes().contains(node)).toList()));
    pair = pair.next().orElseThrow();
    network = upgrade.terms().targetNetwork();
    stage.observers().stream()
        .filter(node -> network != NetworkId.MAINNET && stage.place(node) == stage.pair())
        .forEach(node -> move(node, pair));
    upgrade.yes().forEach(node -> move(node, pair));
    seat(upgrade.terms().successor());
    placeSentries(false);
  }

  private void cross(String node, PairName place) {
    move(node, place);
    placeSentries(true);
  }

  /** A handover ends a cluster, and the use of its backups. */
  private void move(String node, PairName place) {
    places.put(node, place);
    if (isMainnet(place) && committee.clustered().contains(node)) {
      backups.remove(node);
      committee =
          committee.with(
              committee.clustered().stream().filter(one -> !one.equals(node)).toList(),
              committee.signers());
    }
  }

  private boolean isMainnet(PairName place) {
    return place == pair && network == NetworkId.MAINNET;
  }

  /**
   * Puts sentries on the chains of their validator. They get new homes if it follows late, or once
   * it has handed over.
   */
  private void placeSentries(boolean late) {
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

  private void publish() {
    Optional<Hash> next = pair.next().map(geneses::get).map(genesis -> genesis.alpha().hash());
    stage =
        new Stage(
            pair,
            network,
            committee,
            deployment,
            ImmutableMap.copyOf(places),
            Set.copyOf(following),
            ImmutableMap.copyOf(older),
            Set.copyOf(stopped),
            Set.copyOf(backups),
            List.copyOf(open.values()),
            open.values().stream()
                .filter(one -> next.equals(Optional.of(one.terms().alphaExpectedHash())))
                .findFirst());
  }
}
