package org.alphadelta.store.genesis;

import static com.google.common.base.Preconditions.checkArgument;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.leveldb.LevelInput;

/**
 * The id and committee of a stored genesis pair. They are read and verified without loading the
 * accounts into memory.
 */
public record GenesisSummary(GenesisPairId pair, Committee committee) {
  /** The maximum size in bytes of the fields that precede the accounts in a parameter file. */
  private static final int HEAD = Committee.MAX_BYTES + 2 * Codec.SMALL_BYTES;

  private static final int ACCOUNTS = 7;

  /**
   * Reads the genesis pair stored between two byte offsets, and checks that each genesis header
   * contains the hash of its parameter file.
   *
   * @throws IllegalArgumentException if the bytes are not a valid pair
   */
  static GenesisSummary read(DiskFile file, long from, long to) {
    NestedField alpha = NestedField.at(file, from, 1);
    NestedField delta = NestedField.at(file, alpha.end(), 2);
    requireEnd(delta.end(), to);
    GenesisHeader first = header(file, alpha);
    GenesisHeader second = header(file, delta);
    return new GenesisSummary(
        new GenesisPairId(first.network(), first.generation(), first.hash(), second.hash()),
        committee(file, parameters(file, alpha)));
  }

  private static GenesisHeader header(DiskFile file, NestedField genesis) {
    NestedField header = NestedField.at(file, genesis.position(), 1);
    if (header.length() > Codec.SMALL_BYTES) {
      throw new IllegalArgumentException(
          "the genesis header is too long: " + header.length() + " bytes");
    }
    GenesisHeader read =
        GenesisHeader.CODEC.decode(file.read(header.position(), (int) header.length())).orThrow();
    NestedField parameters = parameters(file, genesis);
    requireEnd(parameters.end(), genesis.end());
    if (!Sha256.plain(CheckedFile.pieces(file, parameters.position(), parameters.end()))
        .equals(read.parameters())) {
      throw new IllegalArgumentException(
          "the genesis parameters of " + read.kind() + " do not match the hash in their header");
    }
    return read;
  }

  private static NestedField parameters(DiskFile file, NestedField genesis) {
    return NestedField.at(file, NestedField.at(file, genesis.position(), 1).end(), 2);
  }

  private static void requireEnd(long found, long expected) {
    checkArgument(
        found == expected, "a genesis field ends at byte %s, expected %s", found, expected);
  }

  /**
   * Decodes the committee from a genesis parameter file. Only the start of the file is read,
   * because the list of accounts that follows can be very large.
   */
  private static Committee committee(DiskFile file, NestedField parameters) {
    Bytes head = file.read(parameters.position(), (int) Math.min(HEAD, parameters.length()));
    LevelInput in = new LevelInput(head.toArray(), 0);
    int end = 0;
    while (in.hasMore() && isBeforeAccounts(in)) {
      end = in.position();
    }
    return GenesisParameters.CODEC.decode(head.slice(0, end)).orThrow().committee();
  }

  /**
   * Skips the next protobuf field of a genesis parameter file and returns true. Returns false if
   * the next field is the list of accounts or a later field.
   */
  private static boolean isBeforeAccounts(LevelInput in) {
    long tag = in.varint();
    if (tag >>> 3 >= ACCOUNTS) {
      return false;
    }
    if ((tag & 7) == 0) {
      in.varint();
    } else {
      in.prefixed();
    }
    return true;
  }
}
