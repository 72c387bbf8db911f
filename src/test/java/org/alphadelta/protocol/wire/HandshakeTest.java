package org.alphadelta.protocol.wire;

import static org.alphadelta.core.Hashes.hash;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Decision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HandshakeTest {
  private static final GenesisPairId PAIR =
      new GenesisPairId(NetworkId.TESTNET, 0, hash("alpha"), hash("delta"));
  private static final GenesisPairId OTHER =
      new GenesisPairId(NetworkId.TESTNET, 1, hash("alpha 1"), hash("delta 1"));
  private static final Wanted WANTED = new Wanted.Pair(PAIR);
  private static final Wanted UNKNOWN = new Wanted.Unknown(NetworkId.TESTNET, 0);
  private static final Wanted DEVNET = new Wanted.Unknown(NetworkId.DEVNET, 0);

  /** One side of a test connection. Tests can override any of its properties. */
  private record Node(
      String name,
      Wanted wanted,
      boolean validator,
      int protocolMin,
      int protocolMax,
      String nonce,
      Admission admission) {
    static Node named(String name) {
      return new Node(name, WANTED, true, 1, 1, name + " nonce", granting(Scope.FULL));
    }

    Node wants(Wanted other) {
      return new Node(name, other, validator, protocolMin, protocolMax, nonce, admission);
    }

    Node observing() {
      return new Node(name, wanted, false, protocolMin, protocolMax, nonce, admission);
    }

    Node speaking(int min, int max) {
      return new Node(name, wanted, validator, min, max, nonce, admission);
    }

    Node withNonce(String other) {
      return new Node(name, wanted, validator, protocolMin, protocolMax, other, admission);
    }

    Node admitting(Admission other) {
      return new Node(name, wanted, validator, protocolMin, protocolMax, nonce, other);
    }

    Signer nodeKey() {
      return keys(name + " node");
    }

    Signer validatorKey() {
      return keys(name + " validator");
    }

    List<Signer> validatorKeys() {
      return validator ? List.of(validatorKey()) : List.of();
    }

    Hello hello() {
      return new Hello(
          protocolMin,
          protocolMax,
          wanted,
          hash(nonce).bytes(),
          nodeKey().publicKey(),
          Optional.of(new ListenAddress("127.0.0.1", 4000)),
          Optional.of(120L),
          "adn 0.1");
    }

    Handshake side(Side side, PublicKey tlsPeer) {
      return new Handshake(side, hello(), nodeKey(), tlsPeer, Ed25519.verifier(), admission);
    }
  }

  /** The outcome of a handshake on both sides, with all messages sent. */
  private record Ending(HandshakeStep dialer, HandshakeStep listener, List<HandshakeMessage> said) {
    HandshakeResult dialerResult() {
      return ((HandshakeStep.Established) dialer).result();
    }

    HandshakeResult listenerResult() {
      return ((HandshakeStep.Established) listener).result();
    }

    String dialerCode() {
      return ((HandshakeStep.Failed) dialer).rejection().code();
    }

    String listenerCode() {
      return ((HandshakeStep.Failed) listener).rejection().code();
    }
  }

  private final Node ann = Node.named("ann");
  private final Node bob = Node.named("bob");

  @Test
  void bothSidesAnnounceTheUpgradeOfTheChainThatIsWanted() {
    Admission knowing =
        new Admission() {
          @Override
          public Decision admit(Hello dialer) {
            return new Decision.Granted(Scope.FULL);
          }

          @Override
          public Optional<Long> activationHeight(Wanted chain) {
            return chain.equals(WANTED) ? Optional.of(130L) : Optional.empty();
          }
        };
    Ending ending = connect(ann, bob.admitting(knowing));
    assertThat(ending.dialerResult().peer().activation()).contains(130L);
    assertThat(ending.listenerResult().peer().activation()).contains(120L);
  }

  @Test
  void twoValidatorsOfOneChainKnowEachOtherAfterwards() {
    Ending ending = connect(ann, bob);
    Hello answer = Records.with(bob.hello(), "activation", Optional.empty());
    assertThat(ending.dialerResult())
        .isEqualTo(
            new HandshakeResult(
                Side.DIALER, answer, List.of(bob.validatorKey().publicKey()), WANTED, Scope.FULL));
    assertThat(ending.listenerResult())
        .isEqualTo(
            new HandshakeResult(
                Side.LISTENER,
                ann.hello(),
                List.of(ann.validatorKey().publicKey()),
                WANTED,
                Scope.FULL));
    assertThat(ending.dialerResult().nodeKey()).isEqualTo(bob.nodeKey().publicKey());
    assertThat(ending.listenerResult().validatorKeys()).contains(ann.validatorKey().publicKey());
    assertThat(ending.listenerResult().peer().listen())
        .contains(new ListenAddress("127.0.0.1", 4000));
  }

  @Test
  void anObserverIsAdmittedWithoutAValidatorKey() {
    Ending ending = connect(ann.observing(), bob);
    assertThat(ending.listenerResult().validatorKeys()).isEmpty();
    assertThat(ending.dialerResult().validatorKeys()).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, FULL", "true, READ_ONLY", "false, BOOTSTRAP"})
  void theListenerDecidesTheScope(boolean known, Scope scope) {
    Ending ending = connect(ann.wants(known ? WANTED : UNKNOWN), bob.admitting(granting(scope)));
    assertThat(ending.dialerResult().scope()).isEqualTo(scope);
    assertThat(ending.listenerResult().scope()).isEqualTo(scope);
    assertThat(ending.dialerResult().wanted()).isEqualTo(ending.listenerResult().wanted());
  }

  @ParameterizedTest
  @CsvSource({"true, BOOTSTRAP", "false, FULL", "false, READ_ONLY"})
  void aScopeThatDoesNotGoWithWhatWasWantedIsRefused(boolean known, Scope scope) {
    Ending ending = connect(ann.wants(known ? WANTED : UNKNOWN), bob.admitting(granting(scope)));
    assertThat(ending.dialerCode()).isEqualTo("wrong-scope");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 1, 1, true",
    "1, 5, 2, 3, true",
    "2, 3, 1, 5, true",
    "1, 2, 2, 9, true",
    "1, 1, 2, 3, false",
    "4, 9, 1, 3, false"
  })
  void peersNeedAProtocolInCommon(int min, int max, int peerMin, int peerMax, boolean connects) {
    Ending ending = connect(ann.speaking(min, max), bob.speaking(peerMin, peerMax));
    if (!connects) {
      assertThat(ending.listenerCode()).isEqualTo("wrong-protocol");
      assertThat(ending.dialerCode()).isEqualTo("refused-by-peer");
    } else {
      assertThat(ending.dialerResult().scope()).isEqualTo(Scope.FULL);
      assertThat(ending.listenerResult().scope()).isEqualTo(Scope.FULL);
    }
  }

  @Test
  void aPeerWithoutCreditForGossipIsRefused() {
    Ending ending =
        connect(ann.speaking(1, 2), bob.speaking(Hello.OLDEST_PROTOCOL, Hello.NEWEST_PROTOCOL));
    assertThat(ending.listenerCode()).isEqualTo("wrong-protocol");
  }

  @Test
  void anotherNetworkIsRefusedInOneRoundTrip() {
    HandshakeMessage.Refusal refusal =
        HandshakeMessage.Refusal.wrongNetwork(DEVNET, Set.of(NetworkId.TESTNET));
    Ending ending = connect(ann.wants(DEVNET), bob.admitting(refusing(refusal)));
    assertThat(ending.listenerCode()).isEqualTo("wrong-network");
    assertThat(ending.said()).hasSize(2).last().isEqualTo(refusal);
    assertThat(refusal.code()).isEqualTo(RefusalCode.WRONG_NETWORK);
    assertThat(refusal.found()).isEqualTo("devnet");
    assertThat(refusal.expected()).isEqualTo("testnet");
  }

  @Test
  void aListenerAnswersForWhateverNetworkItAdmits() {
    Ending ending = connect(ann.wants(DEVNET), bob.admitting(granting(Scope.BOOTSTRAP)));
    assertThat(ending.dialerResult().peer().wanted()).isEqualTo(DEVNET);
    assertThat(ending.listenerResult().wanted()).isEqualTo(DEVNET);
  }

  @Test
  void aPairThatIsNotHeldIsRefusedInOneRoundTripWithBothHashesAndTheCertificates() {
    UpgradeCertificate certificate = new Samples(1).of(UpgradeCertificate.class);
    HandshakeMessage.Refusal refusal =
        HandshakeMessage.Refusal.wrongGenesis(WANTED, Optional.of(OTHER), List.of(certificate));
    Ending ending = connect(ann, bob.wants(new Wanted.Pair(OTHER)).admitting(refusing(refusal)));
    assertThat(ending.said()).hasSize(2);
    assertThat(ending.listenerCode()).isEqualTo("wrong-genesis");
    var refused =
        (HandshakeRejection.RefusedByPeer) ((HandshakeStep.Failed) ending.dialer()).rejection();
    assertThat(refused.refusal().held()).contains(OTHER);
    assertThat(refused.refusal().certificates()).containsExactly(certificate);
    assertThat(refused.sentence())
        .contains(PAIR.alpha().hex(), OTHER.alpha().hex(), OTHER.delta().hex());
  }

  @Test
  void admissionIsNotAskedAboutAForeignKeyOrProtocol() {
    List<Hello> asked = new ArrayList<>();
    Node counting =
        bob.admitting(
            hello -> {
              asked.add(hello);
              return new Admission.Decision.Granted(Scope.FULL);
            });
    connect(ann.speaking(2, 2), counting);
    Handshake listener = counting.side(Side.LISTENER, keys("somebody").publicKey());
    listener.onMessage(new HandshakeState.AwaitsHello(), ann.hello());
    assertThat(asked).isEmpty();
    connect(ann, counting);
    assertThat(asked).containsExactly(ann.hello());
  }

  @ParameterizedTest
  @EnumSource(Side.class)
  void aNodeKeyOtherThanTheOneOfTheTlsCertificateIsRefused(Side side) {
    HandshakeStep step =
        bob.side(side, keys("somebody").publicKey())
            .onMessage(new HandshakeState.AwaitsHello(), ann.hello());
    assertFailed(step, "wrong-node-key", RefusalCode.WRONG_NODE_KEY);
  }

  @ParameterizedTest
  @EnumSource(Side.class)
  void aConnectionToItselfIsRefused(Side side) {
    HandshakeStep step =
        bob.side(side, bob.nodeKey().publicKey())
            .onMessage(new HandshakeState.AwaitsHello(), bob.withNonce("another").hello());
    assertFailed(step, "self-connection", RefusalCode.SELF_CONNECTION);
  }

  @Test
  void aListenerOfAnotherNetworkIsRefusedByTheDialer() {
    Handshake dialer = ann.side(Side.DIALER, bob.nodeKey().publicKey());
    HandshakeStep step =
        dialer.onMessage(new HandshakeState.AwaitsHello(), bob.wants(DEVNET).hello());
    assertFailed(step, "wrong-network", RefusalCode.WRONG_NETWORK);
  }

  @Test
  void aProofFromAnotherConnectionIsRefused() {
    for (Node dialer : List.of(ann, ann.observing())) {
      HandshakeMessage.Proof old = proofOf(connect(dialer, bob), 1);
      Node later = bob.withNonce("a later connection");
      assertBadProof(listening(later, dialer.hello(), old));
      HandshakeMessage.Proof sameConnection = proofOf(connect(dialer, later), 1);
      assertThat(listening(later, dialer.hello(), sameConnection))
          .isInstanceOf(HandshakeStep.Established.class);
    }
  }

  @Test
  void aListenersOldProofIsRefusedByTheDialer() {
    HandshakeMessage.Proof old = proofOf(connect(ann, bob), 0);
    Node later = ann.withNonce("a later connection");
    Handshake dialer = later.side(Side.DIALER, bob.nodeKey().publicKey());
    assertBadProof(dialer.onMessage(new HandshakeState.DialerAwaitsProof(bob.hello()), old));
  }

  @Test
  void aProofForAnotherChainGenerationOrNetworkIsRefused() {
    for (Wanted other :
        List.of(
            new Wanted.Pair(OTHER),
            UNKNOWN,
            new Wanted.Unknown(NetworkId.TESTNET, 1),
            new Wanted.Pair(
                new GenesisPairId(NetworkId.TESTNET, 0, PAIR.alpha(), OTHER.delta())))) {
      HandshakeMessage.Proof foreign = proofOf(connect(ann.wants(other), granting(bob, other)), 1);
      assertBadProof(listening(bob, ann.hello(), foreign));
    }
  }

  @Test
  void aProofCannotBeReflectedToItsSigner() {
    Node mallory = Node.named("mallory");
    Hello claimsBob = mallory.hello();
    Handshake listener = bob.side(Side.LISTENER, mallory.nodeKey().publicKey());
    HandshakeStep.Continue answered =
        (HandshakeStep.Continue) listener.onMessage(new HandshakeState.AwaitsHello(), claimsBob);
    Hello bobs = (Hello) answered.send().getFirst();
    Transcript transcript = new Transcript(claimsBob, bobs);
    HandshakeMessage.Proof reflected =
        new HandshakeMessage.Proof(
            mallory.nodeKey().sign(transcript.signingBytes(Side.DIALER, Transcript.Key.NODE)),
            List.of(listener.proveValidatorKey(claimsBob, bob.validatorKey())),
            false);
    assertBadProof(listener.onMessage(answered.state(), reflected));
  }

  @Test
  void aNodeSignatureIsNoValidatorSignature() {
    Transcript transcript = new Transcript(ann.hello(), bob.hello());
    Bytes forNode = transcript.signingBytes(Side.DIALER, Transcript.Key.NODE);
    HandshakeMessage.Proof proof =
        new HandshakeMessage.Proof(
            ann.nodeKey().sign(forNode),
            List.of(
                new PeerMessage.KeyProof(
                    ann.validatorKey().publicKey(), ann.validatorKey().sign(forNode))),
            false);
    assertBadProof(listening(bob, ann.hello(), proof));
  }

  @Test
  void everyValidatorKeyMustSignThisConnection() {
    Handshake dialer = ann.side(Side.DIALER, bob.nodeKey().publicKey());
    Hello answer = connect(ann, bob).dialerResult().peer();
    HandshakeMessage.Proof honest = proofOf(connect(ann, bob), 1);
    PeerMessage.KeyProof first = honest.validators().getFirst();
    PeerMessage.KeyProof next = dialer.proveValidatorKey(answer, keys("next"));
    assertThat(
            listening(bob, ann.hello(), Records.with(honest, "validators", List.of(first, next))))
        .isInstanceOf(HandshakeStep.Established.class);
    PeerMessage.KeyProof elsewhere =
        dialer.proveValidatorKey(bob.withNonce("other").hello(), keys("next"));
    assertBadProof(
        listening(bob, ann.hello(), Records.with(honest, "validators", List.of(first, elsewhere))));
  }

  @Test
  void anAlteredHelloBreaksTheProof() {
    Ending honest = connect(ann, bob);
    Hello altered = ann.speaking(1, 7).hello();
    assertBadProof(listening(bob, altered, proofOf(honest, 1)));
  }

  @Test
  void everyMessageThatIsNotAwaitedEndsTheHandshake() {
    Samples samples = new Samples(9);
    List<HandshakeState> states =
        List.of(
            new HandshakeState.AwaitsHello(),
            new HandshakeState.DialerAwaitsProof(bob.hello()),
            new HandshakeState.DialerAwaitsWelcome(bob.hello(), List.of()),
            new HandshakeState.ListenerAwaitsProof(bob.hello(), Scope.FULL));
    assertThat(states.stream().map(Object::getClass))
        .hasSameSizeAs(Samples.leaves(HandshakeState.class));
    for (HandshakeState state : states) {
      for (Class<?> leaf : Samples.leaves(HandshakeMessage.class)) {
        HandshakeMessage message = (HandshakeMessage) samples.of(leaf);
        Handshake dialer = ann.side(Side.DIALER, bob.nodeKey().publicKey());
        if (message instanceof HandshakeMessage.Refusal) {
          assertThat(((HandshakeStep.Failed) dialer.onMessage(state, message)).send()).isEmpty();
        } else if (message.frameKind() != state.expectedKind()) {
          assertFailed(
              dialer.onMessage(state, message),
              "unexpected-message",
              RefusalCode.UNEXPECTED_MESSAGE);
        }
      }
    }
  }

  @Test
  void everyRefusalThatIsSentFitsAFrameWithoutCertificates() {
    HandshakeStep step =
        bob.side(Side.LISTENER, keys("somebody").publicKey())
            .onMessage(new HandshakeState.AwaitsHello(), ann.hello());
    for (HandshakeMessage message : ((HandshakeStep.Failed) step).send()) {
      assertThat(new Envelope(message).canonical().length())
          .isLessThanOrEqualTo(Limits.UNASKED_BYTES);
    }
  }

  @Test
  void anEndpointHoldsForItsNetworkAloneAndOnlyWithItsValidatorsSignature() {
    Endpoint endpoint =
        new Endpoint(
            NetworkId.TESTNET,
            bob.validatorKey().publicKey(),
            bob.nodeKey().publicKey(),
            Optional.of(new ListenAddress("::1", 4000)),
            3,
            List.of());
    SignedEndpoint signed = SignedEndpoint.sign(endpoint, bob.validatorKey());
    assertThat(signed.verify(Ed25519.verifier())).isTrue();
    assertThat(SignedEndpoint.sign(endpoint, bob.nodeKey()).verify(Ed25519.verifier())).isFalse();
    for (Endpoint altered :
        List.of(
            Records.with(endpoint, "network", NetworkId.DEVNET),
            Records.with(endpoint, "nodeKey", ann.nodeKey().publicKey()),
            Records.with(endpoint, "serial", 4L))) {
      assertThat(new SignedEndpoint(altered, signed.signature()).verify(Ed25519.verifier()))
          .isFalse();
    }
  }

  private static void assertFailed(HandshakeStep step, String code, RefusalCode refusal) {
    HandshakeStep.Failed failed = (HandshakeStep.Failed) step;
    assertThat(failed.rejection().code()).isEqualTo(code);
    assertThat(failed.send())
        .extracting(sent -> ((HandshakeMessage.Refusal) sent).code())
        .containsExactly(refusal);
  }

  private static void assertBadProof(HandshakeStep step) {
    assertFailed(step, "bad-proof", RefusalCode.BAD_PROOF);
  }

  /** Returns the listener's response to a proof that follows this hello. */
  private static HandshakeStep listening(Node node, Hello dialer, HandshakeMessage.Proof proof) {
    Handshake listener = node.side(Side.LISTENER, dialer.nodeKey());
    HandshakeStep.Continue greeted =
        (HandshakeStep.Continue) listener.onMessage(new HandshakeState.AwaitsHello(), dialer);
    return listener.onMessage(greeted.state(), proof);
  }

  /** Returns the listener's proof (0) or the dialer's proof (1) from a successful handshake. */
  private static HandshakeMessage.Proof proofOf(Ending ending, int index) {
    return ending.said().stream()
        .filter(HandshakeMessage.Proof.class::isInstance)
        .map(HandshakeMessage.Proof.class::cast)
        .toList()
        .get(index);
  }

  /** Exchanges encoded frames between two nodes until both have finished or neither sends more. */
  private static Ending connect(Node dialing, Node listening) {
    Handshake dialer = dialing.side(Side.DIALER, listening.nodeKey().publicKey());
    Handshake listener = listening.side(Side.LISTENER, dialing.nodeKey().publicKey());
    HandshakeStep dialerStep = dialer.begin();
    HandshakeStep listenerStep = listener.begin();
    List<HandshakeMessage> said = new ArrayList<>();
    List<HandshakeMessage> toListener = new ArrayList<>(dialerStep.send());
    List<HandshakeMessage> toDialer = new ArrayList<>(listenerStep.send());
    while (!toListener.isEmpty() || !toDialer.isEmpty()) {
      if (!toListener.isEmpty()) {
        HandshakeMessage message = transmitted(toListener.remove(0), Phase.ACCEPTING, said);
        if (listenerStep instanceof HandshakeStep.Continue at) {
          listenerStep = listener.onMessage(at.state(), message);
          toDialer.addAll(
              WireClient.messagesWithProofs(listener, listenerStep, listening.validatorKeys()));
        }
      } else {
        HandshakeMessage message = transmitted(toDialer.remove(0), Phase.DIALING, said);
        if (dialerStep instanceof HandshakeStep.Continue at) {
          dialerStep = dialer.onMessage(at.state(), message);
          toListener.addAll(
              WireClient.messagesWithProofs(dialer, dialerStep, dialing.validatorKeys()));
        }
      }
    }
    return new Ending(dialerStep, listenerStep, said);
  }

  private static HandshakeMessage transmitted(
      HandshakeMessage message, Phase phase, List<HandshakeMessage> said) {
    said.add(message);
    FrameReader reader = new FrameReader();
    reader.feed(Frames.encode(message));
    FrameRead.Whole frame = (FrameRead.Whole) reader.next(phase);
    return (HandshakeMessage) Envelope.decode(frame.kind(), frame.content()).orThrow();
  }

  private static Node granting(Node node, Wanted wanted) {
    return node.admitting(granting(wanted.pairId().isPresent() ? Scope.FULL : Scope.BOOTSTRAP));
  }

  private static Admission granting(Scope scope) {
    return hello -> new Admission.Decision.Granted(scope);
  }

  private static Admission refusing(HandshakeMessage.Refusal refusal) {
    return hello -> new Admission.Decision.Refused(refusal);
  }

  private static Signer keys(String name) {
    return KeyPair.ofSeed(hash(name).bytes());
  }
}
