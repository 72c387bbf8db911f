package org.alphadelta.operator.client;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Streams;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.node.api.json.StateApi.StateEntryJson;
import org.alphadelta.node.api.json.StateApi.StateValueJson;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.tree.StateKey;
import tools.jackson.databind.JsonNode;

/**
 * An entry of the chain state from an untrusted node, verified by a {@link LightClient}. Only the
 * binary encodings in the node's responses are read.
 *
 * @param trust the validator changes that came with the entry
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

  /** Returns the chain that an entry is about. */
  public static ChainKind chainKindOf(JsonNode entry, Object source) {
    return chainKindOf(decodeCanonicalField(entry.path("proof"), StateProof.CODEC, source).at());
  }

  static ChainKind chainKindOf(StateKey at) {
    return at.program().equals(Mappings.program(ChainKind.DELTA))
        ? ChainKind.DELTA
        : ChainKind.ALPHA;
  }

  /** Decodes the split that comes with an entry, without verifying it. */
  public static Optional<SplitProof> decodeClaimedSplit(JsonNode entry, Object source) {
    return Optional.of(entry.path("proof").path("split"))
        .filter(hex -> !hex.isMissingNode())
        .map(hex -> decodeHex(hex, SplitProof.CODEC, source));
  }

  /** Returns how many validator changes a node says that an entry's proof needs. */
  public static int claimedCommitteeChangeCount(JsonNode entry) {
    return entry.path("proof").path("changes").asInt(0);
  }

  /** Decodes a page of validator changes. Fails with exit code 3 if it is malformed. */
  public static List<CommitteeChange> decodeCommitteeChanges(JsonNode page, Object source) {
    return Streams.stream(page.path("changes"))
        .map(hex -> decodeHex(hex, CommitteeChange.CODEC, source))
        .toList();
  }

  /** Follows further validator changes. Fails with exit code 3 if one is not proven. */
  public static ChainTrust verifyCommitteeChanges(
      ChainTrust trust, List<CommitteeChange> next, Object source) {
    return trust.verifyChanges(next).orThrow(why -> LightClient.toError(why, source));
  }

  /**
   * Verifies a node's response to a state query with {@code ?proof=true}.
   *
   * @param trust the validator changes of the entry's chain, which {@code client} has been shown
   * @param block the node's response for the entry's block; empty for the genesis state
   * @param source the node or file that supplied the responses, for error messages
   * @throws OperatorError with exit code 3 if the responses do not prove the entry, or 4 if they
   *     lack a change of the committee
   */
  public static ProvenEntry verify(
      LightClient client,
      ChainTrust trust,
      JsonNode entry,
      Optional<JsonNode> block,
      Object source) {
    ProvenEntry signed = verifySignaturesAndHashes(client, trust, entry, block, source);
    LightClient.throwIfRejected(signed.checkHistoryAndNotBehind(client), source);
    return signed;
  }

  /**
   * Verifies signatures and hashes only. The caller must {@link #checkAgainstKnownHistory} who the
   * signers are.
   */
  static ProvenEntry verifySignaturesAndHashes(
      LightClient client,
      ChainTrust trust,
      JsonNode entry,
      Optional<JsonNode> block,
      Object source) {
    StateProof proof = decodeCanonicalField(entry.path("proof"), StateProof.CODEC, source);
    GenesisHeader genesis = client.pair().of(trust.chain().kind()).header();
    Optional<SplitProof> split = block.flatMap(one -> decodeClaimedSplit(entry, source));
    Optional<Header> header =
        block.map(one -> verifyCertifiedHeader(one, trust, proof, split, source));
    header.ifPresent(
        one ->
            client.addCommitteeHistory(
                truncateChangesToHeaderEpoch(trust, one, split),
                split.map(SplitProof::header).or(() -> header)));
    if (header.isEmpty() && genesis.inheritsAccounts()) {
      throw OperatorError.cannotTell(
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
      return new ProvenEntry(trust, proof, header, split, version.toEntryJson(proof, true));
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the proof is not for a valid entry of %s (%s).",
              source, trust.chain(), e.getMessage()));
    }
  }

  private static Header verifyCertifiedHeader(
      JsonNode block,
      ChainTrust trust,
      StateProof proof,
      Optional<SplitProof> split,
      Object source) {
    Header header = decodeCanonicalField(block.path("header"), Header.CODEC, source);
    var certificate =
        decodeCanonicalField(block.path("certificate"), CommitCertificate.CODEC, source);
    ChainTrust signers = truncateChangesToHeaderEpoch(trust, header, split);
    LightClient.throwIfRejected(
        signers.checkState(header, certificate, proof.mappings(), split), source);
    return header;
  }

  /**
   * Leaves out the changes that a block does not claim to follow, so that a rival is recognized.
   */
  private static ChainTrust truncateChangesToHeaderEpoch(
      ChainTrust trust, Header header, Optional<SplitProof> split) {
    return trust.withFirstChanges(split.map(SplitProof::header).orElse(header).epoch());
  }

  History committeeHistory() {
    return header
        .map(
            one ->
                truncateChangesToHeaderEpoch(trust, one, split)
                    .history(split)
                    .withHeaderIfCommitteeChanges(one))
        .orElseGet(() -> History.of(trust.chain()));
  }

  /** Checks this entry's block against everything that is known of its chain. */
  Optional<Rejection> checkAgainstKnownHistory(LightClient client) {
    return header.isPresent()
        ? client.checkAgainstKnownHistory(committeeHistory(), header.get())
        : client.checkGenesisNotOutdated(trust.chain());
  }

  /**
   * Like {@link #checkAgainstKnownHistory}, and also that the chain is not behind the other chain
   * of its pair.
   */
  Optional<Rejection> checkHistoryAndNotBehind(LightClient client) {
    return checkAgainstKnownHistory(client)
        .or(() -> client.checkNotBehindOtherChain(trust.chain().kind()));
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

  /** Returns a pin of this entry's block. */
  public BlockPin toBlockPin() {
    return BlockPin.of(
        committeeHistory(), height(), header.map(Header::hash).orElse(trust.chain().genesis()));
  }

  /**
   * Decodes the field {@code canonical} of a JSON object. Fails with exit code 3 if it is missing
   * or malformed.
   */
  public static <T extends Canonical> T decodeCanonicalField(
      JsonNode json, Codec<T> codec, Object source) {
    return decodeHex(json.path("canonical"), codec, source);
  }

  private static <T extends Canonical> T decodeHex(JsonNode hex, Codec<T> codec, Object source) {
    try {
      return codec.decode(Bytes.ofHex(hex.asString(""))).orThrow();
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(
          lenientFormat(
              "%s: a response lacks a valid %s in hexadecimal. Request it again.",
              source, codec.type()));
    }
  }
}
