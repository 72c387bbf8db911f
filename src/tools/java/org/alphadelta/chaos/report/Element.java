package org.alphadelta.chaos.report;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.html.HtmlEscapers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.core.Printable;

/**
 * An HTML or SVG element. All text and attribute values are escaped, because peers choose some of
 * them.
 */
final class Element {
  private final String name;
  private final StringBuilder attributes = new StringBuilder();
  private final List<Object> children = new ArrayList<>();

  Element(String name) {
    this.name = name;
  }

  /** Sets an attribute, and returns this element. Fractions keep one decimal place. */
  Element with(String attribute, Object value) {
    String text =
        value instanceof Double number
            ? String.valueOf(Math.round(number * 10) / 10.0)
            : value.toString();
    attributes.append(' ').append(attribute).append("=\"").append(escape(text)).append('"');
    return this;
  }

  /** Appends text, and returns this element. */
  Element addText(Object text) {
    children.add(escape(text.toString()));
    return this;
  }

  /** Appends a new child, and returns the child. */
  Element add(String child) {
    Element element = new Element(child);
    children.add(element);
    return element;
  }

  /** Appends a new child with a CSS class, and returns the child. */
  Element add(String child, String style) {
    return add(child).with("class", style);
  }

  /** Appends an SVG picture with a description for screen readers, and returns it. */
  Element addPicture(String description) {
    return add("svg").with("role", "img").with("aria-label", description);
  }

  /** Gives an SVG shape the text that a browser shows under the pointer. */
  void addTooltip(String text) {
    add("title").addText(text);
  }

  /** Appends an SVG line, and returns it. */
  Element addLine(String style, double x1, double y1, double x2, double y2) {
    return add("line", style).with("x1", x1).with("y1", y1).with("x2", x2).with("y2", y2);
  }

  /** Appends an SVG rectangle that is at least one pixel wide, and returns it. */
  Element addBox(String style, double left, double right, double top, double height) {
    return add("rect", style)
        .with("x", left)
        .with("y", top)
        .with("width", Math.max(1, right - left))
        .with("height", height);
  }

  /** Appends an SVG circle, and returns it. */
  Element addDot(String style, double x, double y, double radius) {
    return add("circle", style).with("cx", x).with("cy", y).with("r", radius);
  }

  /** Appends an SVG text whose middle is at height {@code y}, and returns it. */
  Element addLabel(String style, double x, double y, Object text) {
    return add("text", style).with("x", x).with("y", y + 4).addText(text);
  }

  private static String escape(String text) {
    // A direction mark would reverse the text around it, and a line break is the report's own.
    return HtmlEscapers.htmlEscaper()
        .escape(
            Splitter.on('\n')
                .splitToStream(text)
                .map(Printable::escapeLine)
                .collect(Collectors.joining("\n")));
  }

  @Override
  public String toString() {
    String start = "<" + name + attributes + ">";
    return name.equals("input") ? start : start + Joiner.on("").join(children) + "</" + name + ">";
  }
}
