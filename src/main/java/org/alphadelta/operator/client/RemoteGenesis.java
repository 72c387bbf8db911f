package org.alphadelta.operator.client;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.AttestationTally;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.KnownHistories;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.proof.History;

/**
 * Fetches the genesis blocks of Alpha and Delta from a node's public port. The blocks are decoded
 * from the canonical bytes in the response.
 */
public final class RemoteGenesis {
  private static final String CERTIFICATE_PATH = "/network/genesis/certificate";
  private static final String CANONICAL_PATH = "/network/genesis?canonical=true";

  /** The note for a user who has given no pin file. */
  public static final String UNVERIFIED =
      "note: the genesis from this node is not verified. Add --pins FILE to require "
          + "attestations from the governors that you trust.";

  /**
   * What a caller knows from its own files.
   *
   * @param certificates those that a node may lack
   * @param histories those of its executed chains, which overrule a node's
   */
  public record Own(List<UpgradeCertificate> certificates, List<History> histories) {
    public static final Own NONE = new Own(List.of(), List.of());
  }

  /** The pins from which a genesis is verified, and the file that errors name for them. */
  public record Root(Pins pins, Path file) {
    public static Root read(Path file) throws ConfigException {
      return new Root(PinFile.read(file), file);
    }
  }

  private RemoteGenesis() {}

  /**
   * Fetches the genesis blocks of the Alpha and Delta chains that the node runs. Fails with exit
   * code 3 if the blocks are inconsistent.
   */
  public static GenesisPair fetchPair(NodeHttpClient node) {
    GenesisPairJson json = node.get("/network/genesis", GenesisPairJson.class);
    if (json.alpha().canonical().isEmpty() || json.delta().canonical().isEmpty()) {
      // The JSON leaves out the bytes of a genesis that lists many accounts.
      return decodeValidPair(node, node.getBytesIfFound(CANONICAL_PATH).orElse(Bytes.EMPTY));
    }
    GenesisPair pair =
        new GenesisPair(
            decode(json.alpha().canonical().get(), Genesis.CODEC),
            decode(json.delta().canonical().get(), Genesis.CODEC));
    OperatorError.requireValid(node, GenesisGenerator.check(pair));
    return pair;
  }

  /** Fetches the genesis blocks of chains from before an upgrade, if the node stores them. */
  public static Optional<GenesisPair> fetchEarlierPair(
      NodeHttpClient node, NetworkId network, int generation) {
    return node.getBytesIfFound(
            CANONICAL_PATH + "&network=" + network + "&generation=" + generation)
        .map(bytes -> decodeValidPair(node, bytes));
  }

  private static GenesisPair decodeValidPair(NodeHttpClient node, Bytes bytes) {
    GenesisPair pair = decode(bytes, GenesisPair.CODEC);
    OperatorError.requireValid(node, GenesisGenerator.check(pair));
    return pair;
  }

  /**
   * Fetches the genesis blocks of the Alpha and Delta chains that the node runs. {@code pins}
   * optionally names a file that lists trusted governors. If it is given, fails with exit code 3
   * unless enough of those governors have signed the genesis hashes. If the file is of an earlier
   * generation, the node's upgrade certificates must lead from it to this genesis.
   */
  public static GenesisPair fetchPair(
      NodeHttpClient node, Optional<Path> pins, Consumer<String> warn)
      throws IOException, ConfigException {
    if (pins.isPresent()) {
      return verifyFromPins(node, pins.get()).pair();
    }
    GenesisPair pair = fetchPair(node);
    warn.accept(UNVERIFIED);
    return pair;
  }

  /**
   * Verifies the node's genesis from a pin file, and returns a client that knows the pins and the
   * node's upgrade certificates. Fails with exit code 3 if the genesis is unproven or disputed.
   */
  public static LightClient verifyFromPins(NodeHttpClient node, Path pins) throws ConfigException {
    return verifyFromPins(node, Root.read(pins), true, Own.NONE);
  }

  private static LightClient verifyFromPins(
      NodeHttpClient node, Root root, boolean needsAttestations, Own own) {
    GenesisPair pair = fetchPair(node);
    Trust trust =
        Trust.of(
            root.pins(),
            new KnownHistories(own.histories(), List.of()),
            Stream.concat(own.certificates().stream(), fetchUpgradeCertificates(node).stream())
                .toList(),
            Ed25519.verifier());
    return verifyFromPins(
        node,
        pair,
        trust,
        root.file(),
        governors -> needsAttestations || governors.genesis().isEmpty(),
        () ->
            Json.mapList(
                node.get(CERTIFICATE_PATH, GenesisCertificateJson.class).attestations(),
                json -> decode(json.canonical(), SignedAttestation.CODEC)));
  }

  /**
   * Verifies a genesis from any untrusted source, and returns a client for its chains. Fails with
   * exit code 3 if it is unproven or disputed.
   *
   * @param node names the source in errors
   * @param trust has the content of the file {@code pins}, and the source's upgrade certificates
   * @param needsAttestations tests the pins of the pair's generation. It must hold if they name no
   *     genesis.
   */
  public static LightClient verifyFromPins(
      Object node,
      GenesisPair pair,
      Trust trust,
      Path pins,
      Predicate<Pins> needsAttestations,
      Supplier<List<SignedAttestation>> attestations) {
    LightClient.throwIfRejected(trust.findDispute(), node);
    WrongPins.requireNoRelaunch(node, pair, trust.pins(), pins);
    Pins governors = derivePinsThroughUpgrades(node, pair.id(), trust);
    WrongPins.requireMatch(node, pair, governors, pins);
    if (needsAttestations.test(governors)) {
      requireAttested(node, pair, governors, attestations.get());
    }
    LightClient client = new LightClient(pair, trust, new VerifiedSignatures(Ed25519.verifier()));
    LightClient.throwIfRejected(client.checkNoConflictingHistories(), node);
    return client;
  }

  /**
   * Like {@link #verifyFromPins}, but needs no attestations if the pin file or a certificate names
   * the genesis hashes. This is for a governor whose own attestation may be the missing one.
   */
  public static LightClient verifyByHashOrAttestations(NodeHttpClient node, Root root, Own own) {
    return verifyFromPins(node, root, false, own);
  }

  /** Returns a client that trusts a genesis and knows the node's upgrade certificates. */
  public static LightClient createClientTrustingGenesis(NodeHttpClient node, GenesisPair pair) {
    LightClient client = LightClient.of(pair, Optional.empty());
    client.addCertificates(fetchUpgradeCertificates(node));
    return client;
  }

  /** Fetches the node's upgrade certificates, without verifying them. */
  public static List<UpgradeCertificate> fetchUpgradeCertificates(NodeHttpClient node) {
    return node.getIfFound(CERTIFICATE_PATH, GenesisCertificateJson.class).stream()
        .flatMap(json -> json.upgrades().stream())
        .limit(2L * Succession.MAX_UPGRADES)
        .map(json -> decode(json.canonical(), UpgradeCertificate.CODEC))
        .toList();
  }

  /**
   * Follows the node's upgrade certificates to the pins, with genesis hashes, of a pair's
   * generation.
   */
  private static Pins derivePinsThroughUpgrades(Object node, GenesisPairId pair, Trust trust) {
    return trust
        .upgradesFromPinnedGeneration()
        .findPrefixTo(pair)
        .map(Succession::newestPins)
        .orElseThrow(
            () ->
                OperatorError.no(
                    lenientFormat(
                        "%s: the node runs %s, and its upgrade certificates do not lead there"
                            + " from the pinned governors of %s g%s. Check the pin file, or"
                            + " try another node.",
                        node, pair, trust.pins().network(), trust.pins().generation())));
  }

  private static void requireAttested(
      Object node, GenesisPair pair, Pins pins, List<SignedAttestation> attestations) {
    AttestationTally tally =
        AttestationTally.of(pins).withAllValid(attestations, Ed25519.verifier());
    String found =
        switch (tally.result()) {
          case AttestationTally.Result.Agreed agreed when agreed.pair().equals(pair.id()) -> "";
          case AttestationTally.Result.Agreed agreed -> "they attest " + agreed.pair();
          case AttestationTally.Result.Short tooFew -> "attestations: " + tooFew.describe();
          case AttestationTally.Result.Disputed disputed -> disputed.describe();
        };
    if (!found.isEmpty()) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the pinned governors do not confirm %s (%s). Check the pin file, or try another"
                  + " node.",
              node, pair.id(), found));
    }
  }

  /** Decodes canonical bytes from a node. Fails with exit code 3 if they are malformed. */
  public static <T extends Canonical> T decode(Bytes bytes, Codec<T> codec) {
    return codec
        .decode(bytes)
        .orThrow(
            why ->
                OperatorError.no(
                    lenientFormat(
                        "The node's response does not contain a valid %s (%s).",
                        codec.type(), why.sentence())));
  }
}
