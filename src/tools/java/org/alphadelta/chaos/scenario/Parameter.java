package org.alphadelta.chaos.scenario;

import java.util.List;
import org.alphadelta.core.Labeled;

/**
 * A setting that one kind of rule accepts, besides those that all rules have.
 *
 * @param description one sentence, which names the default of an optional parameter
 * @param choices the permitted words of a {@link Type#WORD} or {@link Type#WORDS}
 */
public record Parameter(
    String name, Type type, String description, boolean required, List<String> choices) {
  /** The type of a parameter. Each constant names the {@link Arguments} method that reads it. */
  public enum Type implements Labeled {
    /** A node's name: {@link Arguments#text}. */
    NODE,
    /** One node or a list of nodes: {@link Arguments#list}. */
    NODES,
    /** A list of lists of nodes: {@link Arguments#sides}. */
    SIDES,
    /** One of the choices, or any text if there are none: {@link Arguments#text}. */
    WORD,
    /** One of the choices or a list of them: {@link Arguments#list}. */
    WORDS,
    /** A whole number that is not negative: {@link Arguments#number}. */
    NUMBER,
    /** A number of bytes, such as "64KiB": {@link Arguments#number}. */
    SIZE,
    /** A duration that is not negative: {@link Arguments#duration}. */
    DURATION,
    /** A duration that may be negative: {@link Arguments#duration}. */
    OFFSET,
    /** True or false: {@link Arguments#flag}. */
    FLAG
  }

  public Parameter {
    choices = List.copyOf(choices);
  }

  public static Parameter optional(String name, Type type, String description) {
    return new Parameter(name, type, description, false, List.of());
  }

  public static Parameter required(String name, Type type, String description) {
    return new Parameter(name, type, description, true, List.of());
  }

  /** Returns the parameter that names the node which an operation is about. */
  public static Parameter node() {
    return required("node", Type.NODE, "The node that it is about.");
  }

  public Parameter oneOf(List<String> words) {
    return new Parameter(name, type, description, required, words);
  }
}
