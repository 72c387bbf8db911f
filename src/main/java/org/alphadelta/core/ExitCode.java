package org.alphadelta.core;

/**
 * Exit codes of the process, for scripts and systemd. The numbers are part of the public interface
 * and must not change.
 */
public final class ExitCode {
  /** The command succeeded, or the check passed. */
  public static final int DONE = 0;

  /** The command failed unexpectedly. */
  public static final int FAILURE = 1;

  /** The command line or the configuration is wrong. Restarting will not help. */
  public static final int USAGE = 2;

  /**
   * The answer is no: the check that the command ran has failed, or the chain rejected the request.
   */
  public static final int NO = 3;

  /**
   * The command ran a check, but had too little information to say whether the check passed or
   * failed.
   */
  public static final int CANNOT_TELL = 4;

  /** The command could not reach the node. */
  public static final int UNREACHABLE = 5;

  /** The command needs the operator's confirmation and did not get it. */
  public static final int NOT_CONFIRMED = 6;

  /** The node stopped to avoid unsafe signing. It must not be restarted automatically. */
  public static final int SAFETY_STOP = 10;

  /**
   * This build of adn does not support the requested network, version of the rules or operation.
   */
  public static final int WRONG_BUILD = 11;

  /** The disk is full. Free some space, then start the node again. */
  public static final int NO_ROOM = 12;

  /**
   * An address, a port or a file that the node needs is not available yet. A later start may
   * succeed.
   */
  public static final int NOT_READY = 13;

  /** The home needs the mainnet build, and the operator has chosen another. */
  public static final int OTHER_BUILD = 20;

  /**
   * The preflight check, which tests in advance whether an upgrade would succeed on this node,
   * found a problem.
   */
  public static final int PREFLIGHT_FAILS = 30;

  /**
   * The preflight check, which tests in advance whether an upgrade would succeed on this node,
   * cannot run yet.
   */
  public static final int PREFLIGHT_NOT_YET = 31;

  private ExitCode() {}
}
