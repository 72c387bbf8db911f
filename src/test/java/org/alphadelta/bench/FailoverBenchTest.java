package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class FailoverBenchTest {
  @ParameterizedTest
  @CsvSource({"--samples,0", "--jar,missing.jar"})
  void aWrongOptionIsAUsageErrorOfOneLine(String option, String value) {
    StringWriter err = new StringWriter();
    CommandLine bench = BenchMain.commandLine().setErr(new PrintWriter(err, true));

    assertThat(bench.execute("failover", option, value)).isEqualTo(2);
    assertThat(err.toString().lines()).singleElement().asString().contains(option);
  }
}
