package org.alphadelta.core.crypto;

import org.xipki.pkcs11.wrapper.Logger;

/**
 * Drops the messages of ipkcs11wrapper 1.0.9, which would otherwise go to standard output and break
 * a command's JSON. {@link TokenModule} reports the failures, which also arrive as exceptions.
 */
final class SilentTokenLogger implements Logger {
  @Override
  public void error(String format, Object... arguments) {}

  @Override
  public void warn(String format, Object... arguments) {}

  @Override
  public void info(String format, Object... arguments) {}

  @Override
  public void debug(String format, Object... arguments) {}

  @Override
  public void trace(String format, Object... arguments) {}

  @Override
  public boolean isWarnEnabled() {
    return false;
  }

  @Override
  public boolean isInfoEnabled() {
    return false;
  }

  @Override
  public boolean isDebugEnabled() {
    return false;
  }

  @Override
  public boolean isTraceEnabled() {
    return false;
  }
}
