package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalChecksTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[{\"events\":[\"node 1\"]}] | true",
        "[{\"events\":[\"node 1\",\"node 2\"]}] | false",
        "[{\"events\":[]}] | false",
        "[] | false"
      })
  void everySentenceHasToRestOnEventsOfTheJournal(String sentences, boolean holds)
      throws IOException {
    JsonMapper json = new JsonMapper();
    assertThat(
            FinalChecks.restsOn(
                json.readTree(sentences),
                json.readTree("[{\"stream\":\"node\",\"sequence\":\"1\"}]")))
        .isEqualTo(holds);
  }
}
