package org.alphadelta.operator.founding;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.operator.access.InputFile;

/** Reads the file that {@code adn validator apply} writes. */
public final class ApplicationFile {
  private static final int MAX_BYTES = 16 * 1024;

  private ApplicationFile() {}

  /** Reads an application without verifying it. Fails with exit code 2 for any other content. */
  public static ApplicationJson read(Path file) throws IOException {
    try {
      ApplicationJson json = Json.read(InputFile.readText(file, MAX_BYTES), ApplicationJson.class);
      var unused = json.application();
      return json;
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(
          file + " is not an application. Ask its sender for the output of 'adn validator apply'.");
    }
  }
}
