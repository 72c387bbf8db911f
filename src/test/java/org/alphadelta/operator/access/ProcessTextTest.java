package org.alphadelta.operator.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.alphadelta.cli.Cli;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ProcessTextTest {
  private static final String MEMO = "M\u00fcller 17";
  private static final String IN_ASCII = "M\uFFFD\uFFFDller 17";

  @Test
  void argumentsAreRestoredOnlyFromAMatchingCommandLine() {
    String[] decoded = {"--memo", IN_ASCII, ""};

    assertThat(ProcessText.redecodeAsUtf8(decoded, line("java", "Main", "--memo", MEMO, "")))
        .containsExactly("--memo", MEMO, "");
    assertThat(ProcessText.redecodeAsUtf8(decoded, line("java", "@file"))).isEqualTo(decoded);
    assertThat(ProcessText.redecodeAsUtf8(decoded, line("java", "-ea", "@file", "")))
        .isEqualTo(decoded);
  }

  @Test
  void damagedTextIsRefused() {
    new Cli().run("tx", "sign", "--memo", IN_ASCII).isRefused(2, "U+FFFD");
    new Cli().run("tx", "sign", "--memo", "\uD83D").isRefused(2, "U+FFFD");
    new Cli().with("ADN_HOME", IN_ASCII).run("status").isRefused(2, "U+FFFD");
  }

  @Test
  void utf8IsNotTakenForLatin1() {
    assertThat(ProcessText.findEncodingProblem(MEMO, ISO_8859_1)).isEmpty();
    assertThat(
            ProcessText.findEncodingProblem(
                new String(MEMO.getBytes(UTF_8), ISO_8859_1), ISO_8859_1))
        .isPresent();
  }

  @Test
  void theParserInterpretsNothingInAText() {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    CommandLine root = new Cli().root(nowhere, nowhere);
    for (String memo :
        List.of(
            MEMO,
            "@pom.xml",
            "@@x",
            "\"x\"",
            " x ",
            "${sys:user.dir}",
            "$$",
            "%n\\n",
            "a=b,c",
            "_NULL_",
            "")) {
      for (String[] words :
          List.of(
              new String[] {"tx", "sign", "--help", "--memo", memo},
              new String[] {"tx", "sign", "--help", "--memo=" + memo})) {
        assertThat(
                root.parseArgs(words)
                    .subcommand()
                    .subcommand()
                    .matchedOptionValue("--memo", "none"))
            .isEqualTo(memo);
      }
    }
  }

  private static byte[] line(String... words) {
    return (String.join("\0", words) + "\0").getBytes(UTF_8);
  }
}
