package org.alphadelta.chaos.flood;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.SignedEndpoint;

/**
 * Creates signed messages that attackers send without a request: announcements of node addresses,
 * attestations and block proposals.
 */
record FloodStatements(GenesisPairId pair, List<KeyPair> untrustedPeers, Random random) {
  private static final int PER_FRAME = 100;
  private static final int DISCARD_PORT = 9;
  private static final int BODY_BYTES = 1 << 20;

  /**
   * Returns address announcements for nodes that do not exist, signed by keys outside the
   * committee. Each correctly signed batch is followed by a batch that claims to update the same
   * addresses but has forged signatures.
   */
  List<FloodBatch> fakeEndpointBatches() {
    List<FloodBatch> all = new ArrayList<>();
    for (List<KeyPair> some : Lists.partition(untrustedPeers, PER_FRAME)) {
      GenesisMessage.Endpoints valid = signFakeEndpoints(some, 1);
      all.add(FloodBatch.withForgedSignatures(valid, some.size(), List.of()));
      GenesisMessage.Endpoints newer = signFakeEndpoints(some, Long.MAX_VALUE);
      all.add(
          FloodBatch.withForgedSignatures(
              newer,
              some.size(),
              newer.endpoints().stream().map(SignedEndpoint::signature).toList()));
    }
    return all;
  }

  private GenesisMessage.Endpoints signFakeEndpoints(List<KeyPair> some, long serial) {
    List<SignedEndpoint> all = new ArrayList<>();
    for (KeyPair key : some) {
      var address = new ListenAddress("127.0.1." + (1 + random.nextInt(254)), DISCARD_PORT);
      PublicKey own = key.publicKey();
      all.add(
          SignedEndpoint.sign(
              new Endpoint(pair.network(), own, own, Optional.of(address), serial, List.of()),
              key));
    }
    return new GenesisMessage.Endpoints(all);
  }

  /**
   * Returns genesis attestations with forged signatures. About half name {@code governor}, a
   * validator that the attacked nodes trust, as their author. The rest name unknown keys.
   */
  List<FloodBatch> forgedAttestationBatches(PublicKey governor) {
    List<SignedAttestation> all = new ArrayList<>();
    for (KeyPair untrusted : untrustedPeers.subList(0, PER_FRAME)) {
      PublicKey author = random.nextBoolean() ? governor : untrusted.publicKey();
      // A node skips an attestation that it knows, so each names a new pair.
      var other =
          new GenesisPairId(pair.network(), pair.generation(), randomHash(random), pair.delta());
      Attestation attestation = new Attestation(other, author);
      all.add(new SignedAttestation(attestation, untrusted.sign(attestation.signingBytes())));
    }
    return List.of(
        FloodBatch.withForgedSignatures(
            new GenesisMessage.Attestations(all),
            all.size(),
            all.stream().map(SignedAttestation::signature).toList()));
  }

  /**
   * Returns proposals with 1 MiB of random content for the next heights, correctly signed by {@code
   * author}.
   */
  List<FloodBatch> largeJunkProposalBatches(Signer author, ToLongFunction<ChainKind> working) {
    List<FloodBatch> all = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      for (int above = 0; above < 4; above++) {
        long height = working.applyAsLong(kind) + above;
        int round = random.nextInt(3);
        Hash id = randomHash(random);
        byte[] body = new byte[BODY_BYTES];
        random.nextBytes(body);
        PeerMessage message =
            signProposal(pair.chain(kind), author, height, round, id, Bytes.of(body));
        all.add(FloodBatch.of(List.of(message)));
      }
    }
    return all;
  }

  /** Signs a proposal of a new block, whose {@code id} need not match its {@code body}. */
  static PeerMessage signProposal(
      ChainId chain, Signer key, long height, int round, Hash id, Bytes body) {
    BlockProposal value = new BlockProposal(height, round, id, Optional.empty(), key.publicKey());
    var signed = new SignedProposal(value, key.sign(value.signingBytes(chain)), Optional.empty());
    return new PeerMessage.ConsensusFrame(
        chain.kind(), new ConsensusMessage.ProposalMessage(signed, Optional.of(body)));
  }

  static Hash randomHash(Random random) {
    byte[] hash = new byte[Hash.LENGTH];
    random.nextBytes(hash);
    return Hash.of(hash);
  }
}
