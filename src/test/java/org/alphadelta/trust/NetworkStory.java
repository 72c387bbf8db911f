package org.alphadelta.trust;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/** The truth about a network, or a forgery of it: its generations, oldest first. */
record NetworkStory(List<PairVersion> generations) {

  PairVersion get(int index) {
    return generations.get(index);
  }

  int lastIndex() {
    return generations.size() - 1;
  }

  /** Returns the story that has these generations from an index on. */
  NetworkStory continued(int index, List<PairVersion> rest) {
    return new NetworkStory(
        Stream.concat(generations.stream().limit(index), rest.stream()).toList());
  }

  Optional<PairVersion> find(NetworkId network, int generation) {
    return generations.stream()
        .filter(
            one ->
                one.alpha().id().network() == network
                    && one.alpha().id().generation() == generation)
        .findFirst();
  }

  Optional<PairVersion> find(GenesisPairId pair) {
    return find(pair.network(), pair.generation()).filter(one -> one.id().equals(pair));
  }

  Optional<ChainVersion> find(ChainId chain) {
    return chains().filter(one -> one.id().equals(chain)).findFirst();
  }

  Stream<ChainVersion> chains() {
    return generations.stream().flatMap(one -> one.chains().stream());
  }

  List<UpgradeCertificate> certificates() {
    return generations.stream().flatMap(one -> one.certificate().stream()).toList();
  }

  boolean contains(Header header) {
    return find(header.chain())
        .filter(chain -> chain.contains(header.height(), header.hash()))
        .isPresent();
  }

  /** Returns the best proof of the accounts that a chain inherits. */
  Optional<Inheritance> inheritance(ChainId heir) {
    return IntStream.rangeClosed(1, lastIndex())
        .filter(i -> get(i).inherits() && get(i).of(heir.kind()).id().equals(heir))
        .boxed()
        .findFirst()
        .flatMap(i -> get(i).firstBlock(heir.kind()).or(() -> get(i - 1).bequest(heir.kind())));
  }
}
