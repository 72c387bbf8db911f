package org.alphadelta.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.Failures;
import org.alphadelta.cli.Shell;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.PinFile;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.genesis.AttestationTally;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;

/**
 * Fetches a genesis from a node's public port. Only canonical bytes count; the node's JSON is for
 * people.
 */
public final class RemoteGenesis {
  private RemoteGenesis() {}

  /** The pair a node runs; exit code 3 when it contradicts itself. */
  public static GenesisPair pair(NodeHttpClient node) {
    JsonNode json = node.get("/network/genesis");
    GenesisPair pair =
        new GenesisPair(
            decoded(json.path("alpha").path("canonical"), Genesis.CODEC),
            decoded(json.path("delta").path("canonical"), Genesis.CODEC));
    Failures.requireValid(node, GenesisGenerator.check(pair));
    return pair;
  }

  /** The pair a node runs; with a pin file only if enough of its governors attest that pair. */
  public static GenesisPair pair(NodeHttpClient node, Optional<Path> pins, Shell shell)
      throws IOException, ConfigException {
    GenesisPair pair = pair(node);
    if (pins.isPresent()) {
      Pins pinned = PinFile.read(pins.get());
      Failures.requireValid(node, GenesisGenerator.check(pair, pinned));
      requireAttested(node, pair, pinned);
    } else {
      shell.say(
          "note: the genesis is this node's claim; with --pins FILE the pinned governors must"
              + " attest it");
    }
    return pair;
  }

  private static void requireAttested(NodeHttpClient node, GenesisPair pair, Pins pins) {
    List<SignedAttestation> attestations = new ArrayList<>();
    for (JsonNode one : node.get("/network/genesis/certificate").path("attestations")) {
      attestations.add(decoded(one.path("canonical"), SignedAttestation.CODEC));
    }
    AttestationTally agreement =
        AttestationTally.of(pins).withAll(attestations, Ed25519.verifier());
    String found =
        switch (agreement.result()) {
          case AttestationTally.Result.Agreed agreed when isOf(agreed, pair) -> "";
          case AttestationTally.Result.Agreed agreed -> "attestations of " + agreed.pair();
          case AttestationTally.Result.Short tooFew -> "attestations of " + tooFew.words();
          case AttestationTally.Result.Disputed disputed ->
              "governors that disagree: at most "
                  + disputed.have()
                  + " of "
                  + disputed.needed()
                  + " needed";
        };
    if (!found.isEmpty()) {
      throw OperatorError.no(
          node.toString(),
          found,
          pins.needed() + " attestations of pinned governors for " + pair.id());
    }
  }

  public static <T extends Canonical> T decoded(JsonNode hex, Codec<T> codec) {
    return decoded(hex(hex), codec);
  }

  public static <T extends Canonical> T decoded(Bytes bytes, Codec<T> codec) {
    return switch (codec.decode(bytes)) {
      case Decoded.Ok<T>(T value) -> value;
      case Decoded.Malformed<T>(var rejection) ->
          throw OperatorError.no("the node's answer", rejection.sentence(), "a " + codec.type());
    };
  }

  static Bytes hex(JsonNode hex) {
    try {
      return Bytes.ofHex(hex.asText(""));
    } catch (IllegalArgumentException e) {
      throw OperatorError.no("the node's answer", "'" + hex.asText("") + "'", "hexadecimal digits");
    }
  }

  private static boolean isOf(AttestationTally.Result.Agreed agreed, GenesisPair pair) {
    return agreed.pair().equals(pair.id())
        && agreed.alpha().equals(Manifest.of(pair.alpha().canonical()))
        && agreed.delta().equals(Manifest.of(pair.delta().canonical()));
  }
}
