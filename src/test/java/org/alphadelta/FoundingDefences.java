package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences against a founder who writes the founding file or collects the applications. */
final class FoundingDefences {
  private static final String TEST = "cli.genesis.GenesisFoundTest#";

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
              edit("cli.genesis.FoundingFile", ", terms.toBytes()", "")),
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
              edit("cli.genesis.FoundingLines", "HIDING.matcher(line).find()", "false")));

  private FoundingDefences() {}
}
