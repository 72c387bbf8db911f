package org.alphadelta.protocol.consensus.round;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Step;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * Computes one step of a {@link Driver}. It applies one input, then applies the rules of the
 * Tendermint algorithm until no rule matches. Each instance is used once.
 */
public final class DriverStep {
  private final Driver.Setup setup;
  private final List<DriverOutput> outputs = new ArrayList<>();
  private RoundState state;
  private VoteKeeper votes;
  private ProposalKeeper proposals;
  private SortedMap<Integer, List<PolkaCertificate>> polkas;
  private SortedMap<Hash, Validity> validity;
  private boolean acting;
  private Optional<Integer> awaitingValue;
  private boolean polkaIsNew;

  DriverStep(Driver from) {
    setup = from.setup;
    state = from.round;
    votes = from.votes;
    proposals = from.proposals;
    polkas = from.polkas;
    validity = from.validity;
    acting = from.participation.acting();
    awaitingValue = from.participation.awaitingValue();
  }

  Driver.Next result() {
    return new Driver.Next(toDriver(), List.copyOf(outputs));
  }

  void applyInput(DriverInput input) {
    if (state.step() == Step.DECIDED) {
      return; // consensus rule 12
    }
    switch (input) {
      case DriverInput.Act in -> startOrSuspendRounds(in.acting());
      case DriverInput.ProposalSeen in -> onProposal(in.proposal());
      case DriverInput.VoteSeen in -> {
        addVote(in.vote());
        applyEnabledRules();
      }
      case DriverInput.PolkaSeen in -> onPolka(in.certificate());
      case DriverInput.OwnSigned in -> onOwnMessage(in.message());
      case DriverInput.Validated in -> {
        onValidated(in.value(), in.validity());
        applyEnabledRules();
      }
      case DriverInput.Built in -> onBuilt(in.round(), in.value());
      case DriverInput.Elapsed in -> onElapsed(in.timeout());
    }
  }

  private void startOrSuspendRounds(boolean act) {
    acting = act;
    if (!act) {
      return;
    }
    if (state.round().isEmpty()) {
      enterRound(votes.findSkipRound(Optional.of(0)).orElse(0));
    } else {
      restartRoundTimers(state.round().get());
    }
    applyEnabledRules();
  }

  /** Restarts the timers of the current round, which were lost when the process exited. */
  private void restartRoundTimers(int round) {
    outputs.add(new DriverOutput.EnteredRound(round));
    if (state.step() == Step.PROPOSE) {
      if (awaitingValue.filter(r -> r == round).isPresent()) {
        outputs.add(new DriverOutput.GetValue(round));
      }
      outputs.add(new DriverOutput.Arm(TimeoutKind.PROPOSE, round));
    }
    if (state.prevoteArmed()) {
      outputs.add(new DriverOutput.Arm(TimeoutKind.PREVOTE, round));
    }
    if (state.precommitArmed()) {
      outputs.add(new DriverOutput.Arm(TimeoutKind.PRECOMMIT, round));
    }
  }

  private void onProposal(SignedProposal signed) {
    BlockProposal proposal = signed.proposal();
    if (!proposal.proposer().equals(setup.proposer(proposal.round()))) {
      return;
    }
    signed.polka().ifPresent(this::storePolka);
    if (toDriver().wouldKeep(proposal)) {
      proposals
          .findEquivocation(signed)
          .ifPresent(e -> outputs.add(new DriverOutput.EvidenceFound(e)));
      proposals = proposals.with(signed, state.round());
      if (state.isCurrent(proposal.round())) {
        requestBlockIfUnvalidated(proposal.value(), List.of(proposal.proposer()));
      }
    }
    applyEnabledRules();
  }

  private void addVote(SignedVote vote) {
    VoteKeeper.Added added = votes.add(vote, state.round());
    votes = added.keeper();
    added.evidence().ifPresent(e -> outputs.add(new DriverOutput.EvidenceFound(e)));
    added.threshold().ifPresent(this::onThreshold);
  }

  private void onThreshold(Threshold threshold) {
    switch (threshold) {
      case Threshold.PolkaValue t -> {
        requestBlockFromVoters(VoteType.PREVOTE, t.round(), t.value());
        toDriver().findPolka(t.round(), t.value()).ifPresent(this::storePolka);
        flagNewPolkaIfCurrentRound(t.round());
      }
      case Threshold.PrecommitValue t ->
          requestBlockFromVoters(VoteType.PRECOMMIT, t.round(), t.value());
      case Threshold.PolkaNil t -> {}
      case Threshold.PolkaAny t -> {}
      case Threshold.PrecommitAny t -> {}
      case Threshold.Skip t -> {}
    }
  }

  private void flagNewPolkaIfCurrentRound(int polkaRound) {
    polkaIsNew |= state.isCurrent(polkaRound);
  }

  private void onPolka(PolkaCertificate certificate) {
    storePolka(certificate);
    certificate.votes().forEach(this::addVote);
    flagNewPolkaIfCurrentRound(certificate.round());
    requestBlockIfUnvalidated(
        certificate.value(),
        certificate.signatures().stream().map(VoteSignature::validator).toList());
    applyEnabledRules();
  }

  private void storePolka(PolkaCertificate certificate) {
    List<PolkaCertificate> here = polkas.getOrDefault(certificate.round(), List.of());
    if (here.size() >= Driver.MAX_POLKAS_PER_ROUND
        || here.stream().anyMatch(c -> c.value().equals(certificate.value()))) {
      return;
    }
    List<PolkaCertificate> more = new ArrayList<>(here);
    more.add(certificate);
    polkas = new TreeMap<>(polkas);
    polkas.put(certificate.round(), List.copyOf(more));
  }

  private void onOwnMessage(OwnMessage message) {
    switch (message) {
      case OwnMessage.OfProposal own -> {
        state = state.restoreFromOwnMessage(own.proposal());
        if (toDriver().wouldKeep(own.proposal())) {
          SignedProposal signed =
              new SignedProposal(own.proposal(), own.signature(), polkaFor(own.proposal()));
          proposals = proposals.with(signed, state.round());
        }
      }
      case OwnMessage.OfVote own -> {
        state = state.restoreFromOwnMessage(own.signed().vote());
        addVote(own.signed());
      }
    }
    applyEnabledRules();
  }

  private Optional<PolkaCertificate> polkaFor(BlockProposal proposal) {
    return proposal.validRound().flatMap(vr -> toDriver().findPolka(vr, proposal.value()));
  }

  private void onValidated(Hash value, Validity result) {
    validity = new TreeMap<>(validity);
    validity.putIfAbsent(value, result);
  }

  private void onBuilt(int round, Hash value) {
    if (!toDriver().awaitsBuiltBlock(round)) {
      return;
    }
    awaitingValue = Optional.empty();
    onValidated(value, new Validity.Valid());
    apply(new RoundInput.ProposeValue(value));
    applyEnabledRules();
  }

  private void onElapsed(Timeout timeout) {
    if (acting) {
      apply(new RoundInput.Elapsed(timeout));
      applyEnabledRules();
    }
  }

  private void applyEnabledRules() {
    for (Optional<RoundInput> next = evaluateRules(); next.isPresent(); next = evaluateRules()) {
      apply(next.get());
    }
  }

  private Optional<RoundInput> evaluateRules() {
    Multiplexer.Result result = new Multiplexer(toDriver(), polkaIsNew).evaluate();
    polkaIsNew = false;
    outputs.addAll(result.invalid());
    return result.input();
  }

  private void apply(RoundInput input) {
    switch (state.apply(input)) {
      case RoundState.Transition transition -> {
        state = transition.state();
        transition.outputs().forEach(this::emit);
      }
      case RoundState.Impossible wrong ->
          throw new UnsafeState(
              "illegal round input " + wrong.input() + " in state " + wrong.state());
    }
  }

  private void emit(RoundOutput output) {
    switch (output) {
      case RoundOutput.Propose o ->
          outputs.add(
              new DriverOutput.Propose(
                  o.round(), o.value(), o.validRound(), findValidRoundPolka(o)));
      case RoundOutput.GetValue o -> {
        awaitingValue = Optional.of(o.round());
        outputs.add(new DriverOutput.GetValue(o.round()));
      }
      case RoundOutput.Cast o -> emitVote(o);
      case RoundOutput.Arm o -> outputs.add(new DriverOutput.Arm(o.kind(), o.round()));
      case RoundOutput.EnterRound o -> {
        state
            .valid()
            .ifPresent(v -> emitPolka(v.round(), v.value())); // addition (b): broadcast the polka
        enterRound(o.round());
      }
      case RoundOutput.Decide o -> outputs.add(new DriverOutput.Decide(buildCommitCertificate(o)));
    }
  }

  private Optional<PolkaCertificate> findValidRoundPolka(RoundOutput.Propose o) {
    // Addition (a) to the paper: attach the polka of the valid round.
    return o.validRound().flatMap(vr -> toDriver().findPolka(vr, o.value()));
  }

  private void emitVote(RoundOutput.Cast o) {
    outputs.add(new DriverOutput.Cast(o.type(), o.round(), o.value()));
    if (o.type() == VoteType.PRECOMMIT && o.round() >= 1) {
      o.value().ifPresent(v -> emitPolka(o.round(), v)); // addition (b): broadcast the polka
    }
  }

  private void emitPolka(int round, Hash value) {
    toDriver().findPolka(round, value).ifPresent(p -> outputs.add(new DriverOutput.ShowPolka(p)));
  }

  private void enterRound(int round) {
    boolean mine = setup.self().filter(setup.proposer(round)::equals).isPresent();
    awaitingValue = Optional.empty();
    apply(new RoundInput.NewRound(round, mine));
    outputs.add(new DriverOutput.EnteredRound(round));
    proposals
        .inRound(round)
        .forEach(
            p -> requestBlockIfUnvalidated(p.proposal().value(), List.of(p.proposal().proposer())));
  }

  private CommitCertificate buildCommitCertificate(RoundOutput.Decide o) {
    return CommitCertificate.of(
        setup.height(),
        o.round(),
        o.value(),
        Driver.toSignatures(votes.votesFor(VoteType.PRECOMMIT, o.round(), o.value())));
  }

  private void requestBlockIfUnvalidated(Hash value, List<PublicKey> holders) {
    if (!validity.containsKey(value)) {
      outputs.add(new DriverOutput.MissingValue(value, holders));
    }
  }

  private void requestBlockFromVoters(VoteType type, int round, Hash value) {
    if (!validity.containsKey(value)) {
      requestBlockIfUnvalidated(
          value,
          votes.votesFor(type, round, value).stream().map(v -> v.vote().validator()).toList());
    }
  }

  private Driver toDriver() {
    return new Driver(
        setup,
        state,
        new Driver.Messages(votes, proposals, polkas),
        validity,
        new Driver.Participation(acting, awaitingValue));
  }
}
