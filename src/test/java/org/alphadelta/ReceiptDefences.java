package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The node's defences against repeated and late payments. See {@link RemovedDefence}. */
final class ReceiptDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "RECEIPT_IN_THE_STATE",
              "ledger.PaidOnceTest#aKeyPaysOnceForEachSender",
              edit("ledger.WorkingState", "before.receipt(sender, nonce)", "Optional.empty()")),
          row(
              "RECEIPT_IN_THE_SAME_BLOCK",
              "ledger.PaidOnceTest#aKeyPaysOnceForEachSender",
              edit(
                  "ledger.WorkingState",
                  "receipts.get(Receipt.treeKey(sender, nonce))",
                  "(Receipt) null")),
          row(
              "RECEIPT_HAS_A_FEE",
              "ledger.PaidOnceTest#aReceiptIsPaidForAndARefusedTransferLeavesNone",
              edit("ledger.Payload", "prices.newAccountFee()", "0")),
          row(
              "RECEIPT_PENDING",
              "ledger.PaidOnceTest#aKeyWaitsOnlyOnce",
              edit("ledger.pool.TransactionPool", "conditional.added(signed);", "")),
          row(
              "RECEIPT_CLEARS_THE_POOL",
              "ledger.PaidOnceTest#aKeyThatPaidThroughAnotherNodeDoesNotJamTheQueue",
              edit("ledger.pool.TransactionPool", "included.forEach(this::dropRepeatOf);", "")),
          row(
              "RECEIPT_OF_AN_EARLIER_KEY",
              "actor.chain.MempoolTest#aRepeatedDraftPaysOnceWhateverTheKeyAndTheChain",
              edit("actor.chain.OwnTransactions", "!key.equals(sender)", "false")),
          row(
              "RECEIPT_APPROVED_AT_THE_SIGNER",
              "signer.serve.SigningPolicyTest#anApprovalFixesEverythingThatDecidesWhatATransferPays",
              edit("signer.serve.SigningPolicy", "? transfer.nonce()", "? Bytes.of(new byte[16])")),
          row(
              "LAST_HEIGHT_APPROVED_AT_THE_SIGNER",
              "signer.serve.SigningPolicyTest#anApprovalFixesEverythingThatDecidesWhatATransferPays",
              edit("signer.serve.SigningPolicy", "transfer.lastValidHeight(),", "0,")),
          row(
              "HIGHEST_FEE",
              "ledger.FeesTest#noTransferPaysMoreThanItsHighestFee",
              edit("ledger.TransactionRules", "fee > transfer.maxFee()", "false")),
          row(
              "HIGHEST_FEE_APPROVED_AT_THE_SIGNER",
              "signer.serve.SigningPolicyTest#anApprovalFixesEverythingThatDecidesWhatATransferPays",
              edit(
                  "signer.serve.SigningPolicy",
                  "tx.sequence(), approved)",
                  "tx.sequence(), approved.withMaxFee(0))")),
          row(
              "LAST_HEIGHT_IN_A_BLOCK",
              "ledger.PaidOnceTest#aTransferIsValidUpToItsLastHeight",
              edit("ledger.WorkingState", "transfer.isExpiredAt(context.height())", "false")),
          row(
              "LAST_HEIGHT_CLEARS_THE_POOL",
              "ledger.PaidOnceTest#anExpiredTransferFreesItsNumberAndThoseAfterIt",
              edit(
                  "ledger.pool.TransactionPool",
                  "conditional.expiredAt(next.height())",
                  "conditional.expiredAt(0)")),
          row(
              "LAST_HEIGHT_MARGIN",
              "ledger.PaidOnceTest#anOutsiderCannotHaveATransferRelayedThatIsAboutToExpire",
              edit("ledger.pool.TransactionPool", "transfer.isExpiredAt(least)", "false")),
          row(
              "RECEIPT_REFUSES",
              "ledger.PaidOnceTest#aKeyPaysOnceForEachSender",
              edit("ledger.WorkingState", "earlier.isPresent()", "false")),
          row(
              "LAST_HEIGHT_EXPIRES",
              "ledger.PaidOnceTest#aTransferIsValidUpToItsLastHeight",
              edit("ledger.Payload", "height > lastValidHeight", "false")),
          row(
              "DRAFT_SEQUENCE",
              "actor.chain.MempoolTest#aRepeatedDraftPaysOnceWhateverTheKeyAndTheChain",
              edit("actor.chain.Mempool", "draft.sequence().orElse(sequence)", "sequence")),
          row(
              "DRAFT_GENESIS",
              "actor.chain.MempoolTest#aRepeatedDraftPaysOnceWhateverTheKeyAndTheChain",
              edit("actor.chain.OwnTransactions", "!genesis.equals(chain.genesis())", "false")));

  private ReceiptDefences() {}
}
