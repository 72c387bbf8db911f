package org.alphadelta.app.release;

import static com.google.common.base.Strings.lenientFormat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.app.Adn;
import org.alphadelta.app.HomeTree;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.conversion.Conversion;
import org.alphadelta.storage.conversion.PermissionFolders;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Opens what every release has left on disk, as {@code .ci/record_release.py} has recorded it. A
 * failure means that a change has broken the promise of docs/reference/formats.md. Repair the code
 * then, and never a fixture.
 */
@NotInMainnetBuild
class ReleaseFixturesIT {
  private static final List<String> CHAINS = List.of("alpha", "delta");

  @TempDir private Path directory;

  static List<String> fixtures() {
    return PackedHome.listReleases();
  }

  /** The home that was half converted has no backup and no signer of its own. */
  static List<String> releases() {
    return fixtures().stream().filter(name -> name.matches("[0-9.]+")).toList();
  }

  private Path home() {
    return directory.resolve("home");
  }

  private JsonNode unpack(String fixture) throws IOException {
    PackedHome.unpackRelease(fixture, directory);
    return new JsonMapper().readTree(directory.resolve("facts.json").toFile());
  }

  @ParameterizedTest
  @MethodSource("fixtures")
  void aHomeStartsWithAllThatItHadAndContinues(String fixture) throws IOException {
    JsonNode facts = unpack(fixture);
    Map<String, Hash> config = TestFiles.contents(home().resolve("config"));
    Map<Path, SignRecord> signed = SignStates.readAll(new HomeLayout(home()));

    try (SoleValidator sole = SoleValidator.of(home())) {
      sole.start();
      assertSameAnswersAndContinue(sole, facts);
      assertTokensKeepTheirRights(facts);
    }

    assertConvertedWithItsEvents();
    assertThat(TestFiles.contents(home().resolve("config"))).isEqualTo(config);
    Map<Path, SignRecord> later = SignStates.readAll(new HomeLayout(home()));
    assertThat(signed)
        .hasSize(2 * CHAINS.size())
        .allSatisfy(
            (file, state) ->
                assertThat(Objects.requireNonNull(later.get(file)).watermark())
                    .isGreaterThanOrEqualTo(state.watermark()));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aBackupRestoresWithAllThatItHadAndContinues(String release) throws IOException {
    JsonNode facts = unpack(release);
    Path backup = directory.resolve("backup");
    Path lost = Files.move(home(), directory.resolve("lost"));
    Map<String, Hash> before = TestFiles.contents(backup);

    type("backup verify %s", backup);
    type("backup restore %s --home %s", backup, home());
    assertThat(isConversionDue(home())).isFalse();
    Files.move(lost.resolve("keys"), home().resolve("keys"));
    type("signer recover --home %s --accept-double-signing --yes", home());
    try (SoleValidator sole = SoleValidator.of(home())) {
      sole.start();
      assertSameAnswersAndContinue(sole, facts);
    }

    assertConvertedWithItsEvents();
    assertThat(TestFiles.contents(backup)).isEqualTo(before);
  }

  @ParameterizedTest
  @MethodSource("fixtures")
  void commandsThatReadLeaveTheHomeAndItsBackupInTheirFormat(String fixture) throws IOException {
    String payee = unpack(fixture).path("payee").asString();
    Path backup = directory.resolve("way-back");
    HomeTree before = HomeTree.of(home());

    type("start --check --home %s", home());
    type("journal verify --home %s --checkpoint %s", home(), directory.resolve("checkpoint"));
    for (String chain : CHAINS) {
      assertThat(type("account export --home %s --chain %s", home(), chain))
          .contains(payee + "=120");
    }
    type("backup create %s --home %s", backup, home());
    type("backup verify %s", backup);

    assertThat(HomeTree.of(home())).isEqualTo(before);
    assertThat(backup.resolve("home/format")).hasSameBinaryContentAs(home().resolve("format"));
    // Releases up to 0.4.0 refuse a manifest that lacks one of their fields.
    assertThat(
            new JsonMapper()
                .readTree(backup.resolve("manifest.json").toFile())
                .path("origin")
                .properties())
        .map(Map.Entry::getKey)
        .contains("created", "network", "validator", "clustered", "remote_signer");
    assertThat(isConversionDue(backup.resolve("home"))).isEqualTo(isConversionDue(home()));
    assertThat(HomeTree.of(backup.resolve("home")).files().keySet())
        .filteredOn(name -> !name.equals("restoring"))
        .isSubsetOf(before.files().keySet());
    type("backup restore %s --home %s --yes", backup, home());
    assertThat(type("account export --home %s", home())).contains(payee + "=120");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void anExportVerifiesAgainstItsCheckpoint(String release) throws IOException {
    unpack(release);
    PublicKey nodeKey = KeyFile.readPublicKey(new HomeLayout(home()).nodeKey()).orElseThrow();

    type(
        "journal verify --file %s --checkpoint %s --node-key %s",
        directory.resolve("export.jsonl"), directory.resolve("checkpoint"), nodeKey.hex());
  }

  @ParameterizedTest
  @MethodSource("releases")
  void aSignerKeepsItsSignaturesAndItsRequest(String release) throws IOException {
    JsonNode signed = unpack(release).path("signed");
    SignerHome signer = SignerHome.of(directory.resolve("signer"));
    Map<Path, SignRecord> states = SignStates.readAll(signer.layout());
    HomeTree before = HomeTree.of(signer.root());
    String approvals = type("signer approvals --home %s -o json", signer.root());
    assertThat(HomeTree.of(signer.root())).isEqualTo(before);

    signer.openState().close();

    assertThat(signer.layout().formatFile()).hasContent(String.valueOf(FormatFile.CURRENT));
    assertThat(signer.root().resolve(PermissionFolders.REQUESTS)).doesNotExist();
    assertThat(type("signer approvals --home %s -o json", signer.root())).isEqualTo(approvals);
    SignerHome.View view = signer.readView();
    assertThat(view.obstacle()).isEmpty();
    assertThat(view.validator().requests()).hasSize(1);
    assertThat(view.validator().attestations()).isNotEmpty();
    assertThat(view.chains())
        .map(GuardState::record)
        .containsExactlyInAnyOrderElementsOf(states.values())
        .filteredOn(state -> state.chain().generation() == 1)
        .hasSize(CHAINS.size())
        .allSatisfy(
            state ->
                assertThat(state.watermark().height())
                    .isGreaterThanOrEqualTo(signed.path(state.chain().kind().label()).asLong()));
  }

  private void assertSameAnswersAndContinue(SoleValidator sole, JsonNode facts) {
    assertThat(facts.path("answers").size()).isGreaterThan(20);
    for (Map.Entry<String, JsonNode> then : facts.path("answers").properties()) {
      JsonNode now = sole.get(then.getKey()).body();
      assertIncludes(then.getKey(), now, then.getValue());
    }
    String payee = facts.path("payee").asString();
    for (String chain : CHAINS) {
      // The release has used the idempotency key for 20, so that is not paid again.
      for (long amount : List.of(20L, 3L)) {
        type(
            "tx transfer --home %s --chain %s --to %s --amount %s --memo rent --idempotency-key %s --wait",
            home(), chain, payee, amount, chain + amount);
      }
      JsonNode account =
          sole.get("/devnet/program/credits." + chain + "/mapping/account/" + payee).body();
      assertThat(account.at("/value/balance").asLong()).isEqualTo(123);
    }
  }

  /** A later release may add fields. */
  private static void assertIncludes(String path, JsonNode now, JsonNode then) {
    if (then.isObject()) {
      then.properties()
          .forEach(
              field ->
                  assertIncludes(
                      path + "/" + field.getKey(), now.path(field.getKey()), field.getValue()));
    } else if (then.isArray()) {
      assertThat(now.size()).as(path).isEqualTo(then.size());
      for (int i = 0; i < then.size(); i++) {
        assertIncludes(path + "/" + i, now.path(i), then.path(i));
      }
    } else {
      assertThat(now.toString()).as(path).isEqualTo(then.toString());
    }
  }

  /** Release 0.2.0 had no named tokens. */
  private void assertTokensKeepTheirRights(JsonNode facts) throws IOException {
    JsonNode admin = new JsonMapper().readTree(home().resolve("run/admin.json").toFile());
    URI port = URI.create("http://127.0.0.1:" + admin.path("port").asInt());
    String payment =
        lenientFormat(
            "{\"chain\":\"alpha\",\"to\":\"%s\",\"amount\":\"1\",\"idempotent\":true,\"nonce\":\"%s\"}",
            facts.path("payee").asString(), "0f".repeat(16));
    for (Map.Entry<String, JsonNode> token : facts.path("tokens").properties()) {
      String secret = token.getValue().asString();
      assertThat(send(HttpRequest.newBuilder(port.resolve("/v1/admin/journal/streams")), secret))
          .isEqualTo(200);
      HttpRequest.Builder pay =
          HttpRequest.newBuilder(port.resolve("/v1/admin/transfers"))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(payment));
      assertThat(send(pay, secret)).isEqualTo(token.getKey().equals("payer") ? 202 : 403);
    }
  }

  private static int send(HttpRequest.Builder request, String token) throws IOException {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(
              request.header("Authorization", "Bearer " + token).build(),
              HttpResponse.BodyHandlers.discarding())
          .statusCode();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private void assertConvertedWithItsEvents() throws IOException {
    assertThat(home().resolve("format")).hasContent(String.valueOf(FormatFile.CURRENT));
    assertThat(isConversionDue(home())).isFalse();
    type("journal verify --home %s --checkpoint %s", home(), directory.resolve("checkpoint"));
    assertThat(type("journal export --home %s", home()).lines())
        .containsAll(Files.readAllLines(directory.resolve("export.jsonl")));
  }

  private static boolean isConversionDue(Path home) {
    return Conversion.ofHome(new ReadOnlyDisk(), new HomeLayout(home)).isDue();
  }

  private static String type(String line, Object... values) {
    Adn.Outcome outcome = Adn.run(Typed.words(line, values));
    assertThat(outcome.exitCode()).as("%s%n%s", line, outcome).isZero();
    return outcome.out();
  }
}
