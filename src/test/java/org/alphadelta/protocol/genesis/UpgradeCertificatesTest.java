package org.alphadelta.protocol.genesis;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.Hashes.OTHER;
import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.genesis.TestGenesis.SOURCE;
import static org.alphadelta.protocol.genesis.TestGenesis.UPGRADE;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UpgradeCertificatesTest {
  private static final SignatureVerifier VERIFIER = Ed25519.verifier();
  private static final UpgradeCertificate GOOD = UPGRADE.certificate();
  private static final Pins PINS = Pairs.pins(SOURCE);

  @Test
  void anApprovedUpgradeIsVerifiedFromThePinnedGovernorsAlone() {
    UpgradeVerdict verdict = UpgradeCertificates.verify(GOOD, PINS, VERIFIER);
    UpgradeVerdict.Verified verified = (UpgradeVerdict.Verified) verdict;
    assertThat(verified.source()).isEqualTo(SOURCE.id());
    assertThat(verified.successor()).isEqualTo(UPGRADE.target().id());
    assertThat(verified.pins()).isEqualTo(Pins.of(UPGRADE.target()));
    assertThat(GOOD.stayers()).isEqualTo(committee(List.of(4), List.of()));
  }

  /** Changes one byte at a time, over the whole certificate. */
  @Test
  @Tag("slow")
  void everySingleByteThatIsChangedIsRefused() {
    byte[] bytes = GOOD.canonical().toArray();
    SignatureVerifier remembers = new VerifiedSignatures(VERIFIER);
    Random random = new Random(1);
    for (int at = 0; at < bytes.length; at++) {
      byte[] changed = bytes.clone();
      changed[at] ^= (byte) (1 + random.nextInt(255));
      if (UpgradeCertificate.CODEC.decode(Bytes.of(changed))
          instanceof Decoded.Ok<UpgradeCertificate>(UpgradeCertificate altered)) {
        assertThat(UpgradeCertificates.verify(altered, PINS, remembers))
            .as("byte %d of %d", at, bytes.length)
            .isInstanceOf(UpgradeVerdict.Refused.class);
      }
    }
  }

  @Test
  void aCertificateOfAHundredGovernorsIsSmall() {
    List<KeyPair> keys =
        IntStream.range(0, 100)
            .mapToObj(i -> KeyPair.ofSeed(hash("governor " + i).bytes()))
            .toList();
    Committee all =
        Committee.of(keys.stream().map(k -> new Member(k.publicKey(), Role.GOVERNOR)).toList());
    GenesisPair source = TestGenesis.testnet(0, all);
    GenesisPair target =
        TestGenesis.pair(NetworkId.TESTNET, 1, all, Optional.of(source.alpha().hash()));
    ProposalTerms terms = TestGenesis.terms(source, target, 500);
    PublicKey proposer = keys.getFirst().publicKey();
    ChainId chain = source.id().chain(ChainKind.ALPHA);
    Hash id = terms.id(chain, proposer, 0);
    BallotCount none = BallotCount.NONE;
    Proposal proposal =
        new Proposal(id, terms, proposer, 0, 1, 26, none, none, ProposalStatus.APPROVED);
    Header header =
        new Header(
            chain,
            500,
            1_790_000_000_000L,
            OTHER,
            OTHER,
            OTHER,
            all.hash(),
            Committee.EMPTY.hash(),
            proposer,
            Optional.of(id),
            Optional.empty(),
            Optional.empty(),
            0,
            OTHER);

    UpgradeCertificate certificate =
        UpgradeCertificates.assemble(
            source.alpha().header(),
            all,
            List.of(),
            keys.stream().map(k -> Pairs.attestation(source, k)).toList(),
            proposal,
            keys.stream().map(k -> yes(chain, k, proposal.id())).toList(),
            header,
            CommitCertificate.of(
                500, 0, header.hash(), keys.stream().map(k -> precommit(header, k)).toList()));

    assertThat(certificate.canonical().length()).isLessThan(64 * 1024);
    assertThat(UpgradeCertificates.verify(certificate, Pairs.pins(source), VERIFIER))
        .isInstanceOf(UpgradeVerdict.Verified.class);
  }

  private static SignedTransaction yes(ChainId chain, KeyPair voter, Hash proposal) {
    return TestChains.sign(chain, voter, 9, new Payload.CastVote(proposal, Ballot.YES));
  }

  private static VoteSignature precommit(Header header, KeyPair key) {
    Vote vote =
        new Vote(
            VoteType.PRECOMMIT, header.height(), 0, Optional.of(header.hash()), key.publicKey());
    return new VoteSignature(key.publicKey(), key.sign(vote.signingBytes(header.chain())));
  }

  @Test
  void itHasNoMoreAttestationsThanItNeeds() {
    assertThat(GOOD.attestations()).hasSize(3);
    assertThat(refusal(with(GOOD, "attestations", GOOD.attestations().subList(0, 2))))
        .startsWith("equal attestations 2");
  }

  @Test
  void noValidatorsRemainWhenAllVoteYes() {
    TestGenesis.Upgrade all =
        TestGenesis.upgrade(SOURCE, NetworkId.TESTNET, 1, committee(4, 1), List.of(1, 2, 3, 4, 5));
    assertThat(all.certificate().stayers().isEmpty()).isTrue();
    assertThat(verdict(all.certificate())).isInstanceOf(UpgradeVerdict.Verified.class);
  }

  /** Returns altered certificates, each with the start of the reason for its rejection. */
  static Stream<Arguments> tamperings() {
    List<SignedAttestation> all = TestGenesis.attestations(SOURCE);
    Attestation first = all.getFirst().attestation();
    SignedAttestation otherPair =
        TestGenesis.sign(
            with(first, "pair", with(first.pair(), "delta", OTHER)), pair(first.governor()));
    List<SignedAttestation> three = GOOD.attestations();
    List<SignedTransaction> yes = GOOD.yesVotes();
    Transaction cast = yes.getFirst().transaction();
    SignedTransaction no =
        TestChains.sign(
            cast.chain(),
            pair(cast.sender()),
            cast.sequence(),
            new Payload.CastVote(GOOD.proposal(), Ballot.NO));
    ProposalTerms later = with(GOOD.terms(), "activationHeight", 31L);
    List<VoteSignature> precommits = GOOD.commit().signatures();
    String badAttestation = "invalid attestation in the upgrade certificate: attestation-";
    String badBlock = "invalid activation block in the upgrade certificate: ";
    String badCommit = badBlock + "certificate-";
    String otherBlock = badBlock + "other-block-certified";
    return Stream.of(
        part("attested alpha genesis", "source", with(GOOD.source(), "stateRoot", OTHER)),
        part("source kind", "source", SOURCE.delta().header()),
        part("source committee", "founders", committee(List.of(1, 2, 3), List.of(4, 5))),
        part("source committee", "founders", committee(4, 2)),
        part("equal attestations 0", "attestations", List.of()),
        part(
            badAttestation + "bad-signature",
            "attestations",
            forged(three, 2, three.get(2).signature())),
        part(
            badAttestation + "not-a-governor",
            "attestations",
            List.of(Pairs.attestation(SOURCE, 9))),
        part("attestations of another pair 1", "attestations", replaced(all, 0, otherPair)),
        part("proposal", "proposal", OTHER),
        part("proposal", "proposer", v(2)),
        part("proposal", "sequence", GOOD.sequence() + 1),
        part("proposal", "terms", later),
        Arguments.of("yes vote", proposed(GOOD, later, GOOD.proposer())),
        Arguments.of("proposer in the committee", proposed(GOOD, GOOD.terms(), v(9))),
        part("stayers", "yesVotes", yes.subList(1, 4)),
        part("signature of yes voter", "yesVotes", replaced(yes, 1, forged(yes.get(1)))),
        part("yes vote", "yesVotes", replaced(yes, 0, no)),
        Arguments.of("stayers", votedBy(GOOD, List.of(1, 2, 3, 4, 5))),
        Arguments.of("yes voter", votedBy(GOOD, List.of(1, 2, 3, 5, 9))),
        part("stayers", "stayers", Committee.EMPTY),
        part("stayers", "stayers", committee(List.of(1, 4), List.of())),
        header("activation height", "height", 31L),
        header("upgrade", "upgrade", Optional.empty()),
        header("upgrade", "upgrade", Optional.of(OTHER)),
        header(badBlock + "other-chain", "chain", with(GOOD.activation().chain(), "generation", 1)),
        header(badBlock + "wrong-committee", "committee", OTHER),
        header(badBlock + "split-wrong", "nextCommittee", OTHER),
        header("activation proposer", "proposer", v(9)),
        header(otherBlock, "timeMillis", GOOD.activation().timeMillis() + 1),
        header(otherBlock, "stateRoot", OTHER),
        header(otherBlock, "transactionRoot", OTHER),
        header(otherBlock, "previous", OTHER),
        commit(
            badCommit + "bad-signature",
            "signatures",
            forged(precommits, 1, precommits.get(1).signature())),
        commit(badCommit + "bad-signature", "round", 1),
        commit(otherBlock, "height", 29L),
        commit(otherBlock, "value", OTHER),
        commit(badCommit + "too-little-weight", "signatures", precommits.subList(0, 3)));
  }

  private static Arguments part(String found, String component, Object value) {
    return Arguments.of(found, with(GOOD, component, value));
  }

  private static Arguments header(String found, String field, Object value) {
    return part(found, "activation", with(GOOD.activation(), field, value));
  }

  private static Arguments commit(String found, String field, Object value) {
    return part(found, "commit", with(GOOD.commit(), field, value));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("tamperings")
  void anAlteredPartIsRefused(String found, UpgradeCertificate altered) {
    assertThat(refusal(altered)).startsWith(found);
  }

  /** Signers are sorted and unique, so that one set of signers has only one encoding. */
  @Test
  void signersInAnotherOrderOrTwiceMakeNoCertificate() {
    List<SignedAttestation> attestations = GOOD.attestations();
    List<SignedTransaction> yes = GOOD.yesVotes();
    assertThat(decode(attestations, yes).orThrow()).isEqualTo(GOOD);
    for (var wrong :
        List.of(attestations.reversed(), replaced(attestations, 1, attestations.get(0)))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> with(GOOD, "attestations", wrong))
          .withMessageContaining("names each governor once");
      assertThat(decode(wrong, yes)).isInstanceOf(Decoded.Malformed.class);
    }
    for (var wrong : List.of(yes.reversed(), replaced(yes, 1, yes.get(0)))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> with(GOOD, "yesVotes", wrong))
          .withMessageContaining("names each Yes voter once");
      assertThat(decode(attestations, wrong)).isInstanceOf(Decoded.Malformed.class);
    }
  }

  @Test
  void assemblyOrdersTheSignersAndLeavesOutOtherAttestations() {
    List<SignedAttestation> offered = new ArrayList<>(GOOD.attestations().reversed());
    for (int i = 1; i <= 4; i++) {
      offered.add(
          Pairs.attestation(Pairs.withFalseDelta(UPGRADE.source(), "false " + i), Actors.pair(i)));
    }
    offered.add(Pairs.attestation(UPGRADE.source(), 5));
    offered.addAll(Pairs.attestations(UPGRADE.target(), 1, 4));
    UpgradeCertificate again =
        UpgradeCertificates.assemble(
            GOOD.source(),
            GOOD.committee(),
            List.of(),
            offered,
            UPGRADE.chains().alpha.state().governance().proposal(GOOD.proposal()).orElseThrow(),
            GOOD.yesVotes().reversed(),
            GOOD.activation(),
            GOOD.commit());
    assertThat(again).isEqualTo(GOOD);
  }

  @Test
  void aCertificateFailsAgainstOtherGovernors() {
    Pins others = new Pins(NetworkId.TESTNET, 0, new TreeSet<>(List.of(v(1), v(2), v(3))));
    Pins later = new Pins(NetworkId.TESTNET, 1, PINS.governors());
    Pins devnet = new Pins(NetworkId.DEVNET, 0, PINS.governors());
    for (Pins pins : List.of(others, later, devnet)) {
      assertThat(UpgradeCertificates.verify(GOOD, pins, VERIFIER))
          .isInstanceOf(UpgradeVerdict.Refused.class);
    }
  }

  @Test
  void aSourceThatIsKnownToBeAnotherPairIsRefused() {
    assertThat(UpgradeCertificates.verify(GOOD, PINS, Optional.of(SOURCE.id()), VERIFIER))
        .isInstanceOf(UpgradeVerdict.Verified.class);
    assertThat(UpgradeCertificates.verify(GOOD, PINS, Optional.of(UPGRADE.target().id()), VERIFIER))
        .isInstanceOf(UpgradeVerdict.Refused.class);
  }

  /** The public validators forge a certificate with every signature that they can create. */
  @Test
  void publicValidatorsAloneNeverMakeACertificate() {
    List<Integer> publics = IntStream.rangeClosed(5, 16).boxed().toList();
    GenesisPair source = TestGenesis.testnet(0, committee(4, 12));
    Pins pins = Pairs.pins(source);
    UpgradeCertificate base =
        with(with(GOOD, "source", source.alpha().header()), "founders", source.committee());
    UpgradeCertificate takeover =
        proposed(base, terms(source, committee(publics, List.of())), v(5));
    List<SignedAttestation> own = new ArrayList<>(Pairs.attestations(source, 5, 16));
    own.sort(Comparator.comparing(a -> a.attestation().governor()));
    assertThat(refusal(with(takeover, "attestations", own), pins)).contains("not-a-governor");

    takeover = with(takeover, "attestations", TestGenesis.attestations(source));
    takeover = with(takeover, "stayers", committee(4, 0));
    assertThat(refusal(votedBy(takeover, publics), pins)).contains("can-never-pass");

    Committee withAGovernor = committee(List.of(1, 5, 6, 7), publics.subList(3, 12));
    takeover = proposed(takeover, terms(source, withAGovernor), v(5));
    assertThat(refusal(votedBy(takeover, publics), pins)).isEqualTo("governors_yes 0");
  }

  @Test
  void anUpgradeToMainnetIsProvenToo() {
    TestGenesis.Upgrade mainnet =
        TestGenesis.upgrade(SOURCE, NetworkId.MAINNET, 0, Actors.TARGET, List.of(1, 2, 3, 5));
    UpgradeVerdict.Verified verified = (UpgradeVerdict.Verified) verdict(mainnet.certificate());
    assertThat(verified.pins().network()).isEqualTo(NetworkId.MAINNET);
  }

  @Test
  void differentBlocksForOneSourceContradictDifferentSignersDoNot() {
    TestGenesis.Upgrade other =
        TestGenesis.upgrade(SOURCE, NetworkId.TESTNET, 1, committee(4, 1), List.of(1, 2, 3, 5));
    assertThat(UpgradeCertificates.contradict(GOOD, other.certificate())).isTrue();
    List<PublicKey> all = SOURCE.committee().keys();
    UpgradeCertificate more =
        with(
            GOOD,
            "commit",
            TestChains.commit(GOOD.source().chain(), 30, 0, GOOD.commit().value(), all));
    assertThat(verdict(more)).isInstanceOf(UpgradeVerdict.Verified.class);
    assertThat(UpgradeCertificates.contradict(GOOD, more)).isFalse();
  }

  private static UpgradeVerdict verdict(UpgradeCertificate certificate) {
    return UpgradeCertificates.verify(certificate, PINS, VERIFIER);
  }

  private static String refusal(UpgradeCertificate certificate) {
    return refusal(certificate, PINS);
  }

  private static String refusal(UpgradeCertificate certificate, Pins pins) {
    UpgradeVerdict verdict = UpgradeCertificates.verify(certificate, pins, VERIFIER);
    return ((UpgradeVerdict.Refused) verdict).rejection().found();
  }

  private static ProposalTerms terms(GenesisPair source, Committee next) {
    Optional<Hash> predecessor = Optional.of(source.alpha().hash());
    return TestGenesis.terms(source, TestGenesis.pair(NetworkId.TESTNET, 1, next, predecessor), 30);
  }

  /** Replaces the terms and the proposer, and computes the proposal id that matches them. */
  private static UpgradeCertificate proposed(
      UpgradeCertificate c, ProposalTerms terms, PublicKey proposer) {
    Hash id = terms.id(c.source().chain(), proposer, c.sequence());
    return with(with(with(c, "terms", terms), "proposer", proposer), "proposal", id);
  }

  /** Replaces the Yes votes with correctly signed votes of these validators. */
  private static UpgradeCertificate votedBy(UpgradeCertificate c, List<Integer> voters) {
    List<SignedTransaction> votes =
        voters.stream()
            .map(i -> yes(c.source().chain(), pair(i), c.proposal()))
            .sorted(Comparator.comparing(t -> t.transaction().sender()))
            .toList();
    return with(c, "yesVotes", votes);
  }

  /** Replaces the signature of one element with a copy in which one bit is flipped. */
  private static <R extends Record> List<R> forged(List<R> signed, int index, Signature signature) {
    return replaced(signed, index, with(signed.get(index), "signature", flipped(signature)));
  }

  private static SignedTransaction forged(SignedTransaction signed) {
    return new SignedTransaction(signed.transaction(), flipped(signed.signature()));
  }

  private static Signature flipped(Signature signature) {
    byte[] bytes = signature.bytes().toArray();
    bytes[5] ^= 1;
    return Signature.of(bytes);
  }

  private static <T> List<T> replaced(List<T> list, int index, T element) {
    List<T> copy = new ArrayList<>(list);
    copy.set(index, element);
    return copy;
  }

  /** Decodes the bytes of a certificate with these lists, which its constructor might reject. */
  private static Decoded<UpgradeCertificate> decode(
      List<SignedAttestation> attestations, List<SignedTransaction> yes) {
    CanonicalWriter out =
        new CanonicalWriter().message(1, GOOD.source()).message(2, GOOD.committee());
    attestations.forEach(a -> out.message(3, a));
    out.bytes(4, GOOD.proposal().bytes()).message(5, GOOD.terms());
    out.bytes(6, GOOD.proposer().bytes()).uint(7, GOOD.sequence());
    yes.forEach(v -> out.message(8, v));
    out.message(9, GOOD.stayers()).message(10, GOOD.activation()).message(11, GOOD.commit());
    return UpgradeCertificate.CODEC.decode(out.toBytes());
  }
}
