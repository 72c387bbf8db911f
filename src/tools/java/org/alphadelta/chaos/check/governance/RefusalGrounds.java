package org.alphadelta.chaos.check.governance;

import com.google.common.math.LongMath;
import java.util.List;
import java.util.Optional;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.OperationFacts;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;

/**
 * Works out from the history whether the rules of docs/reference/governance.md let an operation
 * through. It shares no rule with the node, and does not read the node's reason.
 */
record RefusalGrounds(OperationCall operation, RunFacts run) {
  private static final long DAY_SECONDS = 86_400;
  private static final int MAX_ROTATIONS = 3;

  /** A node that refuses may be this far behind the first height of the operation. */
  private static final int LAG_BLOCKS = 3;

  private static final List<NetworkId> NETWORKS =
      List.of(NetworkId.DEVNET, NetworkId.TESTNET, NetworkId.MAINNET);

  /** Returns why every node had to refuse the operation. */
  Optional<String> findMandatoryReason() {
    Stage before = run.operations().stageBeforeOperation();
    if (operation.hasRequest(Request.NewParameters.class)) {
      return reasonUnless(
          areRequestedParametersValid(before.committee().members().size()),
          "its values are out of bounds or already in force");
    }
    return operation.upgrade().isPresent()
        ? findReasonAgainstUpgrade(operation.upgrade().get(), before)
        : operation.change().flatMap(change -> findReasonAgainstChange(change, before));
  }

  /** Returns whether a node had to refuse the operation, or was free to at that moment. */
  boolean allowsRefusalBy(String node) {
    return findMandatoryReason().isPresent()
        || hasSimilarNames(run.operations().stage())
        || operation.request().filter(request -> mayRefuse(request, node)).isPresent();
  }

  private boolean mayRefuse(Request request, String node) {
    Stage now = run.operations().stage();
    Stage before = run.operations().stageBeforeOperation();
    boolean hasSplit = now.pair() != before.pair();
    return switch (request) {
      case Request.Upgrade upgrade ->
          hasSplit
              || isNoticeTooShort(upgrade)
              || now.open().stream().anyMatch(one -> one.proposer().equals(node));
      case Request.CommitteeChange asked ->
          hasSplit
              || hasUpgradeInFreezePeriod(now)
              || rotatesTooOften()
              || !now.runsQuorumOf(asked.change())
              || (needsVotes() && !now.committee().governors().contains(node));
      case Request.NewParameters parameters ->
          hasSplit || hasUpgradeInFreezePeriod(now) || !now.committee().governors().contains(node);
      case Request.Follow follow -> before.pairOf(node) == before.pair();
      case Request.Transfer(long credits) -> lacksCredits(node, credits);

      case Request.Join join -> false;
      case Request.Restart restart -> false;
    };
  }

  private boolean isChangeOfKind(Change.Kind kind) {
    return operation.change().filter(change -> change.kind() == kind).isPresent();
  }

  /** The table of similar letters is the node's own. A successor keeps its predecessor's name. */
  private boolean hasSimilarNames(Stage now) {
    List<DisplayName> names =
        Stream.concat(now.committee().members().stream(), operation.newcomers().stream())
            .distinct()
            .flatMap(node -> DisplayName.parse(node).stream())
            .toList();
    return !isChangeOfKind(Change.Kind.REPLACE)
        && operation.newcomers().stream()
            .flatMap(node -> DisplayName.parse(node).stream())
            .anyMatch(name -> names.stream().filter(name::resembles).count() > 1);
  }

  /** A genesis needs one block of notice for each validator, besides the freeze. */
  private boolean isNoticeTooShort(Request.Upgrade upgrade) {
    return run.operations().stageBeforeOperation().membersKeptByUpgrade(upgrade).size()
            + operation.newcomers().size()
        > parametersInForce().notice() - parametersInForce().freeze();
  }

  private boolean rotatesTooOften() {
    ObservedChain alpha = run.operations().alphaAtOperationStart();
    long first =
        Math.max(
            1,
            run.operations().operationStartHeight()
                - LAG_BLOCKS
                - parametersInForce().votingPeriod());
    return isChangeOfKind(Change.Kind.ROTATE)
        && LongStream.rangeClosed(first, alpha.height() + 1)
                .mapToObj(height -> run.node(operation.node()).keyIn(alpha.committee(height)))
                .distinct()
                .count()
            > MAX_ROTATIONS;
  }

  /** Returns an excuse if the voters and a newcomer had too few blocks to act. */
  Optional<String> findShortVotingPeriodExcuse() {
    return GovernanceRules.findShortVotingPeriodExcuse(parametersInForce());
  }

  /** Returns whether a change may have missed its votes. */
  boolean allowsExpiry() {
    OperationFacts operations = run.operations();
    return needsVotes()
        && (!operations
                .stageBeforeOperation()
                .hasGovernorSupermajority(
                    operations.stageBeforeOperation().signing().stream()
                        .filter(node -> !operations.isFaulty(node))
                        .toList())
            || hasUpgradeInFreezePeriod(operations.stage())
            || operations.hadFaultsNearHeight(operations.alphaAtOperationStart().height()));
  }

  private boolean needsVotes() {
    return operation.racesParameterVote()
        || operation.change().filter(change -> change.kind().isRequest()).isEmpty();
  }

  /** Returns whether an upgrade with the governors' votes has reached its freeze height. */
  private boolean hasUpgradeInFreezePeriod(Stage now) {
    return now.open().stream()
        .anyMatch(
            one ->
                now.hasGovernorSupermajority(one.yes())
                    && run.operations().alphaAtOperationStart().height()
                        >= one.terms().activationHeight() - parametersInForce().freeze());
  }

  private ChainParameters parametersInForce() {
    return run.operations()
        .alphaAtOperationStart()
        .parameters(run.operations().operationStartHeight());
  }

  private boolean lacksCredits(String node, long credits) {
    ObservedChain alpha = run.chain(ChainName.of(run.operations().pairOf(node), ChainKind.ALPHA));
    ChainParameters fees = alpha.parameters(alpha.height() + 1);
    return run.node(node).part() == Roster.Part.JOINER
        || alpha.state().stream()
            .allMatch(
                state ->
                    state.account(run.node(node).key()).balance()
                        < credits + fees.transferFee() + fees.newAccountFee());
  }

  private static Optional<String> findReasonAgainstChange(Change change, Stage stage) {
    String node = change.node();
    Scenario.Network committee = stage.committee();
    return reasonUnless(
            change.kind() == Change.Kind.ADD || committee.members().contains(node),
            node + " was no validator")
        .or(
            () ->
                reasonUnless(
                    !change.kind().isRequest() || stage.pairOf(node) == stage.pair(),
                    node + " was on chains that have been upgraded"))
        .or(
            () ->
                reasonUnless(
                    change.kind() != Change.Kind.ROLE
                        || committee.governors().contains(node) != (change.role() == Role.GOVERNOR),
                    node + " already had this role"))
        .or(
            () ->
                reasonUnless(
                    !change.applyTo(committee).governors().isEmpty(), "it leaves no governor"));
  }

  private Optional<String> findReasonAgainstUpgrade(Request.Upgrade upgrade, Stage stage) {
    NetworkId target = operation.target().orElse(stage.network());
    List<String> listed = stage.membersKeptByUpgrade(upgrade);
    long governors = listed.stream().filter(stage.committee().governors()::contains).count();
    long least = upgrade.minGovernors();
    return reasonUnless(
            stage.network() != NetworkId.MAINNET
                && NETWORKS.indexOf(target) >= NETWORKS.indexOf(stage.network()),
            "no upgrade leads from " + stage.network() + " to " + target)
        .or(
            () ->
                reasonUnless(
                    least >= 1
                        && least <= governors
                        && upgrade.minPublic() <= listed.size() - governors
                        && listed.size() > 2 * operation.newcomers().size(),
                    "no votes could meet its terms"));
  }

  /** A parameter in force, and the value that the operation asks for. */
  private record Step(long from, long to) {
    /** A value outside its bounds may stay, or move towards them. */
    boolean isWithin(long least, long most) {
      return to >= Math.min(least, from) && to <= Math.max(most, from);
    }

    Step combine(Step other, LongBinaryOperator formula) {
      return new Step(formula.applyAsLong(from, other.from), formula.applyAsLong(to, other.to));
    }

    Step toSeconds(Step interval) {
      return combine(
          interval, (blocks, millis) -> LongMath.saturatedMultiply(blocks, millis) / 1_000);
    }

    boolean isAllowedFee(long least) {
      return isWithin(least, Math.max(1_000, LongMath.saturatedMultiply(100, from)));
    }
  }

  private Step requestedParameterChange(String name, long from) {
    return new Step(from, operation.arguments().number(name).orElse(from));
  }

  private boolean areRequestedParametersValid(int members) {
    ChainParameters old = parametersInForce();
    Step interval = requestedParameterChange("block-interval-ms", old.blockIntervalMillis());
    // A minimum of 95 % keeps that share unless it is given.
    long minimum = old.minBlockIntervalMillis();
    Step pace =
        new Step(
            minimum,
            requestedParameterChange(
                    "min-block-interval-ms",
                    minimum == interval.from - interval.from / 20
                        ? interval.to - interval.to / 20
                        : minimum)
                .to);
    if (!interval.isWithin(100, 60_000) || pace.to > interval.to) {
      return false;
    }
    Step percent = pace.combine(interval, (least, whole) -> 100 * least / whole);
    Step voting = requestedParameterChange("voting-period", old.votingPeriod());
    Step notice = requestedParameterChange("notice", old.notice());
    Step freeze = requestedParameterChange("freeze", old.freeze());
    Step horizon = requestedParameterChange("horizon", old.horizon());
    Step bytes = requestedParameterChange("max-block-bytes", old.maxBlockBytes());
    Step fee = requestedParameterChange("transfer-fee", old.transferFee());
    Step memo = requestedParameterChange("memo-byte-fee", old.memoByteFee());
    Step account = requestedParameterChange("new-account-fee", old.newAccountFee());
    boolean isPaced = percent.to >= 90;
    Predicate<Step> isPeriod =
        one ->
            one.isWithin(isPaced ? 100 : Long.MAX_VALUE, 2_000_000)
                && one.toSeconds(interval)
                    .isWithin(isPaced ? 3_600 : Long.MAX_VALUE, 30 * DAY_SECONDS);
    return Stream.of(interval, pace, voting, notice, freeze, horizon, bytes, fee, memo, account)
            .anyMatch(one -> one.from != one.to)
        && percent.isWithin(90, 100)
        && Stream.of(
                voting,
                notice,
                requestedParameterChange("resubmission-pause", old.resubmissionPause()))
            .allMatch(isPeriod)
        && freeze.to >= 1
        && notice.combine(freeze, (whole, part) -> whole - part).isWithin(members, Long.MAX_VALUE)
        && horizon.to >= voting.to + notice.to
        && horizon.toSeconds(interval).isWithin(0, 365 * DAY_SECONDS)
        && bytes.isWithin(64 << 10, 2 << 20)
        && fee.isAllowedFee(1)
        && memo.isAllowedFee(0)
        && account.isAllowedFee(1);
  }

  private static Optional<String> reasonUnless(boolean holds, String clause) {
    return holds ? Optional.empty() : Optional.of(clause);
  }
}
