package org.alphadelta.cli;

/** Base class of the commands that need the build's settings or codecs as well as a shell. */
public abstract class ContextCommand extends AdnCommand {
  protected final CliContext context;

  protected ContextCommand(CliContext context) {
    super(context.shell());
    this.context = context;
  }
}
