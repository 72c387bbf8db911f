/**
 * The actors that run the Alpha and Delta chains. Each chain has actors for consensus, the ledger
 * and the mempool. Separate actors exchange blocks and transactions with peers.
 *
 * <p>This package must not depend on sockets, on how the node obtained its genesis, or on the
 * governance actors. Start reading at {@link org.alphadelta.node.chain.pair.ChainPair}, then {@link
 * org.alphadelta.node.chain.consensus.Consensus} and {@link
 * org.alphadelta.node.chain.ledger.ChainLedger}.
 *
 * <h2>A transfer, from the command to the disk</h2>
 *
 * <ol>
 *   <li><b>Command.</b> {@code adn tx transfer} ({@code operator/wallet/Payment}) drafts a transfer
 *       with a nonce and the sender's next sequence number. It later reports success, or drafts
 *       another, only when {@code operator/wallet/OutcomeProver} has proven the outcome ({@code
 *       docs/design.md#payments}).
 *   <li><b>Signature.</b> With {@code --key}, the command signs and posts to any node's public
 *       port. With {@code --home}, it posts to the admin port, which listens on loopback and needs
 *       a token, and {@code Mempool} signs with the validator's key. It stores the transaction in
 *       the {@code Outbox} before anybody sees it.
 *   <li><b>Pool.</b> {@code protocol/ledger/pool/TransactionPool} checks the transfer as if the
 *       transactions already in the pool had been executed.
 *   <li><b>Gossip.</b> {@code GossipSender} sends the transfer to the other validators. There,
 *       {@code protocol/wire/FrameReader} checks its length, {@code protocol/wire/Envelope} decodes
 *       it, and {@code node/runtime/SignatureChecks} verifies its signature. It waits there if the
 *       mempool has no room. The first node sends the transfer again until it is in a block or
 *       expires ({@code protocol/ledger/pool/TransactionTracker}).
 *   <li><b>Proposal.</b> The proposer's {@code Consensus} takes transactions from the mempool,
 *       where {@code protocol/ledger/pool/Candidates} bounds the wait of each. {@code
 *       protocol/ledger/BlockBuilder} builds a block from them. Where it pays, peers get short ids
 *       and rebuild the block from their own mempools.
 *   <li><b>Validation.</b> Every validator executes the block before it prevotes ({@code
 *       protocol/ledger/BlockRules}, {@code protocol/ledger/Execution}). The resulting state root
 *       must equal the root in the header. An idempotent transfer leaves a {@code
 *       protocol/ledger/state/Receipt} in the accounts tree, which makes every repeat invalid.
 *   <li><b>Consensus.</b> {@code protocol/consensus/round/RoundState} is Algorithm 1 of the
 *       Tendermint paper (arXiv 1807.04938). {@code protocol/consensus/round/Driver} adds vote
 *       counting, and {@code protocol/consensus/engine/Engine} adds the write-ahead log. The
 *       signer's {@code signer/guard/ChainGuard} refuses any message that conflicts with an earlier
 *       signature.
 *   <li><b>Commit.</b> {@code storage/chain/LevelBlockStore} appends the block to a segment file,
 *       and then commits it with the new state roots in one synced LevelDB batch.
 *   <li><b>Feed.</b> On an observer, {@code storage/chain/index/BlockIndexes} then adds it to the
 *       index by account. {@code node/api/feed/FeedPage} lists an account's transfers from that
 *       index, with one cursor for both chains and all generations.
 * </ol>
 *
 * <p>A node that is behind does not gossip or vote on the blocks that it missed. {@code
 * protocol/ledger/sync/BlockSync} fetches those blocks from peers. They come in batches ({@code
 * docs/design.md#block-sync}) of up to 50 with one certificate ({@code
 * protocol/ledger/block/BlockBatch}). {@code protocol/ledger/SyncRule} checks the hash links and
 * that certificate. The ledger then executes the batch and stores it with one sync. Meanwhile the
 * node fetches the next blocks.
 *
 * <h2>A pair of chains</h2>
 *
 * <p>{@code node/chain/pair/PairState} lists the transitions of a {@code ChainPair}, and {@code
 * node/chain/pair/PairSigning} tells each chain's {@code Consensus} when to sign. That actor
 * accepts messages only from the chain's validators, and from keys that left in its upgrade.
 */
@NullMarked
package org.alphadelta.node.chain;

import org.jspecify.annotations.NullMarked;
