package org.alphadelta.wire;

import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.genesis.Manifest;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockBatch;
import org.alphadelta.ledger.BlockLimits;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.sync.ChangePage;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StateOutline;

/**
 * The size limits (in bytes) and count limits of peer messages. Sizes are checked before anything
 * is decoded.
 */
public final class Limits {
  private static final int KIB = 1024;
  private static final int MIB = 1024 * KIB;

  /**
   * The maximum size of a frame that a peer may send without a request. Only consensus messages
   * from committee members may be larger.
   */
  public static final int UNASKED_BYTES = 64 * KIB;

  /** The maximum encoded size of a value without lists, such as a header, a vote or a transfer. */
  public static final int SMALL_BYTES = Codec.SMALL_BYTES;

  /**
   * The maximum encoded size of a committee (validator set), or of a value that contains up to two
   * committees.
   */
  public static final int COMMITTEE_BYTES = Committee.MAX_BYTES;

  /**
   * The maximum encoded size of a certificate of consensus votes. It is enough for a signature from
   * every committee member.
   */
  public static final int CERTIFICATE_BYTES = Certificates.MAX_BYTES;

  /**
   * The maximum encoded size of a transaction. It is chosen to fit the largest kind, which submits
   * an upgrade proposal.
   */
  public static final int TRANSACTION_BYTES = BlockLimits.MAX_TRANSACTION_BYTES;

  /**
   * The maximum encoded size of evidence of misbehaviour. It is enough for two signed proposals
   * with their polka certificates.
   */
  public static final int EVIDENCE_BYTES = Evidence.MAX_BYTES;

  public static final int BLOCK_BYTES = Block.MAX_BYTES;
  public static final int CERTIFIED_BLOCK_BYTES = CertifiedBlock.MAX_BYTES;

  /**
   * The maximum encoded size of an attestation. It is enough for the chunk hashes of two genesis
   * files of maximum size.
   */
  public static final int ATTESTATION_BYTES = Attestation.MAX_BYTES;

  /** The maximum encoded size of one upgrade certificate. */
  public static final int UPGRADE_CERTIFICATE_BYTES = UpgradeCertificate.MAX_BYTES;

  public static final int PARAMETERS_BYTES = GenesisParameters.MAX_FILE_BYTES;

  /** The maximum encoded size of a consensus proposal with its block body and polka certificate. */
  public static final int PROPOSAL_MESSAGE_BYTES = ConsensusMessage.MAX_PROPOSAL_BYTES;

  /** A request for missing transactions has one bit for each transaction of a block. */
  public static final int MISSING_REQUEST_BYTES = BlockLimits.MAX_TRANSACTIONS / Byte.SIZE + KIB;

  public static final int GENESIS_CHUNK_BYTES = Manifest.CHUNK_BYTES + KIB;

  /**
   * The maximum size of a response that carries a {@link StateOutline}, which lists the chunks of a
   * state tree.
   */
  public static final int STATE_OUTLINE_BYTES = StateOutline.MAX_BYTES + KIB;

  /** The maximum size of a response that describes a snapshot of both Alpha and Delta. */
  public static final int SNAPSHOT_BYTES = PairSnapshot.MAX_BYTES + KIB;

  /** The maximum size of a response with one page of validator changes. */
  public static final int CHANGES_BYTES = ChangePage.MAX_BYTES + KIB;

  public static final int ANCESTOR_BYTES = AncestorProof.MAX_BYTES + KIB;

  /** The maximum size of a response that proves which accounts a chain inherits. */
  public static final int INHERITANCE_BYTES = Inheritance.MAX_BYTES + KIB;

  /** The maximum size of a response with one chunk of a state tree. */
  public static final int STATE_CHUNK_BYTES = StateChunk.MAX_BYTES + KIB;

  public static final int HEIGHT_ANSWER_BYTES = PROPOSAL_MESSAGE_BYTES;

  /** The room in a height answer for its proposals, and again for its polkas. */
  static final int ANSWERED_CERTIFICATES_BYTES = 384 * KIB;

  /**
   * The maximum size of a block sync response. A server adds blocks until the response reaches
   * {@link BlockBatch#TARGET_BYTES}, so this limit allows for one more block of maximum size.
   */
  public static final int BLOCKS_RESPONSE_BYTES =
      BlockBatch.TARGET_BYTES + CERTIFIED_BLOCK_BYTES + SMALL_BYTES;

  /**
   * The maximum size of a frame of attestations. It is small enough that peers may send the frame
   * without a request. A long list of attestations is split over several frames.
   */
  public static final int ATTESTATIONS_BYTES = UNASKED_BYTES;

  /**
   * The maximum size of a response with upgrade certificates. It is enough for one certificate of
   * maximum size.
   */
  public static final int UPGRADE_CERTIFICATES_BYTES = UPGRADE_CERTIFICATE_BYTES + 2 * SMALL_BYTES;

  public static final int GOSSIP_BYTES = UNASKED_BYTES;
  public static final int ENDPOINTS_BYTES = UNASKED_BYTES;

  /**
   * The maximum total size of the upgrade certificates in a handshake refusal. It is low because
   * the dialer is not authenticated yet. Larger certificates must be requested on an established
   * connection.
   */
  public static final int REFUSED_CERTIFICATES_BYTES = 512 * KIB;

  public static final int REFUSAL_BYTES = REFUSED_CERTIFICATES_BYTES + 4 * SMALL_BYTES;

  public static final int PARAMETERS_RESPONSE_BYTES = PARAMETERS_BYTES + SMALL_BYTES;

  public static final int MAX_CHUNKS = Manifest.MAX_CHUNKS;
  public static final int MAX_ANSWERED_PROPOSALS = ConsensusMessage.HeightAnswer.MAX_PROPOSALS;
  public static final int MAX_ANSWERED_VOTES = ConsensusMessage.HeightAnswer.MAX_VOTES;
  public static final int MAX_ANSWERED_POLKAS = ConsensusMessage.HeightAnswer.MAX_POLKAS;
  public static final int MAX_GOSSIPED_TRANSACTIONS = 100;
  public static final int MAX_BLOCKS = BlockBatch.MAX_BLOCKS;
  public static final int MAX_ATTESTATIONS = Committee.MAX_MEMBERS;
  public static final int MAX_ENDPOINTS = Committee.MAX_MEMBERS;
  public static final int MAX_CERTIFICATES = 4;

  /**
   * The most validator keys that one connection speaks for. A validator has several while it
   * rotates: Alpha's, the next one, and those that Delta still needs.
   */
  public static final int MAX_PROVEN_KEYS = 8;

  private Limits() {}
}
