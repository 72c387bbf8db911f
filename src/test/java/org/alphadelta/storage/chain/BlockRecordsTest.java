package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hashes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.Test;

class BlockRecordsTest {
  private final TestChains chains = new TestChains(Actors.committee(1, 0), 0);
  private final Map<Bytes, byte[]> database = new HashMap<>();
  private final BlockRecords records =
      new BlockRecords(
          key -> Optional.ofNullable(database.get(Bytes.of(key))),
          (key, what) -> CheckedRecords.damageError(Path.of("blocks"), key, what));

  @Test
  void restoresTheCanonicalBytesAcrossCommittees() {
    SignedTransaction transfer =
        TestChains.sign(chains.alpha, Actors.pair(1), TestChains.pay(Actors.v(2), 1));
    for (int size : List.of(1, 8, 9, 40, Committee.MAX_MEMBERS, 8)) {
      List<PublicKey> all = committee(size).keys();
      for (List<PublicKey> signers : List.of(all, all.subList(size / 3, size), all.subList(0, 1))) {
        CertifiedBlock block = block(committee(size), signers, transfer, transfer);
        assertThat(records.unpack(1, BlockRecords.pack(block, all), true))
            .isEqualTo(block.canonical());
      }
    }
  }

  @Test
  void anEmptyBlockTakesLittleMoreThanItsSignatures() {
    List<PublicKey> all = committee(40).keys();
    CertifiedBlock block = block(committee(40), all.subList(13, 40));
    byte[] record = BlockRecords.pack(block, all);
    assertThat(record).hasSize(11 + 27 * Signature.LENGTH);
    assertThat(records.unpack(1, record, true)).isEqualTo(block.canonical());
  }

  @Test
  void refusesACertificateThatItCouldNotRestore() {
    List<PublicKey> all = committee(4).keys();
    CertifiedBlock block = block(committee(4), all);
    for (CommitCertificate wrong :
        List.of(
            Records.with(block.certificate(), "height", 2L),
            Records.with(block.certificate(), "value", Hashes.hash("another block")),
            block(committee(4), committee(5).keys()).certificate())) {
      assertThatThrownBy(() -> BlockRecords.pack(new CertifiedBlock(block.block(), wrong), all))
          .isInstanceOf(IllegalStateException.class);
    }
  }

  @Test
  void aLostHeaderOrCommitteeIsDamage() {
    Committee committee = committee(4);
    for (byte[] key : List.of(BlockKeys.header(1), BlockKeys.committee(committee.hash()))) {
      byte[] record = BlockRecords.pack(block(committee, committee.keys()), committee.keys());
      database.remove(Bytes.of(key));
      assertThatThrownBy(() -> records.unpack(1, record, true))
          .isInstanceOf(StoreDamage.class)
          .hasMessageContaining(BlockKeys.describe(key));
    }
  }

  @Test
  void aRecordThatDoesNotFitIsDamage() {
    List<PublicKey> five = committee(5).keys();
    byte[] beyond = BlockRecords.pack(block(committee(4), five), five);
    byte[] right = BlockRecords.pack(block(committee(4), five.subList(0, 3)), five);
    byte[] unknown = right.clone();
    unknown[0] = 3;
    for (byte[] record : List.of(beyond, unknown, Arrays.copyOf(right, right.length - 1))) {
      assertThatThrownBy(() -> records.unpack(1, record, true)).isInstanceOf(StoreDamage.class);
    }
  }

  private static Committee committee(int size) {
    return Committee.of(
        IntStream.range(0, size)
            .mapToObj(
                i -> new Member(new PublicKey(Hashes.hash("key " + i).bytes()), Role.GOVERNOR))
            .toList());
  }

  /** Returns block 1 with made-up signatures, and stores its header and its committee. */
  private CertifiedBlock block(
      Committee committee, List<PublicKey> signers, SignedTransaction... transactions) {
    Header header =
        Records.with(chains.build(chains.alpha).header(), "committee", committee.hash());
    database.put(Bytes.of(BlockKeys.header(1)), header.canonical().toArray());
    database.put(Bytes.of(BlockKeys.committee(committee.hash())), committee.canonical().toArray());
    List<VoteSignature> signatures =
        signers.stream()
            .map(
                key ->
                    new VoteSignature(
                        key, new Signature(Bytes.join(List.of(key.bytes(), key.bytes())))))
            .toList();
    return new CertifiedBlock(
        new Block(header, List.of(transactions)),
        new CommitCertificate(1, 300, header.hash(), signatures));
  }
}
