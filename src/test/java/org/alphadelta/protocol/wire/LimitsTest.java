package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.Rationale;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Test;

/**
 * Tests that the largest honest value of each type fits its size limit. A limit that rejects honest
 * peers would halt the chain.
 */
class LimitsTest {
  private static final Signature SIGNATURE =
      new Signature(Bytes.ofHex("a5".repeat(Signature.LENGTH)));
  private static final long HEIGHT = Long.MAX_VALUE;
  private static final int ROUND = Integer.MAX_VALUE;

  @Test
  void certificatesOfTheLargestCommitteeFit() {
    assertThat(commit().canonical().length()).isLessThanOrEqualTo(Certificates.MAX_BYTES);
    assertThat(proposal().canonical().length()).isLessThanOrEqualTo(Certificates.MAX_BYTES);
    assertThat(new Evidence.DoubleProposal(proposal(), proposal()).canonical().length())
        .isLessThanOrEqualTo(Evidence.MAX_BYTES);
    assertSent(new ConsensusMessage.PolkaMessage(polka()));
    assertSent(new ConsensusMessage.VoteMessage(vote(0)));
  }

  @Test
  void theLargestBlockFitsAProposalAndAnAnswer() {
    Bytes body = Bytes.of(new byte[BlockLimits.MAX_BLOCK_BYTES]);
    assertThat(BlockLimits.MAX_BLOCK_BYTES).isLessThanOrEqualTo(Block.MAX_BYTES);
    Bytes whole = Bytes.of(new byte[Block.MAX_BYTES]);
    for (Bytes content : List.of(body, whole)) {
      assertSent(new ConsensusMessage.ProposalMessage(proposal(), Optional.of(content)));
      assertSent(new ConsensusMessage.ValueResponse(HEIGHT, hash(1), content));
    }
  }

  @Test
  void anAnswerWithEveryListFullFitsAndALongerOneIsCutToItsLastElements() {
    ConsensusMessage.HeightAnswer full =
        new ConsensusMessage.HeightAnswer(
            HEIGHT,
            Collections.nCopies(ConsensusMessage.HeightAnswer.MAX_PROPOSALS, proposal()),
            Collections.nCopies(ConsensusMessage.HeightAnswer.MAX_VOTES, vote(0)),
            Collections.nCopies(ConsensusMessage.HeightAnswer.MAX_POLKAS, polka()));
    assertSent(PeerMessage.ConsensusFrame.truncatedToFrame(ChainKind.ALPHA, full).message());
    List<SignedVote> votes =
        IntStream.range(0, ConsensusMessage.HeightAnswer.MAX_VOTES + 5)
            .mapToObj(LimitsTest::vote)
            .toList();
    var longer = new ConsensusMessage.HeightAnswer(7, List.of(), votes, List.of());
    var cut = PeerMessage.ConsensusFrame.truncatedToFrame(ChainKind.ALPHA, longer).message();
    assertThat(((ConsensusMessage.HeightAnswer) cut).votes())
        .isEqualTo(votes.subList(5, votes.size()));
  }

  @Test
  void theLargestProposalOfAnUpgradeFitsATransaction() {
    SignedTransaction submission = transaction(new Payload.SubmitProposal(terms()));
    assertThat(submission.canonical().length())
        .isLessThanOrEqualTo(BlockLimits.MAX_TRANSACTION_BYTES);
    assertThat(terms().canonical().length()).isLessThanOrEqualTo(Committee.MAX_BYTES);
    var batches = PeerMessage.TransactionGossip.batches(Collections.nCopies(1000, submission));
    assertThat(batches.stream().mapToInt(b -> b.transactions().size()).sum()).isEqualTo(1000);
    assertThat(batches).allMatch(LimitsTest::fits);
  }

  @Test
  void theLongestListOfAttestationsFitsAFrameWithItsHeaders() {

    GenesisHeader header =
        new GenesisHeader(
            NetworkId.DEVNET,
            ROUND,
            ChainKind.DELTA,
            Optional.of(hash(1)),
            hash(2),
            hash(3),
            hash(4),
            HEIGHT,
            Optional.of(new BlockId(0, hash(5))));
    assertThat(
            fits(
                new GenesisMessage.Attestations(
                    Collections.nCopies(GenesisMessage.Attestations.MAX, attestation(key(1))),
                    List.of(header, header))))
        .isTrue();
  }

  @Test
  void anUpgradeCertificateOfTheLargestCommitteeFitsARefusalAndAnAnswer() {
    UpgradeCertificate large = certificate();

    assertThat(UpgradeCertificate.CODEC.decode(large.canonical()).orThrow()).isEqualTo(large);
    GenesisPairId pair = new Samples(2).of(GenesisPairId.class);
    HandshakeMessage.Refusal refusal =
        HandshakeMessage.Refusal.wrongGenesis(
            new Wanted.Pair(pair), Optional.of(pair), Collections.nCopies(9, large));
    assertThat(refusal.certificates()).isNotEmpty();
    assertThat(refusal.found()).contains(pair.alpha().hex(), pair.delta().hex());
    assertThat(fits(refusal)).isTrue();
    GenesisMessage.Certificates answer =
        GenesisMessage.Certificates.truncatedToFrame(Collections.nCopies(9, large));
    assertThat(answer.certificates()).isNotEmpty();
    assertThat(fits(answer)).isTrue();
  }

  private static UpgradeCertificate certificate() {
    UpgradeCertificate some = new Samples(1).of(UpgradeCertificate.class);
    return new UpgradeCertificate(
        some.source(),
        committee(),
        keys(Committee.MAX_MEMBERS).map(LimitsTest::attestation).toList(),
        some.proposal(),
        terms(),
        some.proposer(),
        HEIGHT,
        keys(Committee.MAX_MEMBERS).map(k -> transaction(vote(), k)).toList(),
        committee(),
        some.activation(),
        commit(),
        List.of());
  }

  @Test
  void anAnswerHasRoomForTheLargestBlockBehindSmallOnes() {
    Bytes small = Bytes.of(new byte[(BlockBatch.TARGET_BYTES - 1) / (BlockBatch.MAX_BLOCKS - 1)]);
    List<Bytes> blocks = new ArrayList<>(Collections.nCopies(BlockBatch.MAX_BLOCKS - 1, small));
    blocks.add(Bytes.of(new byte[CertifiedBlock.MAX_BYTES]));
    assertThat(fits(new PeerMessage.BlocksResponse(ChainKind.ALPHA, blocks))).isTrue();
  }

  @Test
  void theLongestHelloAndEndpointsFit() {
    ListenAddress address = new ListenAddress("h".repeat(253), 65535);
    Hello hello =
        new Hello(
            ROUND,
            ROUND,
            new Wanted.Pair(new GenesisPairId(NetworkId.DEVNET, ROUND, hash(1), hash(2))),
            Bytes.ofHex("a5".repeat(Hello.NONCE_BYTES)),
            key(1),
            Optional.of(address),
            Optional.of(HEIGHT),
            "s".repeat(Text.MAX_LABEL));
    assertThat(fits(hello)).isTrue();
    Endpoint endpoint =
        new Endpoint(NetworkId.DEVNET, key(1), key(2), Optional.of(address), HEIGHT, List.of());
    var endpoints =
        Collections.nCopies(Limits.MAX_ENDPOINTS, new SignedEndpoint(endpoint, SIGNATURE));
    assertThat(fits(GenesisMessage.Endpoints.truncatedToFrame(endpoints))).isTrue();
    String sentence = "x".repeat(Text.MAX_SENTENCE);
    assertThat(fits(new PeerMessage.Goodbye(GoodbyeReason.STOPPING, sentence))).isTrue();
  }

  @Test
  void textForPeersIsPrintableAndShort() {
    assertThat(Text.sanitize("a\u001b[31m\u00e9" + "b".repeat(500)))
        .startsWith("a?[31m?b")
        .hasSize(Text.MAX_SENTENCE);
  }

  private static void assertSent(ConsensusMessage message) {
    var frame = new PeerMessage.ConsensusFrame(ChainKind.DELTA, message);
    Bytes content = new Envelope(frame).canonical();
    assertThat(Envelope.decode(frame.frameKind(), content).orThrow()).isEqualTo(frame);
  }

  private static SignedVote vote(int round) {
    return new SignedVote(
        new Vote(VoteType.PRECOMMIT, HEIGHT, round, Optional.of(hash(1)), key(1)), SIGNATURE);
  }

  private static Payload vote() {
    return new Payload.CastVote(hash(1), org.alphadelta.protocol.governance.Ballot.YES);
  }

  private static CommitCertificate commit() {
    return CommitCertificate.of(HEIGHT, ROUND, hash(1), signatures());
  }

  private static PolkaCertificate polka() {
    return PolkaCertificate.of(HEIGHT, ROUND, hash(1), signatures());
  }

  private static SignedProposal proposal() {
    return new SignedProposal(
        new BlockProposal(HEIGHT, ROUND, hash(1), Optional.of(ROUND), key(1)),
        SIGNATURE,
        Optional.of(polka()));
  }

  private static List<VoteSignature> signatures() {
    return keys(Committee.MAX_MEMBERS).map(key -> new VoteSignature(key, SIGNATURE)).toList();
  }

  private static Committee committee() {
    return Committee.of(
        keys(Committee.MAX_MEMBERS)
            .map(k -> new Member(k, Role.PUBLIC, new ValidatorId(PublicKey.ofHex("ab".repeat(32)))))
            .map(
                m ->
                    m.withName(
                        Optional.of(
                            new DisplayName(
                                "v"
                                    + Sha256.plain(m.key().bytes())
                                        .hex()
                                        .substring(0, DisplayName.MAX_LENGTH - 1)))))
            .toList());
  }

  private static ProposalTerms terms() {
    ProposalTerms some = new Samples(4).of(ProposalTerms.class);
    return new ProposalTerms(
        NetworkId.DEVNET,
        NetworkId.DEVNET,
        ROUND,
        HEIGHT,
        some.alphaExpectedHash(),
        some.alphaParams(),
        some.deltaExpectedHash(),
        some.deltaParams(),
        HEIGHT,
        ROUND,
        ROUND,
        true,
        some.alphaHeader(),
        some.deltaHeader(),
        committee(),
        Optional.of(
            new Rationale(
                "t".repeat(Rationale.MAX_TITLE_BYTES), "r".repeat(Rationale.MAX_REASON_BYTES))));
  }

  private static SignedTransaction transaction(Payload payload) {
    return transaction(payload, key(1));
  }

  private static SignedTransaction transaction(Payload payload, PublicKey sender) {
    Transaction some = new Samples(5).of(Transaction.class);
    return new SignedTransaction(new Transaction(some.chain(), sender, HEIGHT, payload), SIGNATURE);
  }

  private static SignedAttestation attestation(PublicKey governor) {
    GenesisPairId pair = new GenesisPairId(NetworkId.DEVNET, ROUND, hash(1), hash(2));
    return new SignedAttestation(new Attestation(pair, governor), SIGNATURE);
  }

  /** Returns distinct keys in ascending order. */
  private static Stream<PublicKey> keys(int count) {
    return IntStream.range(0, count).mapToObj(LimitsTest::key).sorted();
  }

  private static PublicKey key(int number) {
    return new PublicKey(Sha256.plain(Bytes.utf8("key " + number)).bytes());
  }

  private static Hash hash(int number) {
    return Sha256.plain(Bytes.utf8("hash " + number));
  }

  private static boolean fits(WireMessage message) {
    return new Envelope(message).canonical().length() <= message.frameKind().maxBytes();
  }
}
