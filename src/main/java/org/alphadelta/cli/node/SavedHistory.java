package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.client.LightClient;
import org.alphadelta.cli.client.ProvenEntry;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.genesis.Dispute;
import org.alphadelta.genesis.Trust;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.CommitteeChange;
import org.alphadelta.ledger.SplitProof;

/**
 * The validator changes and blocks of one chain in {@link SavedResponses}. All of them are shown to
 * the {@link LightClient} before any is judged, so their order in the file does not matter.
 */
final class SavedHistory {
  private final Path file;
  private final LightClient client;
  private final List<Signed> blocks = new ArrayList<>();

  private final Optional<Header> lastChange;
  private ChainTrust claim;

  /** A header whose commit certificate was verified against the first changes of a claim. */
  private record Signed(Header header, ChainTrust signers, Optional<SplitProof> split) {
    Optional<Rejection> check(LightClient client) {
      return client.check(signers.history(split), header);
    }
  }

  /** Verifies and shows changes. They may repeat or contradict each other. */
  SavedHistory(Path file, LightClient client, ChainKind kind, Stream<CommitteeChange> changes) {
    this.file = file;
    this.client = client;
    this.claim = client.founded(kind);
    Optional<Header> last = Optional.empty();
    for (CommitteeChange change :
        changes.distinct().sorted(Comparator.comparingInt(one -> one.header().epoch())).toList()) {
      Header header = change.header();
      requireChanges(header.epoch());
      ChainTrust after = ProvenEntry.follow(claim.first(header.epoch()), List.of(change), file);
      if (header.epoch() == claim.changes().size()) {
        claim = after;
        last = Optional.of(header);
      } else if (!last.equals(Optional.of(header))) {
        throw rivals(after);
      }
    }
    client.show(claim, Optional.empty());
    lastChange = last;
  }

  /** One of the two is false, so the file cannot pass, whatever the pins say. */
  private OperatorError rivals(ChainTrust other) {
    return LightClient.failure(
        new Dispute(claim.history(Optional.empty()), other.history(Optional.empty())), file);
  }

  ChainTrust claim() {
    return claim;
  }

  /** Fails with exit code 4 unless the file has the first {@code count} changes. */
  void requireChanges(int count) {
    int known = claim.changes().size();
    if (known < count) {
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          lenientFormat(
              "%s: the proof needs %s validator changes, and the file has %s. Add the response of"
                  + " /network/%s/committee-changes?from=%s.",
              file, count, known, claim.chain().kind().label(), known));
    }
  }

  /**
   * Verifies the signatures of a block and shows it. {@code split} is the one in the state proof.
   */
  void show(Header header, CommitCertificate certificate, Optional<SplitProof> split) {
    Optional<SplitProof> before =
        split.filter(
            at ->
                at.header().chain().equals(claim.chain()) && at.header().epoch() < header.epoch());
    Header last = before.map(SplitProof::header).orElse(header);
    ChainTrust signers = claim.first(last.epoch());
    LightClient.require(signers.checkHeader(header, certificate, before), file);
    client.show(signers, Optional.of(last));
    blocks.add(new Signed(header, signers, before));
  }

  /** Fails unless every block is trusted, or is the parent of one that is. */
  void requireProven() {
    lastChange.ifPresent(
        last -> LightClient.require(client.check(claim.history(Optional.empty()), last), file));
    Map<Long, Hash> proven = new HashMap<>();
    blocks.sort(Comparator.comparingLong(block -> -block.header().height()));
    for (Signed block : blocks) {
      Header header = block.header();
      Hash linked = proven.putIfAbsent(header.height(), header.hash());
      if (linked == null) {
        requireTrusted(block);
      } else if (!linked.equals(header.hash())) {
        throw OperatorError.no(
            lenientFormat(
                "%s: block %s contradicts another block in the file. Try another node.",
                file, header.height()));
      }
      proven.put(header.height() - 1, header.previous());
    }
  }

  private void requireTrusted(Signed block) {
    Optional<Rejection> doubt = block.check(client);
    if (doubt.filter(why -> why.code().equals(Trust.BEFORE_CHECKPOINT)).isPresent()) {
      throw OperatorError.no(
          file + ": " + doubt.get().sentence() + " Remove it, or add every block up to that one.");
    }
    LightClient.require(doubt.or(() -> client.checkCaughtUp(claim.chain().kind())), file);
  }
}
