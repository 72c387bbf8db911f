package org.alphadelta.chaos.history;

import org.alphadelta.core.Labeled;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.TunnelMessage;

/** The groups of peer messages that a scenario can select with {@code kind}. */
public enum MessageKind implements Labeled {
  PROPOSAL,
  PREVOTE,
  PRECOMMIT,
  POLKA,
  /**
   * Requests and responses with which consensus recovers lost votes, proposals and block bodies.
   */
  REPAIR,
  TRANSACTIONS,
  /** The announcement of a node's newest block. */
  STATUS,
  /** Requests and responses of block sync. */
  BLOCKS,
  /**
   * Everything that a joiner fetches: attestations, genesis, parameters, certificates and
   * snapshots.
   */
  GENESIS,
  /** Pings, goodbyes, tunnels, and announcements of addresses and upgrades. */
  CONNECTION;

  public static MessageKind of(PeerMessage message) {
    return switch (message) {
      case PeerMessage.ConsensusFrame frame -> of(frame.message());
      case CompactMessage.CompactBody m -> PROPOSAL;
      case CompactMessage m -> REPAIR;
      case PeerMessage.TransactionGossip m -> TRANSACTIONS;
      case PeerMessage.MoreRequest m -> TRANSACTIONS;
      case PeerMessage.More m -> TRANSACTIONS;
      case PeerMessage.ChainStatus m -> STATUS;
      case PeerMessage.BlocksRequest m -> BLOCKS;
      case PeerMessage.BlocksResponse m -> BLOCKS;
      case PeerMessage.Ping m -> CONNECTION;
      case PeerMessage.Pong m -> CONNECTION;
      case PeerMessage.Goodbye m -> CONNECTION;
      case PeerMessage.UpgradeScheduled m -> CONNECTION;
      case PeerMessage.KeyProof m -> CONNECTION;
      case PeerMessage.Recognition m -> CONNECTION;
      case TunnelMessage m -> CONNECTION;
      case GenesisMessage.Endpoints m -> CONNECTION;
      case GenesisMessage m -> GENESIS;
    };
  }

  private static MessageKind of(ConsensusMessage message) {
    return switch (message) {
      case ConsensusMessage.ProposalMessage m -> PROPOSAL;
      case ConsensusMessage.VoteMessage m ->
          m.vote().vote().type() == VoteType.PREVOTE ? PREVOTE : PRECOMMIT;
      case ConsensusMessage.PolkaMessage m -> POLKA;
      case ConsensusMessage.ValueRequest m -> REPAIR;
      case ConsensusMessage.ValueResponse m -> REPAIR;
      case ConsensusMessage.HeightQuery m -> REPAIR;
      case ConsensusMessage.HeightAnswer m -> REPAIR;
    };
  }
}
