package org.alphadelta.cli.client;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Streams;
import java.util.List;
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
import org.alphadelta.genesis.Pins;
import org.alphadelta.ledger.BlockPin;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.CommitteeChange;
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
    String changesPath = network + "/" + kind(at).label() + "/committee-changes?from=";
    ChainTrust trust = genesisTrust(pair, entry, node);
    while (trust.changes().size() < statedChanges(entry)) {
      int known = trust.changes().size();
      JsonNode page = node.get(changesPath + known + (query.isEmpty() ? "" : "&" + query));
      trust = follow(trust, changes(page, node), node);
      if (trust.changes().size() == known) {
        throw OperatorError.no(node + " withholds validator changes. Try another node.");
      }
    }
    ProvenEntry proven = verify(pair, trust, entry, block, node);
    proven.requireKey(at, node);
    return proven;
  }

  /** Returns the trust in the genesis committee of the chain that an entry is about. */
  public static ChainTrust genesisTrust(GenesisPair pair, JsonNode entry, Object source) {
    ChainKind kind = kind(canonical(entry.path("proof"), StateProof.CODEC, source).at());
    return new ChainTrust(
        pair.of(kind).header().chain(),
        pair.committee(),
        new VerifiedSignatures(Ed25519.verifier()));
  }

  /** Returns how many validator changes a node says that an entry's proof needs. */
  public static int statedChanges(JsonNode entry) {
    return entry.path("proof").path("changes").asInt(0);
  }

  /** Decodes a page of validator changes. Fails with exit code 3 if it is malformed. */
  public static List<CommitteeChange> changes(JsonNode page, Object source) {
    return Streams.stream(page.path("changes"))
        .map(hex -> decoded(hex, CommitteeChange.CODEC, source))
        .toList();
  }

  /** Follows further validator changes. Fails with exit code 3 if one is not proven. */
  public static ChainTrust follow(ChainTrust trust, List<CommitteeChange> next, Object source) {
    return trust.follow(next).orThrow(why -> failure(why, source));
  }

  /**
   * Verifies a node's response to a state query with {@code ?proof=true}.
   *
   * @param trust the {@link #genesisTrust} after the validator changes that the node has shown
   * @param block the node's response for the entry's block; empty for the genesis state
   * @param source the node or file that supplied the responses, for error messages
   * @throws OperatorError with exit code 3 if the responses do not prove the entry, or 4 if they
   *     lack the proof that the committee has changed
   */
  public static ProvenEntry verify(
      GenesisPair pair, ChainTrust trust, JsonNode entry, Optional<JsonNode> block, Object source) {
    StateProof proof = canonical(entry.path("proof"), StateProof.CODEC, source);
    GenesisHeader genesis = pair.of(trust.chain().kind()).header();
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
      int changes = (int) trust.changes().keySet().stream().filter(at -> at <= height).count();
      var version = new StateApi.Version(trust.chain(), height, hash, root, split, changes);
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

  /**
   * Returns this entry if the pins name no block of its chain, or if it holds at or after that
   * block. Fails with exit code 3 otherwise, because keys that have left may have signed it.
   */
  public ProvenEntry requirePinned(Optional<Pins> pins, Object source) {
    Optional<BlockPin> pinned = pins.flatMap(all -> all.block(trust.chain()));
    if (pinned.isEmpty()) {
      return this;
    }
    BlockPin pin = pinned.get();
    if (height() < pin.height()) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the proof is from height %s, before the pinned block %s. Request the key again"
                  + " from a node that has reached that block.",
              source, height(), pin.height()));
    }
    require(pin.checkChanges(trust), source);
    require(header.flatMap(one -> pin.checkHeader(one, split.map(SplitProof::header))), source);
    return this;
  }

  /** Returns a pin of this entry's block. */
  public BlockPin pin() {
    return BlockPin.of(
        trust,
        height(),
        header.map(Header::hash).orElse(trust.chain().genesis()),
        split.map(SplitProof::header).or(() -> header.filter(one -> one.upgrade().isPresent())));
  }

  /** Turns a rejection by {@link ChainTrust} into an error that says what to do. */
  public static void require(Optional<Rejection> rejection, Object source) {
    if (rejection.isPresent()) {
      throw failure(rejection.get(), source);
    }
  }

  private static OperatorError failure(Rejection rejection, Object source) {
    String line = source + ": " + rejection.sentence();
    return switch (rejection.code()) {
      case ChainTrust.SPLIT_UNKNOWN ->
          new OperatorError(
              ExitCode.CANNOT_TELL,
              line + " Request the key again, and keep the fields proof.split and proof.changes.");
      case ChainTrust.OTHER_CHAIN ->
          OperatorError.no(
              line + " If you mean that chain, get its genesis with 'adn genesis fetch --pins'.");
      case BlockPin.CONTRADICTED ->
          OperatorError.no(
              line + " The node is behind that block or has a false history. Try another node.");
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
