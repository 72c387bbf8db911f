package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.api.json.ChainApi.CommitteeJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.StateApi.ChangeProofsJson;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.client.ProvenEntry;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.SignedTransaction;

/**
 * A file with a node's JSON responses: one state entry with its proof, the block at its height, the
 * pages of validator changes if the proof needs any, and optionally earlier blocks and committees
 * of the same chain.
 *
 * <p>People and scripts believe the readable fields of a file that has passed. Each response is
 * therefore rebuilt from verified data, and every field in the file must equal the rebuilt field.
 * Fields may be left out, except from the value of a shown key, but not added or repeated.
 */
record SavedResponses(Path file, List<JsonNode> responses) {
  /**
   * Enough for two full blocks, whose JSON is about seven times their binary size, or for about
   * 20,000 changes of four validators.
   */
  private static final int MAX_BYTES = 32 << 20;

  private static final int MAX_RESPONSES = 256;
  private static final int MAX_QUOTED_CHARS = 100;

  /** Reads a file, or standard input for {@code -}. Fails with exit code 3 if it is malformed. */
  static SavedResponses read(Path file) throws IOException {
    Bytes content = InputFile.bytes(file, MAX_BYTES);
    try {
      return new SavedResponses(file, Json.parseAll(content, MAX_RESPONSES));
    } catch (Json.MalformedException e) {
      throw OperatorError.no(
          lenientFormat(
              "%s: the content must be at most %s JSON responses of a node, without repeated"
                  + " fields. See --help.",
              file, MAX_RESPONSES));
    }
  }

  /** Verifies every response, and returns the entry. Fails like {@link ProvenEntry#verify}. */
  ProvenEntry verify(GenesisPair pair) {
    List<JsonNode> entries = responses.stream().filter(one -> one.has("proof")).toList();
    if (entries.size() != 1) {
      throw no("exactly one response must contain a proof. Request the key with ?proof=true.");
    }
    JsonNode entry = entries.getFirst();
    ProvenEntry proven = ProvenEntry.verify(pair, trust(pair, entry), entry, block(entry), file);
    for (JsonNode response : responses) {
      JsonNode rebuilt = Json.parse(Json.write(rebuilt(response, proven)).utf8());
      compare("", response, rebuilt);
      if (response.has("proof")) {
        requireWholeValue(response, rebuilt.path("value"));
      }
    }
    return proven;
  }

  /** Follows the pages of validator changes in the order of the file. */
  private ChainTrust trust(GenesisPair pair, JsonNode entry) {
    ChainTrust trust = ProvenEntry.genesisTrust(pair, entry, file);
    for (JsonNode page : responses) {
      if (page.has("changes")) {
        if (page.path("from").asInt(trust.changes().size()) != trust.changes().size()) {
          throw no("the pages of validator changes must be in order, beginning with from=0.");
        }
        trust = ProvenEntry.follow(trust, ProvenEntry.changes(page, file), file);
      }
    }
    if (trust.changes().size() < ProvenEntry.statedChanges(entry)) {
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          lenientFormat(
              "%s: the proof needs %s validator changes, and the file has %s. Add the response of"
                  + " /network/%s/committee-changes?from=%s.",
              file,
              ProvenEntry.statedChanges(entry),
              trust.changes().size(),
              trust.chain().kind().label(),
              trust.changes().size()));
    }
    return trust;
  }

  /** Refuses an entry that shows its key but hides its value, which would read as "absent". */
  private void requireWholeValue(JsonNode entry, JsonNode proven) {
    if ((entry.has("key") || entry.has("value"))
        && !proven.isNull()
        && !proven.equals(entry.path("value"))) {
      throw no(
          "the key has a value, but the field value is missing or incomplete. Request the key again.");
    }
  }

  /** Returns the highest block, which must have the entry's height, or empty for the genesis. */
  private Optional<JsonNode> block(JsonNode entry) {
    Optional<JsonNode> block =
        responses.stream()
            .filter(one -> one.has("header"))
            .max(Comparator.comparingLong(one -> header(one).height()));
    String height = Long.toString(block.map(one -> header(one).height()).orElse(0L));
    String stated = entry.path("height").asText(block.isPresent() ? height : "");
    if (!stated.equals(height)) {
      throw no(
          block.isEmpty()
              ? "none of the responses is a block. Add the block at the proof's height."
              : lenientFormat(
                  "the proof claims height %s, but the block has height %s. Request the block at"
                      + " the proof's height; a proof at height 0 needs no block.",
                  brief(stated), height));
    }
    return block;
  }

  private Header header(JsonNode block) {
    return ProvenEntry.canonical(block.path("header"), Header.CODEC, file);
  }

  private Record rebuilt(JsonNode response, ProvenEntry proven) {
    if (response.has("proof")) {
      return proven.json();
    }
    if (response.has("header")) {
      return rebuiltBlock(response, proven);
    }
    if (response.has("members")) {
      return rebuiltCommittee(response, proven);
    }
    if (response.has("changes")) {
      return ChangeProofsJson.of(
          proven.trust().chain(),
          response.path("from").asInt(),
          ProvenEntry.changes(response, file));
    }
    throw no("a response is not a proof, a block, a committee or a page of changes. Remove it.");
  }

  private BlockJson rebuiltBlock(JsonNode response, ProvenEntry proven) {
    Header header = header(response);
    CommitCertificate certificate =
        ProvenEntry.canonical(response.path("certificate"), CommitCertificate.CODEC, file);
    ProvenEntry.require(proven.trust().checkHeader(header, certificate, proven.split()), file);
    List<SignedTransaction> transactions =
        Streams.stream(response.path("transactions"))
            .map(one -> ProvenEntry.canonical(one, SignedTransaction.CODEC, file))
            .toList();
    if (response.has("transactions")
        && !Block.transactionRoot(transactions).equals(header.transactionRoot())) {
      throw no("the transactions of block " + header.height() + " do not match its header.");
    }
    return BlockJson.of(new CertifiedBlock(new Block(header, transactions), certificate));
  }

  private CommitteeAtJson rebuiltCommittee(JsonNode response, ProvenEntry proven) {
    long height = response.path("height").asLong(proven.height());
    if (height < 1 || height > proven.height()) {
      throw no("the proof says nothing about the committee at height " + height + ". Remove it.");
    }
    ChainId chain = proven.trust().chain();
    Committee committee = proven.trust().committee(height, proven.split());
    CommitteeJson members = CommitteeJson.of(chain.network(), committee);
    return new CommitteeAtJson(ChainIdJson.of(chain), height, members, committee.canonical());
  }

  private void compare(String path, JsonNode shown, JsonNode proven) {
    if (shown.isObject() && proven.isObject()) {
      for (Map.Entry<String, JsonNode> field : shown.properties()) {
        compare(path + "." + field.getKey(), field.getValue(), proven.path(field.getKey()));
      }
    } else if (shown.isArray() && proven.isArray() && shown.size() == proven.size()) {
      for (int i = 0; i < shown.size(); i++) {
        compare(path + "." + i, shown.path(i), proven.path(i));
      }
    } else if (proven.isMissingNode()) {
      throw no("the field " + brief(path.substring(1)) + " is not covered by the proof.");
    } else if (!shown.equals(proven)) {
      String value = proven.isContainerNode() ? "" : ", which has " + brief(proven.toString());
      throw no(
          "the field " + path.substring(1) + " differs from the canonical proof" + value + ".");
    }
  }

  private static String brief(String text) {
    return Ascii.truncate(text, MAX_QUOTED_CHARS, "...");
  }

  private OperatorError no(String message) {
    return OperatorError.no(file + ": " + message);
  }
}
