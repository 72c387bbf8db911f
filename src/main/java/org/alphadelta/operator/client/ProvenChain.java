package org.alphadelta.operator.client;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.tree.StateKey;

/**
 * One chain of an untrusted node, up to its newest proven block, and one account on it. Methods
 * fail with exit code 3 if an answer is false, and with 4 if the node lacks the data.
 *
 * @param head the proof of the account of {@code owner}
 */
public record ProvenChain(
    ChainReader reader, LightClient client, PublicKey owner, ProvenEntry head) {
  public ChainId id() {
    return reader.id();
  }

  /** Returns the parameters of the block after the newest one. */
  public ChainParameters nextBlockParameters() {
    return parametersAt(head.height() + 1);
  }

  /** Returns the parameters of a block, up to the one after the newest. */
  public ChainParameters parametersAt(long height) {
    return head.trust()
        .committees()
        .at(height)
        .parametersOr(client.pair().of(id().kind()).parameters().chain());
  }

  /** Returns the last block that counts after an upgrade, if the chain has reached it. */
  public Optional<Header> splitHeader() {
    return head.split()
        .map(SplitProof::header)
        .or(head::header)
        .filter(header -> header.upgrade().isPresent());
  }

  public boolean isAfterSplit(long height) {
    return splitHeader().filter(last -> last.height() < height).isPresent();
  }

  /** Returns the height of the newest block that counts. */
  public long heightCappedAtSplit() {
    return splitHeader().map(Header::height).orElse(head.height());
  }

  /** Returns the owner's account at {@link #heightCappedAtSplit}. */
  public Account fetchProvenAccount() {
    Optional<Bytes> value =
        heightCappedAtSplit() == head.height()
            ? head.proof().value()
            : reader.fetchProvenValue(head.proof().at(), splitHeader().orElseThrow());
    return value.map(bytes -> RemoteGenesis.decode(bytes, Account.CODEC)).orElse(Account.EMPTY);
  }

  /**
   * Returns a sender's receipt at {@link #heightCappedAtSplit}. Only the genesis of a relaunch has
   * any.
   */
  public Optional<Receipt> fetchProvenReceipt(PublicKey sender, Bytes nonce) {
    StateKey at = Mappings.receiptStateKey(id().network(), id().kind(), sender, nonce);
    Genesis genesis = client.pair().of(id().kind());
    Optional<Bytes> value =
        head.header().isEmpty() && genesis.parameters().relaunchSourceBlock().isPresent()
            ? reader.fetchProvenValue(at, 0, genesis.header().stateRoot())
            : splitHeader().or(head::header).flatMap(last -> reader.fetchProvenValue(at, last));
    return value.map(bytes -> RemoteGenesis.decode(bytes, Receipt.CODEC));
  }

  /**
   * Returns a verified block, which may be after the split. Below a pinned block, a validator
   * change or the split, this needs one {@link AncestorProof} (rule 6 of docs/background/trust.md).
   * So does a block without a certificate, which is proven under the head.
   */
  public CommittedBlock fetchProvenBlock(long height) {
    if (height > head.height()) {
      throw reader.missingDataError("block " + height);
    }
    CommittedBlock committed = reader.fetchBlock(height);
    verifyHeader(committed.block().header(), committed.certificate());
    return committed;
  }

  /** Verifies a header of this chain, up to the newest block, as {@link #fetchProvenBlock} does. */
  public void verifyHeader(Header header, Optional<CommitCertificate> certificate) {
    LightClient.throwIfRejected(
        certificate.isPresent()
            ? head.trust().checkHeader(header, certificate.get(), head.split())
            : head.trust().checkConsistentWithHistory(header, head.split()),
        reader.node());
    LightClient.throwIfRejected(
        client.checkHistoryAllowingOldBlock(head.committeeHistory(), header), reader.node());
    client
        .findTrustedBlockAtOrAbove(id(), header.height())
        .or(() -> head.header().map(BlockId::of).filter(newest -> certificate.isEmpty()))
        .ifPresent(known -> reader.requireAncestor(header, known));
  }
}
