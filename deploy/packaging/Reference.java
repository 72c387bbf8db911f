import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.node.api.http.Turn;
import org.alphadelta.node.root.NodeFeed;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.api.RestServer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.AccessApi.Scope;
import org.alphadelta.node.api.admin.AccessRoutes;
import org.alphadelta.node.api.admin.AdminRoutes;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.toolbox.ToolboxMain;
import picocli.CommandLine;

/**
 * Writes the help of all commands, the chaos catalogue and the OpenAPI documents into a directory.
 * documents.py runs this file with the tools jar on the class path.
 */
final class Reference {
  private static final String COMMANDS =
      """
      # Commands

      Look up the options and examples of any command here. Each section is what `--help` prints.
      [Use the command line](../tasks/command-line.md) explains what all commands have in common.
      """;
  private static final String CATALOGUE =
      """
      # Chaos catalogue

      Look up everything that a [chaos scenario](../tasks/chaos-testing.md) can name. The list comes first.
      Each further section is what `adn chaos show NAME` prints.
      """;

  private final StringWriter output = new StringWriter();
  private final CommandLine adn;

  private Reference() {
    PrintWriter out = new PrintWriter(output, true);
    Shell shell = new Shell(out, out, Map.of(), Optional.empty(), new SecureRandom());
    adn = ToolboxMain.commands(Main.context(shell));
  }

  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    Reference reference = new Reference();
    Files.writeString(folder.resolve("commands.md"), COMMANDS + help(reference.adn));
    Files.writeString(folder.resolve("chaos-catalogue.md"), reference.catalogue());

    NodePort node = absentNode();
    Files.writeString(
        folder.resolve("openapi.json"),
        openApi(RestServer.endpoints(node, NodeEvents.codecs(), List.of())));
    Files.writeString(
        folder.resolve("admin-openapi.json"),
        openApi(new AdminRoutes(node, AccessRoutes.forDocumentation()).endpoints()));
  }

  private static String help(CommandLine command) {
    StringBuilder page =
        new StringBuilder(
            section(
                command.getCommandSpec().qualifiedName(),
                command.getUsageMessage(CommandLine.Help.Ansi.OFF)));
    command.getSubcommands().values().stream()
        .distinct()
        .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden())
        .forEach(subcommand -> page.append(help(subcommand)));
    return page.toString();
  }

  private String catalogue() throws IOException {
    StringBuilder page = new StringBuilder(CATALOGUE);
    page.append(section("adn chaos list", run("chaos", "list")));
    for (JsonNode entry : new ObjectMapper().readTree(run("chaos", "list", "-o", "json"))) {
      String name = entry.path("name").asString("");
      page.append(section(name, run("chaos", "show", name)));
    }
    return page.toString();
  }

  private String run(String... arguments) {
    output.getBuffer().setLength(0);
    if (adn.execute(arguments) != 0) {
      throw new IllegalStateException("adn " + String.join(" ", arguments) + " has failed");
    }
    return output.toString();
  }

  private static String section(String title, String text) {
    return "\n## " + title + "\n\n```\n" + text.strip() + "\n```\n";
  }

  /** The last route of a port serves the port's OpenAPI document. */
  private static String openApi(List<HttpOperation> routes) {
    Call.Caller reader = new Call.Caller("reference", "", Set.of(Scope.READ), () -> true);
    Call call =
        new Call(
            "GET",
            List.of(),
            Map.of(),
            Map.of(),
            "",
            Bytes.EMPTY,
            Optional.empty(),
            Source.LOCAL,
            Optional.of(reader),
            RequestDeadline.NEVER,
            Turn.UNLIMITED);
    Bytes body = routes.getLast().handler().handle(call).body();
    return Json.parse(body.utf8()).toPrettyString() + "\n";
  }

  /** Routes describe themselves without a node. Only the event stream needs its feed. */
  private static NodePort absentNode() {
    return (NodePort)
        Proxy.newProxyInstance(
            NodePort.class.getClassLoader(),
            new Class<?>[] {NodePort.class},
            (node, method, arguments) -> method.getName().equals("feed") ? new NodeFeed() : null);
  }
}
