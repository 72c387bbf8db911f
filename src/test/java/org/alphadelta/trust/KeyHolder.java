package org.alphadelta.trust;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.protocol.wire.PeerClass;

/** Knows the whole truth, holds the keys of a {@link Keyring}, and runs any number of peers. */
record KeyHolder(NetworkStory truth, Keyring keys, NamedRandom dice, Coverage coverage) {

  KeyHolder(NetworkStory truth, NamedRandom dice, Coverage coverage) {
    this(truth, new Keyring(truth, dice, Set.of()), dice, coverage);
  }

  /** Returns the index of a generation, mostly of one in which the adversary has had a quorum. */
  int anyIndex() {
    int index = dice.between(0, truth.lastIndex());
    return keys.isRecent(Pin.ofGenesis(truth, index), index)
        ? dice.between(0, truth.lastIndex())
        : index;
  }

  StoryForger forger(int index) {
    return new StoryForger(truth, keys, index, dice);
  }

  /**
   * Returns one to three peers that lie about a range of generations. The victim may have
   * configured them.
   */
  List<Remote> peers(int first, int last) {
    return IntStream.range(0, dice.between(1, 3))
        .mapToObj(
            i ->
                new Remote.Identity(
                    "byzantine " + i,
                    dice.chance(40) ? PeerClass.PINNED : PeerClass.UNTRUSTED,
                    List.of()))
        .map(
            identity ->
                peer(identity, dice.between(1, 2), () -> forger(dice.between(first, last)).forge()))
        .toList();
  }

  Remote peer(Remote.Identity identity, int stories, Supplier<NetworkStory> forgeries) {
    return new ByzantinePeer(
        identity, Stream.generate(forgeries).limit(stories).toList(), truth, dice, coverage);
  }
}
