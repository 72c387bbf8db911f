package org.alphadelta.trust;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.alphadelta.NodeJs;
import org.alphadelta.core.chain.Address;
import org.alphadelta.node.api.console.VerifierFiles;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.Pins;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The modules of the console's saved verifier, in one Node.js process. */
final class ConsoleVerifier implements AutoCloseable {
  private static final Pattern MODULE =
      Pattern.compile("(?s)<script type=\"text/plain\" id=\"([^\"]+)\">(.*?)</script>");

  private static final String SCRIPT =
      """
      import { createInterface } from 'node:readline';
      import { verifyNode } from './verifier/verify.js';
      const memory = new Map();
      for await (const line of createInterface({ input: process.stdin })) {
        if (line === '') {
          memory.clear();
          continue;
        }
        const result = await verifyNode(JSON.parse(line), memory);
        const of = (chain) => (result.refusal ?? chain.refusal)?.code ?? 'ok';
        console.log(JSON.stringify({ alpha: of(result.alpha), delta: of(result.delta) }));
      }
      """;

  private final Process process;

  ConsoleVerifier(Path directory) throws IOException {

    for (MatchResult module : MODULE.matcher(VerifierFiles.buildSavedPage()).results().toList()) {
      MoreFiles.createParentDirectories(directory.resolve(module.group(1)));
      Files.writeString(directory.resolve(module.group(1)), module.group(2));
    }
    Files.writeString(directory.resolve("package.json"), "{\"type\": \"module\"}");
    process =
        NodeJs.start(
            List.of(
                "node",
                "--no-warnings",
                Files.writeString(directory.resolve("search.js"), SCRIPT).toString()));
  }

  /** Forgets what earlier calls have verified. */
  void reload() throws IOException {
    process.outputWriter(UTF_8).newLine();
  }

  /** Returns "ok" or a refusal code for each chain, by its label. */
  JsonNode verify(String node, Pins pins, Address address) throws IOException {
    BufferedWriter in = process.outputWriter(UTF_8);
    in.write(
        new JsonMapper()
            .writeValueAsString(
                Map.of("node", node, "pins", PinFile.format(pins), "address", address.toString())));
    in.newLine();
    in.flush();
    return new JsonMapper().readTree(process.inputReader(UTF_8).readLine());
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
