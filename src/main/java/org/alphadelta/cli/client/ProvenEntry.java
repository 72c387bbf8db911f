package org.alphadelta.cli.client;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.alphadelta.api.json.StateApi;
import org.alphadelta.api.json.StateApi.StateEntryJson;
import org.alphadelta.api.json.StateApi.StateValueJson;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.VerifiedSignatures;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.SplitProof;
import org.alphadelta.ledger.StateProof;
import org.alphadelta.ledger.tree.StateKey;

/**
 * An entry of the chain state from an untrusted node, verified from a trusted genesis with {@link
 * ChainTrust}. Only the binary encodings in the node's responses are read.
 *
 * @param header the certified block after which the entry holds; empty for the genesis state
 * @param split the verified change of the chain's committee, if the node sent one
 * @param json the response that an honest node gives for this entry
 */
public record ProvenEntry(
    ChainTrust trust,
    StateProof proof,
    Optional<Header> header,
    Optional<SplitProof> split,
    StateEntryJson<StateValueJson> json) {

  /**
   * Requests an entry and its block from a node, and verifies them. Fails like {@link #verify}, and
   * with exit code 3 if the node proves another key.
   */
  public static ProvenEntry fetch(NodeHttpClient node, GenesisPair pair, StateKey at) {
    return fetch(node, pair, at, "/network", "");
  }

  /** Like {@link #fetch}, for chains that the node ran before an upgrade. */
  public static ProvenEntry fetchEarlier(NodeHttpClient node, GenesisPair pair, StateKey at) {
    return fetch(node, pair, at, "/" + pair.id().network(), "generation=" + pair.id().generation());
  }

  private static ProvenEntry fetch(
      NodeHttpClient node, GenesisPair pair, StateKey at, String network, String query) {
    record Stated(long height) {}
    String path =
        network + "/program/" + at.program() + "/mapping/" + at.mapping() + "/" + at.key();
    JsonNode entry = node.get(path + "?proof=true" + (query.isEmpty() ? "" : "&" + query));
    long height = node.read(entry, Stated.class).height();
    String blockPath = network + "/" + kind(at).label() + "/block/" + height;
    Optional<JsonNode> block =
        height == 0
            ? Optional.empty()
            : Optional.of(node.get(blockPath + (query.isEmpty() ? "" : "?" + query)));
    ProvenEntry proven = verify(pair, entry, block, node);
    proven.requireKey(at, node);
    return proven;
  }

  /**
   * Verifies a node's response to a state query with {@code ?proof=true}.
   *
   * @param block the node's response for the entry's block; empty for the genesis state
   * @param source the node or file that supplied the responses, for error messages
   * @throws OperatorError with exit code 3 if the responses do not prove the entry, or 4 if they
   *     lack the proof that the committee has changed
   */
  public static ProvenEntry verify(
      GenesisPair pair, JsonNode entry, Optional<JsonNode> block, Object source) {
    StateProof proof = canonical(entry.path("proof"), StateProof.CODEC, source);
    GenesisHeader genesis = pair.of(kind(proof.at())).header();
    ChainTrust trust =
        new ChainTrust(
            genesis.chain(), pair.committee(), new VerifiedSignatures(Ed25519.verifier()));
    Optional<SplitProof> split =
        Optional.of(entry.path("proof").path("split"))
            .filter(hex -> block.isPresent() && !hex.isMissingNode())
            .map(hex -> decoded(hex, SplitProof.CODEC, source));
    Optional<Header> header = block.map(one -> certified(one, trust, proof, split, source));
    if (header.isEmpty() && genesis.inherits()) {
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          lenientFormat(
              "%s: %s inherits its accounts, so nothing can be proven before its first block. Ask again later.",
              source, trust.chain()));
    }
    long height = header.map(Header::height).orElse(0L);
    Hash root = header.map(Header::stateRoot).orElse(genesis.stateRoot());
    if (!proof.verify(root)) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the proof does not match the state root of block %s of %s.",
              source, height, trust.chain()));
    }
    Hash hash = header.map(Header::hash).orElse(genesis.hash());
    try {
      var version = new StateApi.Version(trust.chain(), height, hash, root, split);
      return new ProvenEntry(trust, proof, header, split, version.entry(proof, true));
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the proof is not for a valid entry of %s (%s).",
              source, trust.chain(), e.getMessage()));
    }
  }

  private static Header certified(
      JsonNode block,
      ChainTrust trust,
      StateProof proof,
      Optional<SplitProof> split,
      Object source) {
    Header header = canonical(block.path("header"), Header.CODEC, source);
    var certificate = canonical(block.path("certificate"), CommitCertificate.CODEC, source);
    require(trust.checkState(header, certificate, proof.mappings(), split), source);
    return header;
  }

  /** Returns the height after which the entry holds; 0 is the genesis. */
  public long height() {
    return json.height();
  }

  /** Fails with exit code 3 unless this entry has the expected key. */
  public void requireKey(StateKey expected, Object source) {
    if (!proof.at().equals(expected)) {
      throw OperatorError.no(
          lenientFormat("%s: found a proof for %s, expected %s.", source, proof.at(), expected));
    }
  }

  /** Turns a rejection by {@link ChainTrust} into an error that says what to do. */
  public static void require(Optional<Rejection> rejection, Object source) {
    if (rejection.isEmpty()) {
      return;
    }
    String line = source + ": " + rejection.get().sentence();
    throw switch (rejection.get().code()) {
      case ChainTrust.SPLIT_UNKNOWN ->
          new OperatorError(
              ExitCode.CANNOT_TELL,
              line + " Request the key again, and keep the response's field proof.split.");
      case ChainTrust.OTHER_CHAIN ->
          OperatorError.no(
              line + " If you mean that chain, get its genesis with 'adn genesis fetch --pins'.");
      default -> OperatorError.no(line);
    };
  }

  /**
   * Decodes the field {@code canonical} of a JSON object. Fails with exit code 3 if it is missing
   * or malformed.
   */
  public static <T extends Canonical> T canonical(JsonNode json, Codec<T> codec, Object source) {
    return decoded(json.path("canonical"), codec, source);
  }

  private static <T extends Canonical> T decoded(JsonNode hex, Codec<T> codec, Object source) {
    try {
      return codec.decode(Bytes.ofHex(hex.asText(""))).orThrow();
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(
          lenientFormat(
              "%s: a response lacks a valid %s in hexadecimal. Request it again.",
              source, codec.type()));
    }
  }

  private static ChainKind kind(StateKey at) {
    return at.program().equals(Mappings.program(ChainKind.DELTA))
        ? ChainKind.DELTA
        : ChainKind.ALPHA;
  }
}
