package org.alphadelta.storage.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.segments.SegmentRecord;
import org.alphadelta.storage.disk.StoreDamage;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a {@link CommittedBlock} and its record in the store. The record omits the
 * header and the signers' keys, because headers and committees have their own records. A {@link
 * SegmentRecord} holds the certificate and the transactions apart, without the first byte.
 *
 * <pre>
 * 1 byte         the format: 1, or 2 if there is no certificate and the transactions follow
 * 4 bytes        the round, big endian
 * 1 byte         the length of the bitmap
 * bitmap         bit i, lowest first, is set if member i of the header's committee has signed
 * 64 bytes each  the signatures, in committee order
 * the rest       the transactions, as in the canonical bytes of the block
 * </pre>
 *
 * <p>Any thread may read.
 */
public final class BlockRecords {
  private static final byte FORMAT = 1;
  private static final byte LINKED = 2;

  private final Function<byte[], Optional<byte[]>> database;
  private final BiFunction<byte[], String, StoreDamage> damaged;
  private volatile @Nullable Members lastUsed;

  /** The packed parts of a record. The certificate is empty if the block has none. */
  public record Body(Bytes certificate, Bytes transactions) {}

  private record Members(Hash committee, List<PublicKey> keys) {}

  /**
   * Creates the converter for one chain's store.
   *
   * @param database reads the value of a key
   * @param damaged reports what is wrong with the record of a key
   */
  public BlockRecords(
      Function<byte[], Optional<byte[]>> database,
      BiFunction<byte[], String, StoreDamage> damaged) {
    this.database = database;
    this.damaged = damaged;
  }

  /**
   * Returns the record of a block.
   *
   * @param members the keys of the committee that the header names, in committee order
   * @throws UnsafeState if the certificate is for another block or names a non-member
   */
  public static byte[] pack(CertifiedBlock certified, List<PublicKey> members) {
    return Bytes.join(
            List.of(
                Bytes.of(FORMAT),
                packCertificate(certified, members),
                encodeTransactions(certified.block())))
        .toArray();
  }

  /** Returns the record of a block without a certificate. */
  public static byte[] pack(Block linked) {
    return Bytes.join(List.of(Bytes.of(LINKED), encodeTransactions(linked))).toArray();
  }

  /** Like {@link #pack(CertifiedBlock, List)}, for the certificate alone. */
  static Bytes packCertificate(CertifiedBlock certified, List<PublicKey> members) {
    Block block = certified.block();
    CommitCertificate certificate = certified.certificate();
    if (certificate.height() != block.height() || !certificate.value().equals(block.hash())) {
      throw new UnsafeState(
          lenientFormat("block %s has the certificate of another block", block.height()));
    }
    BitSet signers = new BitSet();
    for (VoteSignature vote : certificate.signatures()) {
      int index = Collections.binarySearch(members, vote.validator());
      if (index < 0) {
        throw new UnsafeState(
            lenientFormat("a signer of block %s is not in its committee", block.height()));
      }
      signers.set(index);
    }
    byte[] bitmap = signers.toByteArray();
    ByteBuffer out =
        ByteBuffer.allocate(
            Integer.BYTES + 1 + bitmap.length + signers.cardinality() * Signature.LENGTH);
    out.putInt(certificate.round()).put((byte) bitmap.length).put(bitmap);
    certificate.signatures().forEach(vote -> out.put(vote.signature().bytes().toArray()));
    return Bytes.of(out.array());
  }

  static Bytes encodeTransactions(Block block) {
    CanonicalWriter body = new CanonicalWriter();
    block.transactions().forEach(transaction -> body.message(2, transaction));
    return body.toBytes();
  }

  /**
   * Returns the canonical bytes of the block in a record. It decodes no transaction.
   *
   * @throws StoreDamage if the header or the committee is missing, or does not fit the record
   */
  public Bytes unpack(long height, byte[] record, boolean withCertificate) {
    Body body = splitRecord(height, record);
    return assembleBlock(
        height,
        readRequired(BlockKeys.header(height)),
        withCertificate ? body.certificate() : Bytes.EMPTY,
        body.transactions());
  }

  public Body splitRecord(long height, byte[] record) {
    try {
      ByteBuffer in = ByteBuffer.wrap(record);
      byte format = in.get();
      if (format == FORMAT) {
        skipCertificate(in);
      } else if (format != LINKED) {
        throw damaged.apply(BlockKeys.block(height), "has the unknown format " + format);
      }
      return new Body(
          Bytes.copyOfRange(record, 1, in.position()),
          Bytes.copyOfRange(record, in.position(), record.length));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw reportMismatch(height);
    }
  }

  /** Like {@link #unpack}, given the parts. */
  Bytes assembleBlock(long height, Bytes header, Bytes certificate, Bytes transactions) {
    try {
      Bytes block =
          Bytes.join(List.of(new CanonicalWriter().element(1, header).toBytes(), transactions));
      CanonicalWriter whole = new CanonicalWriter().element(1, block);
      if (!certificate.isEmpty()) {
        whole.message(
            2,
            unpackCertificate(
                Header.CODEC.decode(header).orThrow(), ByteBuffer.wrap(certificate.toArray())));
      }
      return whole.toBytes();
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw reportMismatch(height);
    }
  }

  private StoreDamage reportMismatch(long height) {
    return damaged.apply(BlockKeys.block(height), "does not fit its header and committee");
  }

  private static void skipCertificate(ByteBuffer in) {
    in.position(in.position() + Integer.BYTES);
    int signers = BitSet.valueOf(readBytes(in, Byte.toUnsignedInt(in.get()))).cardinality();
    in.position(in.position() + signers * Signature.LENGTH);
  }

  private CommitCertificate unpackCertificate(Header header, ByteBuffer in) {
    int round = in.getInt();
    BitSet signers = BitSet.valueOf(readBytes(in, Byte.toUnsignedInt(in.get())));
    List<PublicKey> members = readCommitteeKeys(header);
    if (signers.length() > members.size()) {
      throw damaged.apply(BlockKeys.block(header.height()), "names a signer beyond its committee");
    }
    List<VoteSignature> signatures = new ArrayList<>();
    for (int i = signers.nextSetBit(0); i >= 0; i = signers.nextSetBit(i + 1)) {
      signatures.add(
          new VoteSignature(members.get(i), Signature.of(readBytes(in, Signature.LENGTH))));
    }
    return new CommitCertificate(header.height(), round, header.hash(), signatures);
  }

  /** Returns the keys of the stored committee that signs the block with this header. */
  List<PublicKey> readCommitteeKeys(Header header) {
    Hash hash = header.committee();
    Members members = lastUsed;
    if (members == null || !members.committee().equals(hash)) {
      Committee committee =
          Committee.CODEC.decode(readRequired(BlockKeys.committee(hash))).orThrow();
      members = new Members(hash, committee.keys());
      lastUsed = members;
    }
    return members.keys();
  }

  /** Returns a record that must exist. */
  public Bytes readRequired(byte[] key) {
    return Bytes.of(database.apply(key).orElseThrow(() -> damaged.apply(key, "is missing")));
  }

  private static byte[] readBytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
