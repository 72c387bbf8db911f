package org.alphadelta.cli.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.JournalServer;
import org.alphadelta.api.http.BindFailure;
import org.alphadelta.api.http.HttpServer;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.inspect.read.StoppedJournal;
import org.alphadelta.store.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn journal serve}: shows a journal in the web console, without a node. */
@Command(
    name = "serve",
    description =
        "Show a journal in the web console, also that of a stopped or broken node. Listens on "
            + "127.0.0.1 until you press Ctrl-C, and changes no file.",
    footer = {
      "  adn journal serve --home node1",
      "  adn journal serve --file node1.jsonl --port 4190"
    })
final class JournalServe extends AdnCommand {
  private static final int MAX_PORT = 65_535;

  @Mixin private final JournalReader reader = new JournalReader();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port to listen on (default: any free port).")
  private int port;

  @Override
  protected int run() throws IOException {
    if (port > MAX_PORT) {
      throw OperatorError.usage("--port must be at most " + MAX_PORT + ".");
    }
    OpenedJournal journal = open();
    journal.problems().forEach(this::say);
    try (HttpServer server = JournalServer.bind(journal, port)) {
      String url = "http://" + server + "/#/journal";
      print("Open " + url + " in a browser. Press Ctrl-C to stop.", Map.of("url", url));
      Thread.currentThread().join();
    } catch (BindFailure e) {
      throw OperatorError.usage(
          "Cannot listen on port " + port + ". Give another --port, or leave the option out.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return ExitCode.DONE;
  }

  private OpenedJournal open() throws IOException {
    Optional<HomeLayout> home = reader.home();
    try {
      Journal journal = reader.read(context());
      if (journal.running()) {
        say("The node is running. Later events appear only in its own console.");
      }
      return new OpenedJournal(journal, home, context());
    } catch (OperatorError failure) {
      if (failure.exitCode() == ExitCode.USAGE || home.isEmpty()) {
        throw failure;
      }
      return new OpenedJournal(ofFiles(home.get(), failure), home, context());
    }
  }

  /** Reads the files of a home whose node or database does not respond, despite any lock. */
  private static Journal ofFiles(HomeLayout home, OperatorError failure) {
    Path directory = StoppedJournal.directory(home);
    if (!Files.exists(directory.resolve("CURRENT"))) {
      throw failure;
    }
    StoppedJournal files = StoppedJournal.of(directory);
    List<Finding> findings = new ArrayList<>();
    String why = "its files were read directly, so it may be out of date. ";
    findings.add(
        new Finding(
            Finding.Kind.UNKNOWN,
            Optional.empty(),
            Optional.empty(),
            0,
            why + String.join(" ", failure.lines())));
    findings.addAll(files.findings(home));
    return new Journal(files.source(), findings, Optional.of(home), true);
  }
}
