package org.alphadelta.testnet;

import static org.alphadelta.testnet.Fixture.address;
import static org.alphadelta.testnet.Fixture.hash;
import static org.alphadelta.testnet.Fixture.of;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.CommitJson;
import org.alphadelta.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.api.json.ChainApi.CommitteeJson;
import org.alphadelta.api.json.ChainApi.HeaderJson;
import org.alphadelta.api.json.ChainApi.MemberJson;
import org.alphadelta.api.json.ChainApi.PrecommitJson;
import org.alphadelta.api.json.GenesisApi.GenesisHeaderJson;
import org.alphadelta.api.json.GenesisApi.GenesisJson;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.CreatedGenesis;
import org.alphadelta.harness.Generation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks of blocks, committees and genesis blocks. */
class AssertionsTest {
  private static final List<String> FIVE =
      Stream.of("a1", "a2", "a3", "a4", "a5").map(name -> address(name).toString()).toList();

  @Test
  void agreementIsOneHashAtEveryNode() {
    assertThat(same(Map.of("v1", "aa", "v2", "aa")).ok()).isTrue();
    assertThat(same(Map.of("v1", "aa", "v2", "ab")).ok()).isFalse();
    assertThat(same(Map.of("v1", "aa")).ok()).isFalse();
    assertThat(same(Map.of()).ok()).isFalse();
    assertThat(same(Map.of("v1", "", "v2", "")).ok()).isFalse();
  }

  @Test
  void aCertificateNeedsMoreThanTwoThirdsOfTheCommitteeAndNobodyElse() {
    assertThat(certified("b", "a1", "a2", "a3", "a4").ok()).isTrue();
    assertThat(certified("b", "a1", "a2", "a3").ok()).isFalse();
    assertThat(certified("b", "a1", "a1", "a2", "a3").ok()).isFalse();
    assertThat(certified("b", "a1", "a2", "a3", "a4", "b1").ok()).isFalse();
    assertThat(certified("b").ok()).isFalse();
  }

  @Test
  void aCertificateOfAnotherBlockIsNone() {
    assertThat(certified("x", "a1", "a2", "a3", "a4").ok()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"p,s,true", "q,s,false", "p,c,false", "'',s,false"})
  void theActivationBlockNamesProposalAndStayers(String upgrade, String next, boolean ok) {
    assertThat(Assertions.activation(alpha(next, upgrade), hash("p"), hash("s")).ok())
        .isEqualTo(ok);
  }

  @ParameterizedTest
  @CsvSource({"'',c,true", "p,c,false", "'',s,false"})
  void theHeightOfARefusedProposalNamesNoUpgradeAndTheSameCommittee(
      String upgrade, String next, boolean ok) {
    assertThat(Assertions.noActivation(alpha(next, upgrade)).ok()).isEqualTo(ok);
  }

  @Test
  void theReducedCommitteeHasExactlyTheStayers() {
    var members = List.of(of(MemberJson.class, "address", address("a4")));
    var committee =
        of(CommitteeAtJson.class, "committee", of(CommitteeJson.class, "members", members));

    assertThat(Assertions.committee("n", committee, Set.of(FIVE.get(3))).ok()).isTrue();
    assertThat(Assertions.committee("n", committee, Set.of(FIVE.get(3), FIVE.get(4))).ok())
        .isFalse();
    assertThat(Assertions.committee("n", committee, Set.of(FIVE.get(4))).ok()).isFalse();
  }

  @Test
  void deltaIsClosedByOneBlockOfTheOldCommittee() {
    List<HeaderJson> blocks = closed();

    assertThat(Assertions.closing(blocks, 70, hash("c"), hash("s")).ok()).isTrue();
    assertThat(Assertions.closing(blocks, 71, hash("c"), hash("s")).ok()).isFalse();
  }

  @Test
  void aSecondClosingBlockIsSeen() {
    List<HeaderJson> blocks = new ArrayList<>(closed());
    blocks.set(2, delta(62, "c", "s", 70));

    Check check = Assertions.closing(blocks, 70, hash("c"), hash("s"));

    assertThat(check.ok()).isFalse();
    assertThat(check.detail()).contains("2 Delta blocks");
  }

  @Test
  void aBlockBeforeTheClosingOneCannotBeAnchoredAtOrAboveTheActivation() {
    List<HeaderJson> blocks = new ArrayList<>(closed());
    blocks.set(0, delta(60, "x", "c", 71));

    assertThat(Assertions.closing(blocks, 70, hash("c"), hash("s")).ok()).isFalse();
  }

  @Test
  void aForeignBlockAfterTheClosingOneIsSeen() {
    List<HeaderJson> blocks = new ArrayList<>(closed());
    blocks.set(2, delta(62, "c", "c", 72));

    assertThat(Assertions.closing(blocks, 70, hash("c"), hash("s")).ok()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "h,0,p,p,3,true",
    "x,0,p,p,3,false",
    "h,1,p,p,3,false",
    "h,0,q,p,3,false",
    "h,0,p,q,3,false",
    "h,0,p,p,4,false"
  })
  void bothNewGenesisBlocksNameEachOtherAndTheirSource(
      String anchor, long height, String alphaFrom, String deltaFrom, long least, boolean ok) {
    var header =
        of(
            GenesisHeaderJson.class,
            "predecessor",
            Optional.of(hash(alphaFrom)),
            "deltaMinAlphaBlocks",
            3);
    var alpha = of(GenesisJson.class, "hash", hash("h"), "header", header);
    var delta =
        of(
            GenesisHeaderJson.class,
            "predecessor",
            Optional.of(hash(deltaFrom)),
            "deltaMinAlphaBlocks",
            least,
            "anchor",
            Optional.of(new Anchor(height, hash(anchor))));

    assertThat(Assertions.crossReferences(alpha, delta, hash("p")).ok()).isEqualTo(ok);
  }

  @ParameterizedTest
  @CsvSource({"1,3,a3,true", "1,4,a4,true", "1,2,a2,false", "2,3,a3,false", "1,3,zz,false"})
  void deltaWaitsForItsAlphaBlocks(long height, long anchor, String alphaHash, boolean ok) {

    assertThat(Assertions.gate(delta(height, "n", "n", anchor), hash(alphaHash), 3).ok())
        .isEqualTo(ok);
  }

  @ParameterizedTest
  @CsvSource({
    "testnet,1,a,d,true",
    "devnet,1,a,d,false",
    "testnet,0,a,d,false",
    "testnet,1,x,d,false",
    "testnet,1,a,x,false"
  })
  void aServedGenesisIsTheExpectedOne(
      String network, int generation, String alpha, String delta, boolean ok) {
    PairJson hashes =
        PairJson.of(
            new CreatedGenesis(
                    new Generation(NetworkId.ofLabel(network).orElseThrow(), generation),
                    hash(alpha).hex(),
                    hash(delta).hex(),
                    "",
                    "")
                .id());

    assertThat(Assertions.genesis("n", hashes, Fixture.PAIR).ok()).isEqualTo(ok);
  }

  @Test
  void aCheckThatFailedSaysWhatWasExpected() {
    Check check = Assertions.sameBlock("n", "alpha", 4, Map.of("v1", "aa"), 2);

    assertThat(check.detail()).contains("{v1=aa}", "expected", "2 nodes");
  }

  private static List<HeaderJson> closed() {
    return List.of(
        delta(60, "c", "c", 69),
        delta(61, "c", "s", 70),
        delta(62, "s", "s", 70),
        delta(63, "s", "s", 72));
  }

  private static Check same(Map<String, String> hashes) {
    return Assertions.sameBlock("n", "alpha", 4, hashes, 2);
  }

  private static Check certified(String block, String... signers) {
    var signatures = Json.list(List.of(signers), s -> new PrecommitJson(address(s), Bytes.utf8(s)));
    var certificate = of(CommitJson.class, "block", hash(block), "signatures", signatures);
    return Assertions.certified(
        "n", new BlockJson(hash("b"), alpha("c", ""), List.of(), certificate), FIVE);
  }

  private static HeaderJson alpha(String next, String upgrade) {
    var id = Optional.of(upgrade).filter(name -> !name.isEmpty()).map(Fixture::hash);
    return of(HeaderJson.class, "committee", hash("c"), "nextCommittee", hash(next), "upgrade", id);
  }

  private static HeaderJson delta(long height, String committee, String next, long anchor) {
    return of(
        HeaderJson.class,
        "height",
        height,
        "committee",
        hash(committee),
        "nextCommittee",
        hash(next),
        "anchor",
        Optional.of(new Anchor(anchor, hash("a" + anchor))));
  }
}
