package org.alphadelta.inspect.read;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Approval;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.Decision;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorEvent.ProposalRecorded;
import org.alphadelta.governance.GovernorEvent.ReadinessRecorded;
import org.alphadelta.governance.GovernorEvent.StatusRecorded;
import org.alphadelta.governance.GovernorEvent.TallyRecorded;
import org.alphadelta.governance.GovernorEvent.VoteRecorded;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.governance.RatifierEvent.ProposalApproved;
import org.alphadelta.governance.RatifierEvent.ProposalClosed;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Collects what a journal says about each upgrade proposal: its terms, the last vote of every
 * voter, and the approval. These records can then be checked against the approval rules. They can
 * also be checked against an upgrade certificate, which contains the signed votes and so cannot be
 * forged.
 */
public final class RecordedGovernance {
  private final Map<Hash, Story> stories = new TreeMap<>();

  /** An event and its position in the journal. */
  public record Told<E>(EventId at, E event) {}

  /** Reports that the journal event {@code event} cannot be true. {@code what} gives the reason. */
  public record Objection(EventId event, String what) {}

  private static final class Story {
    private Optional<Told<Proposal>> proposal = Optional.empty();
    private Optional<Told<StatusRecorded>> status = Optional.empty();
    private Optional<Told<ProposalApproved>> approved = Optional.empty();
    private final Map<PublicKey, Told<VoteRecorded>> votes = new TreeMap<>();
    private final Map<PublicKey, ReadinessRecorded> ready = new TreeMap<>();

    private SortedSet<PublicKey> yes() {
      return votes.values().stream()
          .filter(vote -> vote.event().cast().ballot() == Ballot.YES)
          .map(vote -> vote.event().voter())
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  /**
   * Collects what one journal event says about upgrade proposals. Call it for each event in order.
   * Events of streams other than {@code governor} and {@code ratifier} are ignored.
   */
  public void see(JournalRecord record, Canonical event) {
    EventId at = record.id();
    if (event instanceof GovernorEvent recorded) {
      see(at, recorded);
    } else if (event instanceof RatifierEvent decided) {
      see(at, decided);
    }
  }

  private void see(EventId at, GovernorEvent event) {
    switch (event) {
      case ProposalRecorded e ->
          story(e.proposal().id()).proposal = Optional.of(new Told<>(at, e.proposal()));
      case VoteRecorded e -> story(e.proposal()).votes.put(e.voter(), new Told<>(at, e));
      case ReadinessRecorded e -> story(e.proposal()).ready.put(e.voter(), e);
      case StatusRecorded e -> {
        if (e.status() == ProposalStatus.APPROVED) {
          story(e.proposal()).status = Optional.of(new Told<>(at, e));
        } else {
          stories.remove(e.proposal()); // only approved proposals are checked
        }
      }
      case TallyRecorded e -> {} // recounted from the votes
      case GovernorEvent.Own e -> {} // counts only once it is on the chain
    }
  }

  private void see(EventId at, RatifierEvent event) {
    switch (event) {
      case ProposalApproved e -> story(e.proposal()).approved = Optional.of(new Told<>(at, e));
      case ProposalClosed e -> {}
    }
  }

  /**
   * Returns each validator's last vote on each upgrade proposal, grouped by the Alpha genesis hash
   * of the chain on which it was cast.
   */
  public Map<Hash, List<Told<VoteRecorded>>> votes() {
    return stories.values().stream()
        .flatMap(story -> story.votes.values().stream())
        .collect(
            Collectors.groupingBy(vote -> vote.event().chain(), TreeMap::new, Collectors.toList()));
  }

  public Collection<Told<ProposalApproved>> approvals() {
    return stories.values().stream().flatMap(story -> story.approved.stream()).toList();
  }

  /**
   * Returns whether the journal has recorded both the submission of this proposal and its approval.
   * If so, all votes on the proposal must be in the journal too.
   */
  public boolean isComplete(Hash proposal) {
    return story(proposal).proposal.isPresent() && story(proposal).status.isPresent();
  }

  /**
   * Checks that the votes in the journal justify the recorded approval of a proposal, and returns
   * the problems. The approval thresholds depend on the whole committee at the time of the vote.
   * That committee is reconstructed as the Yes voters plus the validators that the approval lists
   * as staying on the old chain.
   */
  public List<Objection> against(Told<ProposalApproved> approval) {
    ProposalApproved approved = approval.event();
    Story story = story(approved.proposal());
    List<Objection> objections = new ArrayList<>();
    List<Member> members = new ArrayList<>(approved.stayers().members());
    for (Told<VoteRecorded> vote : story.votes.values()) {
      VoteRecorded cast = vote.event();
      boolean yes = cast.cast().ballot() == Ballot.YES;
      boolean stays = approved.stayers().contains(cast.voter());
      if (yes && stays) {
        objections.add(
            new Objection(
                vote.at(),
                "validator "
                    + cast.voter()
                    + " voted Yes but is listed among the remaining validators"));
      } else if (yes) {
        members.add(new Member(cast.voter(), cast.role()));
      } else if (!approved.stayers().role(cast.voter()).equals(Optional.of(cast.role()))) {
        objections.add(
            new Objection(
                vote.at(),
                "voter " + cast.voter() + " is not a " + cast.role() + " member of the committee"));
      }
    }
    if (objections.isEmpty() && story.proposal.isPresent()) {
      Committee committee = Committee.of(members);
      rules(story, story.proposal.get().event(), committee, approval, objections);
    }
    return objections;
  }

  private static void rules(
      Story story,
      Proposal proposal,
      Committee committee,
      Told<ProposalApproved> approval,
      List<Objection> objections) {
    Approval counted =
        Approval.of(proposal.terms(), committee, story.yes(), committed(story, proposal.terms()));
    counted.rules().stream()
        .filter(rule -> !rule.ok())
        .forEach(
            rule ->
                objections.add(
                    new Objection(
                        approval.at(),
                        lenientFormat(
                            "the proposal was approved although rule %s counted %s and needs %s",
                            rule.name(), rule.have(), rule.need()))));
    if (approval.event().height() != proposal.terms().activationHeight()) {
      objections.add(
          new Objection(
              approval.at(),
              lenientFormat(
                  "the proposal was approved at height %s, expected %s",
                  approval.event().height(), proposal.terms().activationHeight())));
    }
    approval
        .event()
        .decision()
        .filter(said -> !said.equals(Decision.of(counted, committee)))
        .ifPresent(
            said ->
                objections.add(
                    new Objection(
                        approval.at(),
                        "the rule results in the decision do not match the recorded votes")));
  }

  /**
   * Returns the validators that count as committed to an upgrade. Such a validator voted Yes and is
   * in the committee of the new chains. If the proposal requires it, the validator must also have
   * reported that it computed the expected genesis hashes.
   */
  private static SortedSet<PublicKey> committed(Story story, ProposalTerms terms) {
    SortedSet<PublicKey> committed = new TreeSet<>(story.yes());
    committed.retainAll(terms.successor().keys());
    if (terms.readinessRequired()) {
      committed.removeIf(
          key ->
              Optional.ofNullable(story.ready.get(key))
                  .filter(ready -> Approval.matches(terms, ready.readiness()))
                  .isEmpty());
    }
    return committed;
  }

  /**
   * Compares the journal's records of a proposal with the upgrade certificate that proves its
   * approval, and returns the differences. The caller must have verified the certificate.
   */
  public List<Objection> against(UpgradeCertificate certificate) {
    Story story = story(certificate.proposal());
    List<Objection> objections = new ArrayList<>();
    story
        .proposal
        .filter(told -> !told.event().terms().equals(certificate.terms()))
        .ifPresent(
            told ->
                objections.add(
                    new Objection(
                        told.at(),
                        "the proposal's terms differ from those in the upgrade certificate")));
    story
        .approved
        .filter(
            told ->
                !told.event().block().equals(certificate.activation().hash())
                    || !told.event().stayers().equals(certificate.stayers()))
        .ifPresent(
            told ->
                objections.add(
                    new Objection(
                        told.at(),
                        "the block or the remaining validators differ from those in the upgrade "
                            + "certificate")));
    votes(story, certificate, isComplete(certificate.proposal()), objections);
    return objections;
  }

  /**
   * Checks each vote recorded in the journal against the upgrade certificate: the voter must be in
   * the certificate's committee, and the Yes votes must match the signed ones.
   */
  private static void votes(
      Story story, UpgradeCertificate certificate, boolean complete, List<Objection> objections) {
    Map<PublicKey, Hash> signed = new TreeMap<>();
    certificate.yesVotes().forEach(v -> signed.put(v.transaction().sender(), v.id()));
    for (Told<VoteRecorded> vote : story.votes.values()) {
      VoteRecorded cast = vote.event();
      boolean yes = cast.cast().ballot() == Ballot.YES;
      Optional<Hash> certified = Optional.ofNullable(signed.remove(cast.voter()));
      if (!certificate.committee().role(cast.voter()).equals(Optional.of(cast.role()))) {
        objections.add(
            new Objection(
                vote.at(),
                "voter " + cast.voter() + " is not a " + cast.role() + " member of the committee"));
      } else if (yes
          ? !certified.equals(Optional.of(cast.cast().transaction()))
          : certified.isPresent()) {
        objections.add(
            new Objection(
                vote.at(),
                lenientFormat(
                    "the recorded vote %s of %s contradicts the signed votes in the upgrade"
                        + " certificate",
                    cast.cast().ballot(), cast.voter())));
      }
    }
    if (complete && !signed.isEmpty()) {
      EventId at = story.status.orElseThrow().at();
      objections.add(
          new Objection(
              at,
              "the journal lacks Yes votes that the upgrade certificate contains, from "
                  + signed.keySet()));
    }
  }

  private Story story(Hash proposal) {
    return stories.computeIfAbsent(proposal, id -> new Story());
  }
}
