package org.alphadelta;

import com.google.common.io.Resources;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * Installs examples/wallet as npm would, but offline: the libraries come from the console's
 * WebJars.
 */
public final class ExampleWallet {
  private static final Path SOURCES = Path.of("examples/wallet");

  private ExampleWallet() {}

  /** Fails if the verifier's package.json and pom.xml name different versions of a library. */
  public static void install(Path directory) throws IOException {
    Path verifier =
        SOURCES.resolve(dependencies(SOURCES).path("adn-verifier").asString().replace("file:", ""));
    Path modules = directory.resolve("node_modules");
    copy(SOURCES, directory, 1);
    copy(verifier, modules.resolve("adn-verifier"), 1);
    for (var library : dependencies(verifier).properties()) {
      String folder =
          "META-INF/resources/webjars/" + library.getKey() + "/" + library.getValue().asString();
      var found =
          (JarURLConnection) Resources.getResource(folder + "/package.json").openConnection();
      try (FileSystem jar =
          FileSystems.newFileSystem(Path.of(URI.create(found.getJarFileURL().toString())))) {
        copy(jar.getPath(folder), modules.resolve(library.getKey()), Integer.MAX_VALUE);
      }
    }
  }

  private static JsonNode dependencies(Path folder) throws IOException {
    return Json.parse(Files.readString(folder.resolve("package.json"))).path("dependencies");
  }

  private static void copy(Path from, Path to, int depth) throws IOException {
    try (Stream<Path> files = Files.walk(from, depth)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
      }
    }
  }
}
