package org.alphadelta;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import java.nio.file.Path;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;
import org.slf4j.LoggerFactory;

/**
 * Sends the log of the code under test to {@code tests.log} in the build's folder. Tests provoke
 * hundreds of warnings, which would hide a real failure on the console. Child processes keep the
 * log of {@code conf/logback.xml}.
 */
public final class TestLog implements TestExecutionListener {

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    String classes = System.getProperty("adn.classes");
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    if (classes == null || !root.detachAppender("stderr")) {
      return;
    }
    PatternLayoutEncoder format = new PatternLayoutEncoder();
    format.setContext(root.getLoggerContext());
    format.setPattern("%d{HH:mm:ss.SSS} %-5level [%thread] %logger %msg%n");
    format.start();
    FileAppender<ILoggingEvent> file = new FileAppender<>();
    file.setContext(root.getLoggerContext());
    file.setFile(Path.of(classes).resolveSibling("tests.log").toString());
    file.setEncoder(format);
    file.start();
    root.addAppender(file);
  }
}
