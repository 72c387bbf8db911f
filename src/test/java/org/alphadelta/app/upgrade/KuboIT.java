package org.alphadelta.app.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.harness.Directories;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.ProposalRequestJson;
import org.alphadelta.node.ipfs.FakeGateway;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.ipfs.IpfsUrl;
import org.alphadelta.node.ipfs.Kubo;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.toolbox.CommandTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node without any peer, a lying gateway, and real Kubo. */
@NotInMainnetBuild
class KuboIT {
  private final CommandTree adn = new CommandTree();
  @TempDir private Path directory;

  @Test
  void aNodeWithNoPeerThatHasTheParameterFilesGetsThemFromKubo() throws Exception {
    try (Kubo kubo = new Kubo(directory.resolve("kubo"));
        FakeGateway byzantine = FakeGateway.lying();
        SoleValidator sole = SoleValidator.found(directory.resolve("node"))) {
      HomeLayout home = new HomeLayout(sole.home());
      Files.writeString(
          home.config(),
          "\nadn.ipfs.gateways = [\"%s\", \"%s\"]\n"
              .formatted(byzantine.url().replace("//", "//me:hunter2@"), kubo.gateway()),
          StandardOpenOption.APPEND);
      String api =
          " --api %s --api-secret-file %s"
              .formatted(kubo.api(), Files.writeString(directory.resolve("secret"), Kubo.SECRET));
      String publish = "adn proposal publish --params " + sole.genesis(1);
      adn.type(publish + " --api " + kubo.api()).isRefused(3, "--api-secret-file");
      adn.type(publish + " --api " + kubo.gateway()).isRefused(5, "gateway");
      String published = adn.type(publish + api).exitsWith(0).out();
      Path large = directory.resolve("large");
      Directories.copy(sole.genesis(1), large);
      Bytes largest = fillToTheLimit(large.resolve("alpha.params"));
      adn.type("adn proposal publish --params " + large + api).exitsWith(0);
      kubo.collectGarbage();
      assertThat(fetchedBytes(kubo, Cid.ofContent(largest))).isEqualTo(2 * 1024 * 1024);
      sole.start();
      adn.type("adn debug log-level governance info --home " + sole.home()).exitsWith(0);

      String id = proposeWithoutTheFiles(sole);

      sole.until(
          "/v1/journal/streams/governor/events",
          events -> events.body().toString().contains("governor.genesis-rebuilt"));
      adn.type("adn proposal vote " + id + " yes --yes --home " + sole.home()).exitsWith(0);
      sole.stop();
      assertThat(byzantine.requests()).hasSize(2);
      List<String> log = Files.readAllLines(directory.resolve("node/v1.log"));
      assertThat(log).noneMatch(line -> line.contains("hunter2"));
      assertThat(log).filteredOn(line -> line.contains(byzantine.url() + " ")).hasSize(1);
      String source = kubo.gateway();
      assertThat(log)
          .filteredOn(line -> line.contains("governance.parameters-fetched"))
          .hasSize(2)
          .allMatch(line -> line.contains(source));

      String byId = id.substring(0, 8) + " --home " + sole.home();
      assertThat(adn.type("adn proposal publish " + byId + api).exitsWith(0).out())
          .isEqualTo(published);
      Directories.delete(home.parameters());
      Cli.Outcome preflight = adn.type("adn upgrade preflight -o json " + byId).exitsWith(31);
      assertThat(Json.parse(preflight.out()).path("checks"))
          .filteredOn(check -> check.path("name").asString().matches(".* parameters|genesis"))
          .extracting(check -> check.path("answer").asString())
          .containsExactly("ok", "ok", "ok");
    }
  }

  private static int fetchedBytes(Kubo kubo, Cid cid) throws IOException, InterruptedException {
    List<IpfsUrl> urls = List.of(IpfsUrl.parse(kubo.gateway()).orElseThrow());
    return new Gateways(urls, Duration.ofMinutes(1), Map.of())
        .fetch(cid, failure -> fail(failure.sentence()))
        .orElseThrow()
        .content()
        .length();
  }

  private static String proposeWithoutTheFiles(SoleValidator sole) throws IOException {
    Bytes terms = Bytes.of(Files.readAllBytes(sole.draft("terms", SoleValidator.FAR)));
    sole.startDelta();
    SoleValidator.Answer answer =
        sole.postAsAdmin(
            "/v1/admin/proposals",
            "application/json",
            BodyPublishers.ofByteArray(Json.write(new ProposalRequestJson(terms)).toArray()));
    assertThat(answer.status()).as(answer.toString()).isLessThan(300);
    return sole.newestProposal(0).path("proposal_id").asString();
  }

  /** Lists so many accounts in a parameter file that it has exactly the largest size. */
  private static Bytes fillToTheLimit(Path file) throws IOException {
    GenesisParameters old =
        GenesisParameters.CODEC.decode(Bytes.of(Files.readAllBytes(file))).orThrow();
    int empty = listing(old, 0, 0).length();
    int each = listing(old, 1, 0).length() - empty;
    int room = GenesisParameters.MAX_FILE_BYTES - empty;
    Bytes content = listing(old, room / each, room % each);
    Files.write(file, content.toArray());
    return content;
  }

  /** Returns a file of {@code count} accounts, of which {@code longer} take one more byte. */
  private static Bytes listing(GenesisParameters old, int count, int longer) {
    List<GenesisAccount> accounts =
        IntStream.range(0, count)
            .mapToObj(
                n ->
                    new GenesisAccount(
                        new PublicKey(Sha256.plain(Bytes.utf8("owner " + n)).bytes()),
                        n < longer ? 128 : 1))
            .toList();
    return GenesisParameters.of(
            old.network(),
            old.generation(),
            old.kind(),
            old.chain(),
            old.deltaMinAlphaBlocks(),
            old.committee(),
            accounts)
        .canonical();
  }
}
