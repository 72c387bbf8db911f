package org.alphadelta.node.api.console;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.Status;

/**
 * The routes of the web console's files: the page at {@code /}, its own files under {@code
 * /console/}, the documents under {@code /console/docs/}, and its libraries under {@code
 * /console/webjars/NAME/VERSION/}. Each file is read from the class path once. The routes are not
 * part of the API, so the OpenAPI document omits them.
 */
public final class ConsoleFiles {
  /** Allows only this origin's files and requests, and no markup from strings. */
  static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types lit-html";

  private static final String OWN_FILES = "/org/alphadelta/console/";
  private static final String LIBRARIES = "/META-INF/resources/";
  private static final String PAGE = "index.html";
  private static final String SAVED_VERIFIER = "adn-verifier.html";
  private static final int MAX_DEPTH = 6;

  /** A name that cannot leave its directory. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  private static final Map<String, String> MEDIA_TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "md", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "svg", "image/svg+xml");

  /** What answers the console's requests. The console reads it from {@code /console/mode.json}. */
  public enum Mode {
    /** A running node, with the whole public API. */
    NODE,
    /** Only a journal, without chains or an event stream. */
    JOURNAL
  }

  private final Mode mode;

  /** Holds only files that exist, so clients cannot make it grow beyond them. */
  private final Map<String, Answer> files = new ConcurrentHashMap<>();

  public ConsoleFiles(Mode mode) {
    this.mode = mode;
  }

  /** Returns the routes. They match every path under {@code /console/}, so list them last. */
  public List<HttpOperation> endpoints() {
    Answer modeFile = Answer.immutable(Map.of("mode", mode.name().toLowerCase(Locale.ROOT)));
    List<HttpOperation> all = new ArrayList<>();
    all.add(HttpOperation.get("/", "The web console", call -> servePage()).withAnyQuery());
    for (String guess : List.of("/index.html", "/console", "/console/", "/console/index.html")) {
      all.add(HttpOperation.get(guess, "The way to it", ConsoleFiles::redirect).withAnyQuery());
    }
    all.add(HttpOperation.get("/console/mode.json", "Its mode", call -> modeFile));
    StringBuilder template = new StringBuilder("/console");
    for (int depth = 1; depth <= MAX_DEPTH; depth++) {
      template.append("/{name").append(depth).append('}');
      all.add(HttpOperation.get(template.toString(), "A file", call -> serveFile(call)));
    }
    return all;
  }

  private Answer servePage() {
    return findOrLoad(PAGE).orElseGet(ConsoleFiles::notFound);
  }

  /**
   * Leads to the page, whose relative links work only at the root. The target is relative too,
   * because a proxy may serve the node under a prefix. A browser keeps the part after {@code #}.
   */
  private static Answer redirect(Call call) {
    String query =
        new TreeMap<>(call.query())
            .entrySet().stream()
                .map(one -> encode(one.getKey()) + "=" + encode(one.getValue()))
                .collect(Collectors.joining("&"));
    String root = call.segments().size() == 1 ? "./" : "../";
    return Answer.of(Status.FOUND, "text/plain; charset=utf-8", Bytes.EMPTY)
        .withHeader("Location", query.isEmpty() ? root : root + "?" + query);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private Answer serveFile(Call call) {
    List<String> names = call.segments().subList(1, call.segments().size());
    if (names.contains(PAGE) || !names.stream().allMatch(NAME.asMatchPredicate())) {
      return notFound();
    }
    return findOrLoad(String.join("/", names)).orElseGet(ConsoleFiles::notFound);
  }

  /** Returns where the class path has a file, whose name is relative to {@code /console/}. */
  static String resourcePath(String name) {
    return (name.startsWith("webjars/") ? LIBRARIES : OWN_FILES) + name;
  }

  private Optional<Answer> findOrLoad(String name) {
    return Optional.ofNullable(
        files.computeIfAbsent(name, same -> loadResponse(name).orElse(null)));
  }

  private static Optional<Answer> loadResponse(String name) {
    String type = MEDIA_TYPES.get(name.substring(name.lastIndexOf('.') + 1));
    if (type == null || (name.endsWith(".md") && !name.startsWith("docs/"))) {
      return Optional.empty();
    }
    if (name.equals(SAVED_VERIFIER)) {
      return Optional.of(
          Answer.immutable(type, Bytes.utf8(VerifierFiles.buildSavedPage()))
              .withHeader("Content-Disposition", "attachment; filename=" + SAVED_VERIFIER));
    }
    return read(name)
        .map(content -> name.endsWith(".md") ? renderDocument(name, content) : content)
        .map(
            content ->
                Answer.immutable(type, content).withHeader("Content-Security-Policy", POLICY));
  }

  private static Bytes renderDocument(String name, Bytes markdown) {
    return Bytes.utf8(DocumentPage.render(name, markdown.utf8()));
  }

  private static Optional<Bytes> read(String name) {
    if (name.equals(VerifierFiles.LIBRARIES)) {
      return Optional.of(Bytes.utf8(VerifierFiles.readModuleWithIncludes(name)));
    }
    try (InputStream content = ConsoleFiles.class.getResourceAsStream(resourcePath(name))) {
      return content == null ? Optional.empty() : Optional.of(Bytes.of(content.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Answer notFound() {
    return Problem.of(Status.NOT_FOUND, "no-such-route", "another path", "a file of the console")
        .withDetail("The console has no such file.")
        .withHint("The console's address is /.")
        .toAnswer();
  }
}
