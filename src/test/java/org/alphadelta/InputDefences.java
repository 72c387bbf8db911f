package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences against signing, or deriving a key from, something that the user did not give. */
final class InputDefences {
  private static final String TEXT = "cli.ProcessTextTest#";
  private static final String PHRASE = "crypto.RecoveryPhraseTest#";
  private static final String REQUEST =
      "api.AdminServerTest#signsNoTransferWithAFieldThatItCannotHonour";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "INPUT_DAMAGED_TEXT",
              TEXT + "damagedTextIsRefused",
              edit(
                  "cli.root.Commands",
                  "root.registerConverter(String.class, Commands::exact);",
                  "")),
          row(
              "INPUT_OTHER_COMMAND_LINE",
              TEXT + "argumentsAreRestoredOnlyFromAMatchingCommandLine",
              edit("cli.ProcessText", "!new String(bytes, US_ASCII).equals(decoded[i])", "false")),
          row(
              "INPUT_AMBIGUOUS_TEXT",
              TEXT + "utf8IsNotTakenForLatin1",
              edit("cli.ProcessText", "return isAmbiguous", "return false")),
          row(
              "INPUT_UNKNOWN_FIELD",
              REQUEST,
              edit("api.http.Call", "!known.contains(key)", "false")),
          row(
              "INPUT_LIST_LIMIT",
              "core.codec.RecordCodecTest#aListIsRefusedAboveItsMaximum",
              edit("core.codec.NumberedComponent", "name(), field.max()", "name(), 1_000")),
          row(
              "INPUT_REPEATED_FIELD",
              REQUEST,
              edit(
                  "api.json.Json",
                  ".enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)",
                  "")),
          row(
              "INPUT_PHRASE_CHECKSUM",
              PHRASE + "refusesAWrongPhraseWithoutRepeatingIt",
              edit(
                  "crypto.RecoveryPhrase",
                  "phrase.sentence.equals(String.join(\" \", words))",
                  "true")),
          row(
              "INPUT_PASSPHRASE_NORMALIZED",
              PHRASE + "aPassphraseIsNormalized",
              edit("crypto.RecoveryPhrase", "normalized(salt)", "salt")));

  private InputDefences() {}
}
