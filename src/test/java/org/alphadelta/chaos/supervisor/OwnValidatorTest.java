package org.alphadelta.chaos.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

class OwnValidatorTest {
  private static Member member(int number, String name) {
    return new Member(Actors.v(number), Role.GOVERNOR).withName(DisplayName.parse(name));
  }

  @Test
  void theOtherValidatorsKeepTheirNames() {
    Committee committee =
        Committee.of(
            List.of(member(1, "north"), member(2, "south"), member(3, "v1"), member(4, "")));
    var validator = new OwnValidator(null, Actors.v(1), Pairs.testnet(committee, 1_000));
    var scenario =
        ScenarioReader.readForOneValidator(
            "test",
            "byzantine.me = [{ does = equivocate-votes }]",
            ChaosCatalog.builtIn().names(),
            Duration.ofSeconds(1),
            read -> List.of());

    Roster roster = validator.roster(scenario);

    assertThat(List.of(1, 2, 3, 4))
        .map(number -> roster.nameOf(Actors.v(number)))
        .containsExactly("me", "south", "v1", "v2");
  }
}
