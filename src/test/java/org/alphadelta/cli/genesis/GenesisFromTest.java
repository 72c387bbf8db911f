package org.alphadelta.cli.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.founding.FewGovernors;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests {@code adn genesis create --from} on chains of which no two parameters are equal. */
@Tag("slow")
class GenesisFromTest {
  private static final GenesisPair SOURCE =
      GenesisGenerator.generatePair(
          parameters(ChainKind.ALPHA, new ChainParameters(400, 51, 22, 3, 104, 5, 6, 7, 8, 9)),
          parameters(
              ChainKind.DELTA, new ChainParameters(1000, 61, 32, 13, 114, 15, 16, 950, 18, 19)),
          Optional.empty());

  @TempDir private Path out;
  private StubServer node;

  private static GenesisParameters parameters(ChainKind kind, ChainParameters chain) {
    return GenesisParameters.of(
        NetworkId.TESTNET, 0, kind, chain, 27, Actors.committee(3, 1), List.of());
  }

  @BeforeEach
  void startsANode() throws IOException {
    node = new StubServer().on("GET /network/genesis", GenesisPairJson.of(SOURCE));
    membersAre(SOURCE.committee());
  }

  private void membersAre(Committee now) {
    node.on(
        "GET /testnet/alpha/committee/latest?generation=0",
        new CommitteeAtJson(
            ChainIdJson.of(SOURCE.alpha().header().chain()),
            9,
            CommitteeJson.of(NetworkId.TESTNET, now),
            now.canonical()));
  }

  @Test
  void keepsThePresentMembersAndSaysThatTheyCannotReplaceAKey() throws IOException {
    Committee now = Actors.committee(List.of(2, 3, 9), List.of());
    membersAre(now);

    Cli.Outcome made = create("-o json");

    assertThat(created().committee()).isEqualTo(now);
    assertThat(made.json().at("/changes/differences")).isEmpty();
    assertThat(made.err()).contains("3 governors");
    assertThat(FewGovernors.findWarning(4)).isEmpty();
  }

  @Test
  void keepsNamesAndShowsOneThatPassesToAnotherKey() throws IOException {
    membersAre(Actors.named(Actors.named(SOURCE.committee(), 1, "alice"), 2, "bob"));
    create("--governor a1ice=V9").exitsWith(2);

    Cli.Outcome made = create("--remove alice --governor a1ice=V9 --public bob").exitsWith(0);

    assertThat(created().committee().name(Actors.v(2))).contains(new DisplayName("bob"));
    assertThat(made.out() + made.err())
        .contains("TAKES THE NAME OF " + new Address(NetworkId.TESTNET, Actors.v(1)));
  }

  @AfterEach
  void stopsTheNode() {
    node.close();
  }

  @Test
  void keepsEveryMemberAndParameterAndInheritsTheAccounts() throws IOException {
    assertThat(create("-o json").json().at("/changes/differences")).isEmpty();

    for (ChainKind kind : ChainKind.values()) {
      assertThat(created().of(kind).parameters())
          .isEqualTo(
              Records.with(SOURCE.of(kind).parameters(), "generation", 1).withInheritedAccounts());
    }
    assertThat(created().alpha().header().predecessor()).contains(SOURCE.alpha().hash());
  }

  @Test
  void changesOnlyWhatTheOptionsName() throws IOException {
    JsonNode made =
        create(
                "--network mainnet --inherit-accounts --remove V1 --public V2 --governor V9 "
                    + "--transfer-fee 6 --yes -o json")
            .json();

    assertThat(created().committee()).isEqualTo(Actors.committee(List.of(3, 9), List.of(2, 4)));
    assertThat(created().id().generation()).isZero();
    assertThat(created().alpha().header().inheritsAccounts()).isTrue();
    assertThat(made.at("/changes/differences"))
        .extracting(JsonNode::asString)
        .containsExactly("network", "members", "member", "delta.transfer_fee");
  }

  @ParameterizedTest
  @CsvSource({
    "--voting-period 50blocks",
    "--block-interval-ms 100",
    "--network mainnet --inherit-accounts"
  })
  void shortPeriodsNeedConsentIfTheyShrinkOrReachMainnet(String options) {
    create(options).exitsWith(ExitCode.NOT_CONFIRMED);
    assertThat(out).isEmptyDirectory();
  }

  @Test
  void onlyADefaultMinimumFollowsTheBlockInterval() throws IOException {
    create("--block-interval-ms 100 --yes").exitsWith(0);

    assertThat(created().alpha().parameters().chain().minBlockIntervalMillis()).isEqualTo(7);
    assertThat(created().delta().parameters().chain().minBlockIntervalMillis()).isEqualTo(95);
  }

  @Test
  void listedAccountsReplaceTheInheritedOnesWithAWarning() throws IOException {
    assertThat(create("--account V1=5").exitsWith(0).err()).contains("warning: ");

    assertThat(created().alpha().header().inheritsAccounts()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "--network mainnet, --inherit-accounts",
    "--network devnet, testnet g1",
    "--generation 2, testnet g1",
    "--inherit-accounts --account V1=5, --no-accounts",
    "--remove V9, --remove",
    "--remove V1 --public V1, --remove",
    "--remove V1 --remove V2 --remove V3, governor"
  })
  void refusesImpossibleOptionsAndWritesNothing(String options, String says) {
    assertThat(create(options).exitsWith(2).errLines().getLast()).contains(says);
    assertThat(out).isEmptyDirectory();
  }

  private Cli.Outcome create(String options) {
    String typed = options;
    for (int i : List.of(1, 2, 3, 9)) {
      typed = typed.replace("V" + i, new Address(NetworkId.TESTNET, Actors.v(i)).toString());
    }
    return new Cli().type("genesis create --from %s --out %s " + typed, node.url(), out);
  }

  private GenesisPair created() throws IOException {
    return InputFile.read(out.resolve("genesis.pair"), GenesisPair.CODEC);
  }
}
