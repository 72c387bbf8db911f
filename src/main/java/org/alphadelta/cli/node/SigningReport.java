package org.alphadelta.cli.node;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.Table;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.KeyJson;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.storage.signing.SigningFolder;

/**
 * Formats what a node's keys have signed, as text and as JSON: the last consensus message on each
 * chain, and the attestations.
 */
final class SigningReport {
  private final List<SigningFolder.Entry> entries;

  SigningReport(List<SigningFolder.Entry> entries) {
    this.entries = List.copyOf(entries);
  }

  boolean hasDamage() {
    return entries.stream().anyMatch(SigningFolder.Damaged.class::isInstance);
  }

  /** Adds the report to a table, and returns that table. */
  Table addRowsTo(Table table) {
    for (SigningFolder.Entry entry : entries) {
      switch (entry) {
        case SigningFolder.State(var path, SignRecord record) -> addRowsTo(table, record);
        case SigningFolder.Attested(var path, var signed) -> addRowsTo(table, signed.attestation());
        case SigningFolder.Damaged damaged -> table.row("damaged", damaged.reason());
      }
    }
    return entries.isEmpty() ? table.row("there is no signing state here") : table;
  }

  private static void addRowsTo(Table table, SignRecord record) {
    String mark =
        record.disabledReason().isPresent()
            ? describeWhyDisabled(record.disabledReason().get())
            : record.lastHeight().map(h -> "signs nothing above height " + h).orElse("none");
    table
        .row("chain", record.chain())
        .row("  key", new Address(record.chain().network(), record.validator().firstKey()))
        .row("  signed", describeLastSignature(record))
        .row("  mark", mark);
  }

  private static String describeWhyDisabled(DisabledReason disabled) {
    return "never signs here again, because " + disabled.reason();
  }

  /** Returns the watermark, or the state that stands in its place. */
  static String describeWatermark(SignRecord record) {
    return record
        .disabledReason()
        .map(SigningReport::describeWhyDisabled)
        .orElseGet(
            () ->
                record.isRemoteSignerStub()
                    ? describeLastSignature(record)
                    : record.watermark().describe());
  }

  private static String describeLastSignature(SignRecord record) {
    if (record.watermark().equals(Position.SIGNING_DISABLED)) {
      return "unknown";
    }
    if (record.isRemoteSignerStub()) {
      return "ask the remote signer, which owns the signing state";
    }
    if (record.watermark().equals(Position.NONE)) {
      return "nothing yet";
    }
    return record
        .last()
        .map(
            last ->
                record.watermark().describe()
                    + " for "
                    + signedBlockHash(last).map(Hash::brief).orElse("nil"))
        .orElseGet(
            () ->
                "refuses to sign up to "
                    + record.watermark().describe()
                    + " (watermark raised by an operator)");
  }

  private static void addRowsTo(Table table, Attestation attestation) {
    table
        .row("attestation", attestation.pair())
        .row("  key", new Address(attestation.pair().network(), attestation.governor()));
  }

  Record toJson() {
    record Report(List<Record> signStates, List<Record> attestations, List<String> damaged) {}
    List<Record> states = new ArrayList<>();
    List<Record> attestations = new ArrayList<>();
    List<String> damaged = new ArrayList<>();
    for (SigningFolder.Entry entry : entries) {
      switch (entry) {
        case SigningFolder.State(var path, SignRecord record) -> states.add(toJson(record));
        case SigningFolder.Attested(var path, var signed) ->
            attestations.add(toJson(signed.attestation()));
        case SigningFolder.Damaged unreadable -> damaged.add(unreadable.reason());
      }
    }
    return new Report(states, attestations, damaged);
  }

  static Record toJson(SignRecord record) {
    record Watermark(long height, int round, String step) {}
    record State(
        @JsonUnwrapped ChainIdJson id,
        @JsonUnwrapped KeyJson signer,
        Optional<Watermark> watermark,
        Optional<DisabledReason> barred,
        Optional<Hash> value,
        Optional<Bytes> signature,
        long messagesAtHeight,
        Optional<Long> lastHeight) {}
    Position at = record.watermark();
    return new State(
        ChainIdJson.of(record.chain()),
        KeyJson.of(record.chain().network(), record.validator().firstKey()),
        !at.equals(Position.SIGNING_DISABLED) && !record.isRemoteSignerStub()
            ? Optional.of(new Watermark(at.height(), at.round(), at.step().label()))
            : Optional.empty(),
        record.disabledReason(),
        record.last().flatMap(SigningReport::signedBlockHash),
        record.last().map(last -> last.signature().bytes()),
        record.ordinal(),
        record.lastHeight());
  }

  private static Record toJson(Attestation attestation) {
    record Attested(
        NetworkId network,
        int generation,
        Hash alphaHash,
        Hash deltaHash,
        @JsonUnwrapped KeyJson signer) {}
    GenesisPairId pair = attestation.pair();
    return new Attested(
        pair.network(),
        pair.generation(),
        pair.alpha(),
        pair.delta(),
        KeyJson.of(pair.network(), attestation.governor()));
  }

  private static Optional<Hash> signedBlockHash(OwnMessage message) {
    return switch (message) {
      case OwnMessage.OfProposal proposal -> Optional.of(proposal.proposal().value());
      case OwnMessage.OfVote vote -> vote.signed().vote().value();
    };
  }
}
