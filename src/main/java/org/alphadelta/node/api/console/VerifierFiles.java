package org.alphadelta.node.api.console;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.node.api.http.HttpOperation;

/**
 * Assembles the two files of the console's verifier that have several sources: its libraries, and
 * the single page that visitors save. Both depend only on the jar, so all nodes of one version
 * serve the same bytes.
 */
public final class VerifierFiles {
  /** The ES module that wraps the verifier's CommonJS libraries, relative to the console. */
  static final String LIBRARIES = "verifier/libraries.js";

  /** The source of {@link #LIBRARIES} for browsers, which cannot import npm packages. */
  private static final String WEBJARS = "verifier/webjars.js";

  /** The routes that the saved page reads. It verifies their responses, which are public. */
  private static final Set<String> ROUTES =
      Set.of(
          "getGenesis",
          "getGenesisCertificate",
          "getBlock",
          "getStateEntry",
          "getCommitteeChanges");

  private static final Pattern INCLUDE = Pattern.compile("(?m)^ *// include (\\S+)$");

  /** Finds a module's imports, as loader.js does. */
  private static final Pattern IMPORT = Pattern.compile("\\bfrom\\s*[\"'](\\.[\\w./-]+\\.js)");

  private static final Pattern BREAKS_OUT_OF_SCRIPT = Pattern.compile("(?i)</?script");

  private VerifierFiles() {}

  /** Opens a route to local files if the saved page reads it, and returns others unchanged. */
  public static HttpOperation withFileOriginIfNeeded(HttpOperation route) {
    return ROUTES.contains(route.contract().id()) ? route.withFileOriginAllowed() : route;
  }

  /** Returns the verifier as one HTML page that holds all its modules as readable text. */
  public static String buildSavedPage() {
    Map<String, String> modules = new LinkedHashMap<>();
    collectModules("verifier/saved.js", modules);
    String style = readResource("console.css") + readResource("verifier/verifier.css");
    String loader = readResource("verifier/loader.js");
    String policy =
        "default-src 'none'; base-uri 'none'; form-action 'none'; connect-src http: https:;"
            + (" script-src blob: " + cspHash(loader) + "; style-src " + cspHash(style));
    return readResource("verifier/saved.html")
        .replace("{policy}", policy)
        .replace("{style}", style)
        .replace("{loader}", loader)
        .replace("{modules}", String.join("\n", modules.values()));
  }

  /**
   * Returns a module, with each of its {@code include} lines replaced by the file that it names.
   */
  static String readModuleWithIncludes(String name) {
    return INCLUDE
        .matcher(readResource(name.equals(LIBRARIES) ? WEBJARS : name))
        .replaceAll(line -> Matcher.quoteReplacement(readResource(line.group(1))));
  }

  /** Adds a module and everything that it imports, each as an element that browsers do not run. */
  private static void collectModules(String name, Map<String, String> modules) {
    if (modules.containsKey(name)) {
      return;
    }
    String source = readModuleWithIncludes(name);
    checkState(!BREAKS_OUT_OF_SCRIPT.matcher(source).find(), "%s cannot be embedded", name);
    modules.put(name, "<script type=\"text/plain\" id=\"" + name + "\">\n" + source + "</script>");
    IMPORT
        .matcher(source)
        .results()
        .forEach(
            found -> collectModules(URI.create(name).resolve(found.group(1)).toString(), modules));
  }

  private static String cspHash(String text) {
    byte[] hash = Sha256.plain(Bytes.utf8(text)).bytes().toArray();
    return "'sha256-" + Base64.getEncoder().encodeToString(hash) + "'";
  }

  /** Reads a file of the console, with the line ends that browsers hash. */
  private static String readResource(String name) {
    try {
      var file = Resources.getResource(VerifierFiles.class, ConsoleFiles.resourcePath(name));
      return Resources.toString(file, UTF_8).replace("\r\n", "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
