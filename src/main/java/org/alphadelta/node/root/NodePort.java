package org.alphadelta.node.root;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.TransactionWatch;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.node.runtime.ProcessorDemand;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionFate;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The interface of a running node for the public and admin HTTP ports. No method blocks. A returned
 * stage fails only if the node times out or is stopping.
 *
 * <p>A command that takes a {@link RequestDeadline} is never begun after that deadline, or after
 * its stage has failed. If the stage fails, the command may have been begun, so its outcome is
 * unknown.
 */
public interface NodePort {
  /**
   * Returns the network of the running chains. Before any chain runs, returns the network that the
   * operator chose to join in the pin file (the operator's trust settings).
   */
  NetworkId network();

  CompletionStage<NodeStatus> status();

  NodeMetrics metrics();

  ProcessorDemand processorDemand();

  /** Returns the disk or actor that does not respond, if any. It waits for neither. */
  Optional<Hang> findHang();

  /** Returns the keys of this node's validator; empty on an observer. */
  Optional<ValidatorKeys> keys();

  /** Returns the operator's names for validators. They are not for the public port. */
  ValidatorNames names();

  /**
   * Returns a read-only view of a chain's current blocks and state, or empty if the node does not
   * have the chain or has not opened it yet.
   */
  CompletionStage<Optional<LedgerView>> view(PairSelector pair, ChainKind kind);

  /**
   * Returns whether the running Alpha or Delta still counts. It is never {@code CURRENT} while a
   * {@link #view} of that chain shows the split, so take the view first.
   */
  ChainStanding standing(ChainKind kind);

  /** Returns the pairs that {@link #view} can find: the running one, and then ever earlier ones. */
  CompletionStage<List<GenesisPairId>> pairs();

  /** Returns whether the operator has dropped the chains that {@code pair} selects. */
  boolean isDropped(PairSelector pair);

  /**
   * Returns whether the node has this Alpha genesis, and it is neither an upgrade nor a relaunch.
   * This may wait for the disk.
   */
  boolean isKnownFounding(Hash alphaGenesis);

  /** Returns the running genesis pair with its attestations, or empty if none is accepted yet. */
  CompletionStage<Optional<ServedGenesis>> genesis();

  /**
   * Returns all journaled evidence of misbehaviour: first on Alpha chains, then on Delta chains,
   * then governors' double attestations.
   */
  CompletionStage<List<Offence>> evidence();

  /**
   * Submits a signed transaction from the public port. {@code Accepted} means that it is in the
   * mempool.
   *
   * @param source the account in the mempool for the client's transfers
   */
  CompletionStage<CommandResult> broadcast(SignedTransaction transaction, Source source);

  /**
   * Submits a client's transactions together. Returns the results of the first ones, at least one.
   * The caller must submit the others again.
   */
  CompletionStage<List<CommandResult>> broadcastBatch(
      List<SignedTransaction> transactions, Source source);

  /**
   * Returns whether a transaction is pending or dropped on this node, or empty if it is neither.
   * Chains from before an upgrade are searched too.
   */
  CompletionStage<Optional<TransactionFate>> findTransactionFate(ChainKind kind, Hash transaction);

  /**
   * Returns an account as it will be after its transactions in this node's mempool, or empty if the
   * chain has no mempool yet.
   */
  CompletionStage<Optional<Account>> accountAfterPending(ChainId chain, PublicKey sender);

  CompletionStage<CommandResult> castVote(Hash proposal, Ballot ballot, RequestDeadline deadline);

  /**
   * Signs a transaction with one of this validator's keys and submits it. Votes and validator
   * changes must be journaled first, so use {@link #castVote} or {@link #decideChange} for them.
   */
  CompletionStage<CommandResult> signAndSubmit(
      ChainKind kind, Draft draft, RequestDeadline deadline);

  /**
   * Journals and submits a validator change, or a vote on one.
   *
   * @param objection a reason to refuse it, unless this validator has already decided the same
   */
  CompletionStage<CommandResult> decideChange(
      Payload payload, Optional<Rejection> objection, RequestDeadline deadline);

  /** Retries a blocked upgrade now. An accepted result carries the proposal id. */
  CompletionStage<CommandResult> retryUpgrade(RequestDeadline deadline);

  /**
   * Stores a parameter file locally and serves it to peers. An accepted result carries the file's
   * digest.
   */
  CompletionStage<CommandResult> pinParameters(GenesisParameters file, RequestDeadline deadline);

  /**
   * Begins an upgrade of the current chains on the operator's choice, with or without a Yes. The
   * node verifies the certificate, and is not ready until then. Repeat the call until the status
   * shows the upgrade as activated. An accepted result carries the proposal id.
   *
   * @param skipsClosing whether the operator vouches that the source Delta has its closing block.
   *     It counts once the status shows the upgrade.
   */
  CompletionStage<CommandResult> followUpgrade(
      UpgradeCertificate certificate, boolean skipsClosing, RequestDeadline deadline);

  /** Returns a stored parameter file. Unlike the other methods, this one waits for the disk. */
  Optional<Bytes> readParameterFile(Cid cid);

  /** Returns the journal that this node writes. */
  JournalView journal();

  /** Returns {@link #journal} with the streams from before a handover to mainnet. */
  default JournalView history() {
    return journal();
  }

  /** Is empty unless this node has siblings. */
  default Optional<SiblingJournals> siblingJournals() {
    return Optional.empty();
  }

  /**
   * Journals admin requests, and returns whether they are durable. Otherwise they may be written
   * later.
   */
  CompletionStage<Boolean> appendAudit(List<AdminEvent> events);

  /** Returns whether the store to which this node writes its events answers. */
  CompletionStage<Boolean> isJournalResponsive();

  NodeFeed feed();

  /** Starts a watch on accepted transactions, without blocking. {@link #unwatch} must follow. */
  void watch(TransactionWatch watch);

  void unwatch(TransactionWatch watch);

  /** Evidence of a validator's misbehaviour. */
  sealed interface Offence {
    PublicKey offender();

    /** Misbehaviour in the consensus of an Alpha or Delta chain. */
    record OnChain(ChainKind kind, Evidence evidence) implements Offence {
      @Override
      public PublicKey offender() {
        return evidence.offender();
      }
    }

    /** A governor signed two different genesis pairs for the same network and generation. */
    record OnGenesis(DoubleAttestation evidence) implements Offence {
      @Override
      public PublicKey offender() {
        return evidence.offender();
      }
    }
  }
}
