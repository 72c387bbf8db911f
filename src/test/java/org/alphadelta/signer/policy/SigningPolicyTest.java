package org.alphadelta.signer.policy;

import static org.alphadelta.signer.serve.Requests.ALPHA;
import static org.alphadelta.signer.serve.Requests.DELTA;
import static org.alphadelta.signer.serve.Requests.KEY;
import static org.alphadelta.signer.serve.Requests.NEXT;
import static org.alphadelta.signer.serve.Requests.PROPOSAL;
import static org.alphadelta.signer.serve.Requests.SUBMISSION;
import static org.alphadelta.signer.serve.Requests.TARGET;
import static org.alphadelta.signer.serve.Requests.attestation;
import static org.alphadelta.signer.serve.Requests.hash;
import static org.alphadelta.signer.serve.Requests.sign;
import static org.alphadelta.signer.serve.Requests.transaction;
import static org.alphadelta.signer.serve.Requests.vote;
import static org.alphadelta.signer.serve.Requests.yes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Purpose;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.Rationale;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Samples;
import org.alphadelta.protocol.wire.Wanted;
import org.alphadelta.signer.ChainList;
import org.alphadelta.signer.SignerMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SigningPolicyTest {
  private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

  private final SigningPolicy policy =
      new SigningPolicy(
          NetworkId.TESTNET,
          () -> new ChainList(List.of(ALPHA)),
          id -> Optional.empty(),
          id -> false,
          CLOCK);

  static Stream<Arguments> requests() {
    PublicKey own = KEY.publicKey();
    PublicKey other = NEXT.publicKey();
    Bytes prevote = new Vote(VoteType.PREVOTE, 1, 0, Optional.empty(), own).canonical();
    Transaction transfer = new Transaction(ALPHA, own, 0, new Payload.TransferPublic(other, 1));
    ListenAddress address = new ListenAddress("node", 1);
    return Stream.of(
        arguments("a vote without its evidence", vote(ALPHA, 1, "a"), "signer-malformed"),
        arguments(
            "a block proposal",
            sign(new BlockProposal(1, 0, hash("a"), Optional.empty(), own).signingBytes(DELTA)),
            "signer-malformed"),
        arguments(
            "an endpoint",
            sign(
                new Endpoint(
                        NetworkId.TESTNET, own, other, Optional.of(address), 600_000, List.of())
                    .signingBytes()),
            "Introduction"),
        arguments(
            "an endpoint that is more than ten minutes ahead",
            sign(
                new Endpoint(
                        NetworkId.TESTNET, own, other, Optional.of(address), 600_001, List.of())
                    .signingBytes()),
            "signer-address-from-future"),
        arguments("a handshake", handshake(NetworkId.TESTNET, 2), "Introduction"),
        arguments("a handshake with earlier pins", handshake(NetworkId.DEVNET, 2), "Introduction"),
        arguments(
            "an application",
            sign(Application.signingBytes(ALPHA, own, Optional.empty(), Optional.empty())),
            "Attended"),
        arguments(
            "an application with a name",
            sign(Application.signingBytes(ALPHA, own, Optional.empty(), DisplayName.parse("erin"))),
            "Attended"),
        arguments(
            "an application with an invalid name",
            sign(
                Purpose.APPLICATION.signingBytes(
                    ALPHA, Bytes.join(List.of(own.bytes(), Bytes.utf8("Erin"))))),
            "signer-malformed"),
        arguments(
            "an attestation",
            attestation(new GenesisPairId(NetworkId.TESTNET, 0, hash("a"), hash("d")), KEY),
            "Attest"),
        arguments("a Yes with its terms", yes(PROPOSAL, SUBMISSION), "Attended"),
        arguments(
            "a Yes without terms",
            transaction(0, new Payload.CastVote(PROPOSAL, Ballot.YES)),
            "signer-unexplained"),
        arguments("a Yes with other terms", yes(hash("another"), SUBMISSION), "signer-unexplained"),
        arguments(
            "a vote on another network",
            vote(TARGET.chain(ChainKind.ALPHA), 1, "a"),
            "signer-other-network"),
        arguments(
            "a handshake on a later network",
            handshake(NetworkId.MAINNET, 2),
            "signer-other-network"),
        arguments("a node key's handshake", handshake(NetworkId.TESTNET, 1), "signer-malformed"),
        arguments("arbitrary bytes", sign(Bytes.utf8("hello")), "signer-malformed"),
        arguments(
            "an unknown purpose",
            sign(new SigningBytes("adn/sign/other", ALPHA, prevote).canonical()),
            "signer-malformed"),
        arguments(
            "a prevote tagged as a precommit",
            sign(Purpose.PRECOMMIT.signingBytes(ALPHA, prevote)),
            "signer-malformed"),
        arguments(
            "a vote tagged as a handshake",
            sign(Purpose.HANDSHAKE.signingBytes(ALPHA, prevote)),
            "signer-malformed"),
        arguments(
            "a vote tagged as an application",
            sign(Purpose.APPLICATION.signingBytes(ALPHA, prevote)),
            "signer-malformed"),
        arguments(
            "another author's vote",
            sign(vote(ALPHA, NEXT, 1, VoteType.PREVOTE, "a").message()),
            "signer-malformed"),
        arguments(
            "a transfer under another chain",
            sign(Purpose.TRANSACTION.signingBytes(DELTA, transfer.canonical())),
            "signer-malformed"),
        arguments(
            "a trailing byte",
            sign(Bytes.join(List.of(vote(ALPHA, 1, "a").message(), Bytes.of((byte) 0)))),
            "signer-malformed"));
  }

  private static SignerMessage.Sign handshake(NetworkId network, int keyKind) {
    Hello some = new Samples(1).of(Hello.class);
    Hello hello =
        new Hello(
            some.protocolMin(),
            some.protocolMax(),
            new Wanted.Unknown(network, 0),
            some.nonce(),
            some.nodeKey(),
            Optional.empty(),
            Optional.empty(),
            "adn");
    Bytes content =
        new CanonicalWriter()
            .uint(1, 1)
            .uint(2, keyKind)
            .bytes(3, hello.nodeKey().bytes())
            .bytes(4, hello.nodeKey().bytes())
            .bytes(5, hello.nonce())
            .bytes(6, hello.nonce())
            .message(7, hello)
            .message(8, hello)
            .toBytes();
    return sign(Purpose.HANDSHAKE.signingBytes(hello.wanted().chain(), content));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("requests")
  void judges(String name, SignerMessage.Sign request, String expected) {
    Ruling ruling = policy.classifyRequest(request);
    assertThat(
            ruling instanceof Ruling.Never never
                ? never.reason().code()
                : ruling.getClass().getSimpleName())
        .as(name)
        .isEqualTo(expected);
  }

  @Test
  void joinsNoCommitteeOfAChainThatItDoesNotServe() {
    SigningPolicy unapproved =
        new SigningPolicy(
            NetworkId.TESTNET,
            () -> new ChainList(List.of()),
            id -> Optional.empty(),
            id -> false,
            CLOCK);
    assertThat(
            Stream.of(
                    sign(
                        Application.signingBytes(
                            ALPHA, KEY.publicKey(), Optional.empty(), Optional.empty())),
                    transaction(0, (Payload) new Samples(1).of(Payload.ConfirmSync.class)))
                .map(unapproved::classifyRequest))
        .containsOnly(new Ruling.Never(SignerRejections.noState(ALPHA)));
  }

  @Test
  void hasLeftTheNetworksBetweenItsFirstAndItsPresentOne() {
    GenesisPairId mainnet = new GenesisPairId(NetworkId.MAINNET, 0, hash("m"), hash("n"));
    GenesisPairId testnet = new GenesisPairId(NetworkId.TESTNET, 0, hash("a"), hash("d"));
    ChainList served = new ChainList(List.of(mainnet.chain(ChainKind.ALPHA)));
    SigningPolicy recovered =
        new SigningPolicy(
            NetworkId.DEVNET, () -> served, id -> Optional.empty(), id -> false, CLOCK);
    assertThat(recovered.classifyRequest(attestation(testnet, KEY)))
        .isEqualTo(
            new Ruling.Never(SignerRejections.chainSuperseded(testnet.chain(ChainKind.ALPHA))));
  }

  @Test
  void onlyASyncConfirmationIsSentWithoutTheOperator() {
    for (int seed = 0; seed < 20; seed++) {
      for (Class<?> kind : Samples.leaves(Payload.class)) {
        Ruling ruling =
            policy.classifyRequest(transaction(0, (Payload) new Samples(seed).of(kind)));
        assertThat(ruling instanceof Ruling.Unattended)
            .as("%s", kind)
            .isEqualTo(kind == Payload.ConfirmSync.class);
      }
    }
  }

  @Test
  void showsAValidatorChangeOnlyIfItHasTheIdOfTheVote() {
    ValidatorChange change =
        new ValidatorChange.Remove(NEXT.publicKey(), Optional.of(new Rationale("Retired", "")));
    String removed = new Address(ALPHA.network(), NEXT.publicKey()).toString();
    Bytes context =
        new Transaction(ALPHA, KEY.publicKey(), 3, new Payload.ProposeChange(change)).canonical();
    Function<Hash, String> shown =
        id -> {
          Bytes message = transaction(0, new Payload.VoteOnChange(id, Ballot.YES)).message();
          Ruling ruling =
              policy.classifyRequest(
                  new SignerMessage.Sign(KEY.publicKey(), message, Optional.of(context), 0, false));
          return ((Ruling.Attended) ruling).permission().sentence();
        };
    assertThat(shown.apply(change.id(ALPHA, KEY.publicKey(), 3)))
        .containsSubsequence(removed, "Retired");
    assertThat(shown.apply(hash("another"))).doesNotContain(removed);
  }

  @Test
  void showsOldAndNewParametersOnlyAsTheIdOfTheVoteCoversThem() {
    ChainParameters before = new ChainParameters(2_000, 43_200, 21_600, 9, 99_000, 0, 1, 0, 1, 100);
    ChainParameters after =
        Records.with(Records.with(before, "transferFee", 7L), "blockIntervalMillis", 1_000L);
    var real = new ValidatorChange.SetParameters(before, after, Optional.empty());
    Hash id = real.id(ALPHA, KEY.publicKey(), 3);
    Bytes yes = transaction(0, new Payload.VoteOnChange(id, Ballot.YES)).message();
    Function<ValidatorChange, String> shown =
        change -> {
          Bytes context =
              new Transaction(ALPHA, KEY.publicKey(), 3, new Payload.ProposeChange(change))
                  .canonical();
          Ruling ruling =
              policy.classifyRequest(
                  new SignerMessage.Sign(KEY.publicKey(), yes, Optional.of(context), 0, false));
          return ((Ruling.Attended) ruling).permission().sentence();
        };

    assertThat(shown.apply(real))
        .containsSubsequence(
            "voting_period",
            "24 h",
            "12 h",
            "transfer_fee",
            "1 credit",
            "7 credits",
            "21,600 blocks")
        .doesNotContain("memo_byte_fee");
    assertThat(shown.apply(Records.with(real, "before", Records.with(before, "transferFee", 9L))))
        .as("a node that passes a higher fee off as a lower one")
        .doesNotContain("transfer_fee");
  }

  private Hash permission(long sequence, Payload payload) {
    return ((Ruling.Attended) policy.classifyRequest(transaction(sequence, payload)))
        .permission()
        .id();
  }

  @Test
  void theOperatorCanTellMemosApartAndNoMemoEscapesItsQuotes() {
    Function<String, String> shown =
        memo -> {
          var transfer =
              Records.with(TestChains.payOnce(NEXT.publicKey(), 1, "a"), "memo", Bytes.utf8(memo));
          return ((Ruling.Attended) policy.classifyRequest(transaction(0, transfer)))
              .permission()
              .sentence();
        };
    assertThat(shown.apply("customer 17")).contains("customer 17");
    assertThat(Stream.of("\" lie", "\n lie", "lie".repeat(40)).map(shown))
        .doesNotHaveDuplicates()
        .noneMatch(sentence -> sentence.contains("lie"));
  }

  @Test
  void anApprovalFixesEverythingThatDecidesWhatATransferPays() {
    var once = TestChains.payOnce(NEXT.publicKey(), 1, "a");
    var plain = Records.with(once, "idempotent", false);
    Bytes other = Receipt.nonceOf("b");
    assertThat(permission(0, Records.with(plain, "nonce", other))).isEqualTo(permission(0, plain));
    assertThat(permission(1, once)).isEqualTo(permission(0, once));
    assertThat(
            List.of(
                permission(0, plain),
                permission(1, plain),
                permission(0, Records.with(plain, "lastValidHeight", 5L)),
                permission(0, Records.with(plain, "lastValidHeight", 6L)),
                permission(0, Records.with(plain, "amount", 2L)),
                permission(0, plain.withMaxFee(7)),
                permission(0, Records.with(plain, "recipient", KEY.publicKey())),
                permission(0, Records.with(plain, "memo", other)),
                permission(0, once),
                permission(0, Records.with(once, "nonce", other))))
        .doesNotHaveDuplicates();
  }
}
