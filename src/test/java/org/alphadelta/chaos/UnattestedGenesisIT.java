package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.SlowLinks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two of three governors and a public validator make blocks, but only two have attested. */
@NotInMainnetBuild
@Tag("full")
@Simulated
class UnattestedGenesisIT {
  @TempDir private Path directory;

  @Test
  void theFoundersAndAJoinerNameTheMissingGovernorUntilItStarts() throws IOException {
    List<LiveMember> members =
        LiveNetwork.createHomes(
            directory, NetworkId.DEVNET, LiveNetwork.reservePorts(4), SlowLinks.none(), List.of());
    LiveMember absent = members.get(2);
    List<String> options = new ArrayList<>(ChainTiming.running(2000).options(NetworkId.DEVNET));
    for (LiveMember member : members) {
      options.add(member.equals(members.getLast()) ? "--public" : "--governor");
      options.add(member.name() + "=" + member.address());
    }
    options.addAll(List.of("--account", absent.address() + "=1000"));
    Path genesis = directory.resolve("genesis");
    HomeSetup.QUIET.createGenesis(
        genesis, new Generation(NetworkId.DEVNET, 0), Optional.empty(), options);
    LiveNetwork.installGenesis(genesis, members, HomeSetup.QUIET);

    try (LiveNetwork network = LiveNetwork.open(directory)) {
      LiveMember founder = members.getFirst();
      LiveMember joiner = network.createNewcomer("joiner");
      members.stream().filter(member -> !member.equals(absent)).forEach(network::start);
      network.start(joiner);

      await("the founder's condition", () -> !sentence(founder, "attestations-missing").isEmpty());
      assertThat(
              List.of(
                  sentence(founder, "attestations-missing"), sentence(joiner, "genesis-missing")))
          .allSatisfy(
              text ->
                  assertThat(text).contains(absent.address()).doesNotContain(founder.address()));

      network.start(absent);
      await("the joiner's first block", () -> joiner.height(ChainKind.ALPHA) > 0);
      await("the end of the condition", () -> sentence(founder, "attestations-missing").isEmpty());
    }
  }

  private static String sentence(LiveMember node, String code) {
    return node.ask("/v1/node/conditions").stream()
        .flatMap(json -> Streams.stream(json.path("conditions")))
        .filter(one -> one.path("code").asString().equals(code))
        .map(Object::toString)
        .findFirst()
        .orElse("");
  }
}
