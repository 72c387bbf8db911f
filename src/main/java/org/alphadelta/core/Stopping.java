package org.alphadelta.core;

/** An exception that names the exit code of the node that it stops. */
public interface Stopping {

  /** Returns one of the constants of {@link ExitCode}. */
  int exitCode();

  /** Returns the kind of failure, for the public port and the journal. */
  PublicText kind();
}
