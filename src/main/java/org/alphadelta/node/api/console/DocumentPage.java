package org.alphadelta.node.api.console;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/**
 * Renders a page of {@code docs/}, which the jar carries so that alerts and the console can link to
 * runbooks. The result needs no script and no answer from an actor.
 */
final class DocumentPage {
  private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());

  private static final String FRAME =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>TITLE · adn</title>
      <link rel="icon" href="ROOT/console/icon.svg" type="image/svg+xml">
      <link rel="stylesheet" href="ROOT/console/console.css">
      <header id="header"><nav aria-label="Pages">
      <a href="ROOT/">Console</a>
      <a href="ROOT/console/docs/runbooks/README.md">Runbooks</a>
      <a href="ROOT/console/docs/README.md">All documents</a>
      </nav></header>
      <main id="main" class="document">
      """;

  private DocumentPage() {}

  /** Returns the HTML of the page with this name, such as {@code docs/runbooks/peers.md}. */
  static String render(String name, String markdown) {
    Node page = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
    page.accept(new AbsentTargets(URI.create(name)));
    HtmlRenderer html =
        HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .escapeHtml(true)
            .attributeProviderFactory(context -> (node, tag, all) -> addAnchor(node, all))
            .build();
    // Links are relative, because a proxy may serve the console under a prefix.
    String root = name.replaceAll("[^/]+", "..");
    String title = markdown.lines().findFirst().orElse(name).replaceAll("[#`<&]", "").strip();
    return FRAME.replace("ROOT", root).replace("TITLE", title) + html.render(page) + "</main>\n";
  }

  /** Gives a heading the anchor that it has in the documentation site. */
  private static void addAnchor(Node node, Map<String, String> attributes) {
    if (node instanceof Heading) {
      String text = TextContentRenderer.builder().build().render(node).strip();
      attributes.put(
          "id", text.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'));
    }
  }

  /** Leaves only the text of images, and of links to files that the jar does not carry. */
  private static final class AbsentTargets extends AbstractVisitor {
    private final URI page;

    AbsentTargets(URI page) {
      this.page = page;
    }

    @Override
    public void visit(Link link) {
      visitChildren(link);
      URI target = page.resolve(link.getDestination());
      if (!target.isAbsolute()
          && !link.getDestination().startsWith("#")
          && DocumentPage.class.getResource(ConsoleFiles.resourcePath(target.getPath())) == null) {
        replaceWithText(link);
      }
    }

    @Override
    public void visit(Image image) {
      replaceWithText(image);
    }

    private static void replaceWithText(Node node) {
      for (Node child = node.getFirstChild(); child != null; child = node.getFirstChild()) {
        node.insertBefore(child);
      }
      node.unlink();
    }
  }
}
