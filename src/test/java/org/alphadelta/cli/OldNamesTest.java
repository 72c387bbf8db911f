package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.app.Main;
import org.alphadelta.bench.BenchMain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldNamesTest {
  @ParameterizedTest
  @CsvSource({
    "config validate --home node1, adn start --check",
    "config validate, adn start --check",
    "journal event node 5 --home node1, adn journal show",
    "proposal tally 5f0c93ab --home node1, adn proposal show",
    "proposal tally --help, adn proposal show",
    "proposal draft terms --params next, adn upgrade propose",
    "bench failover, adn chaos run failover",
    "cluster trust-records --yes, adn 0.4.0",
    "cluster schema, adn cluster init",
    "cluster seat move m2, adn cluster status",
    "cluster recover, adn signer recover",
    "validator propose add, adn proposal",
    "log level, adn debug log-level",
    "certificate verify, adn verify",
    "proof verify, adn verify"
  })
  void aRemovedCommandNamesItsSuccessor(String line, String successor) {
    Typed typed = new Typed();

    // The launcher gives a tool its arguments without the tool's own name.
    int exitCode =
        line.startsWith("bench ")
            ? Main.tool(new BenchMain())
                .setErr(typed.shell().err())
                .execute(Typed.words(line.substring("bench ".length())))
            : Main.run(typed.shell(), Typed.words(line));

    assertThat(exitCode).isEqualTo(2);
    assertThat(typed.err()).hasLineCount(1).contains(successor);
  }

  @ParameterizedTest
  @CsvSource({
    "proposal verify, proposal show, proposal show --verify",
    "config show, config, config"
  })
  void anOldNameRunsTheRenamedCommandAndSaysSo(String old, String command, String spelling) {
    Typed typed = new Typed();

    assertThat(Main.run(typed.shell(), Typed.words(old + " --help"))).isZero();
    assertThat(typed.out()).contains("Usage: adn " + command + " ");
    assertThat(typed.err()).hasLineCount(1).contains("is now 'adn " + spelling + "'");
  }

  @Test
  void argumentsThatLookLikeAnOldNameStay() {
    List<String> words = List.of("genesis", "diff", "proposal", "verify");
    assertThat(OldNames.toCurrentNameWithNote(words, new Typed().shell())).isEqualTo(words);
  }
}
