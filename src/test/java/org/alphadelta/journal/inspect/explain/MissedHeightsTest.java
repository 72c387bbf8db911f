package org.alphadelta.journal.inspect.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.inspect.Histories;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissedHeightsTest {
  /** A part is "ORIGIN FIRST LAST COUNT". */
  @ParameterizedTest
  @CsvSource({
    "m1 101 120 20; m2 111 120 10; m3 106 149 44, 49",
    "m1 100 160 20; m2 110 129 20, 20",
    "m1 100 160 20; m1 110 129 20, 40",
    "m1 100 160 20; m2 100 160 20, 20",
    "m1 100 160 20; m1 200 260 20, 40"
  })
  void eachHeightCountsOnce(String records, long missed) {
    List<Observation.Part> parts =
        Stream.of(records.split("; ", -1))
            .map(text -> text.split(" ", -1))
            .map(
                w ->
                    new Observation.Part(
                        w[0], Long.parseLong(w[1]), Long.parseLong(w[2]), Long.parseLong(w[3])))
            .toList();
    Address validator = new Address(NetworkId.TESTNET, BadNight.validator(1).firstKey());

    assertThat(
            new Observation.Heights(
                    validator, Histories.PAIR.chain(ChainKind.ALPHA), parts, Optional.empty())
                .missed())
        .isEqualTo(missed);
  }
}
