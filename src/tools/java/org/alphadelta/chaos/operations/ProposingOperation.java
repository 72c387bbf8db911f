package org.alphadelta.chaos.operations;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Forecast;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.Progression;

/**
 * What {@code upgrade} and {@code propose} have in common: the terms of an upgrade, and the vote on
 * it.
 */
abstract class ProposingOperation extends OperationType implements Operation, Drawable {
  private final boolean awaitsDecision;

  ProposingOperation(String name, String description, boolean awaitsDecision) {
    super(
        name,
        description,
        Parameter.optional(
                "target",
                Parameter.Type.WORD,
                "The network of the new chains. The default is the same network.")
            .oneOf(Stream.of(NetworkId.values()).map(NetworkId::label).toList()),
        Parameter.optional("no", Parameter.Type.NODES, "The validators that vote No and stay."),
        Parameter.optional(
            "absent",
            Parameter.Type.NODES,
            "The validators that miss the vote and stay, as stopped ones do. All others vote Yes."),
        Parameter.optional(
            "kept",
            Parameter.Type.NODES,
            "The validators that the new committee lists even without their Yes. Each may 'follow' later."),
        Parameter.optional(
                "accounts",
                Parameter.Type.WORD,
                "Whether the new chains inherit the accounts (the default) or list their own.")
            .oneOf(List.of("inherited", "listed")),
        Parameter.optional(
            "preflight",
            Parameter.Type.FLAG,
            "Each Yes voter must pass 'adn upgrade preflight' before it votes."),
        Parameter.optional(
            "promoted",
            Parameter.Type.NODES,
            "The public validators that become governors of the new chains."),
        Parameter.optional(
            "newcomers",
            Parameter.Type.WORDS,
            "New public validators of the new chains. Each starts with a later 'join'."),
        Parameter.optional(
            "min-governors",
            Parameter.Type.NUMBER,
            "How many governors must be ready. The default is 1."),
        Parameter.optional(
            "min-public",
            Parameter.Type.NUMBER,
            "How many public validators must be ready. The default is 0."),
        ClusterVote.CONFLICTING,
        ClusterVote.KILL_AT);
    this.awaitsDecision = awaitsDecision;
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        !first.committee().clustered().isEmpty()
            || (!given.flag(ClusterVote.CONFLICTING.name())
                && given.text(ClusterVote.KILL_AT.name()).isEmpty()),
        "'conflicting-votes' and 'kill-at' need several machines. Add 'network.clustered = [v1]'.");
  }

  @Override
  public Optional<Request> request(Arguments given) {
    return Optional.of(terms(given));
  }

  @Override
  public OperationOutcome expectedOutcome(Arguments given, Stage now) {
    Forecast.Vote vote = forecastVote(given, now);
    int listed = vote.listed().members().size();
    // A newcomer cannot vote.
    boolean canPass =
        listed > 0 && Quorum.isConsensusQuorum(listed - terms(given).newcomers().size(), listed);
    if (!canPass
        || !Progression.allowsUpgrade(
            now.network(), 0, vote.target(), vote.target() == now.network() ? 1 : 0)) {
      return OperationOutcome.REFUSED;
    }
    return vote.passes() || !awaitsDecision ? OperationOutcome.DONE : OperationOutcome.REJECTED;
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    Stage now = margin.stage();
    Forecast.Vote vote = forecastVote(given, now);
    List<String> honestYes = margin.honest(vote.yes());
    // Sentries join mainnet through a validator that they can dial.
    boolean isOpen =
        expectedAfterDecision(given, now).network() != NetworkId.MAINNET
            || !now.deployment().sentries().keySet().containsAll(honestYes);
    return isOpen
        && (!vote.passes() || now.hasGovernorSupermajority(honestYes))
        && honestYes.stream().anyMatch(now.committee().governors()::contains)
        && now.signing().stream()
            .allMatch(
                node -> margin.canSignTransactions(node) || terms(given).absent().contains(node));
  }

  @Override
  public Arguments draw(Drawing drawing) {
    Dice dice = drawing.dice();
    Stage now = drawing.now();
    List<String> members = now.committee().members();
    List<String> against =
        dice.oneIn(2)
            ? drawOpponentsAtThreshold(drawing)
            : now.signing().stream()
                .filter(node -> dice.oneIn(drawing.byzantine().contains(node) ? 2 : 4))
                .toList();
    List<String> yes = now.signing().stream().filter(node -> !against.contains(node)).toList();

    List<String> staying =
        now.hasGovernorSupermajority(yes) || drawing.fails() || dice.oneIn(8)
            ? against
            : dice.sample(now.committee().governors().size() > 3 ? 1 : 0, against);
    Map<String, List<String>> lists =
        Map.of(
            dice.oneIn(2) ? "no" : "absent",
            staying,
            "kept",
            members.stream()
                .filter(
                    node ->
                        (staying.contains(node) || !now.signing().contains(node)) && !dice.oneIn(3))
                .toList(),
            "promoted",
            dice.chooseEach(4, drawing.honest(now.committee().validators())),
            "newcomers",
            dice.chooseEach(8, drawing.newNames(1)));
    Arguments named =
        new Arguments(
            new TreeMap<>(
                Maps.transformValues(
                    Maps.filterValues(lists, nodes -> !nodes.isEmpty()), Arguments.Words::new)));
    if (!now.committee().clustered().isEmpty()) {
      named = drawing.maybeSet(2, ClusterVote.CONFLICTING.name(), named);
      if (dice.oneIn(2)) {
        named =
            named.with(
                ClusterVote.KILL_AT.name(),
                new Arguments.Text(dice.among(ClusterVote.KILL_AT.choices())));
      }
    }
    return named
        .with(
            "target",
            drawing.chooseWord(now.network().label(), now.network().label(), "testnet", "mainnet"))
        .with("accounts", drawing.chooseWord("inherited", "inherited", "listed"));
  }

  /**
   * Returns the governors without which a vote has exactly 67 %, or is one short if it is to fail.
   * Byzantine governors come first, because a vote must not depend on them.
   */
  private static List<String> drawOpponentsAtThreshold(Drawing drawing) {
    Stage now = drawing.now();
    int count = now.countSpareGovernors(now.signing()) + (drawing.fails() ? 1 : 0);
    return drawing.dice().shuffled(now.signing()).stream()
        .filter(now.committee().governors()::contains)
        .sorted(Comparator.comparing(node -> !drawing.byzantine().contains(node)))
        .limit(Math.max(0, count))
        .toList();
  }

  Request.Upgrade terms(Arguments given) {
    return new Request.Upgrade(
        given.text("target").flatMap(word -> Labeled.of(NetworkId.class, word)),
        given.list("no"),
        given.list("absent"),
        given.list("kept"),
        given.list("promoted"),
        given.list("newcomers"),
        !given.text("accounts").equals(Optional.of("listed")),
        given.number("min-governors").orElse(1),
        given.number("min-public").orElse(0),
        awaitsDecision);
  }

  /** Returns the votes that the upgrade would get. */
  Forecast.Vote forecastVote(Arguments given, Stage now) {
    Request.Upgrade terms = terms(given);
    List<String> yes = now.supporters(terms);
    List<String> governors = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (String node : now.committee().members()) {
      if (yes.contains(node) || terms.kept().contains(node)) {
        boolean governs =
            now.committee().governors().contains(node) || terms.promoted().contains(node);
        (governs ? governors : others).add(node);
      }
    }
    others.addAll(terms.newcomers());
    Stage listed = now.afterChange(governors, others);
    boolean passes =
        now.hasGovernorSupermajority(yes)
            && listed.hasGovernorSupermajority(yes)
            && Quorum.isConsensusQuorum(yes.size(), listed.committee().members().size());
    return new Forecast.Vote(terms.target().orElse(now.network()), yes, listed.committee(), passes);
  }

  /**
   * Returns the probable stage after the activation height of this upgrade. One that fails leaves
   * the field to an earlier proposal.
   */
  Stage expectedAfterDecision(Arguments given, Stage now) {
    Forecast.Vote vote = forecastVote(given, now);
    Forecast forecast = now.forecast();
    return now.withForecast(
            vote.passes()
                ? forecast.withUpgrade(Optional.of(vote), forecast.proposals())
                : forecast)
        .afterActivationHeight();
  }
}
