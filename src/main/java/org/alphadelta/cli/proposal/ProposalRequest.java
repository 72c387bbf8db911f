package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.InclusionOption;
import org.alphadelta.cli.validator.GovernanceCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.api.json.ChainApi.DropJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatus;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.proposal.AccountCounts;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.operator.proposal.ProvenProposal;
import org.alphadelta.protocol.ledger.pool.DropReasons;
import picocli.CommandLine.Command;

/** Base class of the subcommands of {@code adn proposal} that send a transaction. */
@Command
public abstract class ProposalRequest extends GovernanceCommand {
  /**
   * A transaction about a proposal.
   *
   * @param transaction absent if the node has not made one for this command
   * @param height that of its block, if that is known
   * @param waitsFor what a recorded vote waits for, if it has no transaction yet
   */
  record Report(
      Optional<Hash> proposalId,
      Optional<Hash> transaction,
      Optional<Long> height,
      Optional<String> waitsFor) {
    Report(Optional<Hash> proposalId, Hash transaction, Optional<Long> height) {
      this(proposalId, Optional.of(transaction), height, Optional.empty());
    }

    String line() {
      return transaction
          .map(id -> "transaction " + id + height.map(block -> " in block " + block).orElse(""))
          .orElseGet(
              () ->
                  "The vote is recorded, and need not be repeated. It waits for "
                      + waitsFor.orElse("a block."));
    }
  }

  /** Waits for the node's count of its accounts only if a person will read it. */
  final Duration countingPatience(ConfirmOption confirmation) {
    return !confirmation.isGiven() && shell().terminal().isPresent()
        ? AccountCounts.THOROUGH
        : AccountCounts.BRIEF;
  }

  final ProposalLookup proposalLookup() throws IOException, ConfigException {
    return new ProposalLookup(publicClient());
  }

  final Optional<Path> readableHome() {
    return Optional.of(home()).filter(path -> !AdminAccess.hasOnlyTokenAccess(path, shell()));
  }

  final ProvenProposal fetchProvenProposal(Hash id) throws IOException, ConfigException {
    ProposalLookup lookup = proposalLookup();
    return ProvenProposal.fetch(id, lookup, lookup.createLightClient(readableHome(), context()));
  }

  /** Fails with exit code 3, so that nobody is asked about a request that the chain refuses. */
  final void throwIfRefused(Optional<Rejection> refusal) {
    if (refusal.isPresent()) {
      throw OperatorError.no(validatorNames().nameAddressesIn(refusal.get().sentence()));
    }
  }

  /**
   * Returns the validator change with this id. An upgrade needs only the admin port, so a failure
   * of the public port is ignored.
   */
  final Optional<ChangeDetailJson> findValidatorChange(Hash id) throws IOException {
    try {
      return proposalLookup().changeLookup().find(id);
    } catch (OperatorError | ConfigException unread) {
      return Optional.empty();
    }
  }

  final Hash resolveProposalId(HashPrefix typed) throws IOException, ConfigException {
    Optional<Hash> whole = typed.asFullHash();
    return whole.isPresent() ? whole.get() : proposalLookup().resolveId(typed);
  }

  /** Returns the node's view of a transaction that it has accepted. */
  final TransactionStatusJson awaitTransactionStatus(Hash transaction)
      throws IOException, ConfigException, InterruptedException {
    progress().showActivity("Waiting for a block");
    NodeLink link = new NodeLink(this::publicClient, OperatorErrors::of);
    String path = "/network/alpha/transaction/" + transaction;
    return awaitTransactionStatus(
        transaction,
        shouldWait(),
        startDeadline(),
        () -> link.sendRequest(node -> node.getIfFound(path, TransactionStatusJson.class)));
  }

  /** Polls until the node knows a transaction. The wait outlasts a restart. */
  static TransactionStatusJson awaitTransactionStatus(
      Hash id,
      boolean needsBlock,
      Deadline deadline,
      Supplier<Optional<TransactionStatusJson>> lookup)
      throws InterruptedException {
    do {
      Optional<TransactionStatusJson> found = deadline.tryRequest(lookup);
      found.ifPresent(status -> throwIfDroppedOrAfterSplit(id, status));
      if (found.isPresent() && (!needsBlock || found.get().height().isPresent())) {
        return found.get();
      }
    } while (deadline.awaitNextPoll());
    throw deadline.timeoutError(
        "a block with transaction " + id,
        "It may still be included, so check before you send it again.");
  }

  static void throwIfDroppedOrAfterSplit(Hash id, TransactionStatusJson status) {
    if (status.status() == TransactionStatus.AFTER_SPLIT) {
      throw OperatorError.no(
          "Transaction "
              + id
              + " is in a block after the split, so it does not count. Send it on the new chain.");
    }
    if (status.dropped().isPresent()) {
      DropJson drop = status.dropped().get();
      throw new OperatorError(
          DropReasons.isFinal(drop.reason()) ? ExitCode.NO : ExitCode.CANNOT_TELL,
          "Transaction " + id + " was " + InclusionOption.describeDrop(drop));
    }
  }

  /** Prints the id of a transaction that the node has accepted. */
  final int awaitIfAskedAndPrint(Hash proposal, Hash transaction)
      throws IOException, ConfigException, InterruptedException {
    Report report =
        new Report(
            Optional.of(proposal),
            transaction,
            shouldWait() ? awaitTransactionStatus(transaction).height() : Optional.empty());
    print(report.line(), report);
    return ExitCode.DONE;
  }
}
