package org.alphadelta.signer;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * The messages with which a node brings genesis blocks and upgrade certificates to its signer. The
 * node polls with {@link Poll}, and sends what the {@link Inventory} lacks. The signer verifies
 * every file. A machine that has missed an upgrade gets those files back with {@link Fetch}.
 */
public sealed interface FileMessage extends SignerMessage {
  /** The size limit of a file in bytes. Every valid certificate and genesis is smaller. */
  int MAX_FILE_BYTES = 10 << 20;

  /** The size of a piece in bytes. A vote waits behind at most one piece. */
  int PIECE_BYTES = 64 * 1024;

  /** The most entries in each list of an inventory. */
  int MAX_CHAINS = 1024;

  /** Asks for the {@link Inventory}. */
  @Encoded(name = "signer poll")
  record Poll() implements FileMessage {}

  /**
   * Says which files the signer needs.
   *
   * @param served the chains for which it has a signing state
   * @param lacking those of them whose genesis it wants
   * @param proposed the headers of further genesis blocks, which it wants to show to its operator
   */
  @Encoded(name = "signer inventory", maxBytes = SignerFrame.MAX_BYTES)
  record Inventory(
      @Field(value = 1, max = MAX_CHAINS) List<ChainId> served,
      @Field(value = 2, max = MAX_CHAINS) List<ChainId> lacking,
      @Field(value = 3, max = MAX_CHAINS) List<GenesisHeader> proposed)
      implements FileMessage {

    public Inventory {
      served = List.copyOf(served);
      lacking = List.copyOf(lacking);
      proposed = List.copyOf(proposed);
    }
  }

  /**
   * The next part of a file. The answer is {@link Taken}. For the last piece, that means that the
   * file has taken effect.
   *
   * @param isCertificate whether the file is an upgrade certificate, or else the genesis of one
   *     chain
   * @param offset in bytes; 0 begins a new file
   */
  @Encoded(name = "signer piece", maxBytes = SignerFrame.MAX_BYTES)
  record Piece(
      @Field(1) boolean isCertificate,
      @Field(2) int offset,
      @Field(3) Bytes content,
      @Field(4) boolean isLast)
      implements FileMessage {

    public static List<Piece> of(UpgradeCertificate certificate) {
      return split(true, certificate.canonical());
    }

    public static List<Piece> of(Genesis genesis) {
      return split(false, genesis.canonical());
    }

    private static List<Piece> split(boolean isCertificate, Bytes file) {
      List<Piece> pieces = new ArrayList<>();
      for (int at = 0; at < file.length(); at += PIECE_BYTES) {
        pieces.add(cut(isCertificate, file, at));
      }
      return pieces;
    }

    /** Returns the piece of a file that begins at an offset, which may be out of range. */
    public static Piece cut(boolean isCertificate, Bytes file, int offset) {
      int from = Math.clamp(offset, 0, file.length());
      int end = Math.min(file.length(), from + PIECE_BYTES);
      return new Piece(isCertificate, from, file.slice(from, end), end == file.length());
    }
  }

  /**
   * Asks for a part of a file. The answer is a {@link Piece}. A file that the signer lacks is
   * empty.
   *
   * @param isCertificate whether to send the certificate that upgrades the chain, or else its
   *     genesis
   * @param offset in bytes
   */
  @Encoded(name = "signer fetch")
  record Fetch(@Field(1) boolean isCertificate, @Field(2) Hash genesis, @Field(3) int offset)
      implements FileMessage {}

  @Encoded(name = "signer taken")
  record Taken() implements FileMessage {}
}
