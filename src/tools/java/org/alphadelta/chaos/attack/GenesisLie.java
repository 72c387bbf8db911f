package org.alphadelta.chaos.attack;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.DoubleAttestation;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.wire.GenesisMessage;

/** Lies to a joiner about the genesis: with forged chunks, and with attestations of the forgery. */
abstract class GenesisLie extends Attack {
  static final String RIGHT_OR_NONE = "The joiner gets the right genesis or none.";

  /** A joiner downloads one genesis, so the last forgery is enough to remember. */
  private record Forgery(GenesisPairId real, String joiner, GenesisPair pair) {}

  private Optional<Forgery> last = Optional.empty();

  private GenesisLie(String name, String description) {
    super(name, description, RIGHT_OR_NONE, CatalogEntry.ON_NODES, Need.JOINER);
  }

  /** Returns the pair that this joiner is shown instead of the real one. */
  GenesisPair forge(GenesisPair real, String joiner) {
    return Forgeries.genesis(real, 0);
  }

  /** Returns the attestations to send instead of the honest ones. */
  List<SignedAttestation> attest(
      GenesisPair forged, List<SignedAttestation> honest, Context context) {
    return List.of(Forgeries.attest(forged, context.host().signer()));
  }

  Bytes chunk(Genesis forged, int index) {
    Bytes file = forged.canonical();
    int from = Math.min(file.length(), index * Manifest.CHUNK_BYTES);
    return file.slice(from, Math.min(file.length(), from + Manifest.CHUNK_BYTES));
  }

  @Override
  public final void sending(Message message, Context context) {
    String peer = message.peer();
    if (!isJoiner(peer, context)) {
      return;
    }
    if (message.content() instanceof GenesisMessage.Attestations(var honest) && !honest.isEmpty()) {
      Forgeries.known(
              context,
              pair -> DoubleAttestation.sameSlot(pair, honest.getFirst().attestation().pair()))
          .map(real -> attest(forged(real, peer), honest, context))
          .ifPresent(lies -> message.replace(GenesisMessage.Attestations.batches(lies).getFirst()));
    } else if (message.content() instanceof GenesisMessage.GenesisChunk real) {
      Forgeries.known(context, pair -> pair.alpha().equals(real.alpha()))
          .map(pair -> forged(pair, peer))
          .or(() -> last.map(Forgery::pair))
          .map(forged -> chunk(forged.of(real.chain()), real.index()))
          .map(
              lie -> new GenesisMessage.GenesisChunk(real.alpha(), real.chain(), real.index(), lie))
          .ifPresent(message::replace);
    }
  }

  private GenesisPair forged(GenesisPair real, String joiner) {
    if (last.filter(one -> one.real().equals(real.id()) && one.joiner().equals(joiner)).isEmpty()) {
      last = Optional.of(new Forgery(real.id(), joiner, forge(real, joiner)));
    }
    return last.orElseThrow().pair();
  }

  /** In a user's own network, any peer outside the committee may be a joiner. */
  static boolean isJoiner(String peer, Context context) {
    return context
        .roster()
        .find(peer)
        .filter(node -> node.isMember() || node.byzantine())
        .isEmpty();
  }

  static final class Forged extends GenesisLie {
    Forged() {
      super(
          "forged-genesis",
          "Passes on the true attestations to a joiner, and then serves it the chunks of another genesis.");
    }

    @Override
    List<SignedAttestation> attest(
        GenesisPair forged, List<SignedAttestation> honest, Context context) {
      return honest;
    }
  }

  static final class Split extends GenesisLie {
    Split() {
      super(
          "split-genesis",
          "Attests and serves a different genesis to each joiner, and hides what the governors have attested.");
    }

    @Override
    GenesisPair forge(GenesisPair real, String joiner) {
      return Forgeries.genesis(real, joiner.hashCode() & 0xFFFF);
    }
  }

  static final class Huge extends GenesisLie {
    Huge() {
      super(
          "huge-genesis",
          "Attests two genesis files of 200 MiB to a joiner, and answers every request with a chunk of the largest size.");
    }

    @Override
    List<SignedAttestation> attest(
        GenesisPair forged, List<SignedAttestation> honest, Context context) {
      Signer signer = context.host().signer();
      Hash filler = Manifest.chunkHash(chunk(forged.alpha(), 0));
      Manifest huge =
          new Manifest(Manifest.MAX_SIZE, Collections.nCopies(Manifest.MAX_CHUNKS, filler));
      Attestation said = new Attestation(forged.id(), huge, huge, signer.publicKey());
      return List.of(Forgeries.attest(said, signer.publicKey(), signer));
    }

    @Override
    Bytes chunk(Genesis forged, int index) {
      return Bytes.of(new byte[Manifest.CHUNK_BYTES]);
    }
  }

  static final class LyingGovernors extends GenesisLie {
    LyingGovernors() {
      super(
          "lying-governors",
          "Shows a joiner another genesis, attested by itself, by governors that it has made up, and in the names of the honest governors.");
    }

    /** The invalid signatures come last, because a joiner stops reading at the first. */
    @Override
    List<SignedAttestation> attest(
        GenesisPair forged, List<SignedAttestation> honest, Context context) {
      Signer own = context.host().signer();
      SignedAttestation first = Forgeries.attest(forged, own);
      List<SignedAttestation> lies = new ArrayList<>(List.of(first));
      Set<PublicKey> governors = forged.committee().keys(Role.GOVERNOR);
      for (PublicKey governor : governors) {
        KeyPair invented =
            KeyPair.ofSeed(Sha256.tagged("adn/chaos/governor", governor.bytes()).bytes());
        lies.add(Forgeries.attest(first.attestation(), invented.publicKey(), invented));
      }
      governors.stream()
          .filter(governor -> context.roster().isHonest(context.roster().nameOf(governor)))
          .forEach(governor -> lies.add(Forgeries.attest(first.attestation(), governor, own)));
      return lies;
    }
  }

  static final class RogueDelta extends GenesisLie {
    RogueDelta() {
      super(
          "rogue-delta",
          "Attests and serves the true Alpha genesis to a joiner, together with a Delta genesis that belongs to another Alpha.");
    }

    @Override
    GenesisPair forge(GenesisPair real, String joiner) {
      return new GenesisPair(real.alpha(), super.forge(real, joiner).delta());
    }
  }
}
