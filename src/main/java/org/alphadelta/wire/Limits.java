package org.alphadelta.wire;

import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockLimits;
import org.alphadelta.ledger.BlockStore;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.sync.BlockSync;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StateOutline;

/** Limits of sizes (bytes) and counts in peers' messages, checked before anything is decoded. */
public final class Limits {
  private static final int KIB = 1024;
  private static final int MIB = 1024 * KIB;

  /** Most bytes of a frame that nobody asked for, except a member's proposal. */
  public static final int UNASKED_BYTES = 64 * KIB;

  /** A value without lists: headers, votes, transfers, parameters. */
  public static final int SMALL_BYTES = Codec.SMALL_BYTES;

  /** A committee, or a value that holds one or two. */
  public static final int COMMITTEE_BYTES = Committee.MAX_BYTES;

  /** A certificate: one signature of each member. */
  public static final int CERTIFICATE_BYTES = Certificates.MAX_BYTES;

  /** A transaction; the largest one submits a proposal. */
  public static final int TRANSACTION_BYTES = BlockLimits.MAX_TRANSACTION_BYTES;

  /** Two signed proposals, each with a polka certificate. */
  public static final int EVIDENCE_BYTES = Evidence.MAX_BYTES;

  public static final int BLOCK_BYTES = Block.MAX_BYTES;
  public static final int CERTIFIED_BLOCK_BYTES = CertifiedBlock.MAX_BYTES;

  /** The manifests of two of the largest genesis blocks. */
  public static final int ATTESTATION_BYTES = Attestation.MAX_BYTES;

  /** One upgrade certificate in a refusal, a response or a file. */
  public static final int UPGRADE_CERTIFICATE_BYTES = UpgradeCertificate.MAX_BYTES;

  public static final int PARAMETERS_BYTES = 8 * MIB;

  /** A proposal with its body and the polka certificate of its valid round. */
  public static final int PROPOSAL_MESSAGE_BYTES = ConsensusMessage.MAX_PROPOSAL_BYTES;

  public static final int GENESIS_CHUNK_BYTES = Manifest.CHUNK_BYTES + KIB;

  /** All parts of the largest tree of state. */
  public static final int STATE_OUTLINE_BYTES = StateOutline.MAX_BYTES + KIB;

  /** The blocks that both chains of a pair may begin with. */
  public static final int SNAPSHOT_BYTES = PairSnapshot.MAX_BYTES + KIB;

  /** Entries of a tree of state. */
  public static final int STATE_CHUNK_BYTES = StateChunk.MAX_BYTES + KIB;

  public static final int HEIGHT_ANSWER_BYTES = ConsensusMessage.MAX_ANSWER_BYTES;

  /** Small blocks up to a size, and the one that exceeds it. */
  public static final int BLOCKS_RESPONSE_BYTES =
      BlockStore.RESPONSE_BYTES + CERTIFIED_BLOCK_BYTES + SMALL_BYTES;

  /**
   * Governors' attestations travel in as many frames as they need, each small enough for gossip.
   */
  public static final int ATTESTATIONS_BYTES = UNASKED_BYTES;

  /** The largest certificate. */
  public static final int UPGRADE_CERTIFICATES_BYTES = UPGRADE_CERTIFICATE_BYTES + 2 * SMALL_BYTES;

  public static final int GOSSIP_BYTES = UNASKED_BYTES;
  public static final int ENDPOINTS_BYTES = UNASKED_BYTES;

  /**
   * Certificates of any committee over a genesis of some megabytes. A dialer has proven nothing, so
   * that it gets no more; larger ones are for who asks on a connection.
   */
  public static final int REFUSED_CERTIFICATES_BYTES = 512 * KIB;

  public static final int REFUSAL_BYTES = REFUSED_CERTIFICATES_BYTES + 4 * SMALL_BYTES;

  public static final int PARAMETERS_RESPONSE_BYTES = PARAMETERS_BYTES + SMALL_BYTES;

  public static final int MAX_CHUNKS = Manifest.MAX_CHUNKS;
  public static final int MAX_ANSWERED_PROPOSALS = ConsensusMessage.HeightAnswer.MAX_PROPOSALS;
  public static final int MAX_ANSWERED_VOTES = ConsensusMessage.HeightAnswer.MAX_VOTES;
  public static final int MAX_ANSWERED_POLKAS = ConsensusMessage.HeightAnswer.MAX_POLKAS;
  public static final int MAX_GOSSIPED_TRANSACTIONS = 100;
  public static final int MAX_BLOCKS = BlockSync.MAX_BLOCKS;
  public static final int MAX_ATTESTATIONS = Committee.MAX_MEMBERS;
  public static final int MAX_ENDPOINTS = Committee.MAX_MEMBERS;
  public static final int MAX_CERTIFICATES = 4;

  private Limits() {}
}
