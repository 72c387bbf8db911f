package org.alphadelta.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.HomeLayout;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Plants a marker in each secret and private address of a cluster's machine, turns every logger up,
 * and lets its disk and its signer fail. The processes are real, because the simulator does not run
 * Jetty.
 */
@NotInMainnetBuild
class PrivateDataIT {

  private static final String LOCAL = "127.0.0.1";

  /** Every other private address is in this part of the loopback network. */
  private static final String PRIVATE = "127.84.0.";

  private static final String GATEWAY_LOGIN = "Jy5gate:Hm2-gateway-Rt9c";
  private static final String GATEWAY_KEY = "Bn4-query-Lp6d-Wz1";

  private static final String EVENTS = "/v1/events";

  /** A piece of a secret of this length counts as a leak. */
  private static final int PIECE_CHARS = 10;

  /** The ports for peers, the cluster, the signer and the public. */
  private final List<Integer> ports = Ports.free(4, 23 * (int) ProcessHandle.current().pid());

  private final List<String> secrets = new ArrayList<>();

  /** All that strangers have been able to read, by where they found it. */
  private final Map<String, String> published = new TreeMap<>();

  @TempDir private Path directory;
  private HomeLayout home;

  @Test
  void noSecretOrPrivateAddressLeaksWhenTheDiskAndTheSignerFail() throws Exception {
    home = new HomeLayout(directory.resolve("m1"));
    SignerSetup signer = new SignerSetup(directory.resolve("signer"), OperatorCommands::json);
    Map<String, String> dump;
    String log;
    String status;
    CompletableFuture<String> events;
    String dialled = foundCluster(signer);
    Process signing =
        Launch.start(
            Launch.ofBuiltJar().adn(signer.command("serve", "--node", dialled), false),
            Map.of(),
            directory.resolve("signer.log"));
    try (Adn.RunningNode node = startWithEveryLoggerUp()) {
      events = CompletableFuture.supplyAsync(() -> get(EVENTS), Thread::startVirtualThread);
      awaitThat(
          "a signature", () -> get("/v1/node/status").matches("(?s).*\"signed_height\":\"[1-9].*"));
      sendTokens();
      awaitThat("a failed snapshot", () -> node.log().contains("storage.snapshot-skipped"));
      signing.destroyForcibly();
      for (String code : List.of("disk-low", "snapshot-failed", "signer-away")) {
        awaitCondition(code);
      }
      readPublicPort("without the disk and the signer");
      published.put("the export", adn("journal export"));

      status = OperatorCommands.status(home.root());
      dump = dump();
      log = node.log();

    } finally {
      signing.destroyForcibly();
    }

    published.put(EVENTS, events.join()); // the stream has ended with the node
    assertThat(published.get(EVENTS)).contains("signer-away");
    assertThat(log).contains(PRIVATE, home.root().toString(), " DEBUG ");
    assertThat(dump).containsKeys("log.txt", "settings.txt", "status.json");
    dump.forEach(
        (name, content) -> {
          if (name.endsWith(".jsonl")) {
            published.put("the dump's " + name, content);
          }
        });
    assertThat(String.join("", published.values())).contains("a failed disk operation");

    secrets.add(Files.readString(signer.directory().resolve(SignerHome.PASSPHRASE)).strip());
    Map<String, String> everything = new TreeMap<>(published);
    everything.putAll(dump);
    everything.put("standard error", log);
    everything.put("the status that a dump would copy", status);
    everything.put("the signer's log", Files.readString(directory.resolve("signer.log")));
    Set<String> places = withHex(Set.of(PRIVATE, LOCAL, directory.toString()));
    SoftAssertions softly = new SoftAssertions();
    published.forEach(
        (where, text) ->
            softly
                .assertThat(search(text, places))
                .as("addresses and paths in %s", where)
                .isEmpty());
    Set<String> pieces = withHex(pieces());
    everything.forEach(
        (where, text) ->
            softly.assertThat(search(text, pieces)).as("secrets in %s", where).isEmpty());
    softly
        .assertThat(search(log, Set.of("FINE", "DEBUG library", "TRACE library")))
        .as("a library's debug line")
        .isEmpty();
    softly.assertAll();
  }

  /** Here no flood of other lines has used up the log's limit before the tokens arrive. */
  @Test
  @Tag("full")
  void raisingJettysLevelPutsNoTokenIntoTheLogOrADump() throws IOException {
    home = new HomeLayout(SoleValidator.found(directory).home());
    try (Adn.RunningNode node = Adn.RunningNode.start(home.root(), directory.resolve("node.log"))) {
      adn("debug log-level org.eclipse.jetty.http.HttpParser debug");
      sendTokens();

      assertThat(node.log()).contains("log.level-changed");
      assertThat(search(node.log() + dump().values(), withHex(pieces()))).isEmpty();
    }
  }

  /** Creates the signer, the genesis and the machine. Returns the signer's {@code --node}. */
  private String foundCluster(SignerSetup signer) throws IOException {
    JsonNode keys = signer.run("init", "--network", "devnet");
    String address =
        HomeSetup.QUIET.createHome(
            home.root(),
            SoleValidator.NETWORK,
            new InetSocketAddress(PRIVATE + 2, ports.get(0)),
            ports.get(3),
            List.of(1),
            Terminal.words(
                "--signer %s --validator-key %s --signer-port %s",
                keys.path("link_key").asString(),
                keys.path("validator_key").asString(),
                ports.get(2)));
    Path genesis = directory.resolve("genesis");
    SoleValidator.genesis(genesis, SoleValidator.NETWORK, address);
    HomeSetup.copyPins(genesis, home.root());
    adn("genesis import %s", genesis.resolve("genesis.pair"));
    signer.run("approve", "--genesis", genesis.resolve("genesis.pair").toString(), "--yes");
    Files.write(
        home.config(),
        List.of(
            "adn.signer.host = \"" + PRIVATE + "3\"",
            "adn.ipfs.gateways = [\"http://"
                + GATEWAY_LOGIN
                + "@"
                + PRIVATE
                + "4:1/?key="
                + GATEWAY_KEY
                + "\"]",
            "adn.state.snapshot-heights = 2",
            "adn.disk.warn-below-mib = 1000000"),
        StandardOpenOption.APPEND);
    String joined =
        adn("cluster init --output json --machine m1 --listen %s", PRIVATE + "5:" + ports.get(1));

    Directories.delete(home.state());
    Files.writeString(home.state(), "in the way of every snapshot");
    secrets.addAll(List.of(GATEWAY_LOGIN, GATEWAY_KEY));
    secrets.add(Base64.getEncoder().encodeToString(GATEWAY_LOGIN.getBytes(ISO_8859_1)));
    secrets.add(Files.readString(home.passphrase()).strip());

    return Json.parse(joined).path("signer_node").asString();
  }

  private Adn.RunningNode startWithEveryLoggerUp() throws IOException {
    Path logback =
        Files.writeString(
            directory.resolve("logback.xml"),
            """
            <configuration>
              <appender name="stderr" class="org.alphadelta.core.log.LogAppender"/>
              <root level="TRACE"><appender-ref ref="stderr"/></root>
            </configuration>
            """);
    Path jdk =
        Files.writeString(
            directory.resolve("logging.properties"),
            """
            handlers = java.util.logging.ConsoleHandler
            java.util.logging.ConsoleHandler.level = ALL
            .level = ALL
            """);
    List<String> options =
        List.of("-Dlogback.configurationFile=" + logback, "-Djava.util.logging.config.file=" + jdk);
    return Adn.RunningNode.start(
        Launch.ofBuiltJar().withOptions(options).node(home.root(), false),
        directory.resolve("node.log"));
  }

  /** Sends both kinds of token in good and in malformed requests, and where a path belongs. */
  private void sendTokens() throws IOException {
    AdminFile admin = AdminFile.readIfPresent(home).orElseThrow();

    String named = adn("token create payroll").strip();
    for (String token : List.of(admin.token(), named)) {
      secrets.add(token);
      String header = "Authorization: Bearer " + token;
      assertThat(send(admin.port(), "/v1/admin/status", header)).startsWith("HTTP/1.1 200");
      assertThat(send(admin.port(), "/v1/admin/status", header + "\1")).startsWith("HTTP/1.1 400");
      assertThat(send(admin.port(), "/" + token, header)).startsWith("HTTP/1.1 404");
    }
  }

  private void awaitCondition(String code) throws IOException {
    awaitThat(code, () -> get("/v1/node/conditions").contains("\"" + code + "\""));
  }

  private void awaitThat(String what, BooleanSupplier condition) throws IOException {
    if (!Waiting.until(Duration.ofSeconds(20), condition)) {

      String log = Files.readString(directory.resolve("node.log"));
      fail("waited in vain for %s:%n%s", what, log.substring(Math.max(0, log.length() - 2_500)));
    }
  }

  /** Reads each GET route that the node's own OpenAPI document lists. */
  private void readPublicPort(String when) {
    Set<String> paths = new TreeSet<>(Set.of("/", "/readyz?verbose"));
    String document = get("/openapi.json");
    Json.parse(document.substring(document.indexOf('{'))).path("paths").properties().stream()
        .filter(route -> route.getValue().has("get") && !route.getKey().equals(EVENTS))
        .forEach(route -> paths.addAll(examples(route.getKey())));
    assertThat(paths).hasSizeGreaterThan(50);
    paths.forEach(path -> published.put(path + " " + when, get(path)));
  }

  private static List<String> examples(String template) {
    return Stream.of("node", "genesis")
        .map(
            stream ->
                template
                    .replace("{stream}", stream)
                    .replace("{chain}", "alpha")
                    .replaceAll("\\{\\w+}", "1"))
        .toList();
  }

  private String get(String path) {
    return send(ports.get(3), path, "Accept: */*");
  }

  /** Returns the whole response, with its status line. */
  private static String send(int port, String path, String header) {
    ByteArrayOutputStream response = new ByteArrayOutputStream();
    try (Socket socket = new Socket(LOCAL, port)) {
      String request = "GET " + path + " HTTP/1.0\r\nHost: localhost\r\n" + header + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(ISO_8859_1));
      socket.getInputStream().transferTo(response);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return response.toString(ISO_8859_1);
  }

  private String adn(String line, Object... values) {
    return OperatorCommands.run(
        Terminal.words("%s --home %s", Terminal.words(line, values), home.root()));
  }

  private Map<String, String> dump() throws IOException {
    Path file = directory.resolve("dump.zip");
    adn("debug dump --out %s", file);
    Map<String, String> parts = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        parts.put(entry.getName(), new String(zip.readAllBytes(), ISO_8859_1));
      }
    }
    return parts;
  }

  private Set<String> pieces() {
    Set<String> pieces = new TreeSet<>();
    for (String secret : secrets) {
      for (int at = 0; at + PIECE_CHARS <= secret.length(); at++) {
        pieces.add(secret.substring(at, at + PIECE_CHARS));
      }
    }
    return pieces;
  }

  /** Exports and routes also show each event's bytes in hexadecimal. */
  private static Set<String> withHex(Set<String> markers) {
    Set<String> both = new TreeSet<>(markers);
    markers.forEach(marker -> both.add(HexFormat.of().formatHex(marker.getBytes(ISO_8859_1))));
    return both;
  }

  /** Returns the surroundings of the first marker that a text contains. */
  private static Optional<String> search(String text, Set<String> markers) {
    return markers.stream()
        .map(text::indexOf)
        .filter(at -> at >= 0)
        .findFirst()
        .map(at -> text.substring(Math.max(0, at - 100), Math.min(text.length(), at + 60)));
  }
}
