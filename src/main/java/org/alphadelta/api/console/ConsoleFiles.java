package org.alphadelta.api.console;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.core.Bytes;

/**
 * The routes of the web console's files: the page at {@code /}, its own files under {@code
 * /console/}, and its libraries under {@code /console/webjars/NAME/VERSION/}. Each file is read
 * from the class path once. The routes are not part of the API, so the OpenAPI document omits them.
 */
public final class ConsoleFiles {
  /** Allows only this origin's files and requests, and no markup from strings. */
  static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types lit-html";

  private static final String OWN_FILES = "/org/alphadelta/console/";
  private static final String LIBRARIES = "/META-INF/resources/";
  private static final int MAX_DEPTH = 6;

  /** A name that cannot leave its directory. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

  private static final Map<String, String> MEDIA_TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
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
  public List<Operation> endpoints() {
    Answer modeFile = Answer.immutable(Map.of("mode", mode.name().toLowerCase(Locale.ROOT)));
    List<Operation> all = new ArrayList<>();
    all.add(Operation.get("/", "The web console", call -> completedFuture(page())));
    all.add(Operation.get("/console/mode.json", "Its mode", call -> completedFuture(modeFile)));
    StringBuilder template = new StringBuilder("/console");
    for (int depth = 1; depth <= MAX_DEPTH; depth++) {
      template.append("/{name").append(depth).append('}');
      all.add(Operation.get(template.toString(), "A file", call -> completedFuture(file(call))));
    }
    return all;
  }

  private Answer page() {
    return cached(OWN_FILES + "index.html").orElseGet(ConsoleFiles::notFound);
  }

  private Answer file(Call call) {
    List<String> names = call.segments().subList(1, call.segments().size());
    if (!names.stream().allMatch(NAME.asMatchPredicate())) {
      return notFound();
    }
    String root = names.getFirst().equals("webjars") ? LIBRARIES : OWN_FILES;
    return cached(root + String.join("/", names)).orElseGet(ConsoleFiles::notFound);
  }

  private Optional<Answer> cached(String resource) {
    return Optional.ofNullable(files.computeIfAbsent(resource, name -> read(name).orElse(null)));
  }

  private static Optional<Answer> read(String resource) {
    String type = MEDIA_TYPES.get(resource.substring(resource.lastIndexOf('.') + 1));
    if (type == null) {
      return Optional.empty();
    }
    try (InputStream content = ConsoleFiles.class.getResourceAsStream(resource)) {
      return content == null
          ? Optional.empty()
          : Optional.of(
              Answer.immutable(type, Bytes.of(content.readAllBytes()))
                  .with("Content-Security-Policy", POLICY));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Answer notFound() {
    return Problem.of(Status.NOT_FOUND, "no-such-route", "another path", "a file of the console")
        .withDetail("The console has no such file.")
        .withHint("The console's address is /.")
        .answer();
  }
}
