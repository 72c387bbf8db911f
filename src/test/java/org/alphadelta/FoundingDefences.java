package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences against a founder who writes the founding file or collects the applications. */
final class FoundingDefences {
  private static final String TEST = "cli.genesis.GenesisFoundTest#";

  private static final String RESTART = "cli.genesis.RestartTest#";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "FOUNDING_SIGNATURE",
              TEST + "anApplicationCannotBeMovedFromOtherTerms",
              edit(
                  "cli.genesis.GenesisFound",
                  "!application.verify(founding, Ed25519.verifier())",
                  "false")),
          row(
              "FOUNDING_TERMS",
              TEST + "everyValueIsSigned",
              edit(
                  "cli.genesis.FoundingFile",
                  "\"adn/founding\", terms.toBytes()",
                  "\"adn/founding\"")),
          row(
              "FOUNDING_OWN_KEY",
              TEST + "aFounderNoticesThatHerApplicationWasReplaced",
              edit("cli.genesis.GenesisFound", "member.id().equals(id)", "true")),
          row(
              "FOUNDING_ONE_KEY_FOR_A_NAME",
              TEST + "theApplicationsAreExactlyThoseOfTheNamedFounders",
              edit("cli.genesis.GenesisFound", "if (keys.containsKey(name))", "if (false)")),
          row(
              "FOUNDING_REPEATED_KEY",
              TEST + "aMisleadingOrImpossibleFileIsRefusedBeforeAnybodySigns",
              edit("cli.genesis.FoundingLines", "lines.containsKey(parts.getFirst())", "false")),
          row(
              "FOUNDING_HIDDEN_LINE",
              TEST + "aMisleadingOrImpossibleFileIsRefusedBeforeAnybodySigns",
              edit("cli.genesis.FoundingLines", "HIDING.matcher(line).find()", "false")),
          row(
              "RESTART_LATER_BLOCK",
              RESTART + "anybodysLaterBlockOverridesTheChoiceAndNamesWhoHidIt",
              edit("cli.genesis.DeadNetwork", "chain.catchUp(alpha.asAlpha())", "chain.head()")),
          row(
              "RESTART_LAST_BLOCKS",
              RESTART + "theChoiceMustBeTheEndOfTheOwnHome",
              edit("cli.genesis.DeadNetwork", "!chosen.alpha().equals(alpha.last())", "false")),
          row(
              "RESTART_ANCHOR",
              RESTART + "deltaMayNotReferToALaterAlphaBlock",
              edit("cli.genesis.DeadChain", "one.height() > newest", "false")),
          row(
              "RESTART_FORGED_VOTES",
              RESTART + "forgedVotesAndStrangersCountForNothing",
              edit("cli.genesis.DeadChain", ".filter(this::isValid)", "")),
          row(
              "RESTART_INVENTED_PAYMENT",
              RESTART + "aLiarCannotInventAPayment",
              edit(
                  "cli.genesis.DeadChain",
                  "instanceof BlockVerdict.Valid",
                  "instanceof BlockVerdict")),
          row(
              "RESTART_GENESIS_RECEIPT",
              "cli.wallet.PaymentTest#aReceiptOfTheOldNetworkCountsEvenBeforeTheFirstBlockOfARestart",
              edit(
                  "cli.client.ProvenChain", "genesis.parameters().restart().isPresent()", "false")),
          row(
              "RESTART_PROPOSAL_BUDGET",
              "actor.genesis.AccountsDownloadTest#aRestartHasRoomForTheLargestReceiptsAndAProposalHasNone",
              edit("actor.genesis.AccountsDownload", "wanted.budgeted() ? 0 :", "")),
          row(
              "RESTART_OWN_REPORT",
              RESTART + "noFoundersReportCanBeLeftOutOrReplaced",
              edit("cli.genesis.FoundingFile", ".bytes(2, own.canonical())", "")),
          row(
              "RESTART_NEW_KEYS",
              RESTART + "noOldKeyMayReturn",
              edit("cli.genesis.GenesisFound", "old.requireNewKeys(plain.committee());", "")),
          row(
              "RESTART_ONLY_FIRST_GENESIS",
              RESTART + "onlyARestartMayHaveReceipts",
              edit("genesis.GenesisGenerator", "one.parameters().restart().isPresent()", "false")));

  private FoundingDefences() {}
}
