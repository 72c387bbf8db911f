package org.alphadelta.trust;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.ledger.sync.AncestorQuery;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;

/** Answers peer requests from one story, as a node would if that story were true. */
final class StoryServer {
  private final NetworkStory story;
  private final Map<Hash, Bytes> chunks = new HashMap<>();

  StoryServer(NetworkStory story) {
    this.story = story;
  }

  /**
   * Returns the response to a message, if it needs one. {@code pair} is the one that its sender
   * runs.
   */
  Optional<PeerMessage> answer(PeerMessage message, Optional<GenesisPairId> pair) {
    Optional<PairVersion> running = pair.flatMap(story::find);
    return switch (message) {
      case GenesisMessage.Request request -> Optional.of(answer(request));
      case PeerMessage.ChainStatus status ->
          running
              .map(one -> one.of(status.chain()).tip())
              .map(tip -> new PeerMessage.ChainStatus(status.chain(), tip.height(), tip.hash(), 0));
      case PeerMessage.BlocksRequest ask ->
          running.map(
              one ->
                  new PeerMessage.BlocksResponse(
                      ask.chain(),
                      one.of(ask.chain()).steps().tailMap(ask.from()).values().stream()
                          .limit(ask.count())
                          .map(step -> step.block().canonical())
                          .toList()));
      default -> Optional.empty();
    };
  }

  private PeerMessage answer(GenesisMessage.Request request) {
    return switch (request) {
      case GenesisMessage.AttestationsRequest ask ->
          story
              .find(ask.network(), ask.generation())
              .map(one -> Pairs.offer(one.pair(), one.attestations()))
              .orElse(new GenesisMessage.Attestations(List.of()));
      case GenesisMessage.CertificatesRequest ask ->
          new GenesisMessage.Certificates(
              story.certificates().stream().filter(ask::matches).toList());
      case GenesisMessage.ParametersRequest ask ->
          story.generations().stream()
              .map(one -> Pairs.file(one.pair(), ask))
              .filter(response -> !response.content().isEmpty())
              .findFirst()
              .orElse(new GenesisMessage.ParametersResponse(ask.cid(), Bytes.EMPTY));
      case StateMessage.SnapshotRequest ask ->
          new StateMessage.SnapshotResponse(
              bytes(story.find(ask.pair()).flatMap(PairVersion::snapshot)));
      case StateMessage.ChangesRequest ask ->
          new StateMessage.ChangesResponse(
              ask.chain(),
              bytes(
                  story
                      .find(ask.chain())
                      .map(chain -> ChangePage.of(chain.changes(), chain.split(), ask.page()))),
              0);
      case StateMessage.AncestorRequest(AncestorQuery query) ->
          new StateMessage.AncestorResponse(
              query, story.find(query.chain()).flatMap(chain -> chain.prove(query)));
      case StateMessage.InheritanceRequest ask ->
          new StateMessage.InheritanceResponse(ask.chain(), bytes(story.inheritance(ask.chain())));
      case StateMessage.OutlineRequest ask ->
          new StateMessage.OutlineResponse(ask.tree(), bytes(outline(ask.tree())));
      case StateMessage.ChunkRequest ask ->
          new StateMessage.ChunkResponse(
              ask.tree(),
              ask.part(),
              outline(ask.tree())
                  .map(any -> chunks.getOrDefault(ask.part(), Bytes.EMPTY))
                  .orElse(Bytes.EMPTY));
    };
  }

  private Optional<StateOutline> outline(Hash root) {
    return story
        .chains()
        .flatMap(chain -> Stream.concat(chain.trees(), chain.upTo(1).trees()))
        .filter(tree -> tree.root().hash().equals(root))
        .findFirst()
        .map(
            tree ->
                StatePartitioner.divide(
                    tree.leaves(), (part, chunk) -> chunks.put(part.hash(), chunk.canonical())));
  }

  private static Bytes bytes(Optional<? extends Canonical> value) {
    return value.map(Canonical::canonical).orElse(Bytes.EMPTY);
  }
}
