package org.alphadelta.app;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/**
 * Verifies the jars of the running build. The JVM opens a jar only when it needs a class from it,
 * so a damaged library would otherwise show in the middle of a start, or days later.
 */
public final class InstalledJars {
  private InstalledJars() {}

  /**
   * Reads every entry of this build's jar and of the libraries that its manifest names.
   *
   * @throws OperatorError with exit code 11 if one is missing or damaged
   */
  public static void requireIntact() throws IOException {
    Path own = findOwnLocation();
    if (!Files.isRegularFile(own)) {
      return; // a folder of classes, as in an IDE
    }
    requireIntact(own);
    try (JarFile jar = new JarFile(own.toFile())) {
      String libraries = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      for (String library : Splitter.on(' ').split(libraries)) {
        requireIntact(own.resolveSibling(library));
      }
    }
  }

  private static Path findOwnLocation() {
    return Path.of(
        URI.create(
            InstalledJars.class.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  private static void requireIntact(Path file) {
    try (ZipFile jar = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        try (var content = new CheckedInputStream(jar.getInputStream(entry), new CRC32())) {
          content.transferTo(OutputStream.nullOutputStream());
          if (content.getChecksum().getValue() != entry.getCrc()) {
            throw new ZipException("wrong checksum of " + entry.getName());
          }
        }
      }
    } catch (IOException damage) {
      throw new OperatorError(
          ExitCode.WRONG_BUILD, file + " is missing or damaged. Install adn again.");
    }
  }
}
