package org.alphadelta.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

class SearchRoutesTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();
  private static final SmallWorld world = servers.node.world;

  @AfterEach
  void restore() {
    servers.node.forget();
  }

  static Stream<Arguments> printedForms() {
    Hash proposal = world.proposal.id();
    Hash genesis = world.pair.delta().hash();
    String dave = "account " + address(v(4));
    String six = "account " + address(v(6));
    return Stream.of(
        arguments("Alpha block #3", "block 3"),
        arguments(world.alpha.getLast().block().hash().hex(), "block 3"),
        arguments("0x" + world.transfer.id(), "transaction " + world.transfer.id()),
        arguments(proposal.hex().toUpperCase(Locale.ROOT), "proposal " + proposal),
        arguments(proposal.brief(), "proposal " + proposal),
        arguments("proposal " + proposal.hex().substring(0, 5) + ".", "proposal " + proposal),
        arguments(world.change.id().hex(), "change " + world.change.id()),
        arguments(world.change.id().brief(), "change " + world.change.id()),
        arguments(genesis.brief(), "genesis " + genesis),
        arguments("Dave", dave),
        arguments("da", dave),
        arguments("validator " + v(4).brief(), dave),
        arguments(servers.node.names().format(address(v(4))), dave),
        arguments(address(v(6)).toString(), six),
        arguments(v(6).hex(), six),
        arguments(address(v(6)).brief(), six),
        arguments(address(v(6)).brief().replace("...", "\u2026"), six),
        arguments(new Address(NetworkId.DEVNET, v(6)).toString(), six),
        arguments(new Address(NetworkId.DEVNET, v(6)).brief(), six));
  }

  @ParameterizedTest
  @MethodSource("printedForms")
  void findsWhatAdnPrints(String printed, String match) {
    assertThat(matches(search(printed))).containsExactly(match);
  }

  @Test
  void findsAPeerByTheStartOfItsNodeKey() {
    PublicKey peer = FakeStatus.running(world).peers().getFirst().nodeKey();

    assertThat(matches(search(peer.brief()))).contains("peer " + peer.hex());
  }

  static Stream<String> unknownForms() {
    Address later = new Address(NetworkId.MAINNET, v(6));
    return Stream.of(
        "",
        "0",
        "4",
        "9".repeat(30),
        "ab".repeat(32),
        "<b>",
        "a\nb",
        "axtest1" + "q".repeat(58),
        address(v(6)).brief() + "q",
        later.toString(),
        later.brief());
  }

  @ParameterizedTest
  @MethodSource("unknownForms")
  void findsNothingElse(String text) {
    assertThat(matches(search(text))).isEmpty();
  }

  @Test
  void anAmbiguousTermListsItsMatches() {
    byte[] similar = v(6).bytes().toArray();
    similar[PublicKey.LENGTH - 1]++;
    PublicKey twin = new PublicKey(Bytes.of(similar));
    serveAccounts(Stream.of(v(6), twin));

    JsonNode found = search(address(twin).toString().substring(0, 12));

    assertThat(matches(found))
        .containsExactlyInAnyOrder("account " + address(v(6)), "account " + address(twin));
    assertThat(found.has("incomplete")).isFalse();
    assertThat(matches(search("1"))).containsExactly("block 1", "block 1");
  }

  @Test
  void aLargeStateIsNotReadWholeButValidatorsAndRecentTransfersAreFound() {
    serveAccounts(
        IntStream.range(0, 4_001)
            .mapToObj(i -> new PublicKey(Sha256.plain(Bytes.utf8("owner " + i)).bytes())));

    for (PublicKey key : List.of(v(3), v(6))) {
      JsonNode found = search(address(key).brief());
      assertThat(matches(found)).containsExactly("account " + address(key));
      assertThat(found.path("incomplete").asBoolean()).isTrue();
    }
  }

  @Test
  void anAccountHasOneBalanceForEachChainButNoneUnderAnAddressOfALaterNetwork() {
    JsonNode account = servers.getJson("/v1/accounts/" + new Address(NetworkId.DEVNET, v(6)));

    assertThat(account.path("address").asString()).isEqualTo(address(v(6)).toString());
    assertThat(account.findValuesAsString("balance")).containsExactly("250", "250");
    assertThat(account.findValuesAsString("replaced")).containsOnly("false");
    LoopbackServers.problem(
        servers.get("/v1/accounts/" + new Address(NetworkId.MAINNET, v(6))),
        400,
        "malformed-address");
  }

  private static void serveAccounts(Stream<PublicKey> owners) {
    SortedMap<PublicKey, Account> accounts = new TreeMap<>();
    owners.forEach(owner -> accounts.put(owner, new Account(1, 0)));
    ChainState state = ChainState.of(SmallWorld.NETWORK, ChainKind.ALPHA, accounts);
    servers.node.ledger = Optional.of(servers.node.viewWith(state));
  }

  private static JsonNode search(String text) {
    return servers.getJson("/v1/search?q=" + URLEncoder.encode(text, UTF_8).replace("+", "%20"));
  }

  private static List<String> matches(JsonNode found) {
    return found
        .path("matches")
        .valueStream()
        .map(one -> one.path("kind").asString() + " " + one.path("id").asString())
        .toList();
  }

  private static Address address(PublicKey key) {
    return new Address(SmallWorld.NETWORK, key);
  }
}
