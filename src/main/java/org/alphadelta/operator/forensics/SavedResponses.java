package org.alphadelta.operator.forensics;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.ChainApi.AncestorProofJson;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.ChangeProofsJson;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.ForkProof;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import tools.jackson.databind.JsonNode;

/**
 * A file with a node's JSON responses: one state entry with its proof, the block at its height, the
 * pages of validator changes if the proof needs any, and optionally committees of the same chain
 * and further blocks, their proofs and changes of either chain.
 *
 * <p>People and scripts believe the readable fields of a file that has passed. Each response is
 * therefore rebuilt from verified data, and every field in the file must equal the rebuilt field.
 * Fields may be left out, except from the value of a shown key, but not added or repeated.
 */
public record SavedResponses(Path file, List<JsonNode> responses) {
  /**
   * Enough for two full blocks, whose JSON is about seven times their binary size, or for about
   * 20,000 changes of four validators.
   */
  private static final int MAX_BYTES = 32 << 20;

  private static final int MAX_RESPONSES = 256;
  private static final int MAX_QUOTED_CHARS = 100;

  /** Reads a file, or standard input for {@code -}. Fails with exit code 2 if it is malformed. */
  public static SavedResponses read(Path file) throws IOException {
    return of(file, InputFile.readBytes(file, MAX_BYTES));
  }

  static SavedResponses of(Path file, Bytes content) {
    try {
      return new SavedResponses(file, Json.parseAll(content, MAX_RESPONSES));
    } catch (Json.MalformedException e) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: the content must be at most %s JSON responses of a node, without repeated"
                  + " fields. See --help.",
              file, MAX_RESPONSES));
    }
  }

  /** Verifies every response, and returns the entry. Fails like {@link ProvenEntry#verify}. */
  public ProvenEntry verify(LightClient client) {
    List<JsonNode> entries = responses.stream().filter(one -> one.has("proof")).toList();
    if (entries.size() != 1) {
      throw invalidFileError(
          "exactly one response must contain a proof. Request the key with ?proof=true.");
    }
    JsonNode entry = entries.getFirst();
    ChainKind kind = ProvenEntry.chainKindOf(entry, file);
    Optional<JsonNode> block = findEntryBlock(entry, kind);
    SavedHistory own = verifyAndLoadHistory(client, kind, entry);
    SavedHistory other =
        verifyAndLoadHistory(
            client, kind == ChainKind.ALPHA ? ChainKind.DELTA : ChainKind.ALPHA, entry);
    ProvenEntry proven = ProvenEntry.verify(client, own.verifiedChanges(), entry, block, file);
    for (SavedHistory history : List.of(own, other)) {
      history.requireAllBlocksProven(
          decodeAncestorProofs(history.verifiedChanges().chain().kind()));
    }
    for (JsonNode response : responses) {
      JsonNode rebuilt =
          Json.parse(Json.write(rebuildResponse(response, proven, client.pair().id())).utf8());
      requireFieldsMatch("", response, rebuilt);
      if (response.has("proof")) {
        requireWholeValue(response, rebuilt.path("value"));
      }
    }
    return proven;
  }

  /** Returns the changes, splits and blocks of all responses, without verifying them. */
  ForkProof toUnverifiedForkProof() {
    List<JsonNode> blocks = responses.stream().filter(one -> one.has("header")).toList();
    return new ForkProof(
        responses.stream()
            .flatMap(
                one ->
                    Stream.concat(
                        ProvenEntry.decodeCommitteeChanges(one, file).stream(),
                        ProvenEntry.decodeClaimedSplit(one, file)
                            .map(SplitProof::asChange)
                            .stream()))
            .toList(),
        Json.mapList(blocks, this::decodeHeader),
        blocks.stream().flatMap(block -> decodeCertificate(block).stream()).toList(),
        List.of());
  }

  /** Shows the client every validator change and block of one chain. */
  private SavedHistory verifyAndLoadHistory(LightClient client, ChainKind kind, JsonNode entry) {
    Stream<CommitteeChange> changes =
        responses.stream()
            .flatMap(page -> ProvenEntry.decodeCommitteeChanges(page, file).stream())
            .filter(change -> change.header().chain().kind() == kind);
    SavedHistory history = new SavedHistory(file, client, kind, changes);
    if (kind == ProvenEntry.chainKindOf(entry, file)) {
      history.requireAtLeastChanges(ProvenEntry.claimedCommitteeChangeCount(entry));
    }
    Optional<SplitProof> split = ProvenEntry.decodeClaimedSplit(entry, file);
    blocks(kind)
        .forEach(
            block ->
                history.verifyAndAddBlock(decodeHeader(block), decodeCertificate(block), split));
    return history;
  }

  private Stream<JsonNode> blocks(ChainKind kind) {
    return responses.stream()
        .filter(one -> one.has("header") && decodeHeader(one).chain().kind() == kind);
  }

  /** Refuses an entry that shows its key but hides its value, which would read as "absent". */
  private void requireWholeValue(JsonNode entry, JsonNode proven) {
    if ((entry.has("key") || entry.has("value"))
        && !proven.isNull()
        && !proven.equals(entry.path("value"))) {
      throw invalidFileError(
          "the key has a value, but the field value is missing or incomplete. Request the key again.");
    }
  }

  /** Returns the block at the entry's height, by default the highest, or empty for the genesis. */
  private Optional<JsonNode> findEntryBlock(JsonNode entry, ChainKind kind) {
    Optional<JsonNode> block =
        blocks(kind)
            .filter(one -> decodeHeader(one).height() == entry.path("height").asLong(0))
            .findFirst()
            .or(
                () ->
                    blocks(kind).max(Comparator.comparingLong(one -> decodeHeader(one).height())));
    String height = Long.toString(block.map(one -> decodeHeader(one).height()).orElse(0L));
    String stated = entry.path("height").asString(block.isPresent() ? height : "");
    if (!stated.equals(height)) {
      throw invalidFileError(
          block.isEmpty()
              ? "no response is a block of the proof's chain. Add the block at the proof's height."
              : lenientFormat(
                  "the proof claims height %s, but the block has height %s. Request the block at"
                      + " the proof's height; a proof at height 0 needs no block.",
                  truncate(stated), height));
    }
    return block;
  }

  private Header decodeHeader(JsonNode block) {
    return ProvenEntry.decodeCanonicalField(block.path("header"), Header.CODEC, file);
  }

  private Optional<CommitCertificate> decodeCertificate(JsonNode block) {
    return Optional.ofNullable(block.get("certificate"))
        .map(json -> ProvenEntry.decodeCanonicalField(json, CommitCertificate.CODEC, file));
  }

  private List<AncestorProof> decodeAncestorProofs(ChainKind kind) {
    return responses.stream()
        .filter(one -> one.has("under"))
        .map(this::decodeAncestorProof)
        .filter(proof -> proof.descendant().chain().kind() == kind)
        .toList();
  }

  private AncestorProof decodeAncestorProof(JsonNode response) {
    return ProvenEntry.decodeCanonicalField(response, AncestorProof.CODEC, file);
  }

  private Record rebuildResponse(JsonNode response, ProvenEntry proven, GenesisPairId pair) {
    if (response.has("proof")) {
      return proven.json();
    }
    if (response.has("header")) {
      return rebuildBlock(response, proven);
    }
    if (response.has("under")) {
      return AncestorProofJson.of(decodeAncestorProof(response));
    }
    if (response.has("members")) {
      return rebuildCommittee(response, proven);
    }
    if (response.has("changes")) {
      return rebuildCommitteeChangePage(response, pair);
    }
    throw invalidFileError(
        "a response is not a proof, a block, a committee or a page of changes. Remove it.");
  }

  private ChangeProofsJson rebuildCommitteeChangePage(JsonNode response, GenesisPairId pair) {
    List<CommitteeChange> changes = ProvenEntry.decodeCommitteeChanges(response, file);
    if (changes.isEmpty()) {
      boolean isDelta = response.at("/chain/chain").asString("").equals(ChainKind.DELTA.label());
      return ChangeProofsJson.of(
          pair.chain(isDelta ? ChainKind.DELTA : ChainKind.ALPHA),
          response.path("from").asInt(0),
          changes);
    }
    Header first = changes.getFirst().header();
    for (int i = 0; i < changes.size(); i++) {
      Header header = changes.get(i).header();
      if (!header.chain().equals(first.chain()) || header.epoch() != first.epoch() + i) {
        throw invalidFileError(
            "the validator changes on a page must be consecutive. Request the page again.");
      }
    }
    return ChangeProofsJson.of(first.chain(), first.epoch(), changes);
  }

  private BlockJson rebuildBlock(JsonNode response, ProvenEntry proven) {
    Header header = decodeHeader(response);
    List<SignedTransaction> transactions =
        Streams.stream(response.path("transactions"))
            .map(one -> ProvenEntry.decodeCanonicalField(one, SignedTransaction.CODEC, file))
            .toList();
    if (response.has("transactions")
        && !Block.transactionRoot(transactions).equals(header.transactionRoot())) {
      throw invalidFileError(
          "the transactions of block " + header.height() + " do not match its header.");
    }
    boolean afterSplit =
        proven
            .split()
            .filter(
                at -> at.header().chain().equals(header.chain()) && at.isBefore(header.height()))
            .isPresent();
    return BlockJson.of(
        new CommittedBlock(new Block(header, transactions), decodeCertificate(response)),
        afterSplit);
  }

  private CommitteeAtJson rebuildCommittee(JsonNode response, ProvenEntry proven) {
    long height = response.path("height").asLong(proven.height());
    if (height < 1 || height > proven.height()) {
      throw invalidFileError(
          "the proof says nothing about the committee at height " + height + ". Remove it.");
    }
    ChainId chain = proven.trust().chain();
    Committee committee = proven.trust().committee(height, proven.split());
    CommitteeJson members = CommitteeJson.of(chain.network(), committee);
    return new CommitteeAtJson(ChainIdJson.of(chain), height, members, committee.canonical());
  }

  private void requireFieldsMatch(String path, JsonNode shown, JsonNode proven) {
    if (shown.isObject() && proven.isObject()) {
      requireAfterSplitField(shown, proven);
      for (Map.Entry<String, JsonNode> field : shown.properties()) {
        requireFieldsMatch(
            path + "." + field.getKey(), field.getValue(), proven.path(field.getKey()));
      }
    } else if (shown.isArray() && proven.isArray() && shown.size() == proven.size()) {
      for (int i = 0; i < shown.size(); i++) {
        requireFieldsMatch(path + "." + i, shown.path(i), proven.path(i));
      }
    } else if (proven.isMissingNode()) {
      throw invalidFileError(
          "the field " + truncate(path.substring(1)) + " is not covered by the proof.");
    } else if (!shown.equals(proven)) {
      String value = proven.isContainer() ? "" : ", which has " + truncate(proven.toString());
      throw invalidFileError(
          "the field " + path.substring(1) + " differs from the canonical proof" + value + ".");
    }
  }

  /** Without its mark, a balance or a transfer after the split would read as one that counts. */
  private void requireAfterSplitField(JsonNode shown, JsonNode proven) {
    if (proven.has("after_split")
        && !shown.has("after_split")
        && (shown.has("value") || shown.has("payload"))) {
      throw invalidFileError(
          "the field after_split was removed from data that does not count. Request it again.");
    }
  }

  private static String truncate(String text) {
    return Ascii.truncate(text, MAX_QUOTED_CHARS, "...");
  }

  private OperatorError invalidFileError(String message) {
    return OperatorError.no(file + ": " + message);
  }
}
