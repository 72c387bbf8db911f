package org.alphadelta.node.api;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * An account's life through an upgrade that inherits, and one that does not. One validator stays
 * each time.
 */
final class FeedStory {
  static final int OWNER = 9;
  static final Address ADDRESS = new Address(NetworkId.TESTNET, Actors.v(OWNER));
  static final int ACTIVATION = 22;
  static final int CLOSING = 2;

  /** A transfer costs 10 credits, and 100 more for a new account. */
  private static final ChainParameters PRICES =
      new ChainParameters(400, 5, 8, 2, 100, 3, 10, 0, 2, 100);

  static final List<UpgradeCertificate> CERTIFICATES = new ArrayList<>();

  /** The ids of the account's transfers that count. */
  static final List<Hash> COUNTING = new ArrayList<>();

  record Era(GenesisPair pair, TestChains chains) {
    ChainHead head(ChainKind kind) {
      return kind == ALPHA ? chains.alpha : chains.delta;
    }

    List<CertifiedBlock> blocks(ChainKind kind) {
      return kind == ALPHA ? chains.alphaBlocks : chains.deltaBlocks;
    }

    /** Makes one block in which a sender pays 5 credits to each recipient. */
    private void pay(ChainKind kind, int sender, int... recipients) {
      ChainHead head = head(kind);
      long sequence = head.state().account(Actors.v(sender)).nextSequence();
      SignedTransaction[] signed = new SignedTransaction[recipients.length];
      for (int i = 0; i < signed.length; i++) {
        signed[i] =
            TestChains.sign(
                head.chain(),
                Actors.pair(sender),
                sequence + i,
                TestChains.pay(Actors.v(recipients[i]), 5));
        if (head.split().isEmpty() && (sender == OWNER || recipients[i] == OWNER)) {
          COUNTING.add(signed[i].id());
        }
      }
      if (kind == ALPHA) {
        chains.alphaBlock(signed);
      } else {
        chains.deltaBlock(signed);
      }
    }
  }

  static final Era FIRST = first();
  static final Era HEIR = upgrade(FIRST, true);
  static final Era FRESH = upgrade(HEIR, false);

  private FeedStory() {}

  private static Era first() {
    GenesisPair pair = pair(0, Optional.empty(), false);
    Era era =
        new Era(
            pair,
            new TestChains(
                List.of(
                    GenesisGenerator.origin(pair.alpha()), GenesisGenerator.origin(pair.delta()))));
    era.pay(ALPHA, 1, IntStream.generate(() -> OWNER).limit(60).toArray());
    return busy(era);
  }

  private static Era busy(Era era) {
    era.pay(ALPHA, OWNER, 8, 8, OWNER);
    era.pay(ALPHA, 1, 2, OWNER);
    era.chains.alphaTo(4);
    era.pay(DELTA, OWNER, 8);
    return era;
  }

  private static Era upgrade(Era old, boolean inherits) {
    GenesisPair next =
        pair(old.pair.id().generation() + 1, Optional.of(old.pair.alpha().hash()), inherits);
    Hash id =
        old.chains.upgrade(
            Records.with(Pairs.terms(old.pair, next, ACTIVATION), "readinessRequired", false),
            List.of(1, 2, 3));
    SimStore store = new SimStore();
    old.chains.storeAlpha(store);
    CERTIFICATES.add(
        UpgradeCertificates.assembleFromChain(
                old.chains.alpha, store, id, Pairs.attestations(old.pair, 1, 4))
            .orElseThrow());
    old.pay(DELTA, 1, OWNER);
    List<ChainOrigin> origins =
        Stream.of(ALPHA, DELTA)
            .map(
                kind ->
                    inherits
                        ? GenesisGenerator.origin(
                            next.of(kind), old.head(kind).state().trees().getFirst())
                        : GenesisGenerator.origin(next.of(kind)))
            .toList();
    old.pay(ALPHA, 1, OWNER);
    old.pay(DELTA, 1, OWNER);
    return busy(new Era(next, new TestChains(origins)));
  }

  private static GenesisPair pair(int generation, Optional<Hash> predecessor, boolean inherits) {
    List<GenesisAccount> accounts =
        List.of(
            new GenesisAccount(Actors.v(1), 100_000),
            new GenesisAccount(ADDRESS.key(), 1_000 + generation));
    Function<ChainKind, GenesisParameters> of =
        kind -> {
          var listing =
              GenesisParameters.of(
                  NetworkId.TESTNET, generation, kind, PRICES, 3, Actors.committee(4, 0), accounts);
          return inherits ? listing.withInheritedAccounts() : listing;
        };
    return GenesisGenerator.generatePair(of.apply(ALPHA), of.apply(DELTA), predecessor);
  }
}
