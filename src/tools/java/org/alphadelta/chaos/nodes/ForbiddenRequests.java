package org.alphadelta.chaos.nodes;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Application;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.governance.ValidatorChange;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;

/**
 * Makes correctly signed governance transactions that docs/reference/governance.md forbids. Each
 * stays forbidden whatever later blocks hold, so no race can make a correct node accept it.
 */
final class ForbiddenRequests {
  private static final Signer OUTSIDER = Roster.keysOf("outsider");
  private static final Hash UNKNOWN = Forger.wrongHash();

  private final ObservedChain alpha;
  private final Set<String> tried = new HashSet<>();
  private final Map<String, SignedTransaction> fresh = new LinkedHashMap<>();

  ForbiddenRequests(ObservedChain alpha) {
    this.alpha = alpha;
  }

  /** Returns the requests that the newest blocks make possible, by their descriptions. */
  Map<String, SignedTransaction> next(List<Signer> validators) {
    fresh.clear();
    Minutes minutes = Minutes.of(alpha, alpha.height());
    Committee committee = alpha.committee(alpha.height() + 1);
    for (Signer member : validators) {
      if (committee.contains(member.publicKey())) {
        minutes.proposals().forEach((id, one) -> onProposal(member, id, one, minutes));
        minutes.changes().forEach((id, one) -> onChange(member, id, one, minutes));
        newChanges(member, committee, validators);
      }
    }
    return new LinkedHashMap<>(fresh);
  }

  private void onProposal(
      Signer member, Hash id, Minutes.Item<Payload.SubmitProposal> made, Minutes minutes) {
    String on = " on proposal " + id.brief();
    PublicKey key = member.publicKey();
    Payload ready = new Payload.AttestReadiness(id, UNKNOWN, UNKNOWN);
    add("an outsider's vote" + on, OUTSIDER, new Payload.CastVote(id, Ballot.YES));
    if (minutes.reporters(id).contains(key)) {
      add("a No after a Yes" + on, member, new Payload.CastVote(id, Ballot.NO));
      add("a second readiness report" + on, member, ready);
    } else if (minutes.voters(id, Ballot.NO).contains(key)) {
      add("a second No" + on, member, new Payload.CastVote(id, Ballot.NO));
    } else if (!minutes.ballots(id).containsKey(key)) {
      add("a readiness report without a vote" + on, member, ready);
    }
    if (alpha.height() > made.height() + alpha.parameters(made.height()).votingPeriod()
        && key.equals(made.sender())) {
      add("a late withdrawal" + on, member, new Payload.WithdrawProposal(id));
    }
    if (!key.equals(made.sender())) {
      ProposalTerms t = made.payload().terms();
      long height = t.activationHeight();
      Hash delta = t.deltaExpectedHash();
      add("another's withdrawal" + on, member, new Payload.WithdrawProposal(id));
      add("an outsider's proposal", OUTSIDER, made.payload());
      add("a proposal without notice", member, variant(t, alpha.height() + 1, delta, 1));
      add("a proposal with a wrong hash", member, variant(t, height, UNKNOWN, 1));
      add("a proposal that needs no governor", member, variant(t, height, delta, 0));
      add("a proposal that cannot pass", member, variant(t, height, delta, Committee.MAX_MEMBERS));
    }
  }

  private static Payload variant(ProposalTerms t, long activation, Hash delta, int governors) {
    return new Payload.SubmitProposal(
        new ProposalTerms(
            t.sourceNetwork(),
            t.targetNetwork(),
            t.targetGeneration(),
            activation,
            t.alphaExpectedHash(),
            t.alphaParams(),
            delta,
            t.deltaParams(),
            t.deltaMinAlphaBlocks(),
            governors,
            t.minPublicValidators(),
            t.readinessRequired(),
            t.alphaHeader(),
            t.deltaHeader(),
            t.successor(),
            t.rationale()));
  }

  private void onChange(
      Signer member, Hash id, Minutes.Item<Payload.ProposeChange> made, Minutes minutes) {
    String on = " on change " + id.brief();
    Payload yes = new Payload.VoteOnChange(id, Ballot.YES);
    BlockId block = BlockId.of(alpha.block(made.height()).orElseThrow().block().header());
    add("an outsider's confirmation" + on, OUTSIDER, new Payload.ConfirmSync(id, block));
    add("an outsider's vote" + on, OUTSIDER, yes);
    if (made.payload().change().isRequest()) {
      add("a needless vote" + on, member, yes);
    } else if (minutes.ballots(id).containsKey(member.publicKey())) {
      add("a second vote" + on, member, yes);
    } else if (alpha.committee(made.height()).keys(Role.PUBLIC).contains(member.publicKey())) {
      add("a public validator's vote" + on, member, yes);
    }
  }

  private void newChanges(Signer member, Committee committee, List<Signer> validators) {
    PublicKey key = member.publicKey();
    ChainParameters same = alpha.parameters(alpha.height() + 1);
    BiConsumer<String, ValidatorChange> propose =
        (what, change) ->
            add(
                what
                    + " from the role "
                    + committee.role(key).orElseThrow().label()
                    + " of committee "
                    + committee.hash().brief(),
                member,
                new Payload.ProposeChange(change));
    add("a vote on no proposal", member, new Payload.CastVote(UNKNOWN, Ballot.YES));
    add("a vote on no change", member, new Payload.VoteOnChange(UNKNOWN, Ballot.YES));
    // Applications are dear to sign, so this is done once for each committee and role.
    if (!tried.add(committee.hash() + " " + committee.role(key))) {
      return;
    }
    propose.accept(
        "an outsider's removal",
        new ValidatorChange.Remove(OUTSIDER.publicKey(), Optional.empty()));
    propose.accept(
        "its own promotion", new ValidatorChange.SetRole(key, Role.GOVERNOR, Optional.empty()));
    propose.accept(
        "unchanged parameters", new ValidatorChange.SetParameters(same, same, Optional.empty()));
    propose.accept(
        "a member's application",
        admission(Application.sign(alpha.id(), member, Optional.empty())));
    propose.accept(
        "an application to rotate",
        admission(Application.sign(alpha.id(), OUTSIDER, Optional.of(key))));
    ChainId other =
        new ChainId(alpha.id().network(), alpha.id().generation(), ChainKind.ALPHA, UNKNOWN);
    propose.accept(
        "another chain's application",
        admission(Application.sign(other, OUTSIDER, Optional.empty())));
    for (Signer peer : validators) {
      PublicKey its = peer.publicKey();
      if (committee.contains(its) && !its.equals(key)) {
        propose.accept("another's departure", new ValidatorChange.Leave(its));
      } else if (alpha.founders().contains(its) && !committee.contains(its)) {
        propose.accept(
            "a retired key", admission(Application.sign(alpha.id(), peer, Optional.empty())));
      }
    }
  }

  private static ValidatorChange admission(Application application) {
    return new ValidatorChange.Add(application, Role.PUBLIC, Optional.empty());
  }

  private void add(String what, Signer sender, Payload payload) {
    if (tried.add(what)) {
      PublicKey key = sender.publicKey();
      alpha
          .state()
          .map(
              state -> new Transaction(alpha.id(), key, state.account(key).nextSequence(), payload))
          .ifPresent(one -> fresh.put(what, SignedTransaction.sign(one, sender)));
    }
  }
}
