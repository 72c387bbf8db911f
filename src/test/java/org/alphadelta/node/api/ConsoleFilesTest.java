package org.alphadelta.node.api;

import static org.alphadelta.node.api.LoopbackServers.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.http.ClientPolicy;
import org.alphadelta.node.api.http.HttpServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the public port serves the web console. {@code ConsoleIT} tests its pages in a browser. */
class ConsoleFilesTest {
  @RegisterExtension private static final LoopbackServers servers = new LoopbackServers();
  private static final Path SOURCES =
      Path.of(System.getProperty("adn.basedir", "."), "src/main/resources/org/alphadelta/console");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/?from=a-chat-program",
        "/console/icon.svg",
        "/console/docs/runbooks/README.md"
      })
  void aDocumentMayUseOnlyTheNodesOwnFiles(String target) {
    HttpResponse<String> answer = servers.get(target);

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
    assertThat(answer.headers().firstValue("Content-Security-Policy").orElse(""))
        .contains("default-src 'none'", "script-src 'self';", "connect-src 'self';")
        .contains("frame-ancestors 'none'", "require-trusted-types-for 'script'")
        .doesNotContain("unsafe", "*", ":");
  }

  @ParameterizedTest
  @ValueSource(strings = {"console", "console/", "console/index.html", "index.html"})
  void aGuessedAddressLeadsToThePageAlsoBehindAProxy(String guess) {
    HttpResponse<String> answer = servers.get("/" + guess + "?origin=a%26b");
    String location = answer.headers().firstValue("Location").orElseThrow();

    assertThat(answer.statusCode()).isEqualTo(302);
    assertThat(URI.create("/node1/" + guess).resolve(location)).hasToString("/node1/?origin=a%26b");
  }

  @Test
  void aBrowserRevalidatesItsCopySoThatANewVersionShowsAtOnce() {
    HttpResponse<String> first = servers.get("/console/api.js");
    HttpRequest.Builder again =
        HttpRequest.newBuilder(first.uri())
            .header("If-None-Match", first.headers().firstValue("ETag").orElseThrow());

    assertThat(first.headers().firstValue("Cache-Control")).hasValue("no-cache");
    assertThat(servers.send(again).statusCode()).isEqualTo(304);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/console/../console/api.js",
        "/console/pages/%2e%2e/api.js",
        "/console/pages%2f..%2fapi.js",
        "/console/pages",
        "/console/missing.js",
        "/console/docs/missing.md",
        "/console/webjars/lit-html/3.3.2/package.json"
      })
  void servesNoOtherPathOrKindOfFile(String target) {
    URI unresolved = URI.create(servers.open + target);

    assertThat(servers.send(HttpRequest.newBuilder(unresolved)).statusCode()).isIn(400, 404);
  }

  @Test
  void canBeSwitchedOffWithoutTheApi() {
    RestSettings settings = new RestSettings(ClientPolicy.STANDARD, Optional.empty(), false);
    try (HttpServer port =
        new RestServer(servers.node, NodeEvents.codecs(), List.of(), settings)
            .bind("127.0.0.1", 0)) {
      problem(servers.get("http://" + port + "/"), 404, "no-such-route");
      problem(servers.get("http://" + port + "/console/api.js"), 404, "no-such-route");
      assertThat(servers.get("http://" + port + "/livez").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void servesTheRunbookOfEveryConditionAndAllThatThoseLinkTo() {
    Pattern link = Pattern.compile("href=\"([^\":]*)\"");
    Map<String, String> pages = new HashMap<>();
    Deque<URI> targets = new ArrayDeque<>();
    for (ConditionCode code : ConditionCode.values()) {
      targets.add(URI.create("/console/" + code.runbookPath()));
    }
    while (!targets.isEmpty()) {
      URI target = targets.remove();
      if (!pages.containsKey(target.getPath())) {
        HttpResponse<String> answer = servers.get(target.getPath());
        assertThat(answer.statusCode()).as("%s", target).isEqualTo(200);
        pages.put(target.getPath(), answer.body());
        link.matcher(answer.body())
            .results()
            .forEach(one -> targets.add(target.resolve(one.group(1))));
      }
      if (target.getFragment() != null) {
        assertThat(pages.get(target.getPath()))
            .withFailMessage("%s has no such anchor", target)
            .contains(" id=\"" + target.getFragment() + "\"");
      }
    }
  }

  @Test
  void theAdminPortHasNoConsole() {
    problem(servers.send(servers.authorized("/")), 404, "no-such-route");
  }

  /** This also fails if pom.xml and the console name different versions of a library. */
  @Test
  void everyImportIsRelativeAndIsServed() throws IOException {
    Pattern imported = Pattern.compile("(?m)^(?:import |export |\\} )[^'\n]*from '([^']+)';$");
    Stream.Builder<URI> targets = Stream.builder();
    for (Path script : scripts()) {
      URI address = URI.create("/console/" + SOURCES.relativize(script));
      for (String name :
          imported
              .matcher(servers.get(address.toString()).body())
              .results()
              .map(found -> found.group(1))
              .toList()) {
        assertThat(name).as("an import of %s", address).startsWith(".");
        targets.add(address.resolve(name));
      }
    }

    assertThat(targets.build().distinct().map(URI::toString))
        .contains("/console/api.js")
        .allSatisfy(target -> assertThat(servers.get(target).statusCode()).isEqualTo(200));
  }

  @Test
  void noScriptMakesMarkupFromAString() throws IOException {
    for (Path script : scripts()) {
      assertThat(script)
          .content()
          .doesNotContain("innerHTML", "insertAdjacentHTML", "unsafeHTML", "unsafeSVG");
    }
  }

  private static List<Path> scripts() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files.filter(file -> file.toString().endsWith(".js")).toList();
    }
  }
}
