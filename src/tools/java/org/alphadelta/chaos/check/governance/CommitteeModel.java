package org.alphadelta.chaos.check.governance;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Thresholds;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Works out the committee of every height of one chain pair, from the genesis and the transactions
 * alone. It shares no rule with the node's governance code. From the activation of an upgrade on,
 * {@link SplitRules} takes over.
 */
public final class CommitteeModel extends NamedProperty {
  private static final int GOVERNANCE_PERCENT = 67;

  /** The blocks from the approval of a change to the first height of its committee. */
  private static final long DELAY = 10;

  /** The blocks after a change in which no request is approved. */
  private static final long GAP = 10;

  private static final long ROLL_CALLS = 3;
  private static final long MIN_ROLL_CALL = 32;
  private static final long ROLL_CALLS_PER_NOTICE = 20;

  /** A proposal or a request, with what the blocks say about it. */
  private static final class Asked {
    final ValidatorChange change;
    final PublicKey sender;
    final long created;
    final Map<PublicKey, Ballot> ballots = new HashMap<>();

    /** The validators that have answered each roll call, by the height that it names. */
    final SetMultimap<Long, PublicKey> answers = HashMultimap.create();

    /** The last height of the notice period of new parameters, once they have won their vote. */
    long noticeEnds;

    boolean confirmed;

    Asked(ValidatorChange change, PublicKey sender, long created) {
      this.change = change;
      this.sender = sender;
      this.created = created;
      this.confirmed =
          !(change instanceof ValidatorChange.Add || change instanceof ValidatorChange.Replace);
    }

    boolean setsParameters() {
      return change instanceof ValidatorChange.SetParameters;
    }

    /** Returns for how many blocks after the notice a new version may wait for its answers. */
    long versionConfirmationWindowBlocks() {
      return change instanceof ValidatorChange.SetParameters set
              && set.after().rulesVersion() > set.before().rulesVersion()
          ? ROLL_CALLS * Math.max(MIN_ROLL_CALL, set.before().notice() / ROLL_CALLS_PER_NOTICE)
          : 0;
    }

    long lastOpenHeight(long period) {
      return Math.max(
          created + period, noticeEnds == 0 ? 0 : noticeEnds + versionConfirmationWindowBlocks());
    }

    /** A new version needs five sixths of the members in one roll call after the notice. */
    boolean isReadyForApproval(long height, Committee members) {
      return confirmed
          && height > noticeEnds
          && (versionConfirmationWindowBlocks() == 0
              || answers.keySet().stream()
                  .anyMatch(
                      call ->
                          call >= noticeEnds
                              && 6 * answers.get(call).size() >= 5 * members.size()));
    }

    long count(Ballot ballot) {
      return ballots.values().stream().filter(ballot::equals).count();
    }
  }

  /** An approved proposal, and the last height of the committee that approved it. */
  private record Due(Asked asked, long lastHeight) {}

  /** Each committee, by the Alpha block that names it as the next. The founders are at 0. */
  private final NavigableMap<Long, Committee> committees = new TreeMap<>();

  private final Map<Hash, Asked> proposals = new LinkedHashMap<>();
  private final List<Asked> requests = new ArrayList<>();
  private final Map<PublicKey, PublicKey> successors = new HashMap<>();
  private final Set<PublicKey> retired = new HashSet<>();
  private Optional<Due> due = Optional.empty();

  /** The last height at which an upgrade or a notice period may hold requests back. */
  private long heldUntil;

  private long split = Long.MAX_VALUE;
  private long anchored;

  public CommitteeModel() {
    super(
        "committee-rules",
        "The committee changes one member at a time, ten blocks after 67 % of its own governors agreed or at a validator's own request. New parameters also wait for the notice period, and a new version for five sixths of the validators. Delta follows with a closing block for each change, and only a height's own committee signs it.");
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {

    committees.putIfAbsent(0L, run.alphaOf(block.chain()).founders());
    Consumer<String> wrong = findings.violationReporterFor(block);
    long before = block.chain().kind() == ChainKind.ALPHA ? block.height() - 1 : anchored;
    if (before >= split) {
      return;
    }
    findings.checked();
    checkSigners(block, committeeAfter(before), run, wrong);
    if (block.chain().kind() == ChainKind.DELTA) {
      checkDeltaBlock(block, wrong);
    } else if (block.header().upgrade().isPresent()) {
      split = block.height();
    } else {
      checkAndApplyAlphaBlock(block, run, wrong);
    }
  }

  private Committee committeeAfter(long alphaHeight) {
    return committees.floorEntry(alphaHeight).getValue();
  }

  private Committee currentCommittee() {
    return committees.lastEntry().getValue();
  }

  private static void checkSigners(
      FinalBlock block, Committee committee, RunFacts run, Consumer<String> wrong) {
    List<PublicKey> signers = block.signers().orElse(List.of());
    signers.stream()
        .filter(key -> !committee.contains(key))
        .forEach(
            key ->
                wrong.accept(
                    "counts a key of " + run.nameOf(key) + " that is not in its committee"));
    if (block.signers().isPresent()
        && !Thresholds.moreThanTwoThirds(
            signers.stream().filter(committee::contains).distinct().count(), committee)) {
      wrong.accept(
          "is signed by too few of its "
              + FindingPhrases.formatCount(committee.size(), "validator"));
    }
    if (!block.header().committee().equals(committee.hash())) {
      wrong.accept("names another committee than the changes before it lead to");
    }
  }

  private void checkDeltaBlock(FinalBlock block, Consumer<String> wrong) {
    Long change = committees.higherKey(anchored);
    if (change != null && block.alphaAnchorHeight() > change) {
      wrong.accept(
          "refers to height "
              + block.alphaAnchorHeight()
              + ", without a closing block for the change at height "
              + change);
    } else if (block.alphaAnchorHeight() < split
        && !block
            .header()
            .nextCommittee()
            .equals(committeeAfter(block.alphaAnchorHeight()).hash())) {
      wrong.accept("names another next committee than the Alpha block that it refers to");
    }
    anchored = block.alphaAnchorHeight();
  }

  private void checkAndApplyAlphaBlock(FinalBlock block, RunFacts run, Consumer<String> wrong) {
    long height = block.height();
    Committee signing = currentCommittee();
    ChainParameters inForce =
        signing.parameters().orElse(run.alphaOf(block.chain()).genesis().parameters().chain());
    long period = inForce.votingPeriod();
    Hash named = block.header().nextCommittee();
    decideProposals(height);
    if (due.filter(one -> one.lastHeight() == height).isPresent()) {
      ValidatorChange change = due.get().asked().change;
      due = Optional.empty();
      if (findResultingCommittee(change).filter(next -> next.hash().equals(named)).isPresent()) {
        applyChange(change, height);
      } else {
        wrong.accept(
            "does not make the change that the governors approved for height " + (height + 1));
      }
    } else if (!named.equals(signing.hash())) {
      checkAndApplyUnvotedChange(named, height, period, wrong);
    } else if (isRequestOverdue(height, period)) {
      wrong.accept(
          "still has not granted the request of " + run.nameOf(requests.getFirst().sender));
      requests.clear();
    }
    for (SignedTransaction signed : block.copy().block().transactions()) {
      Transaction transaction = signed.transaction();
      recordAndCheckTransaction(transaction, signing, height, inForce)
          .ifPresent(
              what -> wrong.accept("holds " + what + " by " + run.nameOf(transaction.sender())));
    }
  }

  /** Drops the proposals that were voted down. If one was carried, approves it and drops all. */
  private void decideProposals(long height) {
    int governors = currentCommittee().keys(Role.GOVERNOR).size();
    proposals.values().removeIf(asked -> !isGovernorQuorum(governors - asked.count(Ballot.NO)));
    proposals.entrySet().stream()
        .filter(
            one ->
                one.getValue().isReadyForApproval(height, currentCommittee())
                    && isGovernorQuorum(one.getValue().count(Ballot.YES)))
        .min(
            Comparator.comparing((Map.Entry<Hash, Asked> one) -> one.getValue().setsParameters())
                .thenComparingLong(one -> one.getValue().created)
                .thenComparing(Map.Entry::getKey))
        .ifPresent(
            passed -> {
              due = Optional.of(new Due(passed.getValue(), height + DELAY - 1));
              proposals.clear();
            });
  }

  private boolean isGovernorQuorum(long votes) {
    return 100 * votes >= (long) GOVERNANCE_PERCENT * currentCommittee().keys(Role.GOVERNOR).size();
  }

  /** Finds the request that explains a change without votes. */
  private void checkAndApplyUnvotedChange(
      Hash named, long height, long period, Consumer<String> wrong) {
    long approved = height + 1 - DELAY;
    Optional<Asked> request =
        requests.stream()
            .filter(
                one ->
                    due.stream().allMatch(later -> later.asked().setsParameters())
                        && one.created < approved)
            .filter(
                one ->
                    findResultingCommittee(one.change)
                        .filter(next -> next.hash().equals(named))
                        .isPresent())
            .findFirst();
    if (request.isEmpty()) {
      wrong.accept("changes the committee, although no change is due there");
      return;
    }
    // New parameters that seem due were still in their notice period when the request was approved.
    long patience = waitingSinceHeight(request.get()) + 2 * period;
    if (Stream.concat(proposals.values().stream(), due.stream().map(Due::asked))
        .anyMatch(
            open ->
                (open.noticeEnds > 0 ? open.created : approved) <= patience
                    && approved <= open.lastOpenHeight(period))) {
      wrong.accept("grants a request that had to wait for an open proposal");
    }
    due = Optional.empty();
    applyChange(request.get().change, height);
  }

  private long waitingSinceHeight(Asked request) {
    return Math.max(request.created, committees.lastKey() + 1);
  }

  /** Proposals may hold a request back for two voting periods, and an upgrade until it is due. */
  private boolean isRequestOverdue(long height, long period) {
    return !requests.isEmpty()
        && height
            > DELAY
                + Math.max(
                    heldUntil, waitingSinceHeight(requests.getFirst()) + Math.max(GAP, 2 * period));
  }

  private void applyChange(ValidatorChange change, long lastHeight) {
    Committee next = findResultingCommittee(change).orElseThrow();
    for (PublicKey key : currentCommittee().keys()) {
      if (!next.contains(key)) {
        retired.add(key);
        change
            .incomingApplication()
            .ifPresent(application -> successors.put(key, application.key()));
      }
    }
    committees.put(lastHeight, next);
    proposals.clear();
    requests.removeIf(
        request ->
            !next.contains(request.sender) || findResultingCommittee(request.change).isEmpty());
  }

  /** Returns the committee after a change, or empty if that change is not possible. */
  private Optional<Committee> findResultingCommittee(ValidatorChange change) {
    Optional<ChainParameters> voted = currentCommittee().parameters();
    Map<PublicKey, Role> roles = new HashMap<>();
    currentCommittee().members().forEach(member -> roles.put(member.key(), member.role()));
    Optional<PublicKey> member = change.member().map(this::newestKeyOf);
    Optional<PublicKey> incoming = change.incomingApplication().map(Application::key);
    if (member.filter(key -> !roles.containsKey(key)).isPresent()
        || incoming.filter(key -> roles.containsKey(key) || retired.contains(key)).isPresent()) {
      return Optional.empty();
    }
    Optional<Role> had = member.map(roles::remove);
    switch (change) {
      case ValidatorChange.Add add -> roles.put(incoming.orElseThrow(), add.role());
      case ValidatorChange.SetRole set -> roles.put(member.orElseThrow(), set.role());
      case ValidatorChange.Replace replace -> roles.put(incoming.orElseThrow(), had.orElseThrow());
      case ValidatorChange.Rotate rotate -> roles.put(incoming.orElseThrow(), had.orElseThrow());
      case ValidatorChange.Remove remove -> {}
      case ValidatorChange.Leave leave -> {}
      case ValidatorChange.SetParameters set -> voted = Optional.of(set.after());
    }
    List<Member> members = new ArrayList<>();
    roles.forEach((key, role) -> members.add(memberAfter(key, role, member, change)));
    Committee changed = new Committee(Committee.of(members).members(), voted);
    return roles.containsValue(Role.GOVERNOR) ? Optional.of(changed) : Optional.empty();
  }

  /** A key that comes in for another continues its identity and its name. */
  private Member memberAfter(
      PublicKey key, Role role, Optional<PublicKey> replaced, ValidatorChange change) {
    return currentCommittee()
        .member(key)
        .or(() -> replaced.flatMap(currentCommittee()::member))
        .map(old -> new Member(key, role, old.id(), old.name()))
        .orElseGet(() -> new Member(key, role).withName(change.newName()));
  }

  private PublicKey newestKeyOf(PublicKey key) {
    PublicKey next = successors.get(key);
    return next == null ? key : newestKeyOf(next);
  }

  /** Records a transaction, and returns what is wrong with it. */
  private Optional<String> recordAndCheckTransaction(
      Transaction transaction, Committee signing, long height, ChainParameters inForce) {
    PublicKey sender = transaction.sender();
    boolean governs = signing.keys(Role.GOVERNOR).contains(sender);
    if (transaction.payload() instanceof Payload.SubmitProposal(ProposalTerms terms)) {
      heldUntil = Math.max(heldUntil, terms.activationHeight());
    } else if (transaction.payload() instanceof Payload.ProposeChange(ValidatorChange change)) {
      Asked asked = new Asked(change, sender, height);
      if (change instanceof ValidatorChange.Rotate || change instanceof ValidatorChange.Leave) {
        requests.add(asked);
        return signing.contains(sender) && change.member().equals(Optional.of(sender))
            ? Optional.empty()
            : Optional.of("a request for another key");
      }
      if (change instanceof ValidatorChange.SetParameters set && !set.before().equals(inForce)) {
        return Optional.of("a proposal that misstates the parameters in force");
      }
      proposals.put(change.id(transaction.chain(), sender, transaction.sequence()), asked);
      return governs && due.isEmpty() && committees.lastKey() < height
          ? Optional.empty()
          : Optional.of("a proposal that its committee may not decide");
    } else if (transaction.payload() instanceof Payload.VoteOnChange(Hash id, Ballot ballot)) {
      return governs
          ? recordAndCheckVote(id, sender, ballot, height, inForce)
          : Optional.of("a vote without a governor's role");
    } else if (transaction.payload() instanceof Payload.ConfirmSync confirmation) {
      Asked asked = proposals.get(confirmation.change());
      if (asked == null
          || height > asked.lastOpenHeight(inForce.votingPeriod())
          || !(asked.versionConfirmationWindowBlocks() > 0
              ? signing.contains(sender)
              : asked
                  .change
                  .incomingApplication()
                  .map(Application::key)
                  .equals(Optional.of(sender)))) {
        return Optional.of("a confirmation that no open change awaits");
      }
      asked.confirmed = true;
      asked.answers.put(confirmation.block().height(), sender);
    }
    return Optional.empty();
  }

  private Optional<String> recordAndCheckVote(
      Hash id, PublicKey voter, Ballot ballot, long height, ChainParameters inForce) {
    Asked asked = proposals.get(id);
    if (asked == null || height > asked.lastOpenHeight(inForce.votingPeriod())) {
      return Optional.of("a vote on a change that is closed or belongs to an earlier committee");
    }
    boolean withdraws = ballot == Ballot.NO && voter.equals(asked.sender);
    boolean second = asked.ballots.putIfAbsent(voter, ballot) != null;
    if (withdraws) {
      proposals.remove(id);
    } else if (asked.setsParameters()
        && asked.noticeEnds == 0
        && isGovernorQuorum(asked.count(Ballot.YES))) {
      asked.noticeEnds = height + inForce.notice();
      heldUntil =
          Math.max(heldUntil, asked.noticeEnds + asked.versionConfirmationWindowBlocks() + 1);
    }
    return second && !withdraws ? Optional.of("a second vote on a change") : Optional.empty();
  }
}
