package org.alphadelta.chaos.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Reads the present {@link Stage} of a scenario from its history. Committees, proposals and Yes
 * voters come from Alpha's blocks. It applies no rule of governance: a change counts once a header
 * names its committee, and an upgrade once a header names its proposal. Not thread-safe.
 */
public final class ObservedStage {
  private final Scenario scenario;
  private final Map<PairName, GenesisPair> geneses = new EnumMap<>(PairName.class);
  private final Map<Hash, Stage.Proposal> open = new LinkedHashMap<>();
  private final List<ValidatorChange> asked = new ArrayList<>();
  private Roster roster = new Roster(List.of());
  private Committee keys = Committee.EMPTY;
  private Optional<OperationCall> current = Optional.empty();
  private Stage stage;

  public ObservedStage(Scenario scenario) {
    this.scenario = scenario;
    this.stage = scenario.firstStage();
  }

  public Stage stage() {
    return stage;
  }

  /** Returns the committee of the newest chains. */
  public Committee committee() {
    return keys;
  }

  /** Takes each event of the history. Blocks count only through {@link #onBlock}. */
  public void onEvent(Event event) {
    roster = roster.afterEvent(event);
    switch (event) {
      case Event.OperationStarted(int number) -> {
        current =
            Optional.of(scenario.operations().get(number - 1))
                .filter(one -> one.findObstacle(stage).isEmpty());
        current.ifPresent(one -> stage = one.type().begin(one.arguments(), stage));
      }
      case Event.NodePlaced(String node, PairName place) -> {
        stage = stage.afterFollowing(node, place);
        current = Optional.empty();
      }
      case Event.GenesisCreated(PairName name, GenesisPair genesis) -> onGenesis(name, genesis);
      default -> {}
    }
  }

  private void onGenesis(PairName name, GenesisPair genesis) {
    geneses.put(name, genesis);
    Optional<Request.Restart> restart = current.flatMap(one -> one.request(Request.Restart.class));
    if (name == PairName.SOURCE) {
      keys = genesis.committee();
    } else if (restart.isPresent()
        && genesis.alpha().parameters().relaunchSourceBlock().isPresent()) {
      stage = stage.afterRestart(restart.get().founders());
      installCommittee(genesis.committee());
    }
    updateStageProposals();
  }

  /** Takes the next final block of a chain. */
  public void onBlock(ChainName chain, Block block) {
    if (chain != ChainName.of(stage.pair(), ChainKind.ALPHA)) {
      return;
    }
    Header header = block.header();
    block
        .transactions()
        .forEach(signed -> recordGovernanceTransaction(signed.transaction(), header.height()));
    if (header.upgrade().isPresent()) {
      header
          .upgrade()
          .map(open::get)
          .filter(any -> stage.pair().next().isPresent())
          .ifPresent(this::applyUpgrade);
    } else if (!header.committee().equals(header.nextCommittee())) {
      asked.stream()
          .flatMap(change -> findResultingCommittee(change).stream())
          .filter(next -> next.hash().equals(header.nextCommittee()))
          .findFirst()
          .ifPresent(this::installCommittee);
    }
    open.values().removeIf(one -> one.terms().activationHeight() <= header.height());
    updateStageProposals();
  }

  private void recordGovernanceTransaction(Transaction sent, long height) {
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
  private Optional<Committee> findResultingCommittee(ValidatorChange change) {
    try {
      return Optional.of(
              change.mapMemberKey(
                  key -> roster.find(key).map(node -> node.keyIn(keys)).orElse(key)))
          .filter(one -> one.member().stream().allMatch(keys::contains))
          .map(one -> one.applyTo(keys));
    } catch (IllegalArgumentException outdated) {
      return Optional.empty();
    }
  }

  /** A proposal ends with the committee in which it was made. */
  private void installCommittee(Committee next) {
    keys = next;
    stage = stage.afterChange(names(Role.GOVERNOR), names(Role.PUBLIC));
    open.clear();
  }

  private List<String> names(Role role) {
    return keys.keys(role).stream()
        .map(roster::nameOf)
        .sorted(Comparator.comparingInt(scenario.validators()::indexOf))
        .toList();
  }

  private void applyUpgrade(Stage.Proposal upgrade) {
    stage = stage.afterSplit(upgrade.terms().targetNetwork(), upgrade.yes());
    installCommittee(upgrade.terms().successor());
  }

  private void updateStageProposals() {
    Optional<Hash> next =
        stage.pair().next().map(geneses::get).map(genesis -> genesis.alpha().hash());
    stage =
        stage.withProposals(
            List.copyOf(open.values()),
            open.values().stream()
                .filter(one -> next.equals(Optional.of(one.terms().alphaExpectedHash())))
                .findFirst());
  }
}
