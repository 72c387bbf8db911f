package org.alphadelta.trust;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;

/**
 * One of the adversary's peers. On each connection it picks a story, a pace, and how often it mixes
 * in answers from other stories, corrupts them or stays silent. It never gives up.
 */
final class ByzantinePeer implements Remote {
  private final Identity identity;
  private final List<NetworkStory> stories;
  private final NetworkStory truth;
  private final NamedRandom dice;
  private final Coverage coverage;
  private final Set<PeerMessage> lies = Sets.newIdentityHashSet();
  private final Set<String> arrived = new TreeSet<>();

  /**
   * The kinds of request that it answers truly on this connection, so as not to be dropped early.
   */
  private List<Class<?>> truthful = List.of();

  private NetworkStory story;
  private int erraticPercent;
  private int slowestTicks;
  private int connections;

  ByzantinePeer(
      Identity identity,
      List<NetworkStory> stories,
      NetworkStory truth,
      NamedRandom dice,
      Coverage coverage) {
    this.identity = identity;
    this.stories = stories;
    this.truth = truth;
    this.dice = dice.fork();
    this.coverage = coverage;
    this.story = stories.getFirst();
  }

  @Override
  public Identity identity() {
    return identity;
  }

  @Override
  public int ticksToConnect() {
    return dice.chance(50) ? 0 : dice.between(1, 30);
  }

  /** Only an untrusted peer can return under a new node key. */
  @Override
  public Identity connect() {
    story = dice.pick(stories);
    erraticPercent = dice.pick(List.of(0, 0, 10, 40));
    slowestTicks = dice.pick(List.of(0, 0, 0, 5, 60));
    truthful =
        dice.chance(40)
            ? List.of()
            : some(
                List.of(
                    GenesisMessage.AttestationsRequest.class,
                    GenesisMessage.CertificatesRequest.class,
                    StateMessage.ChangesRequest.class,
                    StateMessage.AncestorRequest.class));
    arrived.clear();
    connections++;
    return identity.peerClass() == PeerClass.UNTRUSTED
        ? new Identity(identity.name() + "." + connections, identity.peerClass(), identity.keys())
        : identity;
  }

  @Override
  public List<PeerMessage> answer(PeerMessage message, Optional<GenesisPairId> pair) {
    NetworkStory usual = truthful.contains(message.getClass()) ? truth : story;
    NetworkStory told =
        !dice.chance(erraticPercent) ? usual : dice.chance(50) ? truth : dice.pick(stories);
    // Requests for files and state are rare, so more of their answers are corrupted.
    boolean isRare =
        message instanceof GenesisMessage.ParametersRequest
            || message instanceof StateMessage.ChunkRequest
            || message instanceof StateMessage.OutlineRequest;
    Optional<PeerMessage> answer =
        new StoryServer(told)
            .answer(message, pair)
            .filter(any -> !dice.chance(erraticPercent / 2))
            .map(
                one ->
                    dice.chance(
                            erraticPercent + (isRare && slowestTicks + erraticPercent > 0 ? 30 : 0))
                        ? corrupted(one)
                        : one);
    if (!answer.equals(new StoryServer(truth).answer(message, pair))) {
      answer.ifPresent(lies::add);
    }
    return answer.stream().toList();
  }

  private PeerMessage corrupted(PeerMessage message) {
    return switch (message) {
      case GenesisMessage.ParametersResponse file ->
          Records.with(file, "content", flipped(file.content()));
      case StateMessage.ChunkResponse chunk ->
          Records.with(chunk, "content", flipped(chunk.content()));
      case StateMessage.OutlineResponse outline ->
          Records.with(outline, "content", flipped(outline.content()));
      case StateMessage.ChangesResponse page ->
          ChangePage.CODEC
              .decode(page.content())
              .toOptional()
              .map(
                  all ->
                      Records.with(
                          page,
                          "content",
                          new ChangePage(some(all.changes()), all.split()).canonical()))
              .orElse(page);
      case StateMessage.AncestorResponse response ->
          Records.with(
              response,
              "proof",
              response
                  .proof()
                  .map(
                      proof ->
                          Records.with(
                              proof,
                              "ancestor",
                              new BlockId(
                                  proof.ancestor().height(),
                                  new Hash(flipped(proof.ancestor().hash().bytes()))))));
      case GenesisMessage.Attestations all ->
          new GenesisMessage.Attestations(some(all.attestations()), some(all.headers()));
      case GenesisMessage.Certificates all ->
          new GenesisMessage.Certificates(all.certificates().stream().map(this::spliced).toList());
      default -> message;
    };
  }

  /** Drops parts of a certificate, or gives it the attestations of another story. */
  private UpgradeCertificate spliced(UpgradeCertificate certificate) {
    SortedMap<PublicKey, SignedAttestation> others = new TreeMap<>();
    dice
        .pick(stories)
        .find(certificate.source().network(), certificate.source().generation())
        .stream()
        .flatMap(one -> one.attestations().stream())
        .forEach(one -> others.putIfAbsent(one.attestation().governor(), one));
    return switch (dice.between(0, 3)) {
      case 0 -> Records.with(certificate, "changes", some(certificate.changes()));
      case 1 -> Records.with(certificate, "yesVotes", some(certificate.yesVotes()));
      default -> Records.with(certificate, "attestations", List.copyOf(others.values()));
    };
  }

  private <T> List<T> some(List<T> all) {
    return all.stream().filter(any -> dice.chance(60)).toList();
  }

  private Bytes flipped(Bytes content) {
    byte[] bytes = content.toArray();
    if (bytes.length > 0) {
      bytes[dice.between(0, bytes.length - 1L)] ^= 1;
    }
    return Bytes.of(bytes);
  }

  @Override
  public int ticksToAnswer() {
    return dice.between(0, slowestTicks);
  }

  @Override
  public List<PeerMessage> volunteer() {
    if (!dice.chance(8)) {
      return List.of();
    }
    ChainId about = dice.pick(story.generations()).alpha().id();
    return answer(
        dice.chance(50)
            ? new GenesisMessage.AttestationsRequest(about.network(), about.generation())
            : new GenesisMessage.CertificatesRequest(about.network(), about.generation()),
        Optional.empty());
  }

  @Override
  public boolean hangsUp() {
    return dice.chance(erraticPercent > 0 ? 3 : 1) && dice.chance(50);
  }

  @Override
  public void delivered(PeerMessage message) {
    if (lies.remove(message)) {
      arrived.add(message.getClass().getSimpleName());
    }
  }

  @Override
  public void dropped(String reason) {
    arrived.forEach(lie -> coverage.refused(lie, reason));
  }
}
