package org.alphadelta.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.alphadelta.app.Main;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Launch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code adn bench train} command, which runs the {@link Training} on request. */
@Command(
    name = "train",
    description =
        "Train the AOT cache, with which nodes start sooner and use less CPU time. "
            + "It runs three throwaway validators on the loopback address for about a minute, "
            + "unless the cache is up to date. It needs Java 25 or newer.",
    footer = {"  adn bench train"})
final class TrainCommand extends Benchmark {
  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "Write the cache to this file (default: next to the jar, where nodes find it).")
  private @Nullable Path out;

  /** The entry point of a package's mainnet build, which has none of the other tools. */
  public static void main(String[] arguments) {
    System.exit(Main.tool(new TrainCommand()).execute(arguments));
  }

  @Override
  Map<String, String> measure() throws IOException {
    Path standard =
        Launch.aotCache(System.getProperties())
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        "An AOT cache needs Java 25 or newer, and no -Xshare or -XX:AOT option in"
                            + " ADN_JAVA_OPTS. Nodes also run without a cache."));
    Path cache = out == null ? standard : out.toAbsolutePath();
    new Training(this::say).update(cache);
    return Map.of("cache", cache.toString());
  }
}
