package org.alphadelta.spec;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.spec.SpecNetwork.ACTIVATION_AGE;
import static org.alphadelta.spec.SpecNetwork.BYZANTINE;
import static org.alphadelta.spec.SpecNetwork.keys;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ClosedAt;
import org.alphadelta.protocol.governance.GovernanceContext;
import org.alphadelta.protocol.governance.GovernanceOutcome;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.TransactionRules;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Replays {@code Voting.tla} with signed transactions in real blocks. In each state it also offers
 * the transactions that the trace does not take, so that the code must refuse the same ones.
 */
final class VotingReplay implements SpecReplay {
  private static final Set<String> PROPOSALS = Set.of("upgrade", "rival", "removal", "rotation");
  private static final int RIVAL_EXTRA_BLOCKS = 4;
  private static final Hash UNKNOWN = Sha256.plain(Bytes.utf8("unknown"));

  /** The specification stops counting the age of a waiting rotation here. */
  private static final long MAX_WAITING_AGE = 3;

  private final TestChains chains = SpecNetwork.chains();
  private final List<SignedTransaction> transactions = new ArrayList<>();
  private final Map<String, Hash> ids = new TreeMap<>();
  private BuiltBlock.Built newest = build();

  @Override
  public void take(TlaValue action) {
    String kind = action.text("action");
    if (kind.equals("NextBlock")) {
      nextBlock();
      return;
    }
    String name = action.text("proposal");
    List<Integer> senders = action.numbers("keys");
    switch (kind) {
      case "Propose" -> propose(name);
      case "Withdraw" -> include(v(BYZANTINE), new Payload.WithdrawProposal(id(name)));
      case "Vote" -> senders.forEach(key -> include(v(key), yes(name)));
      case "Report" -> senders.forEach(key -> include(v(key), readiness()));
      case "Diverge" ->
          include(v(BYZANTINE), new Payload.AttestReadiness(id(name), UNKNOWN, UNKNOWN));
      default -> throw new IllegalArgumentException("unknown action " + kind);
    }
  }

  private void nextBlock() {
    // The specification forgets finished proposals.
    ids.keySet().removeIf(name -> !Set.of("open", "scheduled", "approved").contains(status(name)));
    chains.acceptAlpha(TestChains.certify(chains.alpha, newest.block()));
    transactions.clear();
    newest = build();
  }

  private void propose(String name) {
    PublicKey sender = proposer(name);
    Payload payload = proposal(name);
    ids.put(
        name,
        payload instanceof Payload.SubmitProposal(ProposalTerms terms)
            ? terms.id(chains.alpha.chain(), sender, sequence(sender))
            : ((Payload.ProposeChange) payload)
                .change()
                .id(chains.alpha.chain(), sender, sequence(sender)));
    include(sender, payload);
  }

  private static PublicKey proposer(String name) {
    return v(Map.of("rotation", 1, "upgrade", 2, "removal", 3, "rival", BYZANTINE).get(name));
  }

  private Payload proposal(String name) {
    long activation = chains.alpha.nextHeight() + ACTIVATION_AGE;
    return switch (name) {
      case "upgrade" ->
          new Payload.SubmitProposal(SpecNetwork.terms(chains.alpha.committee(), activation, true));
      case "rival" ->
          new Payload.SubmitProposal(
              SpecNetwork.terms(
                  Actors.committee(List.of(BYZANTINE), List.of()),
                  activation + RIVAL_EXTRA_BLOCKS,
                  false));
      case "removal" ->
          new Payload.ProposeChange(new ValidatorChange.Remove(v(BYZANTINE), Optional.empty()));
      default -> new Payload.ProposeChange(SpecNetwork.ROTATION);
    };
  }

  private Payload yes(String name) {
    return governance().proposal(id(name)).isPresent()
        ? new Payload.CastVote(id(name), Ballot.YES)
        : new Payload.VoteOnChange(id(name), Ballot.YES);
  }

  private Payload readiness() {
    GenesisPairId target = SpecNetwork.target(chains.alpha.committee()).id();
    return new Payload.AttestReadiness(id("upgrade"), target.alpha(), target.delta());
  }

  private void include(PublicKey sender, Payload payload) {
    transactions.add(SignedTransaction.sign(transaction(sender, payload), Actors.pair(sender)));
    newest = build();
    assertThat(newest.selection().refused()).isEmpty();
  }

  private BuiltBlock.Built build() {
    PublicKey proposer = chains.alpha.committee().keys().getFirst();
    return (BuiltBlock.Built)
        BlockBuilder.build(
            chains.alpha, chains.view, proposer, 0, transactions, TestChains.VERIFIER);
  }

  @Override
  public Map<String, Object> state() {
    return Map.of(
        "proposal", Maps.toMap(PROPOSALS, this::describe),
        "committee", keys(chains.alpha.committee()::contains),
        "next", keys(newest.selection().executed().nextCommittee()::contains),
        "mayPropose", Set.copyOf(Sets.filter(PROPOSALS, this::mayPropose)),
        "mayVote", Maps.toMap(PROPOSALS, name -> keys(key -> mayVote(key, name))),
        "mayReport", keys(key -> accepts(key, readiness())),
        "mayWithdraw", accepts(v(BYZANTINE), new Payload.WithdrawProposal(id("rival"))));
  }

  /** The specification makes a proposal again only after it has forgotten the last attempt. */
  private boolean mayPropose(String name) {
    return !Set.of("withdrawn", "rejected", "expired", "lapsed").contains(status(name))
        && accepts(proposer(name), proposal(name));
  }

  /** A voter that could take back its Yes on an upgrade counts as one that may vote. */
  private boolean mayVote(PublicKey key, String name) {
    return accepts(key, yes(name)) || accepts(key, new Payload.CastVote(id(name), Ballot.NO));
  }

  private boolean accepts(PublicKey sender, Payload payload) {
    GovernanceContext context = chains.alpha.nextBlockContext(Optional.empty()).governance();
    return TransactionRules.applyGovernance(context, governance(), transaction(sender, payload))
        instanceof GovernanceOutcome.Accepted;
  }

  private String status(String name) {
    return governance()
        .proposal(id(name))
        .map(upgrade -> upgrade.status().label())
        .or(() -> governance().changes().get(id(name)).map(change -> change.status().label()))
        .orElse("none");
  }

  private Map<String, Object> describe(String name) {
    Map<String, Object> fields = new TreeMap<>(Map.of("status", status(name), "age", 0));
    List.of("electorate", "yes", "ready", "divergent").forEach(set -> fields.put(set, Set.of()));
    governance().proposal(id(name)).ifPresent(upgrade -> fields.putAll(describe(upgrade)));
    governance().changes().get(id(name)).ifPresent(change -> fields.putAll(describe(change)));
    return fields;
  }

  private Map<String, Object> describe(Proposal upgrade) {
    if (upgrade.status() != ProposalStatus.OPEN && upgrade.status() != ProposalStatus.APPROVED) {
      return Map.of();
    }
    long until =
        governance().closure(upgrade.id()).map(ClosedAt::height).orElse(chains.alpha.nextHeight());
    return Map.of(
        "age", (int) (until - upgrade.createdAtHeight()),
        "electorate", keys(chains.alpha.committees().at(upgrade.createdAtHeight())::contains),
        "yes", keys(governance().yesVoters(upgrade.id())::contains),
        "ready",
            keys(
                key ->
                    governance()
                        .readiness(upgrade.id(), key)
                        .filter(report -> Approval.reportsExpectedGenesis(upgrade.terms(), report))
                        .isPresent()),
        "divergent", keys(Approval.votersReportingOtherGenesis(upgrade, governance())::contains));
  }

  private Map<String, Object> describe(ChangeProposal change) {
    long height = chains.alpha.nextHeight();
    if (change.status() == ChangeStatus.SCHEDULED) {
      return Map.of("age", (int) (height - change.closedAtHeight()));
    }
    return change.status() != ChangeStatus.OPEN
        ? Map.of()
        : Map.of(
            "age", (int) Math.min(height - change.createdAtHeight(), MAX_WAITING_AGE),
            "electorate", keys(chains.alpha.committees().at(change.createdAtHeight())::contains),
            "yes", keys(key -> change.findVote(key).isPresent()));
  }

  private Transaction transaction(PublicKey sender, Payload payload) {
    return new Transaction(chains.alpha.chain(), sender, sequence(sender), payload);
  }

  private long sequence(PublicKey sender) {
    return newest.selection().executed().state().account(sender).nextSequence();
  }

  private GovernanceState governance() {
    return newest.selection().executed().state().governance();
  }

  private Hash id(String name) {
    return ids.getOrDefault(name, UNKNOWN);
  }
}
