package org.alphadelta.store.genesis;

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
 * Identity and committee of a genesis pair in a file, verified and read in memory that does not
 * depend on the number of accounts.
 */
public record GenesisSummary(GenesisPairId pair, Committee committee) {
  /** Everything in a parameter file before its accounts. Bytes. */
  private static final int HEAD = Committee.MAX_BYTES + 2 * Codec.SMALL_BYTES;

  private static final int ACCOUNTS = 7;

  /**
   * Reads the pair between two bytes. Both headers must name the parameters that follow them.
   *
   * @throws IllegalArgumentException when the bytes are no such pair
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
      throw new IllegalArgumentException("a header of " + header.length() + " bytes");
    }
    GenesisHeader read =
        GenesisHeader.CODEC.decode(file.read(header.position(), (int) header.length())).orThrow();
    NestedField parameters = parameters(file, genesis);
    requireEnd(parameters.end(), genesis.end());
    if (!Sha256.plain(CheckedFile.pieces(file, parameters.position(), parameters.end()))
        .equals(read.parameters())) {
      throw new IllegalArgumentException("parameters of " + read.kind() + " that changed");
    }
    return read;
  }

  private static NestedField parameters(DiskFile file, NestedField genesis) {
    return NestedField.at(file, NestedField.at(file, genesis.position(), 1).end(), 2);
  }

  private static void requireEnd(long found, long expected) {
    if (found != expected) {
      throw new IllegalArgumentException("it ends at " + found + ", expected " + expected);
    }
  }

  /** The committee stands before the accounts, which are left out here. */
  private static Committee committee(DiskFile file, NestedField parameters) {
    Bytes head = file.read(parameters.position(), (int) Math.min(HEAD, parameters.length()));
    LevelInput in = new LevelInput(head.toArray(), 0);
    int end = 0;
    while (in.hasMore() && isBeforeAccounts(in)) {
      end = in.position();
    }
    return GenesisParameters.CODEC.decode(head.slice(0, end)).orThrow().committee();
  }

  /** Whether a field before the accounts began here; if so, it was read. */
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
