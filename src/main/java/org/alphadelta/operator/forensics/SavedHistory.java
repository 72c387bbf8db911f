package org.alphadelta.operator.forensics;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.genesis.Dispute;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;

/**
 * The validator changes and blocks of one chain in {@link SavedResponses}. All of them are shown to
 * the {@link LightClient} before any is judged, so their order in the file does not matter.
 */
final class SavedHistory {
  private final Path file;
  private final LightClient client;
  private final List<Shown> blocks = new ArrayList<>();

  private final Optional<Header> lastChange;
  private ChainTrust claim;

  /** A header that fits a history. If it is certified, that history's committee has signed it. */
  private record Shown(Header header, History history, boolean isCertified) {}

  /** Verifies and shows changes. They may repeat or contradict each other. */
  SavedHistory(Path file, LightClient client, ChainKind kind, Stream<CommitteeChange> changes) {
    this.file = file;
    this.client = client;
    this.claim = client.createGenesisChainTrust(kind);
    Optional<Header> last = Optional.empty();
    for (CommitteeChange change :
        changes.distinct().sorted(Comparator.comparingInt(one -> one.header().epoch())).toList()) {
      Header header = change.header();
      requireAtLeastChanges(header.epoch());
      ChainTrust after =
          ProvenEntry.verifyCommitteeChanges(
              claim.withFirstChanges(header.epoch()), List.of(change), file);
      if (header.epoch() == claim.changes().size()) {
        claim = after;
        last = Optional.of(header);
      } else if (!last.equals(Optional.of(header))) {
        throw conflictError(after);
      }
    }
    client.addCommitteeHistory(claim, Optional.empty());
    lastChange = last;
  }

  /** One of the two is false, so the file cannot pass, whatever the pins say. */
  private OperatorError conflictError(ChainTrust other) {
    return LightClient.toError(
        new Dispute(claim.history(Optional.empty()), other.history(Optional.empty())), file);
  }

  ChainTrust verifiedChanges() {
    return claim;
  }

  /** Fails with exit code 4 unless the file has the first {@code count} changes. */
  void requireAtLeastChanges(int count) {
    int known = claim.changes().size();
    if (known < count) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "%s: the proof needs %s validator changes, and the file has %s. Add the response of"
                  + " /network/%s/committee-changes?from=%s.",
              file, count, known, claim.chain().kind().label(), known));
    }
  }

  /**
   * Verifies the signatures of a block, if it has any, and shows it. {@code split} is the one in
   * the state proof.
   */
  void verifyAndAddBlock(
      Header header, Optional<CommitCertificate> certificate, Optional<SplitProof> split) {
    Optional<SplitProof> before =
        split.filter(
            at ->
                at.header().chain().equals(claim.chain()) && at.header().epoch() < header.epoch());
    Header last = before.map(SplitProof::header).orElse(header);
    ChainTrust signers = claim.withFirstChanges(last.epoch());
    if (certificate.isPresent()) {
      LightClient.throwIfRejected(signers.checkHeader(header, certificate.get(), before), file);
      client.addCommitteeHistory(signers, Optional.of(last));
    } else {
      LightClient.throwIfRejected(signers.checkConsistentWithHistory(header, before), file);
    }
    blocks.add(new Shown(header, signers.history(before), certificate.isPresent()));
  }

  /** Fails unless every block and every one of these proofs of its chain is trusted. */
  void requireAllBlocksProven(List<AncestorProof> proofs) {
    lastChange.ifPresent(
        last ->
            LightClient.throwIfRejected(
                client.checkAgainstKnownHistory(claim.history(Optional.empty()), last), file));
    Map<Long, Hash> hashes = new HashMap<>();
    for (AncestorProof proof : proofs) {
      LightClient.throwIfRejected(proof.check(requireTrustedDescendant(proof)), file);
      requireConsistentHash(hashes, proof.ancestor());
    }
    for (Shown block : blocks) {
      Header header = block.header();
      LightClient.throwIfRejected(
          client.checkHistoryAllowingOldBlock(block.history(), header), file);
      if (proofs.stream().noneMatch(proof -> proof.ancestor().equals(BlockId.of(header)))) {
        requireTrustedWithoutAncestorProof(block);
      }
      LightClient.throwIfRejected(client.checkNotBehindOtherChain(claim.chain().kind()), file);
      requireConsistentHash(hashes, BlockId.of(header));
      requireConsistentHash(hashes, new BlockId(header.height() - 1, header.previous()));
    }
  }

  /** Returns the block that may vouch for the ancestor of a proof. */
  private BlockId requireTrustedDescendant(AncestorProof proof) {
    long height = proof.ancestor().height();
    BlockId under = BlockId.of(proof.descendant());
    Optional<BlockId> checkpoint = client.findTrustedBlockAtOrAbove(claim.chain(), height);
    if (checkpoint.isPresent()) {
      if (checkpoint.get().height() > height && checkpoint.get().height() != under.height()) {
        throw proofNeededError(height, checkpoint.get());
      }
      return checkpoint.get();
    }
    if (blocks.stream()
        .noneMatch(one -> one.isCertified() && BlockId.of(one.header()).equals(under))) {
      throw missingDataError("a certificate of block " + under.height(), "block/" + under.height());
    }
    return under;
  }

  /** Fails unless a block needs no proof. */
  private void requireTrustedWithoutAncestorProof(Shown block) {
    long height = block.header().height();
    Optional<BlockId> checkpoint = client.findTrustedBlockAtOrAbove(claim.chain(), height);
    if (checkpoint.isEmpty() && !block.isCertified()) {
      throw missingDataError(
          "a certificate or a proof of block " + height, "block/" + height + "/proof");
    }
    if (checkpoint.filter(known -> !known.equals(BlockId.of(block.header()))).isPresent()) {
      throw proofNeededError(height, checkpoint.get());
    }
  }

  private void requireConsistentHash(Map<Long, Hash> hashes, BlockId block) {
    if (!hashes.computeIfAbsent(block.height(), first -> block.hash()).equals(block.hash())) {
      throw OperatorError.no(
          lenientFormat(
              "%s: block %s contradicts another block in the file. Try another node.",
              file, block.height()));
    }
  }

  private OperatorError proofNeededError(long height, BlockId checkpoint) {
    return OperatorError.no(
        lenientFormat(
            "%s: %s: Block %s comes before block %s, which is pinned or changes the committee. Prove it only with /network/%s/block/%s/proof?under=%s.",
            file,
            Trust.BEFORE_CHECKPOINT,
            height,
            checkpoint.height(),
            claim.chain().kind().label(),
            height,
            checkpoint.height()));
  }

  private OperatorError missingDataError(String missing, String route) {
    return OperatorError.cannotTell(
        lenientFormat(
            "%s: the file lacks %s. Add the response of /network/%s/%s.",
            file, missing, claim.chain().kind().label(), route));
  }
}
