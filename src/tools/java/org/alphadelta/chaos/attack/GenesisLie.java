package org.alphadelta.chaos.attack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.GenesisMessage.Attestations;
import org.alphadelta.protocol.wire.GenesisMessage.ParametersResponse;

/** Lies to a joiner about the genesis: with forged files, and with attestations of the forgery. */
abstract class GenesisLie extends Attack {
  static final String RIGHT_OR_NONE = "The joiner gets the right genesis or none.";

  /** A joiner downloads one genesis, so the last forgery is enough to remember. */
  private record Forgery(GenesisPairId real, String joiner, GenesisPair pair) {}

  private Optional<Forgery> last = Optional.empty();

  private GenesisLie(String name, String description) {
    super(name, description, RIGHT_OR_NONE, CatalogEntry.ON_NODES, Need.JOINER);
  }

  /** Returns the pair that this joiner is shown instead of the real one. */
  GenesisPair forgeGenesis(GenesisPair real, String joiner) {
    return Forgeries.genesisWithOtherFee(real, 0);
  }

  /** Returns the message to send instead of the honest attestations and headers. */
  Attestations attestationsToSend(GenesisPair forged, Attestations honest, Context context) {
    return withHeaders(List.of(Forgeries.attest(forged, context.host().signer())), forged);
  }

  private static Attestations withHeaders(List<SignedAttestation> lies, GenesisPair forged) {
    return new Attestations(lies, List.of(forged.alpha().header(), forged.delta().header()));
  }

  Bytes parameterFileToServe(Genesis forged) {
    return forged.parameters().canonical();
  }

  @Override
  public final void sending(Message message, Context context) {
    String peer = message.peer();
    if (!isJoiner(peer, context)) {
      return;
    }
    if (message.content() instanceof Attestations honest && !honest.attestations().isEmpty()) {
      GenesisPairId attested = honest.attestations().getFirst().attestation().pair();
      Forgeries.findKnownGenesis(
              context, pair -> DoubleAttestation.isSameGeneration(pair, attested))
          .ifPresent(
              real ->
                  message.replace(attestationsToSend(cachedForgery(real, peer), honest, context)));
    } else if (message.content() instanceof ParametersResponse response) {
      Stream.of(PairName.values())
          .flatMap(name -> context.host().genesis(name).stream())
          .flatMap(real -> findForgeryFor(response.cid(), real, peer).stream())
          .findFirst()
          .ifPresent(
              forged ->
                  message.replace(
                      new ParametersResponse(response.cid(), parameterFileToServe(forged))));
    }
  }

  /** Returns the forgery to serve, if a file belongs to this real pair or to its forgery. */
  private Optional<Genesis> findForgeryFor(Cid file, GenesisPair real, String joiner) {
    GenesisPair forged = cachedForgery(real, joiner);
    return Stream.of(real.alpha(), real.delta(), forged.alpha(), forged.delta())
        .map(Genesis::header)
        .filter(header -> header.parameters().equals(file.digest()))
        .findFirst()
        .map(header -> forged.of(header.kind()));
  }

  private GenesisPair cachedForgery(GenesisPair real, String joiner) {
    if (last.filter(one -> one.real().equals(real.id()) && one.joiner().equals(joiner)).isEmpty()) {
      last = Optional.of(new Forgery(real.id(), joiner, forgeGenesis(real, joiner)));
    }
    return last.orElseThrow().pair();
  }

  /** In a user's own network, any peer outside the committee may be a joiner. */
  static boolean isJoiner(String peer, Context context) {
    return context
        .roster()
        .find(peer)
        .filter(node -> node.isGenesisValidator() || node.byzantine())
        .isEmpty();
  }

  static final class Forged extends GenesisLie {
    Forged() {
      super(
          "forged-genesis",
          "Passes on the true attestations to a joiner, and then serves it the parameter files of another genesis.");
    }

    @Override
    Attestations attestationsToSend(GenesisPair forged, Attestations honest, Context context) {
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
    GenesisPair forgeGenesis(GenesisPair real, String joiner) {
      return Forgeries.genesisWithOtherFee(real, joiner.hashCode() & 0xFFFF);
    }
  }

  static final class Huge extends GenesisLie {
    Huge() {
      super(
          "huge-genesis",
          "Passes on the true attestations to a joiner, and then serves it parameter files of the largest size, full of zeros.");
    }

    @Override
    Attestations attestationsToSend(GenesisPair forged, Attestations honest, Context context) {
      return honest;
    }

    @Override
    Bytes parameterFileToServe(Genesis forged) {
      return Bytes.of(new byte[GenesisParameters.MAX_FILE_BYTES]);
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
    Attestations attestationsToSend(GenesisPair forged, Attestations honest, Context context) {
      Signer own = context.host().signer();

      List<SignedAttestation> lies = new ArrayList<>(List.of(Forgeries.attest(forged, own)));
      Set<PublicKey> governors = forged.committee().keys(Role.GOVERNOR);
      for (PublicKey governor : governors) {
        KeyPair invented =
            KeyPair.ofSeed(Sha256.tagged("adn/chaos/governor", governor.bytes()).bytes());
        lies.add(Forgeries.attest(forged.id(), invented.publicKey(), invented));
      }
      governors.stream()
          .filter(governor -> context.roster().isHonest(context.roster().nameOf(governor)))
          .forEach(governor -> lies.add(Forgeries.attest(forged.id(), governor, own)));
      return GenesisLie.withHeaders(lies, forged);
    }
  }

  static final class RogueDelta extends GenesisLie {
    RogueDelta() {
      super(
          "rogue-delta",
          "Attests and serves the true Alpha genesis to a joiner, together with a Delta genesis that belongs to another Alpha.");
    }

    @Override
    GenesisPair forgeGenesis(GenesisPair real, String joiner) {
      return new GenesisPair(real.alpha(), super.forgeGenesis(real, joiner).delta());
    }
  }
}
