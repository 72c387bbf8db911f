package org.alphadelta.protocol.consensus.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.DriverInput;
import org.alphadelta.protocol.consensus.round.DriverOutput;
import org.alphadelta.protocol.consensus.round.RoundValue;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Validity;

/**
 * The fixture for driver stories. Validators are numbered from 0 in committee order, the height is
 * 1, and validator r mod n proposes round r. Outputs are compared as text, ignoring requests for
 * missing bodies.
 */
public final class DriverStage {
  public static final Hash A = Sha256.plain(Bytes.utf8("a"));
  public static final Hash B = Sha256.plain(Bytes.utf8("b"));
  public static final Optional<Hash> VALUE_A = Optional.of(A);
  public static final Optional<Hash> VALUE_B = Optional.of(B);
  public static final Optional<Hash> NIL = Optional.empty();

  private static final Validity INVALID =
      new Validity.Invalid(Rejection.of("wrong-root", "this", "another"));

  private final Committee committee;
  private final List<PublicKey> keys;
  private Driver driver;
  private List<String> outputs = List.of();

  public DriverStage(int validators, int self) {
    committee = committee(validators);
    keys = committee.keys();
    driver =
        Driver.of(
            new Driver.Setup(
                1,
                committee,
                (height, round, members) -> keys.get(round % keys.size()),
                Optional.of(keys.get(self))));
  }

  /** Sets up validator 3 of four, in round 0. */
  public static DriverStage ofFour() {
    return new DriverStage(4, 3).on(new DriverInput.Act(true));
  }

  public static Committee committee(int validators) {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < validators; i++) {
      members.add(new Member(KeeperTraces.key("validator " + i), Role.GOVERNOR));
    }
    return Committee.of(members);
  }

  public DriverStage on(DriverInput input) {
    Driver.Next next = driver.step(input);
    driver = next.driver();
    outputs = words(next.outputs());
    return this;
  }

  public DriverStage judged(Hash value, boolean valid) {
    return on(new DriverInput.Validated(value, valid ? new Validity.Valid() : INVALID));
  }

  /** Proposes a new value from this round's proposer. */
  public DriverStage proposal(int round, Hash value) {
    return proposal(round, value, Optional.empty());
  }

  /** Proposes an earlier value again from this round's proposer. */
  public DriverStage proposedAgain(int round, Hash value, int validRound) {
    return proposal(round, value, Optional.of(validRound));
  }

  private DriverStage proposal(int round, Hash value, Optional<Integer> validRound) {
    BlockProposal proposal =
        new BlockProposal(1, round, value, validRound, keys.get(round % keys.size()));
    return on(
        new DriverInput.ProposalSeen(
            new SignedProposal(proposal, KeeperTraces.UNSIGNED, Optional.empty())));
  }

  public DriverStage prevotes(int round, Optional<Hash> value, int... validators) {
    return votes(VoteType.PREVOTE, round, value, validators);
  }

  public DriverStage precommits(int round, Optional<Hash> value, int... validators) {
    return votes(VoteType.PRECOMMIT, round, value, validators);
  }

  /** Delivers these votes and collects all their outputs. */
  private DriverStage votes(VoteType type, int round, Optional<Hash> value, int... validators) {
    List<String> all = new ArrayList<>();
    for (int i : validators) {
      on(new DriverInput.VoteSeen(vote(type, round, value, i)));
      all.addAll(outputs);
    }
    outputs = all;
    return this;
  }

  public SignedVote vote(VoteType type, int round, Optional<Hash> value, int validator) {
    return new SignedVote(
        new Vote(type, 1, round, value, keys.get(validator)), KeeperTraces.UNSIGNED);
  }

  public DriverStage polka(int round, Hash value, int... validators) {
    List<SignedVote> votes = new ArrayList<>();
    for (int i : validators) {
      votes.add(vote(VoteType.PREVOTE, round, Optional.of(value), i));
    }
    return on(
        new DriverInput.PolkaSeen(
            PolkaCertificate.of(1, round, value, Driver.toSignatures(votes))));
  }

  public DriverStage elapses(TimeoutKind kind, int round) {
    return on(new DriverInput.Elapsed(new Timeout(1, round, kind)));
  }

  public DriverStage says(String... expected) {
    assertThat(outputs).containsExactly(expected);
    return this;
  }

  public DriverStage saysAmongOthers(String... expected) {
    assertThat(outputs).contains(expected);
    return this;
  }

  public DriverStage neverSays(String unexpected) {
    assertThat(outputs).doesNotContain(unexpected);
    return this;
  }

  public DriverStage is(int round, Step step) {
    assertThat(driver.round().round()).as("round").contains(round);
    assertThat(driver.round().step()).as("step").isEqualTo(step);
    return this;
  }

  /** Enters this round and waits for its proposal. */
  public DriverStage enters(int round) {
    return says("arm PROPOSE round " + round).is(round, Step.PROPOSE);
  }

  /** A is proposed again in round 1, and its polka of round 0 is missing. */
  public DriverStage awaitsThePolkaOfA() {
    return judged(A, true)
        .elapses(TimeoutKind.PROPOSE, 0)
        .failed(0)
        .proposedAgain(1, A, 0)
        .says()
        .is(1, Step.PROPOSE);
  }

  public DriverStage isUnstarted() {
    assertThat(driver.round().round()).as("round").isEmpty();
    assertThat(driver.round().step()).as("step").isEqualTo(Step.UNSTARTED);
    return this;
  }

  public DriverStage locked(int round, Hash value) {
    assertThat(driver.round().locked()).as("locked").contains(new RoundValue(round, value));
    return this;
  }

  public DriverStage unlocked() {
    assertThat(driver.round().locked()).as("locked").isEmpty();
    return this;
  }

  public DriverStage valid(int round, Hash value) {
    assertThat(driver.round().valid()).as("valid").contains(new RoundValue(round, value));
    return this;
  }

  /** This node precommits and locks A in round 0. All other validators time out into round 1. */
  public DriverStage lockedOnA() {
    return judged(B, true)
        .proposed()
        .prevotes(0, VALUE_A, 0, 1, 2)
        .locked(0, A)
        .failed(0)
        .is(1, Step.PROPOSE);
  }

  /** A is valid and was proposed in round 0. */
  public DriverStage proposed() {
    return judged(A, true).proposal(0, A);
  }

  /** The other validators precommit nil in this round, and the precommit timer expires. */
  public DriverStage failed(int round) {
    return precommits(round, NIL, 0, 1, 2).elapses(TimeoutKind.PRECOMMIT, round);
  }

  public Driver driver() {
    return driver;
  }

  public PublicKey key(int validator) {
    return keys.get(validator);
  }

  private static List<String> words(List<DriverOutput> outputs) {
    List<String> words = new ArrayList<>();
    for (DriverOutput output : outputs) {
      switch (output) {
        case DriverOutput.Propose o ->
            words.add(
                "propose "
                    + name(o.value())
                    + " round "
                    + o.round()
                    + o.validRound().map(vr -> " valid round " + vr).orElse("")
                    + (o.polka().isPresent() ? " with polka" : ""));
        case DriverOutput.Cast o ->
            words.add(
                (o.type() == VoteType.PREVOTE ? "prevote " : "precommit ")
                    + o.value().map(DriverStage::name).orElse("nil")
                    + " round "
                    + o.round());
        case DriverOutput.GetValue o -> words.add("get value round " + o.round());
        case DriverOutput.Arm o -> words.add("arm " + o.kind() + " round " + o.round());
        case DriverOutput.Decide o ->
            words.add(
                "decide " + name(o.certificate().value()) + " round " + o.certificate().round());
        case DriverOutput.ShowPolka o ->
            words.add(
                "show polka "
                    + name(o.certificate().value())
                    + " round "
                    + o.certificate().round());
        case DriverOutput.EvidenceFound o -> words.add("evidence round " + o.evidence().round());
        case DriverOutput.QuorumForInvalid o ->
            words.add("quorum for invalid " + name(o.value()) + ": " + o.reason().code());
        case DriverOutput.EnteredRound o -> {}
        case DriverOutput.MissingValue o -> {}
      }
    }
    return words;
  }

  private static String name(Hash value) {
    return value.equals(A) ? "A" : value.equals(B) ? "B" : value.brief();
  }
}
