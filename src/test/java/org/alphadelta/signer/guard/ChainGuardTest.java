package org.alphadelta.signer.guard;

import static org.alphadelta.protocol.consensus.message.VoteType.PRECOMMIT;
import static org.alphadelta.protocol.consensus.message.VoteType.PREVOTE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.engine.EngineStage;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusRejections;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.CertifiedHeader;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.store.ChainFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays a hostile node against the signer of validator 1 of 4, whose next key is number 5. */
class ChainGuardTest {
  private static final String DONE = "done";
  private static final String BEHIND = "signer-state-behind";
  private static final Committee FOUNDERS = committee(1, 2, 3, 4);
  private static final GenesisPair PAIR = Pairs.testnet(FOUNDERS, 1000);
  private static final Hash A = Sha256.plain(Bytes.utf8("a"));
  private static final Hash B = Sha256.plain(Bytes.utf8("b"));

  @TempDir private Path directory;
  private GenesisHeader genesis = PAIR.alpha().header();
  private final List<Rejection> rollbacks = new ArrayList<>();
  private int self = 1;
  private ChainFiles files;
  private ChainGuard guard;

  @BeforeEach
  void open() throws IOException {
    HomeLayout home = new HomeLayout(directory);
    ValidatorId validator = new ValidatorId(Actors.v(1));
    files = new ChainFiles(new FileDisk(), home, genesis.chain(), validator);
    guard =
        new ChainGuard(
            files
                .read()
                .orElse(
                    new GuardState(
                        SignRecord.initial(genesis.chain(), validator), Optional.empty())),
            files::write,
            new ChainGuard.Keys(committee(1, 5)::contains, key -> false, new HashMap<>()),
            EngineStage.VERIFIER,
            rollbacks::add);
    assertThat(show()).isEqualTo(DONE);
  }

  @AfterEach
  void close() {
    files.close();
  }

  private void restart() throws IOException {
    close();
    open();
  }

  @Test
  void signsOneMessageAtAPositionWithWhicheverKeyAndAfterARestart() throws IOException {
    assertThat(ask(PREVOTE, 0, A, Optional.empty(), List.of())).isEqualTo(DONE);
    restart();
    assertThat(ask(PREVOTE, 0, B, Optional.empty(), List.of()))
        .isEqualTo(ConsensusRejections.conflictsWithSignedMessage(Position.NONE).code());
    assertThat(ask(PREVOTE, 0, A, Optional.empty(), List.of())).isEqualTo(DONE);
    self = 5;
    assertThat(ask(PREVOTE, 0, A, Optional.empty(), List.of()))
        .isEqualTo(ConsensusRejections.heightSignedByOtherKey(1, Actors.v(5)).code());
  }

  @Test
  void aHeightNeedsTheCertificateOfTheHeightBefore() throws IOException {
    assertThat(prevoteAt(1_000_000, block(6, 0, FOUNDERS))).isEqualTo("signer-height-unproven");
    assertThat(prevoteAt(1_000_000, block(999_999, 0, committee(2, 3))))
        .isEqualTo("signer-uncertified");
    assertThat(
            prevoteAt(
                1_000_000,
                new CommitteeChange(
                    block(999_999, 0, FOUNDERS).header(),
                    block(6, 0, FOUNDERS).certificate(),
                    FOUNDERS)))
        .isEqualTo("signer-uncertified");
    assertThat(prevoteAt(7, block(6, 0, FOUNDERS))).isEqualTo(DONE);
    restart();
    assertThat(guard.signingState().memory().commit())
        .contains(block(6, 0, FOUNDERS).certificate());
  }

  @Test
  void theFoundersAreThoseOfTheGenesis() {
    assertThat(guard.verifyAndSetGenesisCommittee(genesis, committee(1)).map(Rejection::code))
        .contains("signer-malformed");
  }

  @Test
  void aRoundNeedsTheVotesThatBeginIt() throws IOException {
    List<SignedVote> forged =
        votes(PREVOTE, 9, A, 2, 3).stream()
            .map(one -> new SignedVote(one.vote(), EngineStage.sign(Actors.v(2), Bytes.EMPTY)))
            .toList();
    for (List<SignedVote> tooLittle :
        List.of(
            votes(PREVOTE, 9, A, 2, 2),
            votes(PREVOTE, 9, A, 6, 7),
            votes(PREVOTE, 8, A, 2, 3, 4),
            votes(PRECOMMIT, 8, A, 2, 3),
            votes(PRECOMMIT, 7, A, 2, 3, 4),
            forged)) {
      assertThat(ask(PREVOTE, 9, A, Optional.empty(), tooLittle))
          .isEqualTo("signer-round-unproven");
    }
    assertThat(ask(PREVOTE, 9, A, Optional.empty(), votes(PREVOTE, 9, A, 2, 3))).isEqualTo(DONE);
    assertThat(ask(PREVOTE, 10, A, Optional.empty(), votes(PRECOMMIT, 9, A, 2, 3, 4)))
        .isEqualTo(DONE);
    assertThat(guard.signingState().memory().roundVotes())
        .isEqualTo(votes(PRECOMMIT, 9, A, 2, 3, 4));
  }

  @Test
  void aPrecommitNeedsItsPrevoteAndItsPolka() throws IOException {
    assertThat(ask(PRECOMMIT, 0, A, polka(0, A, 2, 3, 4), List.of()))
        .isEqualTo("signer-prevote-skipped");
    ask(PREVOTE, 1, A, Optional.empty(), votes(PREVOTE, 1, A, 2, 3));
    for (Optional<PolkaCertificate> wrong :
        List.of(
            polka(1, A, 1, 2), polka(1, B, 2, 3, 4), polka(0, A, 2, 3, 4), polka(2, A, 2, 3, 4))) {
      assertThat(ask(PRECOMMIT, 1, A, wrong, List.of())).isEqualTo("signer-polka-missing");
    }
    assertThat(ask(PRECOMMIT, 1, A, polka(1, A, 1, 2, 3), List.of())).isEqualTo(DONE);
  }

  @Test
  void onlyALaterPolkaLiftsTheLockHoweverManyRoundsPass() throws IOException {
    ask(PREVOTE, 1, A, Optional.empty(), votes(PREVOTE, 1, A, 2, 3));
    ask(PRECOMMIT, 1, A, polka(1, A, 1, 2, 3), List.of());
    for (int round = 2; round < 40; round++) {
      ask(PREVOTE, round, A, Optional.empty(), votes(PREVOTE, round, A, 2, 3));
    }
    restart();
    assertThat(guard.signingState().memory().messages()).hasSize(40);
    assertThat(ask(PREVOTE, 40, B, polka(0, B, 2, 3, 4), votes(PREVOTE, 40, B, 2, 3)))
        .isEqualTo("signer-polka-missing");
    assertThat(ask(PREVOTE, 40, B, polka(2, B, 2, 3, 4), votes(PREVOTE, 40, B, 2, 3)))
        .isEqualTo(DONE);
  }

  @Test
  void followsARotationAndNeverGoesBack() throws IOException {
    Committee rotated = committee(5, 2, 3, 4);
    assertThat(show(certified(6, 0, committee(2, 3), rotated, false)))
        .isEqualTo("signer-uncertified");
    CommitteeChange change = certified(6, 0, FOUNDERS, rotated, false);
    assertThat(show(new CommitteeChange(change.header(), change.certificate(), committee(1))))
        .isEqualTo("signer-change-unproven");
    assertThat(show(change, change)).isEqualTo(DONE);
    restart();
    assertThat(prevoteAt(7, change)).isEqualTo("signer-no-member");
    self = 5;
    assertThat(prevoteAt(6, block(5, 1, rotated))).isEqualTo("sign-below-watermark");
    assertThat(prevoteAt(1000, block(999, 0, FOUNDERS))).isEqualTo("signer-uncertified");
    assertThat(prevoteAt(7, change)).isEqualTo(DONE);
    assertThat(guard.signingState().lastHeight()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aYesVoterSignsNothingAboveTheSplitWhetherOrNotItIsShown(ChainKind kind) throws IOException {
    genesis = PAIR.of(kind).header();
    restart();
    CommitteeChange split = certified(6, 0, FOUNDERS, committee(2, 3, 4), true);
    assertThat(prevoteAt(7, split)).isEqualTo("signer-height-unproven");
    assertThat(prevoteAt(8, block(7, 1, committee(2, 3, 4)))).isEqualTo("signer-uncertified");
    assertThat(show(split)).isEqualTo(DONE);
    restart();
    assertThat(guard.signingState().lastHeight()).contains(6L);
    assertThat(prevoteAt(7, split))
        .isEqualTo(ConsensusRejections.aboveLastSigningHeight(7, 6).code());
  }

  @Test
  void aValidatorThatStaysGetsNoMarkEvenFromTheKeysThatLeft() throws IOException {
    CommitteeChange split = certified(6, 0, FOUNDERS, committee(1), true);
    assertThat(show(split)).isEqualTo(DONE);
    assertThat(show(certified(9, 0, FOUNDERS, committee(2), true)))
        .isEqualTo("signer-change-unproven");
    assertThat(prevoteAt(7, split)).isEqualTo(DONE);
    assertThat(guard.signingState().lastHeight()).isEmpty();
  }

  @Test
  void aProposalNeedsItsTurnAnEarlierPolkaAndRespectForTheLock() throws IOException {
    int turn =
        IntStream.range(2, 6)
            .filter(round -> Proposers.ROTATING.proposer(1, round, FOUNDERS).equals(Actors.v(1)))
            .findFirst()
            .orElseThrow();
    ask(PREVOTE, 1, A, Optional.empty(), votes(PREVOTE, 1, A, 2, 3));
    ask(PRECOMMIT, 1, A, polka(1, A, 1, 2, 3), List.of());
    assertThat(propose(turn + 1, A, Optional.of(1), polka(1, A, 2, 3, 4)))
        .isEqualTo("signer-out-of-turn");
    for (Optional<PolkaCertificate> wrong :
        List.of(
            Optional.<PolkaCertificate>empty(),
            polka(1, A, 2, 3),
            polka(1, B, 2, 3, 4),
            polka(0, A, 2, 3, 4))) {
      assertThat(propose(turn, A, Optional.of(1), wrong)).isEqualTo("signer-polka-missing");
    }
    assertThat(propose(turn, A, Optional.of(turn), polka(turn, A, 2, 3, 4)))
        .isEqualTo("signer-polka-missing");
    assertThat(propose(turn, B, Optional.empty(), Optional.empty())).isEqualTo("signer-locked");
    assertThat(propose(turn, B, Optional.of(0), polka(0, B, 2, 3, 4))).isEqualTo("signer-locked");
    assertThat(propose(turn, A, Optional.of(1), polka(1, A, 2, 3, 4))).isEqualTo(DONE);
  }

  @Test
  void aForgottenSignatureProvesARollbackWhereverItIsShown() throws IOException {
    CommitteeChange change = certified(6, 0, FOUNDERS, committee(1, 2, 3), false);
    assertThat(
            List.of(
                meet(votes(PREVOTE, 2, A, 1).getFirst()),
                ask(PREVOTE, 2, A, polka(1, A, 1, 2, 3), votes(PREVOTE, 2, A, 2, 3)),
                ask(PREVOTE, 2, A, Optional.empty(), votes(PRECOMMIT, 1, A, 1, 2, 3)),
                prevoteAt(7, alsoSignedByItself(block(6, 0, FOUNDERS))),
                show(alsoSignedByItself(change))))
        .containsOnly(BEHIND);
    assertThat(rollbacks).hasSize(5);
    assertThat(guard.signingState().watermark()).isEqualTo(Position.NONE);
  }

  @Test
  void aForgedOrForeignSignatureOrOneOfAKeyThatHasLeftProvesNothing() throws IOException {
    SignedVote far = signed(new Vote(PREVOTE, 999, 0, Optional.of(A), Actors.v(1)));
    assertThat(meet(new SignedVote(far.vote(), votes(PREVOTE, 2, A, 1).getFirst().signature())))
        .isEqualTo(DONE);
    assertThat(meet(votes(PREVOTE, 999, A, 2).getFirst())).isEqualTo(DONE);
    assertThat(show(certified(6, 0, FOUNDERS, committee(5, 2, 3, 4), false))).isEqualTo(DONE);
    assertThat(meet(far)).isEqualTo(DONE);
    assertThat(rollbacks).isEmpty();
    assertThat(meet(signed(new Vote(PREVOTE, 999, 0, Optional.of(A), Actors.v(5)))))
        .isEqualTo(BEHIND);
  }

  @Test
  void aSignatureAtOrBelowARecoveredHeightProvesNothing() throws IOException {
    FileSignState.overwrite(
        new FileDisk(), new HomeLayout(directory), guard.signingState().covering(6));
    restart();
    assertThat(meet(votes(PREVOTE, 999, A, 1).getFirst())).isEqualTo(DONE);
    assertThat(prevoteAt(7, alsoSignedByItself(block(6, 0, FOUNDERS)))).isEqualTo(DONE);
  }

  @Test
  void continuesAfterTheSignaturesOfTheHeightInWhichItWasRecovered() throws IOException {
    FileSignState.overwrite(
        new FileDisk(),
        new HomeLayout(directory),
        guard.signingState().withRaisedWatermark(new Position(1, 0, SigningStep.NONE)));
    restart();
    assertThat(meet(votes(PREVOTE, 1, A, 1).getFirst())).isEqualTo(DONE);
    assertThat(ask(PRECOMMIT, 2, A, polka(2, A, 1, 2, 3), List.of())).isEqualTo(DONE);
  }

  private CommitteeChange alsoSignedByItself(CommitteeChange block) {
    CommitCertificate commit = block.certificate();
    List<SignedVote> precommits =
        FOUNDERS.keys().stream().map(commit::precommitOf).map(this::signed).toList();
    return new CommitteeChange(
        block.header(),
        CommitCertificate.of(commit.height(), 0, commit.value(), Driver.toSignatures(precommits)),
        block.next());
  }

  private String propose(
      int round, Hash block, Optional<Integer> validRound, Optional<PolkaCertificate> polka)
      throws IOException {
    BlockProposal proposal = new BlockProposal(1, round, block, validRound, Actors.v(self));
    return send(SignRequest.of(proposal, polka, votes(PREVOTE, round, A, 2, 3)), Optional.empty());
  }

  private String meet(SignedVote seen) throws IOException {
    return code(
        guard.syncCommitteeAndReturnState(
            new SignerMessage.Recall(
                genesis, FOUNDERS, List.of(), Optional.of(new OwnMessage.OfVote(seen)))));
  }

  private String show(CommitteeChange... changes) throws IOException {
    return code(
        guard.syncCommitteeAndReturnState(
            new SignerMessage.Recall(genesis, FOUNDERS, List.of(changes), Optional.empty())));
  }

  private String ask(
      VoteType type,
      int round,
      Hash block,
      Optional<PolkaCertificate> polka,
      List<SignedVote> roundVotes)
      throws IOException {
    return send(
        SignRequest.of(
            new Vote(type, 1, round, Optional.of(block), Actors.v(self)), polka, roundVotes),
        Optional.empty());
  }

  private String prevoteAt(long height, CommitteeChange parent) throws IOException {
    Vote vote = new Vote(PREVOTE, height, 0, Optional.of(A), Actors.v(self));
    return send(
        SignRequest.of(vote, Optional.empty(), List.of()),
        Optional.of(new CertifiedHeader(parent.header(), parent.certificate())));
  }

  private String send(SignRequest request, Optional<CertifiedHeader> parent) throws IOException {
    return code(
        guard.sign(
            new SignerMessage.SignConsensus(genesis.chain(), request, parent),
            EngineStage.signer(Actors.v(self))));
  }

  private static String code(SignerMessage answer) {
    return answer instanceof SignerMessage.Refused refused ? refused.code() : DONE;
  }

  private static Committee committee(int... members) {
    return Committee.of(
        IntStream.of(members).mapToObj(one -> new Member(Actors.v(one), Role.GOVERNOR)).toList());
  }

  private SignedVote signed(Vote vote) {
    return new SignedVote(
        vote, EngineStage.sign(vote.validator(), vote.signingBytes(genesis.chain())));
  }

  private List<SignedVote> votes(VoteType type, int round, Hash block, int... voters) {
    return IntStream.of(voters)
        .mapToObj(one -> signed(new Vote(type, 1, round, Optional.of(block), Actors.v(one))))
        .toList();
  }

  private Optional<PolkaCertificate> polka(int round, Hash block, int... voters) {
    return Optional.of(
        PolkaCertificate.of(
            1, round, block, Driver.toSignatures(votes(PREVOTE, round, block, voters))));
  }

  private CommitteeChange block(long height, int epoch, Committee by) {
    return certified(height, epoch, by, by, false);
  }

  private CommitteeChange certified(
      long height, int epoch, Committee by, Committee next, boolean upgrades) {
    Header header =
        new Header(
            genesis.chain(),
            height,
            1,
            A,
            A,
            A,
            by.hash(),
            next.hash(),
            Actors.v(2),
            upgrades ? Optional.of(A) : Optional.empty(),
            genesis.kind() == ChainKind.DELTA ? Optional.of(new BlockId(1, A)) : Optional.empty(),
            Optional.empty(),
            epoch,
            A);
    List<SignedVote> precommits =
        by.keys().stream()
            .filter(key -> !committee(1, 5).contains(key))
            .map(key -> signed(new Vote(PRECOMMIT, height, 0, Optional.of(header.hash()), key)))
            .toList();
    return new CommitteeChange(
        header,
        CommitCertificate.of(height, 0, header.hash(), Driver.toSignatures(precommits)),
        next);
  }
}
